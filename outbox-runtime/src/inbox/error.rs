use std::time::Duration;

use crate::error::problem::{self, Problem};

/// The error of a consumer that could not start or not shut down in time.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ConsumerError {
    /// The options, the handlers or the tables are invalid.
    #[error("{}", problem::list(.0))]
    Startup(Vec<Problem>),
    /// Some handlers were still running at the shutdown deadline. They were cancelled. Interrupted jobs alone cause no error.
    #[error(
        "shutdown timed out after {deadline:?}; {unfinished} message(s) were cancelled and will be redelivered"
    )]
    Deadline {
        /// The time limit.
        deadline: Duration,
        /// The number of ordering keys with unfinished messages.
        unfinished: usize,
    },
}

impl ConsumerError {
    /// Its text within the error of an app, which names the time itself.
    pub(crate) fn without_deadline(&self) -> String {
        match self {
            Self::Deadline { unfinished, .. } => {
                format!("{unfinished} message(s) were cancelled and will be redelivered")
            }
            Self::Startup(_) => self.to_string(),
        }
    }
}

use std::time::Duration;

use crate::error::problem::{self, Problem};

/// The error of a consumer that could not start or not shut down in time.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::app::shutdown_signal;
/// use outbox_runtime::inbox::{Consumer, ConsumerError};
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(consumer: Consumer<sqlx::Sqlite>) {
/// match consumer.run_until(shutdown_signal()).await {
///     Err(ConsumerError::Startup(problems)) => eprintln!("{problems:?}"),
///     Err(error) => eprintln!("{error}"),
///     Ok(()) => {}
/// }
/// # }
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ConsumerError {
    /// The options, the handlers or the tables are invalid.
    #[error("{}", problem::list(.0))]
    Startup(Vec<Problem>),
    /// Some handlers were still running at the shutdown deadline. They were cancelled.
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

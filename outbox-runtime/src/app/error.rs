use std::error::Error as StdError;
use std::fmt;
use std::time::Duration;

use crate::error::error_text;
use crate::error::problem::{self, Problem};
use crate::store::Error;

/// An app could not start, or its shutdown timed out.
///
/// `Debug` prints a readable report, because Rust prints an error that `main` returns with `Debug`.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::AppError;
///
/// # #[cfg(feature = "sqlx-sqlite")]
/// # async fn example(app: App<sqlx::Sqlite>) {
/// if let Err(AppError::Startup(problems)) = app.run().await {
///     for problem in problems {
///         eprintln!("{problem}");
///     }
/// }
/// # }
/// ```
#[derive(thiserror::Error)]
#[non_exhaustive]
pub enum AppError {
    /// The startup checks found problems in the program, its configuration or its database.
    #[error("{}", problem::list(.0))]
    Startup(Vec<Problem>),
    /// The startup checks could not read the database.
    #[error("{}", describe_database(.0))]
    Database(#[source] Error),
    /// The shutdown timed out, and the unfinished work was cancelled.
    ///
    /// No messages are lost. Unfinished messages are processed after the next start.
    #[error("shutdown timed out after {deadline:?}: {unfinished}")]
    Deadline {
        /// The time limit that was exceeded. That of handlers is three quarters of the shutdown deadline.
        deadline: Duration,
        /// The unfinished work.
        unfinished: String,
    },
}

impl AppError {
    pub(super) fn of_problem(problem: impl fmt::Display) -> Self {
        Self::Startup(vec![Problem::new(problem.to_string())])
    }

    /// An error while the release, the handlers or the group are registered.
    pub(super) fn of_registration(error: Error) -> Self {
        match error {
            Error::ReleaseRefused { changes } => {
                Self::Startup(changes.into_iter().map(Problem::new).collect())
            }
            Error::OtherService { .. }
            | Error::ConsumerNameInUse { .. }
            | Error::NotMigrated { .. }
            | Error::UnreadableOutbox { .. }
            | Error::NoHistory { .. } => Self::of_problem(error),
            error => Self::Database(error),
        }
    }

    /// A sentence for each problem, for the log and the health.
    pub(super) fn reasons(&self) -> Vec<String> {
        match self {
            Self::Startup(problems) => problems
                .iter()
                .map(|problem| format!("the app can't start: {problem}").replace('\n', " "))
                .collect(),
            other => vec![error_text::of_error(other)],
        }
    }
}

/// The message, and a line for each cause that the message does not contain.
impl fmt::Debug for AppError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = self.to_string();
        let mut cause = self.source();
        while let Some(error) = cause {
            let message = error_text::describe(error);
            if !text.contains(&message) {
                text.push_str("\n  caused by: ");
                text.push_str(&message);
            }
            cause = error.source();
        }
        f.write_str(&text)
    }
}

fn describe_database(error: &Error) -> String {
    match error.lacks_privilege() {
        true => format!(
            "the app can't start because its user lacks a privilege: {error}; `outbox check` prints the grants"
        ),
        false => format!(
            "the app can't start because its database can't be read: {error}; check the database URL and whether \
             the database is running"
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn debug_prints_a_readable_report() {
        let problems = vec![Problem::at("src/main.rs", 7, "missing state; set one")];
        assert_eq!(
            format!("{:?}", AppError::Startup(problems)),
            "the program can't start because of 1 problem:\n  src/main.rs:7: missing state; set one"
        );
        let database = AppError::Database(Error::Database {
            operation: "reading",
            source: sqlx::Error::PoolTimedOut,
        });
        let text = format!("{database:?}");
        assert!(
            text.contains("while reading") && text.contains("\n  caused by: pool timed out"),
            "{text}"
        );
    }
}

use std::sync::atomic::AtomicBool;
use std::time::Duration;

use tokio::task::JoinError;

use crate::health::HealthHandle;
use crate::policy::backoff::Backoff;
use crate::service::Service;
use crate::store::Error;

/// What a reader shares with the other tasks of its owner.
pub(crate) struct Context {
    pub(crate) service: Service,
    pub(crate) limits: Limits,
    /// Receives the problems of the tasks. Without it, the owner asks each task.
    pub(crate) reports_to: Option<HealthHandle>,
    /// Set when a statement has found that the outbox does not match the reader's anchor.
    pub(crate) is_log_changed: AtomicBool,
}

/// How much and how often a reader reads.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Limits {
    /// The maximum of the rows that it and its owner hold.
    pub(crate) held: Memory,
    /// Maximum number of rows of one read.
    pub(crate) read_size: usize,
    pub(crate) poll_min: Duration,
    pub(crate) poll_max: Duration,
    /// The time limit of a database operation.
    pub(crate) time: Duration,
    pub(crate) backoff: Backoff,
    /// It is short, so that work resumes soon after an outage of the database.
    pub(crate) max_backoff: Duration,
    /// Without content, it returns the ids and shards of rows, and only polls.
    pub(crate) needs_content: bool,
}

/// A number of messages in memory, and their size.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Memory {
    pub(crate) messages: usize,
    pub(crate) bytes: usize,
}

impl Context {
    pub(crate) fn new(service: Service, limits: Limits, reports_to: Option<HealthHandle>) -> Self {
        Self {
            service,
            limits,
            reports_to,
            is_log_changed: AtomicBool::default(),
        }
    }

    /// Limits the time of a database operation, so that it can't delay the next renewal of a lease for too long.
    pub(crate) fn in_time<T>(
        &self,
        doing: &'static str,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> impl Future<Output = Result<T, Error>> {
        self.service.in_time(self.limits.time, doing, operation)
    }
}

/// The result of a spawned database operation. A task that panicked or was aborted counts as a failed operation.
pub(crate) fn result_of_task<T>(
    doing: &'static str,
    result: Result<Result<T, Error>, JoinError>,
) -> Result<T, Error> {
    result.unwrap_or_else(|error| {
        Err(Error::Database {
            operation: doing,
            source: sqlx::Error::Io(std::io::Error::other(error)),
        })
    })
}

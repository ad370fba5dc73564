use std::sync::atomic::AtomicBool;
use std::time::Duration;

use tokio::task::JoinError;
use uuid::Uuid;

use super::counters::Counters;
use super::options::RelayOptions;
use crate::health::HealthHandle;
use crate::service::Service;
use crate::store::Error;

/// The state that all parts of the relay share.
pub(super) struct Context {
    pub(super) service: Service,
    pub(super) options: RelayOptions,
    pub(super) health: HealthHandle,
    pub(super) counters: Counters,
    /// The id of this relay's lease.
    pub(super) instance: Uuid,
    /// Set when a statement has found that the outbox does not match the relay's anchor.
    pub(super) is_log_changed: AtomicBool,
}

/// A number of messages in memory, and their size.
#[derive(Debug, Clone, Copy)]
pub(super) struct Memory {
    pub(super) messages: usize,
    pub(super) bytes: usize,
}

impl Context {
    /// Limits the time of a database operation, so that it can't delay the next renewal of the lease for too long.
    pub(super) fn in_time<T>(
        &self,
        doing: &'static str,
        operation: impl Future<Output = Result<T, Error>>,
    ) -> impl Future<Output = Result<T, Error>> {
        self.service.in_time(self.time_limit(), doing, operation)
    }

    /// The time limit of a database operation.
    pub(super) fn time_limit(&self) -> Duration {
        self.options.lease_duration() / 3
    }
}

/// The result of a spawned database operation. A task that panicked or was aborted counts as a failed operation.
pub(super) fn result_of_task<T>(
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

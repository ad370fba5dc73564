use std::time::Duration;

use serde::Serialize;

use super::{HandlerState, Status};
use crate::store::{ReaderRow, from_millis};

/// A consumer group that reads the outbox with a [`DatabaseBroker`](crate::broker::DatabaseBroker), in the
/// [`Status`](super::Status). Retention keeps the events that it has not handled.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ReaderStatus {
    /// The group.
    pub group: String,
    /// The consumer of that group that reads the history; `None` for the group itself.
    pub history_of: Option<String>,
    /// Whether an instance has read for it in the last 30 s, and has not stopped.
    pub is_running: bool,
    /// An upper limit for the events that it has not passed, of all types.
    pub behind: u64,
    /// The age of the first of them.
    pub oldest_age: Option<Duration>,
    /// Whether that event is that of a handler that is on time.
    #[serde(skip)]
    pub(super) waits_for_job: bool,
}

impl ReaderStatus {
    pub(super) fn new((name, is_running, behind, age): ReaderRow) -> Self {
        Self {
            group: name.group,
            history_of: Some(name.consumer).filter(|consumer| !consumer.is_empty()),
            is_running,
            behind: behind.unsigned_abs(),
            oldest_age: age.map(from_millis),
            waits_for_job: false,
        }
    }

    /// The name for [`Outbox::forget_consumer`](crate::Outbox::forget_consumer): the consumer of a history, or the group.
    pub fn name(&self) -> &str {
        self.history_of.as_ref().unwrap_or(&self.group)
    }

    /// How long it has held events back. A history that is being read is expected to have old events, and holds none back.
    /// Neither does a handler of this service that [is on time](super::RunningMessage::is_on_time).
    pub fn delay(&self) -> Duration {
        let is_expected = self.waits_for_job || self.is_running && self.history_of.is_some();
        self.oldest_age.filter(|_| !is_expected).unwrap_or_default()
    }
}

impl Status {
    /// Whether the service's own consumers get their events from this reader when they start again. It can't be forgotten
    /// then.
    pub fn needs_reader(&self, reader: &ReaderStatus) -> bool {
        self.follows_readers && self.is_own(reader) && self.lacks_worker()
    }

    pub(super) fn is_own(&self, reader: &ReaderStatus) -> bool {
        reader.history_of.is_none() && self.group.as_ref() == Some(&reader.group)
    }

    /// Whether the service has consumers, and no instance runs any.
    pub(super) fn lacks_worker(&self) -> bool {
        let mut handlers = self.consumers.iter().flat_map(|one| &one.handlers);
        !self.has_running_consumers() && handlers.any(|one| one.state != HandlerState::Ended)
    }
}

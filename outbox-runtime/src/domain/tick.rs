//! The events that schedules raise.

use sha2::{Digest, Sha256};
use time::OffsetDateTime;
use uuid::Builder;

use super::envelope::{MessageId, Metadata};

/// The aggregate type of a tick. Its aggregate id is the schedule's name, and its sequence the planned Unix second.
/// `recurring_raise.sql` has it too.
pub(crate) const SCHEDULE_TYPE: &str = "outbox.schedule";
/// The header of a tick with the time zone of its schedule, a space, and the expression. `recurring_raise.sql` sets it.
pub(crate) const SCHEDULE_HEADER: &str = "outboxschedule";
/// The header of all events that follow from a tick, with the tick's local day.
pub(crate) const TICK_DAY_HEADER: &str = "outboxtickday";

impl Metadata {
    /// The name of the schedule, if the event is a tick.
    pub(crate) fn schedule(&self) -> Option<&str> {
        let schedule = self.aggregate.as_ref()?;
        (schedule.aggregate_type == SCHEDULE_TYPE).then_some(&schedule.aggregate_id)
    }

    /// Whether the event follows from a tick, and the ticks of other days can lead to the same key.
    pub(crate) fn lacks_tick_day(&self, key: &str) -> bool {
        let day = self.headers.get(TICK_DAY_HEADER);
        day.is_some_and(|day| !key.contains(day))
    }

    /// When the event was planned, if it is a tick.
    pub(crate) fn planned_at(&self) -> Option<OffsetDateTime> {
        let schedule = self.aggregate.as_ref()?;
        let second = (schedule.aggregate_type == SCHEDULE_TYPE).then_some(schedule.sequence)?;
        OffsetDateTime::from_unix_timestamp(second).ok()
    }
}

/// The id of a tick: a UUID of version 7 with the planned time. It is derived, so that consumers and the receivers of
/// external calls recognise a tick that is raised again after a restore.
pub(crate) fn tick_id(service: &str, schedule: &str, second: i64) -> MessageId {
    let hash: [u8; 32] = Sha256::digest(format!("{}:{service}{schedule}", service.len())).into();
    let millis = second.unsigned_abs().saturating_mul(1_000);
    let id = Builder::from_unix_timestamp_millis(
        millis,
        &hash.first_chunk().copied().unwrap_or_default(),
    );
    MessageId::from_uuid(id.into_uuid())
}

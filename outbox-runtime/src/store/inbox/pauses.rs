//! Consumers that an operator has paused. `docs/decisions/paused-consumers.md` explains how they are stored.

use time::OffsetDateTime;

use crate::store::driver::query::queries;
use crate::store::marks::ConsumerMark;
use crate::store::{NoteRow, Session, SqlResult, Store, own_lane};

/// Among the handlers in a lease, it tells version 0.1.28 that the instance follows pauses. No row has this id.
pub(crate) const FOLLOWS_PAUSES: i64 = 0;

/// The pause of a consumer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PauseRow {
    /// The id in `inbox_consumer`. An instance adds it to the handlers in its lease when its consumer has stopped.
    pub id: i64,
    /// The stored name of the consumer.
    pub consumer: String,
    /// When it began.
    pub since: OffsetDateTime,
    /// The operator's name.
    pub operator: String,
    /// The reason.
    pub reason: String,
}

/// An instance with a consumer: its process, and whether it has confirmed the pause.
pub(crate) type PauseInstance = (String, bool);

/// Pauses. A transaction that adds or ends one begins with [`change_list`](Self::change_list).
impl Store {
    queries! {
        /// Locks the list of consumers, and gives it the next number, so that all instances read it again.
        pub(crate) fn change_list() -> () = consumers_change.run;

        /// The running instances that have a consumer. `pause` is the id of its pause.
        pub(crate) fn instances_of(consumer: &str, pause: Option<i64>) -> Vec<PauseInstance> = pause_instances.all;
    }

    /// Pauses a consumer that has no pause.
    pub(crate) async fn add_pause(
        &self,
        connection: &mut dyn Session,
        consumer: &str,
        note: NoteRow<'_>,
    ) -> SqlResult<()> {
        let (operator, reason) = (note.operator, note.reason);
        let event_type = ConsumerMark::Pause { operator, reason }.to_string();
        let query = self.sql.pause_add.bind(consumer).bind(&event_type);
        query.run(connection).await
    }

    /// Removes a pause, and extends the time limits of the consumer's failed messages by its duration.
    pub(crate) async fn end_pause(
        &self,
        connection: &mut dyn Session,
        pause: &PauseRow,
    ) -> SqlResult<()> {
        let lane_prefix = own_lane("");
        let query = self
            .sql
            .pause_end
            .bind(pause.id)
            .bind(&pause.consumer)
            .bind(pause.since)
            .bind(&lane_prefix);
        query.run(connection).await
    }
}

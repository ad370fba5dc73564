//! What is known about parked messages that have failed for good: the table `inbox_failure`.

use std::collections::BTreeMap;

use time::OffsetDateTime;
use uuid::Uuid;

use crate::store::driver::query::queries;
use crate::store::driver::row::from_row;
use crate::store::{Session, SqlResult, Store};

/// A row of `inbox_failure`.
#[derive(Debug, Default)]
pub(crate) struct FailureRow {
    /// The failure event that was raised.
    pub(crate) event_type: Option<String>,
    /// Whether the message was finished with that event.
    pub(crate) is_final: bool,
    /// Whether the result of its external call is unknown, and needs no settlement.
    pub(crate) may_repeat: bool,
}

/// Failures.
impl Store {
    queries! {
        /// The final failures of the last 24 hours, the newest first: id, stored name of the consumer, time and error.
        pub(crate) fn recent_final_failures(most: u32) -> Vec<(i64, String, OffsetDateTime, String)>
            = failure_recent.all;

        /// Removes the failures of messages that no longer exist.
        pub(crate) fn remove_failures() -> () = failure_remove.run;
    }

    /// Records the failure of a dead letter whose lane is locked, and discards it if the failure is final.
    pub(crate) async fn add_failure(
        &self,
        connection: &mut dyn Session,
        (consumer, message_id): (&str, Uuid),
        failure: &FailureRow,
    ) -> SqlResult<()> {
        let add = self.sql.failure_add.bind(consumer).bind(message_id);
        let add = add.bind(&failure.event_type).bind(failure.is_final);
        add.bind(failure.may_repeat).run(connection).await?;
        if failure.is_final {
            let finish = self.sql.parked_finish.bind(consumer);
            finish.bind(message_id).run(connection).await?;
        }
        Ok(())
    }

    /// The failures of these parked messages, by their ids.
    pub(crate) async fn failures(
        &self,
        connection: &mut dyn Session,
        ids: &[i64],
    ) -> SqlResult<BTreeMap<i64, FailureRow>> {
        if ids.is_empty() {
            return Ok(BTreeMap::new());
        }
        let rows = self.sql.failure_read.bind(ids).all(connection);
        Ok(BTreeMap::from_iter(rows.await?))
    }

    /// Those of the messages whose inbox row is that of a final failure, each after its consumer.
    pub(in crate::store) async fn final_failures(
        &self,
        connection: &mut dyn Session,
        ids: &[Uuid],
    ) -> SqlResult<Vec<(String, Uuid)>> {
        if ids.is_empty() {
            return Ok(Vec::new());
        }
        let query = self.sql.failure_final.bind(ids);
        query.all(connection).await
    }
}

from_row!(FailureRow {
    event_type,
    is_final,
    may_repeat
});

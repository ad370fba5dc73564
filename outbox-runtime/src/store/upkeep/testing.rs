use std::time::Duration;

use uuid::Uuid;

use crate::store::driver::millis::MAX_DELAY;
use crate::store::driver::query::queries;
use crate::store::{Session, SqlResult, Store};

/// An event that is not published according to the position of its shard: the message id, the run that republished it,
/// the event type, and the aggregate's type and id.
pub(crate) type PendingEvent = (Uuid, Option<String>, String, Option<String>);

/// The operations of the test kit.
impl Store {
    queries! {
        /// Returns up to `most` events that are not published according to the positions of their shards.
        pub(crate) fn pending_events(most: i64) -> Vec<PendingEvent> = testing_pending_events.all;

        /// Ends the leases of declared schedules.
        pub(crate) fn end_declarations() -> () = testing_end_declarations.run;
    }

    /// Moves the times of scheduled events, external calls and retries back, as if `time` had passed.
    pub async fn pass_time(&self, connection: &mut dyn Session, time: Duration) -> SqlResult<()> {
        for statement in [
            &self.sql.testing_advance_scheduled,
            &self.sql.testing_advance_calls,
            &self.sql.testing_advance_sagas,
            &self.sql.testing_advance_retries,
        ] {
            statement.bind(time.min(MAX_DELAY)).run(connection).await?;
        }
        Ok(())
    }

    /// Moves the times back at which the parked messages occurred.
    pub(crate) async fn age_parked(
        &self,
        connection: &mut dyn Session,
        time: Duration,
    ) -> SqlResult<()> {
        let query = self.sql.testing_advance_parked.bind(time.min(MAX_DELAY));
        query.run(connection).await
    }

    /// Makes all retries due.
    pub(crate) async fn make_retries_due(&self, connection: &mut dyn Session) -> SqlResult<()> {
        self.sql.testing_calls_due.query().run(connection).await?;
        self.sql.testing_retries_due.query().run(connection).await
    }
}

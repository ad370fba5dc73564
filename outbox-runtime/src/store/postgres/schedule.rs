use sqlx::postgres::{PgConnection, Postgres};

use crate::store::workflows::schedule::{MAX_CANCELLATIONS, always_rescheduled};
use crate::store::{MovedEvents, ScheduleStore, SqlResult, TypedStore};

impl ScheduleStore for Postgres {
    async fn cancel_scheduled(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        for _ in 0..MAX_CANCELLATIONS {
            let query = store.own.sql.scheduled_cancel.bind(event_type).bind(keys);
            let (is_cancelled, was_visible): (bool, bool) = query.one(connection).await?;
            // If another transaction has deleted the row, only a new statement sees its replacement.
            if is_cancelled || !was_visible {
                return Ok(is_cancelled);
            }
        }
        Err(always_rescheduled())
    }

    async fn move_due(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> SqlResult<MovedEvents> {
        let query = store.own.sql.scheduled_move.bind(most);
        let (taken, stored): (i64, i64) = query.one(connection).await?;
        Ok(MovedEvents {
            taken: taken.unsigned_abs(),
            stored: stored.unsigned_abs(),
        })
    }
}

use sqlx::postgres::{PgConnection, Postgres};

use crate::store::{MovedEvents, ScheduleStore, SqlResult, TypedStore};

/// Maximum number of attempts to cancel an event that other transactions keep replacing.
const MAX_ATTEMPTS: usize = 100;

impl ScheduleStore for Postgres {
    async fn cancel_scheduled(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        for _ in 0..MAX_ATTEMPTS {
            let query = store
                .own
                .sql
                .scheduled_cancel
                .query()
                .bind(event_type)
                .bind(keys);
            let (is_cancelled, was_visible): (bool, bool) = query.one(connection).await?;
            // If another transaction has deleted the row, only a new statement sees its replacement.
            if is_cancelled || !was_visible {
                return Ok(is_cancelled);
            }
        }
        let text = "other transactions keep rescheduling the event; retry the unit of work";
        Err(sqlx::Error::Io(std::io::Error::other(text)))
    }

    async fn move_due(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> SqlResult<MovedEvents> {
        let query = store.own.sql.scheduled_move.query().bind(most);
        let (taken, stored): (i64, i64) = query.one(connection).await?;
        Ok(MovedEvents {
            taken: taken.unsigned_abs(),
            stored: stored.unsigned_abs(),
        })
    }
}

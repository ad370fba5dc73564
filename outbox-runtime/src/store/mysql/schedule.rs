use sqlx::mysql::{MySql, MySqlConnection};

use crate::store::schedule::{MAX_CANCELLATIONS, always_rescheduled};
use crate::store::{MovedEvents, ScheduleStore, SqlResult, TransactionStore, TypedStore};

impl ScheduleStore for MySql {
    async fn cancel_scheduled(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        Self::check_transaction(connection).await?;
        for _ in 0..MAX_CANCELLATIONS {
            let query = store
                .own
                .scheduled_cancel
                .query()
                .bind(event_type)
                .bind(keys);
            let response = query.send(connection).await?;
            // If another transaction has deleted the row, only a new query sees its replacement.
            if response.rows_affected > 0 || response.rows.is_empty() {
                return Ok(response.rows_affected > 0);
            }
        }
        Err(always_rescheduled())
    }

    async fn move_due(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> SqlResult<MovedEvents> {
        let response = store
            .own
            .scheduled_move
            .query()
            .bind(most)
            .send(connection)
            .await?;
        Ok(MovedEvents {
            taken: response.rows.len() as u64,
            stored: response.rows_affected,
        })
    }
}

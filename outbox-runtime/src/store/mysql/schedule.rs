use sqlx::mysql::{MySql, MySqlConnection};

use crate::store::{MovedEvents, ScheduleStore, SqlResult, TransactionStore, TypedStore};

impl ScheduleStore for MySql {
    async fn cancel_scheduled(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        Self::check_transaction(connection).await?;
        let query = store
            .own
            .scheduled_cancel
            .query()
            .bind(event_type)
            .bind(keys);
        Ok(query.count_changes(connection).await? > 0)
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

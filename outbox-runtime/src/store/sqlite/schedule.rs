use sqlx::sqlite::{Sqlite, SqliteConnection};

use crate::store::{MovedEvents, ScheduleStore, SqlResult, TransactionStore, TypedStore};

impl ScheduleStore for Sqlite {
    async fn cancel_scheduled(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        event_type: &str,
        keys: &[String],
    ) -> SqlResult<bool> {
        Self::check_transaction(&mut *connection).await?;
        let query = store.own.scheduled_cancel.bind(event_type).bind(keys);
        Ok(query.count_changes(connection).await? > 0)
    }

    async fn move_due(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        most: i64,
    ) -> SqlResult<MovedEvents> {
        // Both statements must select the same rows, so the clock is read once.
        let now: i64 = store.sql.now.query().one(connection).await?;
        let insert = store.own.scheduled_move.bind(now).bind(most);
        let stored = insert.count_changes(connection).await?;
        let delete = store.own.scheduled_moved.bind(now).bind(most);
        let taken = delete.count_changes(connection).await?;
        Ok(MovedEvents { taken, stored })
    }
}

use sqlx::sqlite::{Sqlite, SqliteConnection};

use super::dialect::as_millis;
use crate::store::{
    KeyPage, KeyRange, RemovalRequest, RemovalResult, RetentionStore, RetentionTable, SqlResult,
    TypedStore,
};

impl RetentionStore for Sqlite {
    async fn remove_finished(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        request: &RemovalRequest,
    ) -> SqlResult<RemovalResult> {
        let see = match request.table {
            RetentionTable::Outbox => &store.own.retention_see_outbox,
            RetentionTable::Journal => &store.own.retention_see_journal,
            RetentionTable::Inbox | RetentionTable::Calls | RetentionTable::Sagas => {
                &store.own.retention_see_inbox
            }
            RetentionTable::Requests => &store.own.retention_see_requests,
            RetentionTable::Discarded => &store.own.retention_see_discarded,
            RetentionTable::Notes => &store.own.retention_see_notes,
        };
        let last_id = store.last_removable(connection, request.table).await?;
        // All statements must select the same rows, so the clock is read once.
        let now: i64 = store.sql.now.query().one(connection).await?;
        // Calls, sagas and discarded messages are selected only by their time.
        let see = see
            .bind(now.saturating_sub(as_millis(request.age)))
            .bind(request.after)
            .bind(request.floor)
            .bind(request.chunk)
            .bind(last_id);
        let (up_to, seen, before): (Option<i64>, Option<i64>, Option<i64>) =
            see.one(connection).await?;
        let up_to = up_to.unwrap_or(request.after);
        let removal = store.removal(request.table);
        let delete = removal
            .bind(before)
            .bind(request.after)
            .bind(up_to)
            .bind(request.chunk)
            .bind(request.archive);
        let removed: i64 = delete.one(connection).await?;
        Ok(RemovalResult {
            up_to,
            removed: removed.unsigned_abs(),
            more: seen.unwrap_or(removed) >= request.chunk && removed > 0,
        })
    }

    async fn remove_keys(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        range: KeyRange<'_>,
    ) -> SqlResult<KeyPage> {
        let own = &store.own;
        let statements = [&own.keys_page, &own.keys_due, &own.keys_left];
        store.remove_keys_with(connection, statements, range).await
    }
}

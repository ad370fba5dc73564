use sqlx::postgres::{PgConnection, Postgres};

use crate::store::{
    KeyPage, KeyRange, RemovalRequest, RemovalResult, RetentionStore, SqlResult, TypedStore,
};

impl RetentionStore for Postgres {
    async fn remove_finished(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        request: &RemovalRequest,
    ) -> SqlResult<RemovalResult> {
        let last_id = store.last_removable(connection, request.table).await?;
        let removal = store.removal(request.table);
        let query = removal
            .bind(request.age)
            .bind(request.after)
            .bind(request.floor)
            .bind(request.chunk)
            .bind(request.archive)
            .bind(last_id);
        let (up_to, seen, removed): (Option<i64>, i64, i64) = query.one(connection).await?;
        Ok(RemovalResult {
            up_to: up_to.unwrap_or(request.after),
            removed: removed.unsigned_abs(),
            more: seen >= request.chunk && removed > 0,
        })
    }

    async fn remove_keys(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        range: KeyRange<'_>,
    ) -> SqlResult<KeyPage> {
        let removal = store.sql.retention_inbox.around(&store.sql.keys_rule);
        let query = range.query(&removal).bind(range.archive);
        let rows: Vec<(Option<i64>, i64, i64, Option<i64>)> = query.all(connection).await?;
        let (last, keys, removed, _) = rows.first().copied().unwrap_or_default();
        Ok(KeyPage {
            last,
            keys,
            removed: removed.unsigned_abs(),
            left: rows.into_iter().filter_map(|row| row.3).collect(),
        })
    }
}

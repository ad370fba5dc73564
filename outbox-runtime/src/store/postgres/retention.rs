use sqlx::postgres::{PgConnection, Postgres};

use crate::store::{RemovalRequest, RemovalResult, RetentionStore, SqlResult, TypedStore};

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
}

use sqlx::mysql::{MySql, MySqlConnection};

use crate::store::driver::row::decode;
use crate::store::{
    KeyPage, KeyRange, RemovalRequest, RemovalResult, RetentionStore, SqlResult, TypedStore,
};

impl RetentionStore for MySql {
    async fn remove_finished(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        request: &RemovalRequest,
    ) -> SqlResult<RemovalResult> {
        let last_id = store.last_removable(connection, request.table).await?;
        let removal = store.removal(request.table);
        let query = removal
            .bind(request.age)
            .bind(request.after)
            .bind(request.floor);
        let response = query
            .bind(request.chunk)
            .bind(request.archive)
            .bind(last_id)
            .send(connection)
            .await?;
        let removed = response.rows_affected;
        // Only tables that are read in the order of their ids return a row.
        let (up_to, seen): (Option<i64>, i64) = match response.rows.first() {
            Some(row) => decode(&**row)?,
            None => (None, removed.cast_signed()),
        };
        Ok(RemovalResult {
            up_to: up_to.unwrap_or(request.after),
            removed,
            more: seen >= request.chunk && removed > 0,
        })
    }

    async fn remove_keys(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        range: KeyRange<'_>,
    ) -> SqlResult<KeyPage> {
        let own = &store.own;
        let statements = [&own.keys_page, &own.keys_due, &own.keys_left];
        store.remove_keys_with(connection, statements, range).await
    }
}

use sqlx::sqlite::{Sqlite, SqliteConnection};

use crate::store::error::log_changed;
use crate::store::{Anchor, FindingRow, RestoreStore, SqlResult, TypedStore};

/// Fails unless the outbox matches the anchor. Call it after a read, or in the transaction of a write.
pub(super) async fn require(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    anchor: Anchor,
) -> SqlResult<()> {
    let query = sqlx::query_scalar(store.own.log_require.sql());
    let query = query
        .bind(anchor.up_to)
        .bind(anchor.id)
        .bind(anchor.message_id);
    match query
        .bind(store.names.prefix())
        .fetch_one(connection)
        .await?
    {
        true => Ok(()),
        false => Err(log_changed()),
    }
}

impl RestoreStore for Sqlite {
    fn address(pool: &sqlx::Pool<Self>) -> String {
        pool.connect_options().get_filename().display().to_string()
    }

    /// Every connection sees all rows, and a new id is higher than all others.
    async fn unsafe_settings(
        _: &mut SqliteConnection,
        _: &TypedStore<Self>,
    ) -> SqlResult<Vec<FindingRow>> {
        Ok(Vec::new())
    }

    /// The write transaction is the lock.
    async fn lock_log(_: &mut SqliteConnection, _: &TypedStore<Self>) -> SqlResult<()> {
        Ok(())
    }
}

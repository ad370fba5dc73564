use sqlx::Executor;
use sqlx::postgres::{PgConnection, Postgres};

use crate::store::{DeadLetterStore, NoteRow, OperatorAction, SqlResult, TypedStore};

impl DeadLetterStore for Postgres {
    async fn parked_behind(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
        most: i64,
    ) -> SqlResult<Vec<(i64, i64)>> {
        let query = store.own.sql.parked_behind.bind(ids).bind(most);
        query.all(connection).await
    }

    async fn lock_parked(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
    ) -> SqlResult<Vec<i64>> {
        // Later reads must see the state after the locks, also if the server's default is a stricter level.
        connection
            .execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED")
            .await?;
        let sql = &store.own.sql;
        sql.parked_lock_shards.bind(ids).run(connection).await?;
        sql.parked_lock.bind(ids).all(connection).await
    }

    async fn change_parked(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        action: OperatorAction,
        ids: &[i64],
        note: NoteRow<'_>,
    ) -> SqlResult<u64> {
        let statement = match action {
            OperatorAction::Requeue => &store.own.sql.parked_requeue,
            OperatorAction::Discard => &store.own.sql.parked_discard,
        };
        let query = statement
            .bind(ids)
            .bind(note.run)
            .bind(note.operator)
            .bind(note.reason);
        query.one(connection).await
    }
}

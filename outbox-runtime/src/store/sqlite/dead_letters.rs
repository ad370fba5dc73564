use sqlx::sqlite::{Sqlite, SqliteConnection};

use crate::store::{DeadLetterStore, NoteRow, OperatorAction, SqlResult, TypedStore};

impl DeadLetterStore for Sqlite {
    async fn parked_behind(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
        most: i64,
    ) -> SqlResult<Vec<(i64, i64)>> {
        let mut pairs = Vec::new();
        for &id in ids {
            let query = store.own.parked_behind.bind(id).bind(most);
            let behind: Vec<i64> = query.all(connection).await?;
            pairs.extend(behind.into_iter().map(|behind| (id, behind)));
        }
        Ok(pairs)
    }

    /// The caller's write transaction is the lock.
    async fn lock_parked(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        ids: &[i64],
    ) -> SqlResult<Vec<i64>> {
        store.own.parked_lock.bind(ids).all(connection).await
    }

    async fn change_parked(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        action: OperatorAction,
        ids: &[i64],
        note: NoteRow<'_>,
    ) -> SqlResult<u64> {
        let sql = &store.own;
        let note = sql
            .parked_note
            .bind(ids)
            .bind(note.run)
            .bind(action.as_str())
            .bind(note.operator)
            .bind(note.reason);
        let noted = note.count_changes(connection).await?;
        // When the first message of a lane is discarded, the next one is due.
        sql.parked_requeue.bind(ids).run(connection).await?;
        if action == OperatorAction::Discard {
            sql.parked_discard.bind(ids).run(connection).await?;
        }
        Ok(noted)
    }
}

use sqlx::sqlite::{Sqlite, SqliteConnection};
use sqlx::types::Json;
use uuid::Uuid;

use super::reading::{read_measured, read_on};
use super::restore::require;
use crate::domain::Shard;
use crate::store::driver::value::as_i64;
use crate::store::error::log_changed;
use crate::store::{
    Anchor, JournalEntry, LogRead, LogRequest, RelayStore, ShardLease, ShardSet, SqlResult,
    TypedStore, Writers,
};

impl RelayStore for Sqlite {
    async fn read_log(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        request: &LogRequest<'_>,
    ) -> SqlResult<LogRead> {
        let read = match request.shards == ShardSet::ALL && !request.measured {
            true => read_on(connection, store, request).await?,
            false => read_measured(connection, store, request).await?,
        };
        if let Some(anchor) = request.anchor {
            require(connection, store, anchor).await?;
        }
        Ok(read)
    }

    async fn writers_in_flight(
        _connection: &mut SqliteConnection,
        _store: &TypedStore<Self>,
        _gaps: &[(i64, i64)],
    ) -> SqlResult<Writers> {
        Ok(Writers::default())
    }

    async fn advance(
        connection: &mut SqliteConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        journal: Option<JournalEntry>,
        anchor: Anchor,
        furthest: (i16, i64),
    ) -> SqlResult<ShardSet> {
        require(connection, store, anchor).await?;
        let query = store.own.relay_went_back.bind(i64::from(furthest.0));
        if query.bind(furthest.1).has_rows(connection).await? {
            return Err(log_changed());
        }
        if let Some(entry) = journal {
            sqlx::query(store.own.relay_journal.sql())
                .bind(instance)
                .bind(entry.from)
                .bind(entry.to)
                .bind(as_i64(entry.messages))
                .execute(&mut *connection)
                .await?;
        }
        let moved: Vec<i16> = sqlx::query_scalar(store.own.relay_advance.sql())
            .bind(instance)
            .bind(as_json(shards))
            .bind(anchor.id)
            .bind(anchor.message_id)
            .fetch_all(connection)
            .await?;
        Ok(moved.into_iter().collect())
    }
}

fn as_json(shards: &[ShardLease]) -> Json<Vec<(Shard, i64, i64, i64)>> {
    let columns = |lease: &ShardLease| (lease.shard, lease.epoch, lease.position, lease.parkings);
    Json(shards.iter().map(columns).collect())
}

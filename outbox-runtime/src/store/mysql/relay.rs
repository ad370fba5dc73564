use std::collections::BTreeSet;

use sqlx::Executor;
use sqlx::mysql::{MySql, MySqlConnection};
use uuid::Uuid;

use super::placeholders::ranges;
use super::reading;
use super::restore::require;
use crate::store::{
    Anchor, JournalEntry, LogRead, LogRequest, RelayStore, ShardLease, ShardSet, SqlResult,
    TypedStore, Value, Writer, Writers,
};

/// The number of rows in `outbox_slot`.
const SLOTS: i64 = 256;

impl RelayStore for MySql {
    async fn read_log(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        request: &LogRequest<'_>,
    ) -> SqlResult<LogRead> {
        reading::read_log(connection, store, request).await
    }

    /// A writer is known by its slot. It locks that before it gets an id, and its rows exist before it can lose the lock.
    /// So the locks are queried first.
    async fn writers_in_flight(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        gaps: &[(i64, i64)],
    ) -> SqlResult<Writers> {
        let free = BTreeSet::from_iter(store.own.slot_free.query().all::<i64>(connection).await?);
        // The caller's rollback ends this level, so no event is ever read with it.
        connection
            .execute(
                "ROLLBACK; SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED; START TRANSACTION",
            )
            .await?;
        let uncommitted = store
            .own
            .slot_uncommitted
            .bind(ranges(gaps.iter().copied()));
        let uncommitted: Vec<i64> = uncommitted.all(connection).await?;
        let held = (0..SLOTS)
            .filter(|slot| !free.contains(slot))
            .chain(uncommitted);
        Ok(held
            .map(|slot| (slot.to_string(), Writer::default()))
            .collect())
    }

    async fn advance(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        journal: Option<JournalEntry>,
        anchor: Anchor,
        furthest: (i16, i64),
    ) -> SqlResult<ShardSet> {
        require(connection, store, anchor, furthest).await?;
        if let Some(entry) = journal {
            let query = store
                .own
                .relay_journal
                .bind(instance)
                .bind(entry.from)
                .bind(entry.to);
            query.bind(entry.messages).run(connection).await?;
        }
        let query = store
            .own
            .relay_advance
            .bind(instance)
            .bind(shard_rows(shards));
        let owned = query
            .bind(anchor.id)
            .bind(anchor.message_id)
            .all(connection)
            .await?;
        Ok(ShardSet::from_iter(owned))
    }
}

/// The shards in the order in which everyone locks them.
pub(super) fn shard_rows(shards: &[ShardLease]) -> Value<'static> {
    let mut shards = shards.to_vec();
    shards.sort_unstable_by_key(|lease| lease.shard);
    let column = |read: fn(&ShardLease) -> i64| Value::integers(shards.iter().map(read));
    Value::Rows(vec![
        ("shard", column(|lease| lease.shard.into())),
        ("epoch", column(|lease| lease.epoch)),
        ("position", column(|lease| lease.position)),
        ("parkings", column(|lease| lease.parkings)),
    ])
}

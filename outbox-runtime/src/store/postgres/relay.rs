use futures_util::TryStreamExt;
use sqlx::postgres::{PgConnection, PgRow, Postgres};
use sqlx::{Executor, Pool, Row};
use uuid::Uuid;

use super::listener::NOTIFY;
use super::restore::{LOG, require, wal_position};
use super::transactions;
use crate::error::error_text::Reason;
use crate::store::driver::value::as_i64;
use crate::store::log::stored_message::StoredMessage;
use crate::store::{
    Anchor, Error, JournalEntry, LogContent, LogRead, LogRequest, LogRow, Names, PassedIds,
    RelayStore, Replication, RowCollector, ShardLease, ShardSet, Signals, SqlResult, TypedStore,
    Writers,
};

const OUT_OF_RANGE: &str = "`occurred_at` must be between the years 1 and 9999";

impl RelayStore for Postgres {
    async fn read_log(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        request: &LogRequest<'_>,
    ) -> SqlResult<LogRead> {
        if request.renews_plans {
            connection.execute("DISCARD PLANS").await?;
        }
        if request.gaps.is_empty() && !request.measured && !request.with_snapshot {
            return match request.shards == ShardSet::ALL && request.event_types.is_none() {
                true => read_on(connection, store, request).await,
                false => read_shards(connection, store, request).await,
            };
        }
        let (first, last): (Vec<i64>, Vec<i64>) = request.gaps.iter().copied().unzip();
        let query = sqlx::query(store.own.sql.relay_read.sql())
            .bind(request.after)
            .bind(request.up_to)
            .bind(first)
            .bind(last)
            .bind(as_i64(request.limit))
            .bind(request.shards.bits())
            .bind(request.with_snapshot)
            .bind(as_i64(request.bytes))
            .bind(request.first_is_free)
            .bind(as_i64(request.max_row_bytes));
        let rows = require(query, store, request.anchor)
            .fetch_all(connection)
            .await?;
        let snapshot: Option<String> = match rows.first() {
            Some(row) => row.try_get(17)?,
            None => None,
        };
        let sizes = |row: &PgRow| Ok::<_, sqlx::Error>((row.try_get(18)?, row.try_get(19)?));
        let last = rows.last().map(sizes).transpose()?;
        let rows: Result<_, _> = rows.iter().map(read_row).collect();
        Ok(LogRead {
            snapshot: snapshot.as_deref().and_then(transactions::parse_snapshot),
            ..request.result(rows?, last)
        })
    }

    async fn writers_in_flight(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        _gaps: &[(i64, i64)],
    ) -> SqlResult<Writers> {
        let writers: Vec<(String, Vec<i64>)> = sqlx::query_as(store.own.sql.relay_writers.sql())
            .bind(store.names.qualified(LOG))
            .fetch_all(connection)
            .await?;
        Ok(transactions::writers(writers))
    }

    async fn advance(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        instance: Uuid,
        shards: &[ShardLease],
        journal: Option<JournalEntry>,
        anchor: Anchor,
        furthest: (i16, i64),
    ) -> SqlResult<ShardSet> {
        let all = || shards.iter();
        let query = sqlx::query(store.own.sql.relay_advance.sql())
            .bind(instance)
            .bind(Vec::from_iter(all().map(|lease| lease.shard)))
            .bind(Vec::from_iter(all().map(|lease| lease.epoch)))
            .bind(Vec::from_iter(all().map(|lease| lease.position)))
            .bind(Vec::from_iter(all().map(|lease| lease.parkings)))
            .bind(journal.map(|entry| entry.from))
            .bind(journal.map(|entry| entry.to))
            .bind(journal.map(|entry| i32::try_from(entry.messages).unwrap_or(i32::MAX)));
        let moved = require(query, store, Some(anchor))
            .bind(furthest.0)
            .bind(furthest.1)
            .fetch_all(connection)
            .await?;
        moved.iter().map(|row| row.try_get::<i16, _>(0)).collect()
    }

    async fn replication(
        connection: &mut PgConnection,
        names: &Names,
        slot: &str,
    ) -> Result<Option<Replication>, Error> {
        let failed = Error::database("reading the state of a replication slot");
        let (timeline, written) = wal_position(connection).await.map_err(failed)?;
        let (confirmed, is_active, is_published, transactions) =
            sqlx::query_as(include_str!("sql/replication.sql"))
                .bind(slot)
                .bind(names.qualified(LOG))
                .fetch_one(connection)
                .await
                .map_err(failed)?;
        Ok(Some(Replication {
            written,
            confirmed,
            is_active,
            is_published,
            timeline,
            transactions,
        }))
    }

    async fn notify(connection: &mut PgConnection, names: &Names, signals: &str) -> SqlResult<()> {
        sqlx::query(NOTIFY)
            .bind(names.qualified(LOG))
            .bind(signals)
            .execute(connection)
            .await
            .map(drop)
    }

    async fn listen(pool: &Pool<Self>, names: &Names, signals: &Signals) -> sqlx::Error {
        let Err(error) = super::listener::listen(pool, names, signals).await;
        error
    }

    #[cfg(feature = "sqlx-postgres-wal")]
    fn wal(pool: &sqlx::PgPool) -> Option<Box<dyn crate::store::WalStore>> {
        Some(Box::new(super::wal::PostgresWal(pool.clone())))
    }
}

/// Reads the events of all shards, without gaps.
async fn read_on(
    connection: &mut PgConnection,
    store: &TypedStore<Postgres>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    let query = sqlx::query(store.own.sql.relay_read_on.sql())
        .bind(request.after)
        .bind(request.up_to)
        .bind(as_i64(request.limit));
    let mut rows = require(query, store, request.anchor).fetch(connection);
    let mut collector = RowCollector::new(request);
    let mut checked = 0;
    while let Some(row) = rows.try_next().await? {
        checked += 1;
        if !collector.is_full() {
            collector.push(read_wanted_row(&row)?)?;
        }
    }
    Ok(collector.finish(checked, None))
}

/// Reads the events of some shards or types, and the ids that have no row.
async fn read_shards(
    connection: &mut PgConnection,
    store: &TypedStore<Postgres>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    let query = sqlx::query(store.own.sql.relay_read_shards.sql())
        .bind(request.after)
        .bind(request.up_to)
        .bind(as_i64(request.limit))
        .bind(request.shards.bits());
    let query = require(query, store, request.anchor).bind(request.event_types);
    let mut rows = query.fetch(connection);
    let mut collector = RowCollector::new(request);
    let mut checked = 0;
    let mut passed = None;
    while let Some(row) = rows.try_next().await? {
        if let Some(all) = row.try_get::<Option<i64>, _>(16)? {
            checked = usize::try_from(all).unwrap_or_default();
            passed = read_passed(&row)?;
        } else if !collector.is_full() {
            collector.push(read_wanted_row(&row)?)?;
        }
    }
    Ok(collector.finish(checked, passed))
}

/// Reads the ids that were passed. `None` if there were no rows.
fn read_passed(row: &PgRow) -> SqlResult<Option<PassedIds>> {
    let Some(last) = row.try_get(0)? else {
        return Ok(None);
    };
    let ends: Vec<i64> = row.try_get::<Option<_>, _>(17)?.unwrap_or_default();
    let range = |ends: &[i64]| match ends {
        [first, last] => Some((*first, *last)),
        _ => None,
    };
    Ok(Some(PassedIds {
        last,
        message_id: row.try_get(2)?,
        missing: ends.chunks(2).filter_map(range).collect(),
    }))
}

// `try_get_unchecked` skips the type check of each value, which takes time. The SQL defines the types.

fn read_wanted_row(row: &PgRow) -> SqlResult<LogRow> {
    let (id, shard) = (row.try_get_unchecked(0)?, row.try_get_unchecked(1)?);
    Ok(LogRow::new(id, shard, read_message(row, 2)))
}

fn read_row(row: &PgRow) -> SqlResult<LogRow> {
    let id = row.try_get_unchecked(0)?;
    let shard: Option<i16> = row.try_get_unchecked(1)?;
    if let (Some(shard), false) = (shard, row.try_get_unchecked(2)?) {
        return Ok(LogRow {
            id,
            shard,
            message_id: row.try_get_unchecked(3)?,
            content: LogContent::NotRead,
        });
    }
    let content = read_message(row, 3).with_size(row.try_get_unchecked(20)?);
    Ok(LogRow::new(id, shard, content))
}

/// Reads a message whose columns begin at index `first`. Writers in other languages can store times that Rust's `time`
/// does not support. Such a row is unreadable.
pub(super) fn read_message(row: &PgRow, first: usize) -> LogContent {
    let text = |offset: usize| row.try_get_unchecked(first + offset).ok().flatten();
    match read_columns(row, first) {
        Ok(stored) => stored.into_content(),
        Err(error) => LogContent::unreadable(&error, first, text(1), text(3).zip(text(4))),
    }
}

pub(super) fn read_columns(row: &PgRow, first: usize) -> SqlResult<StoredMessage> {
    Ok(StoredMessage {
        message_id: row.try_get_unchecked(first)?,
        event_type: row.try_get_unchecked(first + 1)?,
        schema_version: row.try_get_unchecked(first + 2)?,
        aggregate_type: row.try_get_unchecked(first + 3)?,
        aggregate_id: row.try_get_unchecked(first + 4)?,
        sequence: row.try_get_unchecked(first + 5)?,
        correlation_id: row.try_get_unchecked(first + 6)?,
        causation_id: row.try_get_unchecked(first + 7)?,
        producer: row.try_get_unchecked(first + 8)?,
        occurred_at: row
            .try_get_unchecked::<Option<_>, _>(first + 9)?
            .ok_or_else(|| sqlx::Error::Decode(Reason(OUT_OF_RANGE.to_owned()).into()))?,
        traceparent: row.try_get_unchecked(first + 10)?,
        tracestate: row.try_get_unchecked(first + 11)?,
        headers: row.try_get_unchecked(first + 12)?,
        payload: row.try_get_unchecked(first + 13)?,
    })
}

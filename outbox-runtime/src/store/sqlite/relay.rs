use std::future;
use std::time::Duration;

use sqlx::sqlite::{Sqlite, SqliteConnection, SqliteRow};
use sqlx::types::Json;
use sqlx::{Pool, Row};
use time::OffsetDateTime;
use uuid::Uuid;

use super::Queries;
use super::history::require;
use super::reading::read_on;
use crate::domain::Shard;
use crate::store::stored_message::StoredMessage;
use crate::store::{
    Anchor, Backlog, Error, JournalEntry, LogContent, LogRead, LogRequest, LogRow, Names,
    RelayStore, Replication, ShardLease, ShardSet, Signals, Writers,
};

impl RelayStore for Sqlite {
    /// Only one transaction can write at a time, and `AUTOINCREMENT` continues after the highest committed id.
    const COMMITS_IN_ID_ORDER: bool = true;

    const NOTIFIES: bool = false;

    async fn read_log(
        connection: &mut SqliteConnection,
        queries: &Queries,
        request: &LogRequest<'_>,
    ) -> Result<LogRead, sqlx::Error> {
        let read = match request.shards == ShardSet::ALL && !request.measured {
            true => read_on(connection, queries, request).await?,
            false => read_measured(connection, queries, request).await?,
        };
        if let Some(anchor) = request.anchor {
            require(connection, queries, anchor).await?;
        }
        Ok(read)
    }

    async fn writers_in_flight(
        _connection: &mut SqliteConnection,
        _queries: &Queries,
    ) -> Result<Writers, sqlx::Error> {
        Ok(Writers::default())
    }

    async fn advance(
        connection: &mut SqliteConnection,
        queries: &Queries,
        instance: Uuid,
        shards: &[ShardLease],
        journal: Option<JournalEntry>,
        anchor: Anchor,
    ) -> Result<ShardSet, sqlx::Error> {
        require(connection, queries, anchor).await?;
        if let Some(entry) = journal {
            sqlx::query(queries.relay_journal.sql())
                .bind(instance)
                .bind(entry.from)
                .bind(entry.to)
                .bind(as_i64(entry.messages))
                .execute(&mut *connection)
                .await?;
        }
        let moved: Vec<i16> = sqlx::query_scalar(queries.relay_advance.sql())
            .bind(instance)
            .bind(as_json(shards))
            .bind(anchor.id)
            .bind(anchor.message_id)
            .fetch_all(connection)
            .await?;
        Ok(moved.into_iter().collect())
    }

    async fn backlog(
        connection: &mut SqliteConnection,
        queries: &Queries,
        most: u32,
    ) -> Result<Backlog, sqlx::Error> {
        let columns = sqlx::query_as(queries.backlog.sql())
            .bind(i64::from(most))
            .fetch_one(connection)
            .await?;
        Ok(Backlog::new(columns))
    }

    async fn replication(
        _: &mut SqliteConnection,
        _: &Names,
        _: &str,
    ) -> Result<Option<Replication>, Error> {
        Ok(None)
    }

    async fn notify(
        _: &mut SqliteConnection,
        _names: &Names,
        _signals: &str,
    ) -> Result<(), sqlx::Error> {
        Ok(())
    }

    /// SQLite has no notifications. The relay polls for events of other processes.
    async fn listen(_pool: &Pool<Self>, _names: &Names, _signals: &Signals) -> sqlx::Error {
        future::pending().await
    }
}

async fn read_measured(
    connection: &mut SqliteConnection,
    queries: &Queries,
    request: &LogRequest<'_>,
) -> Result<LogRead, sqlx::Error> {
    let rows = sqlx::query(queries.relay_read.sql())
        .bind(request.after)
        .bind(request.up_to)
        .bind(as_i64(request.limit))
        .bind(request.shards.bits())
        .bind(as_i64(request.bytes))
        .bind(request.first_is_free)
        .fetch_all(connection)
        .await?;
    let sizes = |row: &SqliteRow| Ok::<_, sqlx::Error>((row.try_get(17)?, row.try_get(18)?));
    let last = rows.last().map(sizes).transpose()?;
    let rows: Result<_, _> = rows.iter().map(read_row).collect();
    Ok(request.result(rows?, last))
}

fn read_row(row: &SqliteRow) -> Result<LogRow, sqlx::Error> {
    let id = row.try_get(0)?;
    let shard: Option<i16> = row.try_get(1)?;
    let wanted: i64 = row.try_get(2)?;
    if let (Some(shard), 0) = (shard, wanted) {
        return Ok(LogRow {
            id,
            shard,
            message_id: row.try_get(3).ok(),
            content: LogContent::NotRead,
        });
    }
    Ok(LogRow::new(id, shard, read_message(row, 3)))
}

/// Reads a message whose columns begin at index `first`. SQLite does not enforce the types of columns, so a writer in
/// another language can store invalid values. Such a row is unreadable.
pub(super) fn read_message(row: &SqliteRow, first: usize) -> LogContent {
    let text = |offset: usize| row.try_get(first + offset).ok().flatten();
    match read_columns(row, first) {
        Ok(stored) => stored.into_content(),
        Err(error) => LogContent::unreadable(&error, text(1), text(3).zip(text(4))),
    }
}

pub(super) fn read_columns(row: &SqliteRow, first: usize) -> Result<StoredMessage, sqlx::Error> {
    Ok(StoredMessage {
        message_id: row.try_get(first)?,
        event_type: row.try_get(first + 1)?,
        schema_version: row.try_get(first + 2)?,
        aggregate_type: row.try_get(first + 3)?,
        aggregate_id: row.try_get(first + 4)?,
        sequence: row.try_get(first + 5)?,
        correlation_id: row.try_get(first + 6)?,
        causation_id: row.try_get(first + 7)?,
        producer: row.try_get(first + 8)?,
        occurred_at: as_time(row.try_get(first + 9)?)?,
        traceparent: row.try_get(first + 10)?,
        tracestate: row.try_get(first + 11)?,
        headers: row.try_get(first + 12)?,
        payload: row.try_get(first + 13)?,
    })
}

fn as_json(shards: &[ShardLease]) -> Json<Vec<(Shard, i64, i64, i64)>> {
    let columns = |lease: &ShardLease| (lease.shard, lease.epoch, lease.position, lease.parkings);
    Json(shards.iter().map(columns).collect())
}

pub(super) fn as_millis(duration: Duration) -> i64 {
    i64::try_from(duration.as_millis()).unwrap_or(i64::MAX)
}

/// Converts Unix milliseconds.
pub(super) fn as_time(millis: i64) -> Result<OffsetDateTime, sqlx::Error> {
    OffsetDateTime::from_unix_timestamp_nanos(i128::from(millis) * 1_000_000)
        .map_err(|error| sqlx::Error::Decode(error.into()))
}

pub(super) fn as_i64(number: usize) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

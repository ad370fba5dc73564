use futures_util::TryStreamExt;
use serde::Deserialize;
use sqlx::Row;
use sqlx::sqlite::{Sqlite, SqliteConnection, SqliteRow};
use uuid::Uuid;

use super::dialect::as_time;
use crate::error::error_text::Reason;
use crate::store::driver::value::as_i64;
use crate::store::log::stored_message::StoredMessage;
use crate::store::{LogContent, LogRead, LogRequest, LogRow, RowCollector, SqlResult, TypedStore};

/// Maximum size of the rows that are read as one JSON array, in bytes. While it is parsed, it is in memory several
/// times.
const MAX_ARRAY_BYTES: usize = 4 << 20;

/// Reads the events of all shards.
///
/// sqlx transfers each row from another thread, and waking up the receiver takes most of the time. So the query returns
/// all rows as one JSON array. If the array would be too large, or contains invalid rows, the rows are read one by one.
pub(super) async fn read_on(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    match read_together(connection, store, request).await {
        Some(read) => Ok(read),
        None => read_one_by_one(connection, store, request).await,
    }
}

/// Returns `None` after an error. Reading the rows one by one then reports the cause.
async fn read_together(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    request: &LogRequest<'_>,
) -> Option<LogRead> {
    let found = sqlx::query(store.own.relay_read_together.sql())
        .bind(request.after)
        .bind(request.up_to)
        .bind(as_i64(request.limit))
        .bind(as_i64(request.bytes.min(MAX_ARRAY_BYTES)))
        .fetch_one(connection)
        .await
        .ok()?;
    let any: bool = found.try_get(0).ok()?;
    let rows: Vec<ArrayRow> = serde_json::from_str(found.try_get(1).ok()?).ok()?;
    if rows.is_empty() && any {
        return None;
    }
    let checked = rows.len();
    let mut collector = RowCollector::new(request);
    for row in rows {
        collector.push(row.read()?).ok()?;
    }
    Some(collector.finish(checked, None))
}

async fn read_one_by_one(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    let mut rows = sqlx::query(store.own.relay_read_on.sql())
        .bind(request.after)
        .bind(request.up_to)
        .bind(as_i64(request.limit))
        .fetch(connection);
    let mut collector = RowCollector::new(request);
    let mut checked = 0;
    while !collector.is_full()
        && let Some(row) = rows.try_next().await?
    {
        checked += 1;
        collector.push(read_alone(&row)?)?;
    }
    Ok(collector.finish(checked, None))
}

fn read_alone(row: &SqliteRow) -> SqlResult<LogRow> {
    let (id, shard) = (row.try_get(0)?, row.try_get(1)?);
    Ok(LogRow::new(id, shard, read_message(row, 2)))
}

pub(super) async fn read_measured(
    connection: &mut SqliteConnection,
    store: &TypedStore<Sqlite>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    let rows = sqlx::query(store.own.relay_read.sql())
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

const OUT_OF_RANGE: &str = "`occurred_at` must be in Unix milliseconds, up to the year 9999";

fn read_row(row: &SqliteRow) -> SqlResult<LogRow> {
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
        Err(error) => LogContent::unreadable(&error, first, text(1), text(3).zip(text(4))),
    }
}

pub(super) fn read_columns(row: &SqliteRow, first: usize) -> SqlResult<StoredMessage> {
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
        occurred_at: as_time(row.try_get(first + 9)?)
            .map_err(|_| sqlx::Error::Decode(Reason(OUT_OF_RANGE.to_owned()).into()))?,
        traceparent: row.try_get(first + 10)?,
        tracestate: row.try_get(first + 11)?,
        headers: row.try_get(first + 12)?,
        payload: row.try_get(first + 13)?,
    })
}

/// A row of the array, with the columns of `relay_read_together.sql`.
#[derive(Deserialize)]
struct ArrayRow {
    id: i64,
    shard: Option<i16>,
    message_id: String,
    event_type: String,
    schema_version: i32,
    aggregate_type: Option<String>,
    aggregate_id: Option<String>,
    sequence: Option<i64>,
    correlation_id: Option<String>,
    causation_id: Option<String>,
    producer: Option<String>,
    occurred_at: i64,
    traceparent: Option<String>,
    tracestate: Option<String>,
    headers: Option<String>,
    payload: String,
}

impl ArrayRow {
    fn read(self) -> Option<LogRow> {
        let stored = StoredMessage {
            message_id: Uuid::try_parse(&self.message_id).ok()?,
            event_type: self.event_type,
            schema_version: self.schema_version.into(),
            aggregate_type: self.aggregate_type,
            aggregate_id: self.aggregate_id,
            sequence: self.sequence,
            correlation_id: self.correlation_id,
            causation_id: self.causation_id,
            producer: self.producer,
            occurred_at: as_time(self.occurred_at).ok()?,
            traceparent: self.traceparent,
            tracestate: self.tracestate,
            headers: self.headers,
            payload: self.payload,
        };
        Some(LogRow::new(self.id, self.shard, stored.into_content()))
    }
}

#[cfg(test)]
mod tests;

//! Reads events within a limit of bytes. One statement decides which rows there are, and returns the small ones. A second
//! one fetches the large ones that fit. Rows are never updated, so it needs no common snapshot.

use std::collections::BTreeMap;

use serde::de::IgnoredAny;
use sqlx::Row as _;
use sqlx::mysql::{MySql, MySqlConnection, MySqlRow};

use super::placeholders::ranges;
use super::restore::refuse_read_only;
use crate::error::error_text::Reason;
use crate::store::driver::query::Statement;
use crate::store::driver::row::decode;
use crate::store::driver::value::as_i64;
use crate::store::error::log_changed;
use crate::store::log::stored_message::StoredMessage;
use crate::store::parking::columns::{DueColumns, into_due};
use crate::store::{
    DueEvent, DueRequest, LogContent, LogRead, LogRequest, LogRow, Row, SqlResult, TypedStore,
};

pub(super) async fn read_log(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    request: &LogRequest<'_>,
) -> SqlResult<LogRead> {
    let most = as_i64(request.bytes);
    let largest = as_i64(request.max_row_bytes);
    let small = (most / as_i64(request.limit).max(1)).min(largest);
    let found = find(connection, store, request, small).await?;
    let mut rows = Vec::with_capacity(found.len());
    let mut large = Vec::new();
    let mut bytes = 0;
    let mut total = 0;
    for row in found {
        let (id, shard, size): (i64, Option<i16>, Option<i64>) = decode(&row)?;
        bytes = size.filter(|&size| size <= largest).unwrap_or_default();
        total += bytes;
        if bytes > small && (total <= most || request.first_is_free && total == bytes) {
            large.push(id);
        }
        let content = match size {
            Some(size) => read_message(&row, 3).with_size((size > largest).then_some(size)),
            None => LogContent::NotRead,
        };
        rows.push((
            shard,
            LogRow {
                message_id: row.uuid(3).ok(),
                ..LogRow::new(id, shard, content)
            },
        ));
        if total > most {
            break;
        }
    }
    let mut contents = fetch(connection, &store.own.relay_events, &large, largest).await?;
    for (shard, row) in rows
        .iter_mut()
        .filter(|(_, row)| large.binary_search(&row.id).is_ok())
    {
        let full = contents
            .remove(&row.id)
            .filter(|full| full.uuid(1).ok() == row.message_id);
        *row = LogRow::new(
            row.id,
            *shard,
            read_message(&full.ok_or_else(log_changed)?, 1),
        );
    }
    Ok(request.result(
        rows.into_iter().map(|(_, row)| row).collect(),
        Some((bytes, total)),
    ))
}

/// Returns the rows of `relay_read.sql` in the order of their ids.
async fn find(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    request: &LogRequest<'_>,
    small: i64,
) -> SqlResult<Vec<MySqlRow>> {
    let new = (request.after.saturating_add(1), request.up_to);
    let anchor = request.anchor;
    let query = store
        .own
        .relay_read
        .bind(ranges(
            request
                .gaps
                .iter()
                .copied()
                .chain((new.0 <= new.1).then_some(new)),
        ))
        .bind(request.limit)
        .bind(request.shards.bits())
        .bind(small)
        .bind(anchor.map(|anchor| anchor.up_to))
        .bind(anchor.map(|anchor| anchor.id))
        .bind(anchor.and_then(|anchor| anchor.message_id));
    let mut rows = query.rows::<MySql>(connection).await?;
    // A union promises no order.
    rows.sort_by_cached_key(|row| row.integer(0).unwrap_or(i64::MAX));
    let (_, is_read_only, matches): (Option<i64>, bool, bool) =
        decode(&rows.pop().ok_or(sqlx::Error::RowNotFound)?)?;
    refuse_read_only(connection, is_read_only && anchor.is_some()).await?;
    matches.then_some(rows).ok_or_else(log_changed)
}

pub(super) async fn due_events(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    request: DueRequest,
) -> SqlResult<Vec<DueEvent>> {
    let query = store
        .own
        .parked_due_events
        .bind(request.shards.bits())
        .bind(request.lanes)
        .bind(request.behind)
        .bind(request.most);
    let mut due: Vec<(DueColumns, i64)> = query.all(connection).await?;
    let mut total = 0;
    let largest = as_i64(request.max_row_bytes);
    due.retain(|&(_, size)| {
        let bytes = if size <= largest { size } else { 0 };
        total += bytes;
        total <= as_i64(request.bytes) || total == bytes
    });
    let ids = Vec::from_iter(due.iter().filter_map(|(columns, _)| columns.3));
    let mut contents = fetch(connection, &store.own.parked_events, &ids, largest).await?;
    // A missing event was published by another relay.
    let event = |(columns, size): (DueColumns, i64)| {
        let content = match columns.3 {
            Some(id) => read_message(&contents.remove(&id)?, 1),
            None => LogContent::NotRead,
        };
        Some(into_due(columns, || {
            content.with_size((size > largest).then_some(size))
        }))
    };
    Ok(due.into_iter().filter_map(event).collect())
}

async fn fetch(
    connection: &mut MySqlConnection,
    statement: &Statement,
    ids: &[i64],
    largest: i64,
) -> SqlResult<BTreeMap<i64, MySqlRow>> {
    let mut rows = BTreeMap::new();
    for ids in ids.chunks(256) {
        for row in statement
            .bind(ids)
            .bind(largest)
            .rows::<MySql>(connection)
            .await?
        {
            rows.insert(row.integer(0)?, row);
        }
    }
    Ok(rows)
}

/// Reads an event whose columns begin at index `first`. The table does not check payloads, because MariaDB would refuse
/// those with more than 32 levels.
fn read_message(row: &MySqlRow, first: usize) -> LogContent {
    let text = |offset: usize| row.text(first + offset).ok();
    let error = match read_columns(row, first) {
        Ok(stored) if serde_json::from_str::<IgnoredAny>(&stored.payload).is_ok() => {
            return stored.into_content();
        }
        Ok(_) => sqlx::Error::decode(Reason("`payload` must be JSON".to_owned())),
        Err(error) => error,
    };
    LogContent::unreadable(&error, first, text(1), text(3).zip(text(4)))
}

pub(super) fn read_columns(row: &MySqlRow, first: usize) -> SqlResult<StoredMessage> {
    let text = |offset: usize| row.try_get_unchecked(first + offset);
    Ok(StoredMessage {
        message_id: row.uuid(first)?,
        event_type: row.text(first + 1)?,
        schema_version: row.integer(first + 2)?,
        aggregate_type: text(3)?,
        aggregate_id: text(4)?,
        sequence: row.try_get(first + 5)?,
        correlation_id: text(6)?,
        causation_id: text(7)?,
        producer: text(8)?,
        occurred_at: row.time(first + 9)?,
        traceparent: text(10)?,
        tracestate: text(11)?,
        headers: text(12)?,
        payload: row.text(first + 13)?,
    })
}

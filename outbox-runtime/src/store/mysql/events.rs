//! Writes all of a commit except for its aggregates.

use std::collections::BTreeSet;

use sqlx::error::BoxDynError;
use sqlx::mysql::{MySql, MySqlConnection};

use super::business_keys::taken;
use super::dialect::{DUPLICATE_KEY, error_number};
use super::placeholders::Bound;
use super::settings::exceeded_limit;
use super::truncation::Truncation;
use crate::store::commit::write::headers_json;
use crate::store::driver::query::Statement;
use crate::store::{
    AnswerRow, Due, Error, EventRow, REPEATED_KEY, SharedColumns, SqlResult, TypedStore, Value,
    WriteBatch, key_taken,
};

/// Limits of one insert with several events. `max_allowed_packet` limits a whole statement.
const MAX_EVENTS: usize = 256;
const MAX_BYTES: usize = 1 << 20;

pub(super) async fn write_events(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    mut batch: WriteBatch<MySql>,
    truncation: Truncation,
) -> Result<(), Error> {
    if let Some(AnswerRow { request, json }) = batch.answer.take() {
        let query = store
            .own
            .request_answer
            .bind(request.id)
            .bind(request.fingerprint);
        let stored = query
            .bind(request.operation)
            .bind(&json)
            .run(connection)
            .await;
        stored.map_err(Error::database("storing the answer to a request"))?;
    }
    check_keys(connection, store, &mut batch).await?;
    let events = Vec::from_iter(batch.events.iter().map(|event| (event, None)));
    let mut inserts = vec![((&store.own.insert_events, ""), events)];
    for rows in batch
        .scheduled
        .chunk_by(|one, other| one.is_rescheduled == other.is_rescheduled)
    {
        let end = match rows.iter().any(|row| row.is_rescheduled) {
            true => include_str!("sql/scheduled_replace.sql"),
            false => "",
        };
        inserts.push((
            (&store.own.insert_scheduled, end),
            rows.iter().map(|row| (&row.event, Some(row.due))).collect(),
        ));
    }
    for (sql, rows) in inserts {
        if let Some((event, _)) = rows.iter().max_by_key(|row| size(row.0, &batch.shared)) {
            check_size(connection, event, size(event, &batch.shared)).await?;
        }
        match insert(connection, store, sql, &batch.shared, &rows, truncation).await {
            Err(error) if error_number(&error) == Some(DUPLICATE_KEY) => {
                return Err(batch.duplicate_event(key_taken()));
            }
            other => other.map_err(Error::database("writing a commit's events"))?,
        }
    }
    Ok(())
}

/// The bytes of the payload and the headers.
fn size(event: &EventRow, shared: &SharedColumns) -> usize {
    let headers = shared.of(event).headers.iter();
    event.payload.len()
        + headers
            .map(|(name, value)| name.len() + value.len())
            .sum::<usize>()
}

async fn check_size(
    connection: &mut MySqlConnection,
    event: &EventRow,
    size: usize,
) -> Result<(), Error> {
    let limit = exceeded_limit(connection, size).await;
    match limit.map_err(Error::database("reading max_allowed_packet"))? {
        Some(limit) => Err(Error::EventTooLarge {
            event_type: event.event_type.to_string(),
            option: "payload_bytes",
            size,
            limit,
        }),
        None => Ok(()),
    }
}

/// Checks that no business key is in the other table, and marks the rescheduled events whose key is.
async fn check_keys(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    batch: &mut WriteBatch<MySql>,
) -> Result<(), Error> {
    batch.check_keys()?;
    let keys = Vec::from_iter(batch.events.iter().filter_map(EventRow::key));
    let failed = Error::database("checking business keys");
    let scheduled = taken(
        connection,
        store,
        &store.own.keys_scheduled,
        &keys,
        batch.is_joined,
    );
    let mut is_duplicate = !scheduled.await.map_err(failed)?.is_empty();
    let keys = Vec::from_iter(batch.scheduled.iter().filter_map(|row| row.event.key()));
    let stored = taken(
        connection,
        store,
        &store.own.keys_stored,
        &keys,
        batch.is_joined,
    );
    let stored = stored.await.map_err(failed)?.into_iter();
    let stored = BTreeSet::from_iter(stored.map(|(name, key)| (name.to_owned(), key.to_owned())));
    for row in &mut batch.scheduled {
        if let Some(key) = &mut row.event.business_key
            && stored.contains(&(row.event.event_type.to_string(), key.clone()))
        {
            match row.is_rescheduled {
                true => key.push_str(REPEATED_KEY),
                false => is_duplicate = true,
            }
        }
    }
    match is_duplicate {
        true => Err(batch.duplicate_event(key_taken())),
        false => Ok(()),
    }
}

async fn insert(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    (statement, end): (&Statement, &str),
    shared: &SharedColumns,
    rows: &[(&EventRow, Option<Due>)],
    truncation: Truncation,
) -> SqlResult<()> {
    let mut rows = rows.iter().peekable();
    while rows.peek().is_some() {
        let mut bound = Bound::new(statement.as_str(), &[], &[])?;
        let (mut count, mut bytes) = (0, 0);
        while let Some(&(event, due)) = rows.next_if(|row| {
            count == 0 || count < MAX_EVENTS && bytes + size(row.0, shared) <= MAX_BYTES
        }) {
            // The server computes the first row, and so takes its lock, before it hands out an id.
            let (start, slot) = match count {
                0 => ("(", &store.own.slot_lock),
                _ => (", (", &store.own.slot_current),
            };
            bound
                .sql
                .extend([start, if due.is_none() { slot.as_str() } else { "" }]);
            push_row(&mut bound, event, due, shared.of(event)).map_err(sqlx::Error::Encode)?;
            (count, bytes) = (count + 1, bytes + size(event, shared));
        }
        bound.sql.push_str(end);
        bound.is_unique = count > 8 && !count.is_power_of_two();
        bound.query().execute(&mut *connection).await?;
        truncation.check(connection).await?;
    }
    Ok(())
}

fn push_row(
    bound: &mut Bound,
    event: &EventRow,
    due: Option<Due>,
    shared: &SharedColumns,
) -> Result<(), BoxDynError> {
    match due {
        Some(Due::At(time)) => bound.push(&time.into())?,
        Some(Due::After(wait)) => {
            bound.sql.push_str("utc_timestamp(6) + INTERVAL ");
            bound.push(&wait.into())?;
            bound.sql.push_str(" * 1000 MICROSECOND");
        }
        None => {}
    }
    let headers = shared.own_headers(event).or_else(|| match due {
        Some(_) => shared.scheduled_headers(),
        None => headers_json(&shared.headers),
    });
    let aggregate = event.aggregate.as_ref();
    let values: [Value<'_>; 15] = [
        i64::from(event.shard).into(),
        event.message_id.as_uuid().into(),
        (&*event.event_type).into(),
        event.schema_version.into(),
        aggregate.map(|of| &*of.0).into(),
        aggregate.map(|of| &*of.1).into(),
        aggregate.map(|of| of.2).into(),
        (&event.business_key).into(),
        (&event.payload).into(),
        shared.correlation_id_of(event).into(),
        (&shared.causation_id).into(),
        (&shared.producer).into(),
        (&shared.traceparent).into(),
        (&shared.tracestate).into(),
        (&headers).into(),
    ];
    for value in &values {
        bound.sql.push_str(", ");
        bound.push(value)?;
    }
    bound.sql.push(')');
    Ok(())
}

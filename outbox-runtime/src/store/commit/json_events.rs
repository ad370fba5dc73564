//! The insert of events with one JSON text as its only argument, which every database library can bind.

use serde::Serialize;

use super::write::headers_json;
use crate::domain::Shard;
use crate::store::{Due, Error, EventRow, TypedStore, WriteBatch, WriteStore, millis_of_time};

/// A row of `outbox_message`. Payload and headers are strings, so that the database stores them byte for byte.
#[derive(Serialize)]
struct JsonRow<'a> {
    place: usize,
    shard: Shard,
    /// 32 hexadecimal digits.
    message_id: String,
    event_type: &'a str,
    schema_version: u32,
    aggregate_type: Option<&'a str>,
    aggregate_id: Option<&'a str>,
    sequence: Option<i64>,
    business_key: Option<&'a str>,
    payload: &'a str,
    correlation_id: &'a str,
    causation_id: Option<&'a str>,
    producer: &'a str,
    traceparent: Option<&'a str>,
    tracestate: Option<&'a str>,
    headers: Option<&'a str>,
    /// In Unix milliseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    due_millis: Option<i64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    wait_millis: Option<u128>,
}

impl<DB: WriteStore> TypedStore<DB> {
    /// The SQL, without comments. Its argument is [`WriteBatch::events_as_json`].
    pub(crate) fn insert_json_events(&self, batch: &WriteBatch<DB>) -> Result<String, Error> {
        let files = if batch.scheduled.is_empty() {
            DB::insert_json_events(self)
        } else if batch.events.is_empty() || DB::ONE_STATEMENT {
            DB::insert_json_scheduled(self)
        } else {
            return Err(Error::InvalidArgument(format!(
                "a statement of {} can insert into only one table; build a second statement for the scheduled events, and \
                 run both in your transaction",
                DB::NAME
            )));
        };
        let lines = files.iter().flat_map(|file| file.lines());
        let lines: Vec<_> = lines.filter(|line| !line.starts_with("--")).collect();
        Ok(lines.join("\n"))
    }
}

impl<DB: WriteStore> WriteBatch<DB> {
    /// The events as an array of rows. With scheduled events, it is an array of two, for which the other SQL fails.
    pub(crate) fn events_as_json<'a>(&'a self) -> Result<String, Error> {
        let shared = &self.shared;
        let headers = headers_json(&shared.headers);
        let scheduled_headers = shared.scheduled_headers();
        let row = |event: &'a EventRow, place, due: Option<Due>| {
            let (due_millis, wait_millis, headers) = match due {
                None => (None, None, &headers),
                Some(Due::At(time)) => (Some(millis_of_time(time)), None, &scheduled_headers),
                Some(Due::After(wait)) => (None, Some(wait.as_millis()), &scheduled_headers),
            };
            let aggregate = event.aggregate.as_ref();
            JsonRow {
                place,
                shard: event.shard,
                message_id: event.message_id.as_uuid().simple().to_string(),
                event_type: &event.event_type,
                schema_version: event.schema_version,
                aggregate_type: aggregate.map(|(kind, ..)| &**kind),
                aggregate_id: aggregate.map(|(_, id, _)| id.as_str()),
                sequence: aggregate.map(|(.., sequence)| *sequence),
                business_key: event.business_key.as_deref(),
                payload: &event.payload,
                correlation_id: &shared.correlation_id,
                causation_id: shared.causation_id.as_deref(),
                producer: &shared.producer,
                traceparent: shared.traceparent.as_deref(),
                tracestate: shared.tracestate.as_deref(),
                headers: headers.as_deref(),
                due_millis,
                wait_millis,
            }
        };
        let events = Vec::from_iter(
            (1..)
                .zip(&self.events)
                .map(|(place, event)| row(event, place, None)),
        );
        let scheduled = (1..).zip(&self.scheduled);
        let scheduled =
            Vec::from_iter(scheduled.map(|(place, one)| row(&one.event, place, Some(one.due))));
        let json = match scheduled.is_empty() {
            true => serde_json::to_string(&events),
            false => serde_json::to_string(&[events, scheduled]),
        };
        json.map_err(|error| Error::Database {
            operation: "binding the events of a statement",
            source: sqlx::Error::Encode(error.into()),
        })
    }
}

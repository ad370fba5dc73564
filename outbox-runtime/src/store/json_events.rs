//! The insert of events with one JSON text as its only argument, which every database library can bind.

use serde::Serialize;

use super::write::headers_json;
use super::{Error, TypedStore, WriteBatch, WriteStore};
use crate::domain::Shard;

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
}

impl<DB: WriteStore> TypedStore<DB> {
    /// The SQL, without comments. Its argument is [`WriteBatch::events_as_json`].
    pub(crate) fn insert_json_events(&self) -> String {
        let files = DB::insert_json_events(self);
        let lines = files.iter().flat_map(|file| file.lines());
        let lines: Vec<_> = lines.filter(|line| !line.starts_with("--")).collect();
        lines.join("\n")
    }
}

impl<DB: WriteStore> WriteBatch<DB> {
    /// The events as an array of rows.
    pub(crate) fn events_as_json(&self) -> Result<String, Error> {
        let shared = &self.shared;
        let headers = headers_json(&shared.headers);
        let rows = self.events.iter().zip(1..).map(|(event, place)| {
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
            }
        });
        serde_json::to_string(&rows.collect::<Vec<_>>()).map_err(|error| Error::Database {
            operation: "binding the events of a statement",
            source: sqlx::Error::Encode(error.into()),
        })
    }
}

//! Lists and moves the streams of handlers with `sequence`. Start with
//! [`Operations::list_sequences`](crate::operations::Operations::list_sequences).
//!
//! ```
//! use outbox_runtime::dead_letters::Note;
//! use outbox_runtime::operations::{Mode, Operations};
//!
//! async fn pass_entry(outbox: &Operations) -> Result<(), Box<dyn std::error::Error>> {
//!     let mode = Mode::Apply(Note::new("ada", "entry 3 was booked by hand")?);
//!     let change = outbox.set_sequence("ledger.book", "account-7", 3, mode).await?;
//!     println!("{} message(s) continue", change.next);
//!     Ok(())
//! }
//! ```

use serde::Serialize;
use time::OffsetDateTime;

use super::mode::Mode;
use super::note::Note;
use crate::operator::operations::{OperationError, Operations};
use crate::service::store_read;
use crate::store::{ConsumerNames, Error, NoteRow, Signal, StreamKey, StreamRequest};

/// Maximum number of streams in a list, and of the parked messages that are counted for each.
pub const MAX_LIMIT: u32 = 1_000;

const READING: &str = "reading the streams of consumers";
const SETTING: &str = "setting the number of a stream";

/// Selects streams. All conditions must hold. Default: all streams.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[must_use]
pub struct StreamFilter {
    consumer: Option<String>,
    stream: Option<String>,
    is_waiting: bool,
    after: Option<(String, String)>,
}

/// A stream of a consumer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct StreamSummary {
    /// The consumer's name.
    pub consumer: String,
    /// The text of the template `of`. Its values are percent-encoded.
    pub stream: String,
    /// The last number. `None` while the stream waits for its first one.
    pub number: Option<i64>,
    /// When the number was last changed, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub changed_at: OffsetDateTime,
    /// The number of parked messages that came early, up to [`MAX_LIMIT`].
    pub waiting: u64,
    /// The lowest number of these messages.
    pub first_waiting: Option<i64>,
}

/// The change of a stream's number.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct StreamChange {
    /// The consumer's name.
    pub consumer: String,
    /// The stream.
    pub stream: String,
    /// Its number before the change.
    pub previous: Option<i64>,
    /// Its number after the change.
    pub number: i64,
    /// The number of waiting messages that the stream passes. They are late, so their handler is not called.
    pub passed: u64,
    /// The number of waiting messages that have the next number. They continue.
    pub next: u64,
    /// The number of waiting messages with higher numbers. They follow the next one, up to the first further gap.
    pub later: u64,
}

impl StreamFilter {
    /// Selects all streams.
    pub fn new() -> Self {
        Self::default()
    }

    /// Selects the streams of this consumer.
    pub fn consumer(mut self, name: impl Into<String>) -> Self {
        self.consumer = Some(name.into());
        self
    }

    /// Selects the streams with this name.
    pub fn stream(mut self, name: impl Into<String>) -> Self {
        self.stream = Some(name.into());
        self
    }

    /// Selects the streams with parked messages that came early.
    pub const fn waiting(mut self) -> Self {
        self.is_waiting = true;
        self
    }

    /// Selects the streams that follow this one in the list, for the next page.
    pub fn after(mut self, consumer: impl Into<String>, stream: impl Into<String>) -> Self {
        self.after = Some((consumer.into(), stream.into()));
        self
    }
}

impl Operations {
    /// Lists up to `limit` streams of handlers with `sequence`, 1 to 1,000, by consumer and name.
    pub async fn list_sequences(
        &self,
        filter: &StreamFilter,
        limit: u32,
    ) -> Result<Vec<StreamSummary>, OperationError> {
        Error::check_range("limit", limit, MAX_LIMIT)?;
        let names = self.consumer_names().await?;
        let request = StreamRequest {
            consumer: filter.consumer.as_deref().map(|name| names.stored(name)),
            stream: filter.stream.as_deref(),
            only_waiting: filter.is_waiting,
            after: filter.after.as_ref().map(|(consumer, stream)| StreamKey {
                consumer: names.stored(consumer),
                stream,
            }),
            most: limit,
            most_parked: MAX_LIMIT,
        };
        let rows = store_read!(self.service, READING, list_streams(request))?;
        let streams =
            rows.into_iter()
                .map(
                    |(consumer, stream, number, changed_at, waiting, lane)| StreamSummary {
                        consumer: names.shown(&consumer).to_owned(),
                        stream,
                        number,
                        changed_at,
                        waiting: waiting.unsigned_abs(),
                        first_waiting: lane.as_deref().and_then(StreamKey::number_of),
                    },
                );
        Ok(streams.collect())
    }

    /// Sets the last number of a stream, and wakes the messages that are then no longer early. It waits for a running
    /// handler of the stream, and fails if the stream is unknown. A cancelled call has its whole effect or none.
    ///
    /// Messages up to `number` are late afterwards. The next message can come from any aggregate.
    pub async fn set_sequence(
        &self,
        consumer: &str,
        stream: &str,
        number: i64,
        mode: Mode,
    ) -> Result<StreamChange, OperationError> {
        let service = &self.service;
        let store = &*self.service.store;
        let filter = StreamFilter::new().consumer(consumer).stream(stream);
        let Some(found) = self.list_sequences(&filter, 1).await?.pop() else {
            return Err(OperationError::NotFound(format!(
                "unknown stream {stream:?} of the consumer {consumer:?}; copy both from `outbox sequences list`, where values \
                 are percent-encoded"
            )));
        };
        let names = self.consumer_names().await?;
        let consumer = names.stored(consumer);
        let key = StreamKey { consumer, stream };
        let report = |previous, (passed, next, later): (i64, i64, i64)| StreamChange {
            consumer: found.consumer.clone(),
            stream: stream.to_owned(),
            previous,
            number,
            passed: passed.unsigned_abs(),
            next: next.unsigned_abs(),
            later: later.unsigned_abs(),
        };
        let Mode::Apply(note) = mode else {
            let early = store_read!(service, READING, count_early(key, number))?;
            return Ok(report(found.number, early));
        };
        let mut transaction = service.begin_write().await?;
        let connection = transaction.connection();
        let set = async {
            let previous = store
                .lock_stream(connection, key)
                .await?
                .and_then(|row| row.number);
            let change = report(previous, store.count_early(connection, key, number).await?);
            store.set_stream(connection, key, number).await?;
            store.wake_stream(connection, key, number).await?;
            let reason = change.reason(&note);
            let note = NoteRow {
                reason: &reason,
                ..note.row(service.clock.new_id())
            };
            store
                .add_note(connection, "set_sequence", &change.consumer, note)
                .await?;
            Ok(change)
        };
        let change = set.await.map_err(Error::database(SETTING))?;
        transaction.commit().await?;
        service.signal_now(Signal::Parked).await;
        Ok(change)
    }

    /// The names of renamed consumers.
    async fn consumer_names(&self) -> Result<ConsumerNames, Error> {
        let list = store_read!(self.service, READING, consumer_list())?;
        Ok(list.names)
    }
}

impl StreamChange {
    /// The reason for the audit, which has no columns for the stream and its numbers.
    fn reason(&self, note: &Note) -> String {
        let stream = &self.stream;
        let number = self.number;
        let reason = note.reason();
        match self.previous {
            Some(previous) => format!("stream {stream} from {previous} to {number}: {reason}"),
            None => format!("stream {stream} to {number}: {reason}"),
        }
    }
}

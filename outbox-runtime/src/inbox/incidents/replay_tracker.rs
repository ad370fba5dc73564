//! Marks the deliveries that the consumer group has acknowledged before.
//!
//! The mark is a header, so a message keeps it while it is parked. `replay_check.rs` decides what happens to such a
//! message, and `replay_task.rs` stores the progress of the streams.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::stream_progress::{Mark, StoredProgress, StreamProgress};
use crate::broker::{Delivery, StreamOffset};
use crate::clock::Clock;
use crate::coordination::incidents::Replay;
use crate::domain::{Metadata, REPLAY_HEADER};
use crate::inbox::observed_ack::{AckObserver, observe};
use crate::lock::lock;
use crate::store::marks::{IncidentMarks, stream_key, stream_name};

/// A stream that is rewound within this time after the last replayed message joins that replay.
const SAME_REPLAY: Duration = Duration::from_mins(10);

/// The replay of a message, and its publish time in Unix milliseconds.
pub(crate) fn replay_of(metadata: &Metadata) -> Option<(Replay<'_>, i64)> {
    let (id, published_at) = metadata.headers.get(REPLAY_HEADER)?.split_once(' ')?;
    Some((Replay(id), published_at.parse().ok()?))
}

/// The streams of a partition, each with the offset up to which this inbox has acknowledged it.
pub(super) fn stored_offsets(
    marks: &IncidentMarks,
    partition: Option<u16>,
) -> impl Iterator<Item = (&str, u64)> {
    marks.streams().filter_map(move |(key, progress)| {
        let stream = stream_name(key, partition)?;
        let stored: StoredProgress = serde_json::from_str(progress).ok()?;
        Some((stream, stored.acknowledged?.offset?))
    })
}

/// The progress in all streams.
#[derive(Default)]
pub(crate) struct ReplayTracker {
    state: Arc<Mutex<State>>,
    /// Cancelled when the stored progress was first read.
    loaded: CancellationToken,
}

#[derive(Default)]
struct State {
    /// By their [`stream_key`].
    streams: HashMap<Arc<str>, Stream>,
    deliveries: u64,
    /// The replay of the last replayed message, and when that arrived.
    current: Option<(String, Instant)>,
    /// When the oldest message without a publish time occurred.
    oldest_without_time: Option<OffsetDateTime>,
}

#[derive(Default)]
struct Stream {
    progress: StreamProgress,
    /// What the database has.
    stored: StoredProgress,
}

impl ReplayTracker {
    /// Marks a delivery if it is replayed, and records its acknowledgement.
    pub(crate) async fn track(&self, mut delivery: Delivery, partition: Option<u16>) -> Delivery {
        let metadata = &mut delivery.message.metadata;
        // A handler may have copied it into its events.
        metadata.headers.remove(REPLAY_HEADER);
        let position = delivery.answer.stream_offset();
        if position == Some(&StreamOffset::NOT_STORED) {
            return delivery;
        }
        let Some(published_at) = delivery.published_at else {
            let oldest = &mut lock(&self.state).oldest_without_time;
            *oldest = Some(oldest.map_or(metadata.occurred_at, |at| at.min(metadata.occurred_at)));
            return delivery;
        };
        let mark = Mark {
            offset: position.and_then(|position| position.offset),
            time: i64::try_from(published_at.unix_timestamp_nanos() / 1_000).unwrap_or(i64::MAX),
        };
        let name = position.map(|position| position.stream.as_str());
        let key: Arc<str> = stream_key(name, partition).into();
        if !self.is_loaded() {
            self.loaded.cancelled().await;
        }
        let (number, replay) = lock(&self.state).receive(&key, mark);
        if let Some(replay) = replay {
            let value = format!("{replay} {}", mark.time / 1_000);
            let headers = &mut delivery.message.metadata.headers;
            headers.insert(REPLAY_HEADER.to_owned(), value);
        }
        let pending = PendingDelivery {
            state: Arc::clone(&self.state),
            key,
            number,
            is_acknowledged: false,
        };
        observe(delivery, pending)
    }

    pub(super) fn is_loaded(&self) -> bool {
        self.loaded.is_cancelled()
    }

    /// Adopts the stored progress of the streams that this instance is not reading.
    pub(super) fn load(&self, marks: &IncidentMarks) {
        let mut state = lock(&self.state);
        for (key, progress) in marks.streams() {
            let Ok(stored) = serde_json::from_str::<StoredProgress>(progress) else {
                continue;
            };
            let stream = state.streams.entry(key.into()).or_default();
            if !stream.progress.has_pending() && stream.progress.stored() == stream.stored {
                if stored != stream.stored {
                    stream.progress = StreamProgress::new(stored.clone());
                }
                stream.stored = stored;
            }
        }
        self.loaded.cancel();
    }

    /// The streams that differ from the database, each with its progress.
    pub(super) fn changes(&self) -> Vec<(Arc<str>, StoredProgress)> {
        let state = lock(&self.state);
        let changes = state.streams.iter().filter_map(|(key, stream)| {
            let progress = stream.progress.stored();
            (progress != stream.stored).then(|| (Arc::clone(key), progress))
        });
        changes.collect()
    }

    /// Forgets what the database has, after it has lost commits. Otherwise, the next start would report them again.
    pub(super) fn store_again(&self) {
        for stream in lock(&self.state).streams.values_mut() {
            stream.stored = StoredProgress::default();
        }
    }

    /// Records that the database has these [`changes`](Self::changes).
    pub(super) fn confirm(&self, changes: Vec<(Arc<str>, StoredProgress)>) {
        let mut state = lock(&self.state);
        for (key, progress) in changes {
            state.streams.entry(key).or_default().stored = progress;
        }
    }

    /// When the oldest message without a publish time occurred, of those since the last call.
    pub(super) fn take_oldest_without_time(&self) -> Option<OffsetDateTime> {
        lock(&self.state).oldest_without_time.take()
    }
}

impl State {
    /// Returns the number of the delivery, and its replay.
    fn receive(&mut self, key: &Arc<str>, mark: Mark) -> (u64, Option<String>) {
        self.deliveries += 1;
        let now = Instant::now();
        // One decision covers all streams of a replay, including those that the broker reaches later.
        let new_id = |last: Option<&str>| match &self.current {
            Some((id, at)) if now - *at < SAME_REPLAY && last != Some(id) => id.clone(),
            _ => Clock::system().new_id().simple().to_string(),
        };
        let stream = self.streams.entry(Arc::clone(key)).or_default();
        let replay = stream.progress.receive(self.deliveries, mark, now, new_id);
        let replay = replay.map(str::to_owned);
        if let Some(id) = &replay {
            self.current = Some((id.clone(), now));
        }
        (self.deliveries, replay)
    }
}

/// Dropping it reports the end of a delivery to its stream.
struct PendingDelivery {
    state: Arc<Mutex<State>>,
    key: Arc<str>,
    number: u64,
    is_acknowledged: bool,
}

impl Drop for PendingDelivery {
    fn drop(&mut self) {
        if let Some(stream) = lock(&self.state).streams.get_mut(&self.key) {
            match self.is_acknowledged {
                true => stream.progress.acknowledge(self.number, Instant::now()),
                false => stream.progress.forget(self.number),
            }
        }
    }
}

impl AckObserver for PendingDelivery {
    fn acknowledged(&mut self) {
        self.is_acknowledged = true;
    }
}

//! Estimates the relay's past from the outbox and the journal. See `docs/decisions/activity.md`.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Serialize;
use time::OffsetDateTime;

use super::consumer_activity::{ConsumerActivity, add_consumers};
use crate::domain::SHARDS;
use crate::operator::operations::Operations;
use crate::store::{
    Error, JournalInterval, Probe, Session, SqlResult, from_millis, millis_of_time, time_of_millis,
};

const MAX_POINTS: u64 = 1_000;
const MAX_WINDOW_SECONDS: u64 = 366 * 24 * 3_600;
/// Maximum number of outbox rows to count for the last point.
const MAX_BACKLOG: u32 = 10_000;

/// The work of the relays and the consumers at one time, from
/// [`Operations::activity`](crate::operations::Operations::activity).
///
/// Each point reads a few rows of the outbox, the journal and the inbox, however many events there are. So it is an
/// estimate:
///
/// - It counts ids, so rolled back transactions increase the backlog and a high throughput.
/// - It expects `occurred_at` to grow with the id. Other writers can set other times.
/// - It misses a peak between two points, and a single shard that was stuck and has recovered.
/// - Times that retention has removed from the journal show no activity. Debezium writes no journal.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ActivityPoint {
    /// The end of its interval, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The average of the published events since the previous point.
    pub published_per_second: f64,
    /// The number of events that were pending.
    pub backlog: u64,
    /// How long the oldest pending event had waited. Without one, how long the last published batch had waited. `None`
    /// if nothing was pending or published.
    pub delay: Option<Duration>,
    /// The consumers that have handled messages or were late, by name.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub consumers: BTreeMap<String, ConsumerActivity>,
}

/// The events that are pending at the time of the query.
struct StillPending {
    /// The lowest id.
    first: Option<i64>,
    /// The position of each shard.
    positions: Vec<i64>,
}

/// How far the relays were at one time.
struct Progress {
    /// The highest id that was written.
    written: i64,
    /// The id up to which most shards were published.
    published: i64,
    /// The lowest id that can have been pending.
    first_pending: i64,
    /// The number of events up to `published` that were pending, because their shards were stuck.
    stuck: u64,
}

impl Operations {
    /// Estimates backlog, delay and throughput at `points` times, 1 to 1,000, in the last `window`, 1 second to 366 days.
    /// The oldest point is first, and the last one is the present. [`ActivityPoint`] has the limits of the estimate.
    pub async fn activity(
        &self,
        window: Duration,
        points: u32,
    ) -> Result<Vec<ActivityPoint>, Error> {
        Error::check_range("points", points, MAX_POINTS)?;
        Error::check_range("window in seconds", window.as_secs(), MAX_WINDOW_SECONDS)?;
        let step = i64::try_from((window / points).as_millis()).unwrap_or_default();
        let mut connection = self.service.connection().await?;
        let activity = self.read_activity(&mut *connection, step, points).await;
        activity.map_err(Error::database("reading the relay's activity"))
    }

    /// `step` is in milliseconds.
    async fn read_activity(
        &self,
        connection: &mut dyn Session,
        step: i64,
        points: u32,
    ) -> SqlResult<Vec<ActivityPoint>> {
        let store = &*self.service.store;
        // The time is first: events up to it that are no longer pending are then in the journal.
        let now = millis_of_time(store.current_time(connection).await?);
        let backlog = store.backlog(connection, MAX_BACKLOG).await?;
        let shards = store.list_shards(connection).await?.into_iter();
        let positions: Vec<_> = shards.map(|(_, position, _)| position).collect();
        let lowest = positions.iter().min().map(|id| id.saturating_add(1));
        let first = backlog.oldest.map(|oldest| oldest.id).or(lowest);
        let pending = StillPending {
            first: first.filter(|_| backlog.pending > 0),
            positions,
        };

        // The first time only begins the first interval.
        let times = (0..=i64::from(points)).rev().map(|ago| now - ago * step);
        let times: Vec<_> = times.collect();
        let written = store.ids_at(connection, Probe::EventUpTo, &times).await?;
        let entries = store.ids_at(connection, Probe::EntryUpTo, &times).await?;
        let starts = entries.iter().take(1).chain(&entries).copied();
        let intervals: Vec<_> = starts.zip(entries.iter().copied()).collect();
        let journal = store.journal_intervals(connection, &intervals).await?;
        let progress = written.iter().zip(&journal);
        let progress: Vec<_> = progress
            .map(|(&written, interval)| Progress::new(written, interval, &pending))
            .collect();

        let mut ids: Vec<_> = progress.iter().map(|one| one.first_pending).collect();
        ids.extend(progress.iter().map(|one| one.published.saturating_add(1)));
        ids.extend(journal.iter().filter_map(|one| Some(one.last_entry?.0)));
        ids.sort_unstable();
        ids.dedup();
        let events = store.probe(connection, Probe::EventFrom, &ids).await?;
        let event = |from: i64, up_to: i64| events.get(&from).filter(|(id, _)| *id <= up_to);

        let mut activity = Vec::new();
        let ends = times.iter().zip(&journal).zip(&progress).skip(1);
        for (((&at, interval), own), previous) in ends.zip(&progress) {
            let unread = event(own.published.saturating_add(1), own.written);
            let unread = unread.map_or(0, |(id, _)| own.written.abs_diff(*id) + 1);
            let oldest = event(own.first_pending, own.written).map(|(_, since)| at - since);
            let batch = interval.last_entry.and_then(|(lowest, published_at)| {
                event(lowest, lowest).map(|(_, since)| published_at - since)
            });
            let published = own.published.saturating_sub(previous.published).max(0);
            let published = interval.messages.unwrap_or(published);
            activity.push(ActivityPoint {
                at: time_of_millis(at),
                published_per_second: published as f64 * 1_000.0 / step as f64,
                backlog: unread + own.stuck,
                delay: oldest.or(batch).map(from_millis),
                consumers: BTreeMap::new(),
            });
        }
        if let Some(present) = activity.last_mut().filter(|_| !backlog.is_more) {
            present.backlog = backlog.pending;
        }
        add_consumers(store, connection, &mut activity, step).await?;
        Ok(activity)
    }
}

impl Progress {
    fn new(written: i64, journal: &JournalInterval, pending: &StillPending) -> Self {
        // Events that the relay parks are in no entry of the journal. So the next entry shows what was pending.
        let next = journal.lowest_after.or(pending.first);
        let finished = next.map_or(written, |id| id.saturating_sub(1));
        let published = finished.max(journal.highest_before.unwrap_or_default());
        let next = published.saturating_add(1);
        let first_pending = pending.first.map_or(next, |first| first.min(next));
        // Each shard has about the same share of the ids.
        let behind = pending.positions.iter().map(|&position| {
            let from = position.max(first_pending.saturating_sub(1));
            let ids = published.min(written).saturating_sub(from);
            u64::try_from(ids).unwrap_or_default()
        });
        Self {
            written,
            published,
            first_pending,
            stuck: behind.fold(0, u64::saturating_add).div_ceil(SHARDS.into()),
        }
    }
}

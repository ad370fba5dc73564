//! How far an instance is behind its subscriptions. Timeouts of sagas wait until it has passed their deadline.
//!
//! Brokers have no common way to tell that, so it is estimated for each subscription:
//!
//! - While messages arrive, it is the oldest publish time among the latest ones. So steady traffic causes no lag.
//! - Without messages, the subscription is up to date after [`QUIET`]. If it is new, was behind, or has unacknowledged
//!   messages, the broker may hold others back. Then the broker is asked first.
//! - A message for a saga counts until it is acknowledged.
//!
//! Times are milliseconds on the monotonic clock.

use std::collections::{BTreeSet, HashMap};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::time::Instant;
use uuid::Uuid;

use crate::broker::Delivery;
use crate::clock::Clock;
use crate::inbox::observed_ack::{AckObserver, observe};
use crate::lock::lock;
use crate::store::{delay_millis, from_millis, millis_of_time};

/// The time without a message after which a subscription is up to date. Also the time over which publish times are
/// compared, because partitions and topics take turns.
const QUIET: i64 = 500;
/// The age of a message from which its subscription is behind.
const BEHIND: i64 = 1_000;
/// The time for which a subscription without messages must last to end a failure. Some fail right after they open.
const RECOVERED: i64 = 5_000;
/// The lag of a subscription that is not open.
const MAX_LAG: i64 = 30 * 24 * 60 * 60 * 1_000;

/// The lag of all subscriptions of an instance.
#[derive(Clone)]
pub(crate) struct SubscriptionLag {
    origin: Instant,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    /// The owner of the instance's lease.
    owner: Option<Uuid>,
    last_id: u64,
    readers: HashMap<u64, Position>,
    /// The publish times of the unacknowledged messages for sagas.
    unfinished: BTreeSet<(i64, u64)>,
}

/// How far a subscription has received its messages.
#[derive(Debug, Clone, Copy)]
struct Position {
    /// The oldest publish time of the previous window, and of the current one.
    previous: i64,
    oldest: i64,
    window_start: i64,
    /// Since when the reader waits for the broker.
    waiting_since: Option<i64>,
    /// Whether the subscription is new, or its last message was old.
    is_behind: bool,
    /// Whether the broker holds no message back.
    is_drained: bool,
    has_problem: bool,
    /// Since when the reader has a problem, and has received nothing.
    failing_since: Option<i64>,
}

impl Position {
    const fn new(now: i64) -> Self {
        Self {
            previous: i64::MIN,
            oldest: now,
            window_start: now,
            waiting_since: None,
            is_behind: true,
            is_drained: false,
            has_problem: false,
            failing_since: None,
        }
    }

    fn is_idle(&self, now: i64) -> bool {
        self.is_drained && self.waiting_since.is_some_and(|since| now - since >= QUIET)
    }

    /// The time before which all messages were received.
    fn received_until(&self, now: i64) -> i64 {
        match (self.has_problem, self.is_idle(now)) {
            (true, _) => i64::MIN,
            (false, true) => now - QUIET,
            (false, false) => self.previous.min(self.oldest),
        }
    }

    fn receive(&mut self, now: i64, published: i64) {
        if self.is_idle(now) {
            (self.previous, self.oldest, self.window_start) = (now - QUIET, now, now);
        }
        self.oldest = self.oldest.min(published);
        if now - self.window_start >= QUIET {
            (self.previous, self.oldest, self.window_start) = (self.oldest, now, now);
        }
        (self.waiting_since, self.is_drained) = (None, false);
        self.is_behind = now - published >= BEHIND;
        self.failing_since = None;
    }
}

impl SubscriptionLag {
    pub(crate) fn new() -> Self {
        Self {
            origin: Instant::now(),
            state: Arc::default(),
        }
    }

    /// The age from which all messages are received, and those for sagas are finished.
    pub(crate) fn get(&self) -> Duration {
        let (state, now) = (lock(&self.state), self.now());
        let received = state.readers.values().map(|one| one.received_until(now));
        let unfinished = state.unfinished.first().map(|&(published, _)| published);
        // Without readers, the margin covers a report that reaches the database late.
        let until = received.chain(unfinished).fold(now - QUIET, i64::min);
        from_millis(now.saturating_sub(until).min(MAX_LAG))
    }

    /// The longest time for which a reader with a problem has received nothing.
    pub(crate) fn failing_for(&self) -> Duration {
        let state = lock(&self.state);
        let since = state
            .readers
            .values()
            .filter_map(|one| one.failing_since)
            .min();
        from_millis(since.map_or(0, |since| self.now() - since))
    }

    pub(crate) fn owner(&self) -> Option<Uuid> {
        lock(&self.state).owner
    }

    pub(crate) fn set_owner(&self, owner: Uuid) {
        lock(&self.state).owner = Some(owner);
    }

    /// Adds a reader. It is behind until it has subscribed.
    pub(crate) fn add_reader(&self) -> ReaderLag {
        let mut state = lock(&self.state);
        state.last_id += 1;
        let (lag, id) = (self.clone(), state.last_id);
        state.readers.insert(id, Position::new(self.now()));
        ReaderLag { lag, id }
    }

    fn now(&self) -> i64 {
        delay_millis(self.origin.elapsed())
    }
}

/// The lag of one reader. Dropping it removes the reader.
pub(crate) struct ReaderLag {
    lag: SubscriptionLag,
    id: u64,
}

/// A reader waits for the broker, which may hold messages back.
#[derive(Clone, Copy)]
pub(crate) struct Silence {
    since: i64,
    pub(crate) duration: Duration,
    /// Whether the subscription is new, or its last message was old.
    pub(crate) is_behind: bool,
}

impl ReaderLag {
    /// Records that a subscription has begun or ended.
    pub(crate) fn reset(&self) {
        self.update(|position, now| {
            *position = Position {
                failing_since: position.failing_since,
                ..Position::new(now)
            }
        });
    }

    /// Records that the reader waits for the broker.
    pub(crate) fn wait(&self) {
        self.update(|position, now| position.waiting_since = Some(now));
    }

    pub(crate) fn set_problem(&self, has_problem: bool) {
        self.update(|position, now| {
            position.has_problem = has_problem;
            if has_problem {
                position.failing_since.get_or_insert(now);
            } else if now - position.window_start >= RECOVERED {
                position.failing_since = None;
            }
        });
    }

    /// Records a delivery. One for a saga counts until it is acknowledged or dropped.
    pub(crate) fn receive(&self, mut delivery: Delivery, is_for_saga: bool) -> Delivery {
        let sent_at = delivery
            .published_at
            .unwrap_or(delivery.message.metadata.occurred_at);
        let age =
            millis_of_time(OffsetDateTime::from(Clock::system().now())) - millis_of_time(sent_at);
        let (mut state, now) = (lock(&self.lag.state), self.lag.now());
        let published = now - age.max(0);
        if let Some(position) = state.readers.get_mut(&self.id) {
            position.receive(now, published);
        }
        if is_for_saga {
            state.last_id += 1;
            let (lag, entry) = (self.lag.clone(), (published, state.last_id));
            state.unfinished.insert(entry);
            delivery = observe(delivery, Unfinished { lag, entry });
        }
        delivery
    }

    /// The current wait for the broker, until [`confirm`](Self::confirm) is called for it.
    pub(crate) fn silence(&self) -> Option<Silence> {
        let position = *lock(&self.lag.state).readers.get(&self.id)?;
        let since = position.waiting_since.filter(|_| !position.is_drained)?;
        Some(Silence {
            since,
            duration: from_millis(self.lag.now() - since),
            is_behind: position.is_behind,
        })
    }

    /// Records that the broker held nothing back during this wait.
    pub(crate) fn confirm(&self, silence: Silence) {
        self.update(|position, _| {
            position.is_drained = position.waiting_since == Some(silence.since)
        });
    }

    fn update(&self, change: impl FnOnce(&mut Position, i64)) {
        if let Some(position) = lock(&self.lag.state).readers.get_mut(&self.id) {
            change(position, self.lag.now());
        }
    }
}

impl Drop for ReaderLag {
    fn drop(&mut self) {
        lock(&self.lag.state).readers.remove(&self.id);
    }
}

struct Unfinished {
    lag: SubscriptionLag,
    entry: (i64, u64),
}

impl AckObserver for Unfinished {}

impl Drop for Unfinished {
    fn drop(&mut self) {
        lock(&self.lag.state).unfinished.remove(&self.entry);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn silence_counts_only_after_a_confirmation_and_without_a_problem() {
        let mut position = Position::new(0);
        position.waiting_since = Some(0);
        assert_eq!(position.received_until(9_000), i64::MIN);
        position.is_drained = true;
        assert_eq!(position.received_until(QUIET - 1), i64::MIN);
        assert_eq!(position.received_until(9_000), 9_000 - QUIET);
        position.has_problem = true;
        assert_eq!(position.received_until(9_000), i64::MIN);
    }

    #[test]
    fn a_reader_without_room_does_not_advance() {
        let mut position = Position::new(0);
        position.receive(QUIET, QUIET);
        assert_eq!(position.received_until(60_000), 0);
    }

    #[test]
    fn the_position_follows_the_partition_that_is_furthest_behind() {
        for (interval, lag) in [
            (1, 0),
            (7, 0),
            (240, 0),
            (1, 60_000),
            (7, 900),
            (240, 5_000),
        ] {
            let mut position = Position::new(0);
            for round in 0..5_000 {
                // Two partitions take turns, and one of them is up to date.
                let now = round * interval;
                position.receive(now, now - lag * (round % 2));
                let until = position.received_until(now);
                assert!(until <= now - lag, "{interval} {lag} {now}: {until}");
                let least = now - lag - 2 * (QUIET + interval);
                assert!(
                    now < 2 * QUIET || until >= least,
                    "{interval} {lag} {now}: {until}"
                );
            }
        }
    }
}

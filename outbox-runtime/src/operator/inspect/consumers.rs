use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde::Serialize;

use super::delays::Absence;
use super::{ConsumerBacklog, JobQueue, Pause};
use crate::store::{ConsumerList, JobCondition, ParkedSummary, Rates, RegisteredHandler};

/// A consumer in the [`Status`](super::Status).
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ConsumerStatus {
    /// Its name; empty for events without a handler.
    pub name: String,
    /// Its name in the tables, if it was renamed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stored_name: Option<String>,
    /// Its pause by an operator.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paused: Option<Pause>,
    /// Handled messages per second, over the last minute at most.
    pub per_second: f64,
    /// How long its oldest unhandled message has waited, at the broker or parked.
    ///
    /// It leaves out dead letters and what waits behind them, pauses, jobs that are on time or wait for the `each` or
    /// the rate limit of their queue, and early messages of sagas and streams. If the consumer can't receive its messages,
    /// it is the time without progress.
    pub delay: Duration,
    /// Its events that wait in the service's own outbox, if it is behind with a
    /// [`DatabaseBroker`](crate::broker::DatabaseBroker).
    #[serde(skip_serializing_if = "Option::is_none")]
    pub backlog: Option<ConsumerBacklog>,
    /// Its jobs that wait for a slot, if its delay is at least 5 seconds. With a `queue`, it is set while
    /// any job runs or waits.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub job_queue: Option<JobQueue>,
    /// The time for one message at its rate of the last minute.
    #[serde(skip)]
    pub(super) seconds_each: Option<f64>,
    /// `delay` without its parked messages.
    #[serde(skip)]
    pub(super) delay_at_broker: Duration,
    /// Set if no instance reads for the group.
    #[serde(skip)]
    pub(super) absence: Option<Absence>,
    /// Its parked messages.
    pub parked: ParkedCounts,
    /// The conditions of its parked jobs, among the oldest [`Status::MAX_COUNTED`](super::Status::MAX_COUNTED) of the service.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub conditions: BTreeMap<JobCondition, u64>,
    /// Its handlers in all programs and releases.
    pub handlers: Vec<HandlerStatus>,
}

/// The parked messages of a consumer or the relay. Counts stop at [`Status::MAX_COUNTED`](super::Status::MAX_COUNTED).
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ParkedCounts {
    /// All of them, including those that wait behind others.
    pub total: u64,
    /// Dead letters.
    pub dead: u64,
    /// Messages that failed and are retried.
    pub retrying: u64,
    /// Retrying messages with at least three failed attempts.
    pub failing: u64,
    /// Messages that have been due, or have waited for a program that reads them, for more than a minute. 0 while
    /// the consumer is paused. Due ones don't count while it handles a message a second, or while they wait for the
    /// `each` or the rate limit of their queue.
    pub stalled: u64,
}

/// A handler in the list of consumers.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[non_exhaustive]
pub struct HandlerStatus {
    /// The event type; `@timeout` for the timeouts of a saga.
    pub event_type: String,
    /// The oldest and the newest schema version that it accepts.
    pub versions: (u32, u32),
    /// Whether an instance has it.
    pub state: HandlerState,
    /// The time since an instance last had it, up to an hour too long. `None` while it runs.
    pub unseen_for: Option<Duration>,
}

/// Whether an instance has a handler. The order is by urgency.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum HandlerState {
    /// It gets no more messages.
    Ended,
    /// Only handlers for other versions of the event run.
    Replaced,
    /// A running instance has it.
    Running,
    /// No running instance has it, so its messages wait.
    Missing,
}

impl ConsumerStatus {
    /// The most urgent state of its handlers. `None` if it has none.
    pub fn state(&self) -> Option<HandlerState> {
        self.handlers.iter().map(|handler| handler.state).max()
    }

    /// Its backlog, unless the waiting jobs of its [`job_queue`](Self::job_queue) include it.
    pub fn backlog_beside_jobs(&self) -> Option<&ConsumerBacklog> {
        let queue = self.job_queue.as_ref();
        let is_included = queue.is_some_and(|queue| queue.busiest_keys.is_none());
        self.backlog.as_ref().filter(|_| !is_included)
    }
}

impl HandlerState {
    /// The name, as in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ended => "ended",
            Self::Replaced => "replaced",
            Self::Running => "running",
            Self::Missing => "missing",
        }
    }

    /// Whether [`Outbox::forget_consumer`](crate::Outbox::forget_consumer) would end the handler.
    pub const fn can_be_ended(self) -> bool {
        matches!(self, Self::Replaced | Self::Missing)
    }
}

/// All consumers that are in the list or have parked messages, ordered by name. `pauses` has stored names.
pub(super) fn consumers(
    list: &ConsumerList,
    parked: &[ParkedSummary],
    rates: &Rates,
    pauses: &BTreeMap<&str, Pause>,
) -> Vec<ConsumerStatus> {
    let mut names: BTreeSet<_> = list.handlers.iter().map(|one| &one.key.consumer).collect();
    names.extend(parked.iter().filter_map(|one| one.consumer.as_ref()));
    let consumer = |name: &String| {
        let own = list.handlers.iter().filter(|one| one.key.consumer == *name);
        let paused = pauses.get(name.as_str()).cloned();
        let summary = parked
            .iter()
            .find(|one| one.consumer.as_ref() == Some(name));
        let mut parked = parked_of(Some(name), parked);
        let rate = rates.of(Some(name));
        if paused.is_some() {
            parked.stalled = 0;
        } else if rate.is_working() {
            parked.stalled = summary.map_or(0, |one| one.unread.min(one.parked));
        }
        ConsumerStatus {
            name: list.names.shown(name).to_owned(),
            stored_name: (list.names.shown(name) != name).then(|| name.clone()),
            paused,
            per_second: rate.per_second,
            delay: Duration::ZERO,
            backlog: None,
            job_queue: None,
            seconds_each: rate.seconds_each,
            delay_at_broker: Duration::ZERO,
            absence: None,
            parked,
            conditions: BTreeMap::new(),
            handlers: own.map(|handler| describe(handler, list)).collect(),
        }
    };
    let mut consumers: Vec<_> = names.into_iter().map(consumer).collect();
    consumers.sort_by(|one, other| one.name.cmp(&other.name));
    consumers
}

/// `consumer` is `None` for the relay.
pub(super) fn parked_of(consumer: Option<&str>, all: &[ParkedSummary]) -> ParkedCounts {
    let own = all.iter().find(|one| one.consumer.as_deref() == consumer);
    own.map_or_else(ParkedCounts::default, |own| ParkedCounts {
        total: own.parked,
        dead: own.dead,
        retrying: own.retrying,
        failing: own.failing,
        stalled: (own.overdue + own.unread).min(own.parked),
    })
}

fn describe(handler: &RegisteredHandler, list: &ConsumerList) -> HandlerStatus {
    let key = &handler.key;
    let replaces = |other: &RegisteredHandler| {
        other.is_running
            && other.key.consumer == key.consumer
            && other.key.event_type == key.event_type
    };
    HandlerStatus {
        event_type: key.event_type.clone(),
        versions: key.versions,
        state: match (handler.is_ended, handler.is_running) {
            (true, _) => HandlerState::Ended,
            (_, true) => HandlerState::Running,
            _ if list.current().any(replaces) => HandlerState::Replaced,
            _ => HandlerState::Missing,
        },
        unseen_for: (!handler.is_running).then_some(handler.unseen_for),
    }
}

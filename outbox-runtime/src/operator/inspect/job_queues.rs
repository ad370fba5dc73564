//! The jobs that wait for a slot, and when they will have run.
//!
//! The tables don't have the `concurrency`. Jobs that wait for seconds beside running ones usually wait for a slot. But an
//! instance that is busy with an import also leaves slots free, so the advice to increase the `concurrency` has a condition.
//!
//! The estimate is that of a backlog. The rate of the last minute says nothing about jobs that take longer: none has ended,
//! or all have ended together. So the durations of earlier calls limit that rate, or replace it.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use serde::Serialize;

use super::backlogs::time_for;
use super::text::{count, duration};
use super::{HandlerState, Status};
use crate::operator::dead_letters::{FinalCause, MAX_COUNT};
use crate::service::LONG_RUN;
use crate::store::{Driver, NO_QUEUE_KEY, Place, QueueLimits, Session, SqlResult, unless_denied};

/// Maximum number of busiest keys.
const MAX_KEYS: usize = 5;
/// The number of lanes that are searched for a sign of a `queue`.
const FIRST_LANES: i64 = 100;
/// The number of messages that are read for a key. It is above the ceiling of the count, because some of them run.
const MESSAGES_OF_KEY: u32 = 2_000;

/// The jobs of a consumer that wait until running ones have ended, or all jobs of its `queue`. It is part of the
/// [`ConsumerStatus`](super::ConsumerStatus).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct JobQueue {
    /// The external call whose `concurrency` they wait for. `None` if they wait for long handlers.
    pub call: Option<String>,
    /// The number of running jobs in all instances.
    pub running: u64,
    /// The number of waiting jobs: up to 10,000 parked ones, and without a `queue` also those of the
    /// [backlog](super::ConsumerStatus::backlog).
    pub waiting: u64,
    /// The estimated time until all of them have ended. `None` if no similar job has succeeded recently.
    pub catches_up_in: Option<Duration>,
    /// Up to five keys with the most jobs, the busiest first. `None` without a `queue`, and empty without its `per`.
    ///
    /// They are chosen among the keys of the running jobs, and of the 10,000 jobs that are due first.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub busiest_keys: Option<Vec<QueueKey>>,
}

/// The jobs of one key of a `queue`, such as a customer, in the [`JobQueue`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct QueueKey {
    /// The value of `per`, encoded like an idempotency key. It can be personal data, so keep it out of logs and metrics.
    pub key: String,
    /// The number of its running jobs in all instances.
    pub running: u64,
    /// The number of its waiting jobs, up to [`Status::MAX_COUNTED`].
    pub waiting: u64,
    /// Whether it has reached the limit `each`. Its waiting jobs then cause no alert.
    pub is_at_limit: bool,
}

/// "12 job(s) wait for a slot behind 4 running; it catches up in about 20m 0s"
impl fmt::Display for JobQueue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (jobs, running) = (count(self.waiting, MAX_COUNT.into()), self.running);
        match self.busiest_keys {
            Some(_) => write!(
                f,
                "its queue has {running} running and {jobs} waiting job(s)"
            )?,
            None => write!(f, "{jobs} job(s) wait for a slot behind {running} running")?,
        }
        let is_cut = self.waiting >= MAX_COUNT.into();
        match self.catches_up_in.map(duration) {
            Some(time) if is_cut => write!(f, "; it catches up in {time} or more"),
            Some(time) => write!(f, "; it catches up in about {time}"),
            None if self.busiest_keys.is_some() => Ok(()),
            None => write!(f, "; there is no estimate until more jobs have succeeded"),
        }
    }
}

impl JobQueue {
    pub(super) fn remedy(&self) -> String {
        let whose = self.call.as_ref().map(|call| format!("the call {call}"));
        let whose = whose.as_deref().unwrap_or("`ConsumerOptions`");
        let total = match self.busiest_keys {
            Some(_) => "; if as many run as the `total` of its queue allows, increase that instead",
            None => "",
        };
        format!(
            "start more instances, or increase the `concurrency` of {whose} if that many jobs run in each one{total}"
        )
    }
}

impl QueueKey {
    /// Returns `None` if neither a recent job nor the first lanes show that the consumer has a `queue`.
    async fn read_busiest(
        store: &dyn Driver,
        connection: &mut dyn Session,
        consumer: &str,
    ) -> SqlResult<Option<Vec<Self>>> {
        let mut places = unless_denied(store.places(connection, consumer).await)?;
        places.retain(Place::is_recent);
        if places.is_empty() {
            let first = store.sample_queue_keys(connection, consumer, FIRST_LANES, &[]);
            if first.await?.iter().all(|(key, ..)| key == NO_QUEUE_KEY) {
                return Ok(None);
            }
        }
        let limits = QueueLimits::of(&places);
        let mut running = BTreeMap::<String, u64>::new();
        for place in places {
            let is_taken = u64::from(place.is_taken());
            *running.entry(place.key).or_default() += is_taken;
        }
        let mut active = Vec::from_iter(running.keys().cloned());
        active.sort_by_key(|key| Reverse(running.get(key).copied()));
        active.truncate(MAX_KEYS);
        let sample = store.sample_queue_keys(connection, consumer, MAX_COUNT.into(), &[]);
        let mut candidates = Vec::from_iter(sample.await?.into_iter().map(|(key, ..)| key));
        candidates.truncate(MAX_KEYS);
        active.retain(|key| !candidates.contains(key));
        candidates.extend(active);
        candidates.retain(|key| key != NO_QUEUE_KEY);

        let mut busiest = Vec::new();
        for key in candidates {
            let waiting = store.waiting_of_key(connection, consumer, &key, MESSAGES_OF_KEY);
            busiest.push(Self {
                waiting: waiting.await?.min(Status::MAX_COUNTED),
                running: running.get(&key).copied().unwrap_or_default(),
                is_at_limit: limits.is_full(&key),
                key,
            });
        }
        busiest.retain(|one| one.running + one.waiting > 0);
        // Keys at the ceiling keep the order of the sample.
        busiest.sort_by_key(|one| Reverse((one.running + one.waiting).min(Status::MAX_COUNTED)));
        busiest.truncate(MAX_KEYS);
        Ok(Some(busiest))
    }
}

impl Status {
    /// Adds the queues and the final failures of jobs to a status that is otherwise complete.
    pub(super) async fn read_jobs(
        &mut self,
        store: &dyn Driver,
        connection: &mut dyn Session,
    ) -> SqlResult<()> {
        for consumer in &mut self.consumers {
            let name = consumer.stored_name.as_ref().unwrap_or(&consumer.name);
            let busiest_keys = match consumer.parked.total > consumer.parked.dead {
                true => QueueKey::read_busiest(store, connection, name).await?,
                false => None,
            };
            let is_queue = busiest_keys.is_some();
            let is_late =
                consumer.delay >= LONG_RUN && consumer.state() == Some(HandlerState::Running);
            if !is_queue && !is_late {
                continue;
            }
            let mut long = Vec::from_iter(&self.running);
            long.retain(|it| it.consumer == consumer.name && (it.call.is_some() || it.is_on_time));
            let longest = long.first().map_or(Duration::ZERO, |it| it.running_for);
            let queue = store.job_queue(connection, name, MAX_COUNT, longest, is_queue);
            let (call, requests, due, millis) = queue.await?;
            let running = requests.unsigned_abs().max(long.len() as u64);
            // A queue parks each job before the position is stored, so its backlog would count many of them again.
            let backlog = consumer.backlog.as_ref().filter(|_| !is_queue);
            // Without a sign that this consumer is the slow one, its events can wait behind the backlog of another.
            let backlog = backlog.filter(|it| it.is_separated || due > 0 || !long.is_empty());
            let unhandled = due.unsigned_abs() + backlog.map_or(0, |it| it.events);
            // A message counts as due or unread until its handler commits.
            let handlers = long.iter().filter(|it| it.call.is_none()).count();
            let mut waiting = unhandled.saturating_sub(handlers as u64);
            // The statement leaves the running jobs out after it has reached its ceiling.
            if is_queue && waiting + running >= u64::from(MAX_COUNT) {
                waiting = waiting.max(MAX_COUNT.into());
            }
            let are_short = (consumer.per_second * 60.0).round() > running as f64;
            let by_rate = consumer.seconds_each.filter(|_| are_short);
            let by_calls = millis.map(|millis| millis as f64 / 1000.0 / running as f64);
            let seconds_each = by_rate.into_iter().chain(by_calls).reduce(f64::max);
            let has_slots_in_use = running > 0 && waiting > 0;
            let is_shown = has_slots_in_use || is_queue && running + waiting > 0;
            consumer.job_queue = is_shown.then(|| JobQueue {
                call: call.or_else(|| long.iter().find_map(|it| it.call.clone())),
                running,
                waiting,
                catches_up_in: time_for(
                    waiting + running,
                    seconds_each.filter(|_| has_slots_in_use),
                ),
                busiest_keys,
            });
        }
        self.final_failures = FinalCause::read(store, connection).await?;
        Ok(())
    }
}

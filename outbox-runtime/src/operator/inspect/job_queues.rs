//! The jobs that wait for a slot, and when they will have run.
//!
//! The tables don't have the `concurrency`. Jobs that wait for seconds beside running ones usually wait for a slot. But an
//! instance that is busy with an import also leaves slots free, so the advice to increase the `concurrency` has a condition.
//!
//! The estimate is that of a backlog. The rate of the last minute says nothing about jobs that take longer: none has ended,
//! or all have ended together. So the durations of earlier calls limit that rate, or replace it.

use std::fmt;
use std::time::Duration;

use serde::Serialize;

use super::backlogs::time_for;
use super::text::{count, duration};
use super::{HandlerState, Status};
use crate::operator::dead_letters::{FinalCause, MAX_COUNT};
use crate::service::LONG_RUN;
use crate::store::{Driver, Session, SqlResult};

/// The jobs of a consumer that wait until running ones have ended, in its [`ConsumerStatus`](super::ConsumerStatus).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct JobQueue {
    /// The external call whose `concurrency` they wait for. `None` if they wait for long handlers.
    pub call: Option<String>,
    /// The number of running jobs in all instances.
    pub running: u64,
    /// The number of waiting jobs: up to 10,000 parked ones, and those of the [backlog](super::ConsumerStatus::backlog).
    pub waiting: u64,
    /// The estimated time until all of them have ended. `None` if no similar job has succeeded recently.
    pub catches_up_in: Option<Duration>,
}

/// "12 job(s) wait for a slot behind 4 running; it catches up in about 20m 0s"
impl fmt::Display for JobQueue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (jobs, running) = (count(self.waiting, MAX_COUNT.into()), self.running);
        write!(f, "{jobs} job(s) wait for a slot behind {running} running")?;
        let is_cut = self.waiting >= MAX_COUNT.into();
        match self.catches_up_in.map(duration) {
            Some(time) if is_cut => write!(f, "; it catches up in {time} or more"),
            Some(time) => write!(f, "; it catches up in about {time}"),
            None => write!(f, "; there is no estimate until more jobs have succeeded"),
        }
    }
}

impl JobQueue {
    pub(super) fn remedy(&self) -> String {
        let whose = self.call.as_ref().map(|call| format!("the call {call}"));
        let whose = whose.as_deref().unwrap_or("`ConsumerOptions`");
        format!(
            "start more instances, or increase the `concurrency` of {whose} if that many jobs run in each one"
        )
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
            if consumer.delay < LONG_RUN || consumer.state() != Some(HandlerState::Running) {
                continue;
            }
            let mut long = Vec::from_iter(&self.running);
            long.retain(|it| it.consumer == consumer.name && (it.call.is_some() || it.is_on_time));
            let name = consumer.stored_name.as_ref().unwrap_or(&consumer.name);
            let longest = long.first().map_or(Duration::ZERO, |it| it.running_for);
            let queue = store.job_queue(connection, name, MAX_COUNT, longest);
            let (call, requests, due, millis) = queue.await?;
            let running = requests.unsigned_abs().max(long.len() as u64);
            // Without a sign that this consumer is the slow one, its events can wait behind the backlog of another.
            let backlog = consumer.backlog.as_ref();
            let backlog = backlog.filter(|it| it.is_separated || due > 0 || !long.is_empty());
            let unhandled = due.unsigned_abs() + backlog.map_or(0, |it| it.events);
            // A message counts as due or unread until its handler commits.
            let handlers = long.iter().filter(|it| it.call.is_none()).count();
            let waiting = unhandled.saturating_sub(handlers as u64);
            let are_short = (consumer.per_second * 60.0).round() > running as f64;
            let by_rate = consumer.seconds_each.filter(|_| are_short);
            let by_calls = millis.map(|millis| millis as f64 / 1000.0 / running as f64);
            let seconds_each = by_rate.into_iter().chain(by_calls).reduce(f64::max);
            consumer.job_queue = (running > 0 && waiting > 0).then(|| JobQueue {
                call: call.or_else(|| long.iter().find_map(|it| it.call.clone())),
                running,
                waiting,
                catches_up_in: time_for(waiting + running, seconds_each),
            });
        }
        self.final_failures = FinalCause::read(store, connection).await?;
        Ok(())
    }
}

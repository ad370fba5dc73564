use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;

use super::context::Context;
use crate::log_reader::PeriodicTask;
use crate::service::Service;
use crate::store::{Error, MovedEvents, Signal};
use crate::telemetry::metrics::{SCHEDULED_DROPPED, SCHEDULED_MOVED};

/// The number of events that one statement moves.
const CHUNK: i64 = 1_000;
/// Pause after events could not be moved because another transaction was cancelling or moving them.
const LOCKED: Duration = Duration::from_secs(1);
/// Pause between two polls if other processes send a signal when they schedule an event.
const POLL: Duration = Duration::from_secs(10);

/// Moves scheduled events into the outbox when they are due.
#[derive(Debug)]
pub(super) struct Scheduling {
    pub(super) task: PeriodicTask,
    pub(super) scheduled: watch::Receiver<u64>,
}

impl Scheduling {
    pub(super) fn new(service: &Service) -> Self {
        Self {
            task: PeriodicTask::new("the relay can't move scheduled events", Instant::now()),
            scheduled: service.signals.subscribe(Signal::Scheduled),
        }
    }

    /// Moves the events that are due, and plans the next run for the time of the next event. Returns whether the outbox
    /// has new events.
    pub(super) async fn move_due(&mut self, context: &Context) -> bool {
        self.scheduled.mark_unchanged();
        let (next_due, moved) = match query_and_move(context).await {
            Ok(result) => result,
            Err(error) => {
                self.task.failed(&error, context);
                return false;
            }
        };
        let metrics = context.service.metrics();
        let dropped = moved.taken.saturating_sub(moved.stored);
        metrics.add(&SCHEDULED_MOVED, &[], moved.stored);
        metrics.add(&SCHEDULED_DROPPED, &[], dropped);
        if moved.stored > 0 {
            tracing::debug!(events = moved.stored, "scheduled events are due");
            // They may belong to shards of other instances.
            context.service.signal(Signal::Events);
        }
        if moved.stored < moved.taken {
            tracing::warn!(
                events = moved.taken - moved.stored,
                "dropped scheduled events, because events with their business keys exist"
            );
        }
        let pause = pause(context, next_due, moved);
        self.task.succeeded(Instant::now() + pause, context);
        moved.stored > 0
    }
}

async fn query_and_move(context: &Context) -> Result<(Option<i64>, MovedEvents), Error> {
    let doing = "moving scheduled events";
    let service = &context.service;
    let store = &*service.store;
    let query_and_move = async {
        let mut connection = service.connection().await?;
        let next_due = store
            .next_due(&mut *connection)
            .await
            .map_err(Error::database("querying scheduled events"))?;
        drop(connection);
        if next_due.is_none_or(|millis| millis > 0) {
            return Ok((next_due, MovedEvents::default()));
        }
        let mut writing = service.write_connection().await?;
        let moved = store
            .move_due(writing.connection(), CHUNK)
            .await
            .map_err(Error::database(doing))?;
        writing.finish().await?;
        Ok((next_due, moved))
    };
    context.in_time(doing, query_and_move).await
}

fn pause(context: &Context, next_due: Option<i64>, moved: MovedEvents) -> Duration {
    if moved.taken > 0 {
        // More events may be due.
        return Duration::ZERO;
    }
    let poll = match context.service.is_notified() {
        true => context.options.poll_max.max(POLL),
        false => context.options.poll_max,
    };
    match next_due.map(u64::try_from) {
        Some(Ok(millis @ 1..)) => Duration::from_millis(millis).min(poll),
        Some(_) => LOCKED.min(context.options.poll_max),
        None => poll,
    }
}

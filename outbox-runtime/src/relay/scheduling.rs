use std::time::Duration;

use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use super::context::Context;
use crate::log_reader::PeriodicTask;
use crate::service::{store_read, store_write};
use crate::store::{Error, MovedEvents, Signal};
use crate::telemetry::metrics::{SCHEDULED_DROPPED, SCHEDULED_MOVED};

/// The number of events that one statement moves.
const CHUNK: i64 = 1_000;
/// Pause after events could not be moved because another transaction was cancelling or moving them.
const LOCKED: Duration = Duration::from_secs(1);
/// Pause between two polls if other processes send a signal when they schedule an event.
const POLL: Duration = Duration::from_secs(10);

/// Moves scheduled events into the outbox when they are due, beside the relay's loop.
pub(super) async fn run(context: &Context, stop: &CancellationToken) {
    let mut task = PeriodicTask::new("the relay can't move scheduled events", Instant::now());
    let mut scheduled = context.service.signals.subscribe(Signal::Scheduled);
    loop {
        if task.is_due() {
            scheduled.mark_unchanged();
            match move_due(context).await {
                Ok(pause) => task.succeeded(Instant::now() + pause, context),
                Err(error) => task.failed(&error, context),
            }
        }
        tokio::select! {
            biased;
            () = stop.cancelled() => return,
            Ok(()) = scheduled.changed() => task.run_now(),
            () = sleep_until(task.due()) => {}
        }
    }
}

/// Returns the pause until the next run.
async fn move_due(context: &Context) -> Result<Duration, Error> {
    let (next_due, moved) = query_and_move(context).await?;
    let metrics = context.service.metrics();
    let dropped = moved.taken.saturating_sub(moved.stored);
    metrics.add(&SCHEDULED_MOVED, &[], moved.stored);
    metrics.add(&SCHEDULED_DROPPED, &[], dropped);
    if moved.stored > 0 {
        tracing::debug!(events = moved.stored, "scheduled events are due");
        context.service.signal(Signal::Events);
    }
    if moved.stored < moved.taken {
        tracing::warn!(
            events = moved.taken - moved.stored,
            "dropped scheduled events, because events with their business keys exist"
        );
    }
    Ok(pause(context, next_due, moved))
}

async fn query_and_move(context: &Context) -> Result<(Option<i64>, MovedEvents), Error> {
    let doing = "moving scheduled events";
    let service = &context.service;
    let query_and_move = async {
        let next_due = store_read!(service, "querying scheduled events", next_due())?;
        if next_due.is_none_or(|millis| millis > 0) {
            return Ok((next_due, MovedEvents::default()));
        }
        let moved = store_write!(service, doing, move_due(CHUNK))?;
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

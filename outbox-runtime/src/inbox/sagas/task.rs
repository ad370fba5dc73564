use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use tokio::sync::watch;
use tracing::Level;

use super::timeout_gate::TimeoutGate;
use crate::inbox::context::Context;
use crate::service::store_read;
use crate::store::{Error, Signal, from_millis};
use crate::task::Task;

/// Delay before the next attempt at a timeout that waits for earlier events, or whose saga is locked.
const BUSY_DELAY: Duration = Duration::from_millis(100);

/// Maximum number of sagas whose timeouts fire in one transaction. Their events wait for its end.
const MAX_TOGETHER: usize = 25;

const FORCED: &str = "a timeout fires although events from before its deadline may still wait; clear the backlog, or \
                      increase `max_timeout_delay`";

/// Fires the timeouts of sagas.
pub(crate) struct SagaTask {
    context: Arc<Context>,
    gate: TimeoutGate,
    signals: watch::Receiver<u64>,
}

impl SagaTask {
    pub(crate) fn new(context: &Arc<Context>, gate: TimeoutGate) -> Self {
        Self {
            context: Arc::clone(context),
            gate,
            signals: context.service.signals.subscribe(Signal::Parked),
        }
    }

    /// The milliseconds until the next timeout is due.
    async fn next_timeout(&self, saga: &str) -> Result<Option<i64>, Error> {
        let next = store_read!(
            self.context.service,
            "querying the timeouts of sagas",
            next_timeouts(saga, 1)
        )?;
        Ok(next.first().map(|&(_, wait)| wait))
    }
}

#[async_trait]
impl Task for SagaTask {
    fn name(&self) -> &'static str {
        "checking the timeouts of sagas"
    }

    /// Parks a message for each timeout that is due.
    async fn tick(&mut self) -> Result<Duration, Error> {
        let context = &self.context;
        let mut delay = context.options.poll_interval;
        let mut result = Ok(());
        for saga in context.handlers.sagas() {
            let known = context.consumers();
            if known.paused.contains(saga) {
                self.gate.end_wait(saga);
                continue;
            }
            let wait = self.next_timeout(saga).await?.unwrap_or(i64::MAX);
            let next = self.gate.prepare(&context.service, from_millis(wait));
            if wait > 0 {
                self.gate.end_wait(saga);
                delay = delay.min(next);
                continue;
            }
            delay = delay.min(BUSY_DELAY);
            let event_types = known.event_types_of(saga);
            let ready = self.gate.ready_timeouts(
                &context.service,
                saga,
                &event_types,
                wait.saturating_neg(),
                context.gates.resumed_at(saga),
            );
            let ready = ready.await?;
            let mut batches = Vec::from_iter(ready.chunks(MAX_TOGETHER).rev());
            while let Some(batch) = batches.pop() {
                let _running = context.health.track_task("a timeout of a saga");
                let keys = Vec::from_iter(batch.iter().map(|one| (&*one.key, one.deadline)));
                match context.typed.fire_timeouts(&keys).await {
                    Ok(have_fired) => {
                        for (ready, _) in batch.iter().zip(have_fired).filter(|one| one.1) {
                            delay = Duration::ZERO;
                            if ready.is_forced {
                                let text = format!("{FORCED} (saga '{}')", ready.key);
                                context.health.log(Level::WARN, "forced timeouts", text);
                            }
                        }
                    }
                    // An invalid row must not stop the other sagas.
                    Err(_) if batch.len() > 1 => batches.extend(batch.chunks(1).rev()),
                    Err(error) if error.is_transient() => return Err(error),
                    Err(error) => result = Err(error),
                }
            }
        }
        if delay.is_zero() {
            // The backoff begins when the other timeouts are done.
            return Ok(delay);
        }
        result.map(|()| delay)
    }

    async fn woken(&mut self) {
        // The service keeps the sender.
        let _ = self.signals.changed().await;
    }

    fn failed(&mut self, error: &Error) {
        if error.is_transient() {
            self.gate.restart();
        }
    }
}

//! Runs the background tasks. A [`Task`] only says what to do and when. The [`Runner`] stops it, repeats it with backoff
//! after an error or a panic, and reports that to the health.
//!
//! Work that only reports, such as a count, has its own task. So it delays no message if it fails or hangs.
//!
//! The relay and the consumers have their own loops, which `supervisor.rs` restarts.

mod supervisor;

use std::future::pending;
use std::panic::AssertUnwindSafe;
use std::pin::pin;
use std::time::Duration;

use async_trait::async_trait;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout};
use tokio_util::sync::{CancellationToken, DropGuard};
use tokio_util::task::TaskTracker;
use tracing::{Instrument, Level, Span};

pub(crate) use self::supervisor::supervise;
use crate::error::error_text;
use crate::health::HealthHandle;
use crate::policy::backoff::Backoff;
use crate::service::Service;
use crate::store::Error;

/// Minimum time between two ticks, so that under load one serves many signals.
const MIN_INTERVAL: Duration = Duration::from_millis(20);
/// The [`Task::timeout`] of reports to the health. Without one, a report that hangs would look like "healthy".
pub(crate) const REPORT_TIMEOUT: Duration = Duration::from_secs(30);

/// Work that is repeated until a stop.
#[async_trait]
pub(crate) trait Task: Send {
    /// What it does, such as "retrying parked messages". It is also its key in the health.
    fn name(&self) -> &'static str;

    /// A tick that takes longer is cancelled, and counts as failed.
    fn timeout(&self) -> Duration {
        Duration::MAX
    }

    /// Waits until the first tick is due.
    async fn begin(&mut self) {}

    /// Does the work that is due, and returns the time until the next tick. A stop or a dead connection cancels it.
    async fn tick(&mut self) -> Result<Duration, Error>;

    /// Waits for a signal that makes the next tick due. It must be cancel safe.
    async fn woken(&mut self) {
        pending().await
    }

    /// A tick has failed.
    fn failed(&mut self, _error: &Error) {}

    /// Finishes the work in progress after the stop.
    async fn drain(&mut self) {}
}

/// The tasks of an app, a consumer or a cleaner. Clones share them.
#[derive(Clone)]
pub(crate) struct Runner {
    service: Service,
    pub(crate) health: HealthHandle,
    /// Begins the graceful shutdown.
    pub(crate) stop: CancellationToken,
    backoff: Backoff,
    /// The span of all tasks.
    pub(crate) span: Span,
    tracker: TaskTracker,
    /// Ends all tasks at once.
    cancel: CancellationToken,
}

impl Runner {
    pub(crate) fn new(
        service: &Service,
        health: &HealthHandle,
        stop: CancellationToken,
        backoff: Backoff,
    ) -> Self {
        Self {
            service: service.clone(),
            health: health.clone(),
            stop,
            backoff,
            span: Span::none(),
            tracker: TaskTracker::new(),
            cancel: CancellationToken::new(),
        }
    }

    /// Spawns a future that runs once. Its result is `None` if it is cancelled or panics.
    pub(crate) fn spawn<T: Send + 'static>(
        &self,
        work: impl Future<Output = T> + Send + 'static,
    ) -> JoinHandle<Option<T>> {
        self.spawn_boxed(Box::pin(work))
    }

    fn spawn_boxed<T: Send + 'static>(&self, work: BoxFuture<'static, T>) -> JoinHandle<Option<T>> {
        let cancel = self.cancel.clone();
        let health = self.health.clone();
        let work = async move {
            let result = tokio::select! {
                biased;
                () = cancel.cancelled() => return None,
                result = catch_panic("a task", work) => result,
            };
            result
                .map_err(|text| health.log(Level::ERROR, "panics", text))
                .ok()
        };
        self.tracker.spawn(work.instrument(self.span.clone()))
    }

    /// Spawns a task.
    pub(crate) fn start(&self, mut task: impl Task + 'static) {
        let runner = self.clone();
        self.spawn(async move { runner.run(&mut task).await });
    }

    /// Runs a task until the stop.
    pub(crate) async fn run(&self, task: &mut dyn Task) {
        self.stop.run_until_cancelled(self.repeat(task)).await;
        self.health.withdraw(task.name());
        task.drain().await;
    }

    async fn repeat(&self, task: &mut dyn Task) {
        let name = task.name();
        let mut failures = 0_u32;
        task.begin().await;
        loop {
            let start = Instant::now();
            match catch_panic(name, self.tick_until_error(task)).await {
                Ok(error) => {
                    task.failed(&error);
                    let reason = error_text::of_error(&error);
                    self.health
                        .degrade(name, format!("{name} failed: {reason}"));
                }
                Err(text) => self.health.alarm(name, format!("{text}; restarting it")),
            }
            // One success does not reset the backoff, because a tick can start work that fails later.
            failures = match start.elapsed() > self.backoff.max() {
                true => 1,
                false => failures.saturating_add(1),
            };
            sleep(self.backoff.delay(failures).max(MIN_INTERVAL)).await;
        }
    }

    async fn tick_until_error(&self, task: &mut dyn Task) -> Error {
        loop {
            let limit = task.timeout();
            let name = task.name();
            let wait = match self.service.in_time(limit, name, task.tick()).await {
                Ok(wait) => wait,
                Err(error) => return error,
            };
            self.health.recover(name);
            let _ = tokio::join!(sleep(MIN_INTERVAL), timeout(wait, task.woken()));
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.tracker.len()
    }

    /// Waits until all tasks have ended, including those that they spawn.
    pub(crate) async fn finish(&self) {
        self.tracker.close();
        self.tracker.wait().await;
    }

    pub(crate) fn cancel(&self) {
        self.cancel.cancel();
    }

    /// Cancels all tasks when the returned guard is dropped.
    pub(crate) fn cancel_on_drop(&self) -> DropGuard {
        self.cancel.clone().drop_guard()
    }
}

async fn catch_panic<T>(name: &str, work: impl Future<Output = T>) -> Result<T, String> {
    let result = AssertUnwindSafe(work).catch_unwind().await;
    result.map_err(|panic| {
        format!(
            "{name} panicked: {}",
            error_text::cause(error_text::of_panic(&*panic), &[], &[])
        )
    })
}

/// Runs a part, and cancels its token when `shutdown` resolves.
pub(crate) async fn run_until<F: Future>(
    shutdown: impl Future<Output = ()>,
    part: impl FnOnce(CancellationToken) -> F,
) -> F::Output {
    let stop = CancellationToken::new();
    let mut part = pin!(part(stop.clone()));
    tokio::select! {
        result = &mut part => return result,
        () = shutdown => stop.cancel(),
    }
    part.await
}

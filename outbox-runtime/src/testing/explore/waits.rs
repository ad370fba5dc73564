//! How the app waits during an exploration. The futures are boxed, so that those of other tests stay small.

use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::time::{Instant, sleep};

use super::outcome::Outcome;
use super::run::Run;
use crate::lock::lock;
use crate::store::{Backend, Signal};
use crate::testing::app::{PAUSE, TIME_LIMIT};
use crate::testing::progress::{AttemptsBefore, Progress, RETRIES};
use crate::testing::{TestApp, TestError};

type Wait<'a> = BoxFuture<'a, Result<(), TestError>>;

impl<DB: Backend> TestApp<DB> {
    pub(in crate::testing) fn handle_all_in<'a>(&'a self, run: &'a Run) -> Wait<'a> {
        Box::pin(async move {
            let result = if run.held_phases_left().is_some_and(|left| left > 0) {
                self.retry_failed(run, RETRIES).await
            } else {
                self.complete(run).await
            };
            run.end_phase(false);
            result
        })
    }

    pub(in crate::testing) fn advance_in<'a>(&'a self, run: &'a Run, time: Duration) -> Wait<'a> {
        Box::pin(async move {
            self.catch_up(run).await?;
            run.end_phase(true);
            self.step_through(time).await?;
            self.catch_up(run).await?;
            run.end_phase(true);
            Ok(())
        })
    }

    /// Waits between two steps of `advance`.
    pub(in crate::testing) fn settle_in<'a>(&'a self, run: &'a Run) -> Wait<'a> {
        Box::pin(async move { self.catch_up(run).await.map(|()| run.apply_hold()) })
    }

    /// Retries a crashed message, so that neither a later delivery nor a timeout overtakes it.
    pub(in crate::testing) fn recover<'a>(&'a self, run: &'a Run) -> Wait<'a> {
        Box::pin(async move {
            self.wait_until_idle(run, &AttemptsBefore::new()).await?;
            if run.take_crash() {
                self.retry_failed(run, 1).await?;
            }
            Ok(())
        })
    }

    /// Ends a run.
    pub(super) fn finish(self, run: &Run) -> BoxFuture<'_, Result<Outcome, TestError>> {
        Box::pin(async move {
            self.complete(run).await?;
            run.end_phase(true);
            let outcome = Outcome::read(&self.outbox, run)
                .await
                .map_err(TestError::of)?;
            self.shutdown().await.map(|()| outcome)
        })
    }

    async fn complete(&self, run: &Run) -> Result<(), TestError> {
        self.catch_up(run).await?;
        self.handle_rest().await
    }

    /// Lets the other consumers finish, and then the held one. Also delivers the duplicate.
    fn catch_up<'a>(&'a self, run: &'a Run) -> Wait<'a> {
        Box::pin(async move {
            if run.held().is_some() {
                self.retry_failed(run, 1).await?;
                lock(&run.plan).is_held = false;
                self.outbox.inner.signals.send(Signal::Parked);
                return self.retry_failed(run, 1).await;
            }
            self.recover(run).await?;
            if let Some(duplicate) = run.take_duplicate() {
                self.deliver_message(&duplicate).await?;
            }
            Ok(())
        })
    }

    /// Retries until the same messages have failed in `rounds` rounds. They may need the held consumer, so it is no error.
    async fn retry_failed(&self, run: &Run, rounds: u32) -> Result<(), TestError> {
        let mut failed = self.wait_until_idle(run, &AttemptsBefore::new()).await?;
        let mut left = rounds;
        while left > 0 && !failed.is_empty() {
            self.make_retries_due().await.map_err(TestError::of)?;
            let next = self.wait_until_idle(run, &failed).await?;
            left = if next.keys().eq(failed.keys()) {
                left - 1
            } else {
                rounds
            };
            failed = next;
        }
        Ok(())
    }

    /// Waits until each due message has had an attempt since `before`, unless it is held. Returns the failed ones.
    async fn wait_until_idle(
        &self,
        run: &Run,
        before: &AttemptsBefore,
    ) -> Result<AttemptsBefore, TestError> {
        let (held, deadline) = (run.held(), Instant::now() + TIME_LIMIT);
        let mut sagas = self.running_sagas().await.map_err(TestError::of)?;
        sagas.retain(|&saga| Some(saga) != held);
        loop {
            self.wake();
            let had_calls = self.outbox.inner.fault_plan.watch_calls();
            let finished = self.broker.finished();
            let progress = Progress::query(&self.outbox.inner, &finished, &sagas)
                .await?
                .without(held);
            if self.broker.finished().len() == finished.len()
                && progress.has_only_parked()
                && !had_calls()
                && !progress
                    .has_untried(&self.outbox.inner, before)
                    .await
                    .map_err(TestError::of)?
            {
                return Ok(progress.failed());
            }
            if Instant::now() >= deadline {
                return Err(self.timed_out(&progress));
            }
            sleep(PAUSE).await;
        }
    }
}

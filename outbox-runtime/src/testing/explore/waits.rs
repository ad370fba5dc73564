//! How the app waits during an exploration. The futures are boxed, so that those of other tests stay small.

use std::time::Duration;

use futures_util::future::BoxFuture;

use super::outcome::Outcome;
use super::run::Run;
use crate::lock::lock;
use crate::store::{Backend, Signal};
use crate::testing::progress::{AttemptsBefore, RETRIES};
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
            self.wait_until_idle(Some(run), &AttemptsBefore::new())
                .await?;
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
        let mut failed = self
            .wait_until_idle(Some(run), &AttemptsBefore::new())
            .await?;
        let mut left = rounds;
        while left > 0 && !failed.is_empty() {
            self.make_retries_due().await.map_err(TestError::of)?;
            let next = self.wait_until_idle(Some(run), &failed).await?;
            left = if next.keys().eq(failed.keys()) {
                left - 1
            } else {
                rounds
            };
            failed = next;
        }
        Ok(())
    }
}

//! Lets time pass in a [`TestApp`]. `service/test_time.rs` explains how.

use std::sync::atomic::Ordering;
use std::time::{Duration, SystemTime};

use time::OffsetDateTime;
use tokio::time::{Instant, sleep};

use super::app::{PAUSE, TIME_LIMIT, TestApp};
use super::error::TestError;
use super::explore::Run;
use super::progress::{AttemptsBefore, Progress, has_events_before_timeouts, next_due};
use crate::app::App;
use crate::service::store_read;
use crate::store::{Backend, Error, Signal, delay_millis, from_millis};
use crate::unit_of_work::from_system_time;

/// Maximum number of due moments in one call.
const MAX_STEPS: u32 = 10_000;
const ADVANCING: &str = "advancing the time";

impl<DB: Backend> TestApp<DB> {
    /// Like [`start`](Self::start), with a clock that begins at `now`. It runs with the real time, and
    /// [`advance`](Self::advance) moves it.
    ///
    /// The clock applies to [`Outbox::now`](crate::Outbox::now), to `raise_at`, to schedules, and to the `occurred_at`
    /// that handlers and the test see. Leases, timeouts of handlers, `now()` in SQL and the system clock keep the real
    /// time. Only the app's outbox and its clones have the clock.
    ///
    /// ```rust,standalone_crate
    /// use std::time::Duration;
    /// use outbox_runtime::prelude::*;
    /// use outbox_runtime::testing::{TestApp, sqlite_pool};
    /// use time::{Date, Month};
    ///
    /// #[tokio::main]
    /// async fn main() -> Result<(), Box<dyn std::error::Error>> {
    ///     let outbox = Outbox::new("shop", sqlite_pool().await?);
    ///     let noon = Date::from_calendar_date(2028, Month::February, 28)?.with_hms(12, 0, 0)?;
    ///     let app = TestApp::start_at(App::new(outbox), noon.assume_utc()).await?;
    ///     app.advance(Duration::from_hours(24)).await?;
    ///     assert_eq!(app.outbox().now().day(), 29);
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// The problems that [`App::start`] finds.
    #[rustfmt::skip]
    pub async fn start_at( // for chrono, jiff or `SystemTime`, call `start_at_time`
        app: App<DB>, now: OffsetDateTime,
    ) -> Result<Self, TestError> {
        let (outbox, time) = (app.outbox(), &app.outbox().inner.test_time);
        time.has_clock.store(true, Ordering::Relaxed);
        // Rounded up, so that the clock is never before `now`.
        let millis = (now - outbox.now()).whole_milliseconds() + 1;
        time.add(i64::try_from(millis).unwrap_or_default());
        Self::start(app).await
    }

    /// Like [`start_at`](Self::start_at), with a time of chrono, jiff or the standard library.
    ///
    /// # Errors
    /// The problems that [`App::start`] finds.
    pub async fn start_at_time(
        app: App<DB>,
        now: impl TryInto<SystemTime>,
    ) -> Result<Self, TestError> {
        Self::start_at(app, from_system_time(now).map_err(TestError::of)?).await
    }

    /// Lets time pass for scheduled and recurring events, sagas, retries and external calls.
    ///
    /// It steps from one due event or timeout to the next, and lets the handlers run in between. So a reminder that
    /// schedules the next one is repeated. Call [`handle_all`](Self::handle_all) for what is due at the end, and to see
    /// failures. It does not wait for the retries of a message that has failed.
    ///
    /// A schedule with more than 1,500 ticks in `time`, or 9,999 with a clock, gets about 100 steps. Its ticks between them
    /// count as missed, so they are raised together, or skipped with `Missed::Latest`.
    ///
    /// It moves the times in the outbox tables back. Your own tables stay unchanged, and so does the time that the program
    /// sees, unless the app has [a clock](Self::start_at). With a clock, all committed events are handled before the time
    /// passes. Without one, only those for sagas with timeouts are.
    ///
    /// ```rust,standalone_crate
    /// use std::time::Duration;
    /// use outbox_runtime::prelude::*;
    /// use outbox_runtime::testing::{TestApp, sqlite_pool};
    ///
    /// #[domain_event(version = 1)]
    /// struct CartExpired { cart_id: i64 }
    ///
    /// #[tokio::main]
    /// async fn main() -> Result<(), Box<dyn std::error::Error>> {
    ///     let outbox = Outbox::new("shop", sqlite_pool().await?);
    ///     let app = TestApp::start(App::new(outbox)).await?;
    ///     let mut uow = app.outbox().begin(MessageContext::new()).await?;
    ///     uow.raise_after(CartExpired { cart_id: 1 }, Duration::from_secs(3600))?;
    ///     uow.commit().await?;
    ///
    ///     app.handle_all().await?;
    ///     assert_eq!(app.published::<CartExpired>()?.len(), 0);
    ///     app.advance(Duration::from_secs(3600)).await?;
    ///     app.handle_all().await?;
    ///     assert_eq!(app.published::<CartExpired>()?.len(), 1);
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`TestError`] if the database fails. With a clock, also if a step takes more than a minute, or after 10,000 steps.
    /// Without one, the rest of the time then passes in one step, with a warning.
    pub async fn advance(&self, time: Duration) -> Result<(), TestError> {
        match &self.broker.run {
            Some(run) => self.advance_in(run, time).await,
            None => self.step_through(time).await,
        }
    }

    pub(super) async fn step_through(&self, time: Duration) -> Result<(), TestError> {
        let service = &self.outbox.inner;
        let has_clock = service.test_time.has_clock.load(Ordering::Relaxed);
        let mut left = delay_millis(time);
        match has_clock {
            true => self.settle().await?,
            false => self
                .handle_events_before_timeouts()
                .await
                .map_err(TestError::of)?,
        }
        #[cfg(feature = "recurring")]
        let mut ticks = super::ticks::TickStops::new(left, has_clock);
        for _ in 0..MAX_STEPS {
            let sagas = self.running_sagas().await.map_err(TestError::of)?;
            let next = next_due(service, &sagas).await.map_err(TestError::of)?;
            #[cfg(feature = "recurring")]
            let next = {
                let tick = ticks.next(service).await.map_err(TestError::of)?;
                next.into_iter().chain(tick).min()
            };
            let Some(step) = next.map(|wait| wait.max(0)).filter(|&wait| wait < left) else {
                return self.pass_time(left, has_clock).await.map_err(TestError::of);
            };
            self.pass_time(step, has_clock)
                .await
                .map_err(TestError::of)?;
            left -= step;
            if let Err(error) = self.settle().await {
                return self.give_up(error, left, has_clock).await;
            }
        }
        let reason =
            format!("more than {MAX_STEPS} moments are due within {time:?}; advance by less");
        self.give_up(TestError::new(reason), left, has_clock).await
    }

    async fn give_up(&self, error: TestError, left: i64, has_clock: bool) -> Result<(), TestError> {
        if has_clock {
            return Err(error);
        }
        tracing::warn!("the rest of the time passes in one step: {error}");
        self.pass_time(left, false).await.map_err(TestError::of)
    }

    /// Waits until nothing can run before more time passes.
    async fn settle(&self) -> Result<(), TestError> {
        match &self.broker.run {
            Some(run) => self.settle_in(run).await,
            None => self
                .wait_until_idle(None, &AttemptsBefore::new())
                .await
                .map(drop),
        }
    }

    /// Waits until each due message has had an attempt since `before`, unless it is held. Returns the failed ones.
    /// An exploration also waits for running external calls.
    pub(super) async fn wait_until_idle(
        &self,
        run: Option<&Run>,
        before: &AttemptsBefore,
    ) -> Result<AttemptsBefore, TestError> {
        let (held, deadline) = (run.and_then(Run::held), Instant::now() + TIME_LIMIT);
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
                && (run.is_none() || !had_calls())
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

    /// The sagas whose timeouts this app handles now.
    pub(super) async fn running_sagas(&self) -> Result<Vec<&'static str>, Error> {
        let (service, mut sagas) = (&self.outbox.inner, self.sagas.clone());
        if !sagas.is_empty() {
            let list = store_read!(service, ADVANCING, consumer_list())?;
            sagas.retain(|saga| list.pause_of(saga).is_none());
        }
        Ok(sagas)
    }

    /// These events occurred before the deadlines that are about to pass.
    async fn handle_events_before_timeouts(&self) -> Result<(), Error> {
        let deadline = Instant::now() + TIME_LIMIT;
        while has_events_before_timeouts(&self.outbox.inner, &self.broker.finished()).await?
            && Instant::now() < deadline
        {
            self.outbox.inner.signals.send(Signal::Events);
            sleep(PAUSE).await;
        }
        Ok(())
    }

    async fn pass_time(&self, millis: i64, has_clock: bool) -> Result<(), Error> {
        let service = &self.outbox.inner;
        // A transaction could deadlock with a retry, which locks its lane before its saga.
        let (mut writing, time) = (service.write_connection().await?, from_millis(millis));
        if has_clock {
            let aged = service.store.age_parked(writing.connection(), time).await;
            aged.map_err(Error::database(ADVANCING))?;
        }
        // A handler that becomes due must see the new time.
        service.test_time.add(millis);
        let passed = service.store.pass_time(writing.connection(), time).await;
        passed.map_err(Error::database(ADVANCING))?;
        writing.finish().await?;
        service.test_time.has_passed.notify_waiters();
        service.signal(Signal::Scheduled);
        service.signal(Signal::Parked);
        Ok(())
    }
}

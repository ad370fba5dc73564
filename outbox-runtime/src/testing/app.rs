use std::fmt;
use std::time::Duration;

use time::OffsetDateTime;
use tokio::time::{Instant, sleep, timeout};

use super::broker::TestBroker;
use super::error::TestError;
use super::explore::Run;
use super::progress::{AttemptsBefore, Postponements, Progress};
use crate::app::{App, RunningApp};
use crate::clock::Clock;
use crate::domain::{DecodeError, Envelope, EventSet, Message, Metadata, Tenants};
use crate::handler::HandlerRegistration;
use crate::saga::definition::SagaRegistration;
use crate::service::{Service, store_write};
use crate::store::{Backend, Error, Signal};
use crate::unit_of_work::Outbox;

/// Maximum time that a method waits.
pub(super) const TIME_LIMIT: Duration = Duration::from_secs(60);
/// Pause between two queries.
pub(super) const PAUSE: Duration = Duration::from_millis(5);

/// A service that runs in a test, with a broker in the same process.
///
/// Save aggregates as usual, or [`deliver`](Self::deliver) events of other services. Then call
/// [`handle_all`](Self::handle_all) and check the effects. No wait takes longer than about a minute. Dropping the app
/// stops the service like a crash.
///
/// ```rust,standalone_crate
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::testing::{TestApp, envelope, sqlite_pool};
/// use sqlx::Sqlite;
///
/// #[domain_event(version = 1)]
/// struct OrderPlaced { order_id: i64 }
///
/// #[domain_event(version = 1)]
/// struct InvoiceIssued { order_id: i64 }
///
/// #[idempotent_handler(consumer = "billing", key = "{event.order_id}:v1")]
/// async fn issue_invoice(event: Envelope<OrderPlaced>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
///     uow.raise(InvoiceIssued { order_id: event.order_id })
/// }
///
/// #[tokio::main]
/// async fn main() -> Result<(), Box<dyn std::error::Error>> {
///     let outbox = Outbox::new("billing", sqlite_pool().await?);
///     let app = TestApp::start(App::new(outbox)).await?;
///
///     let placed = envelope(OrderPlaced { order_id: 7 });
///     app.deliver(&placed).await?;
///     app.deliver(&placed).await?; // the duplicate has no effect
///     app.handle_all().await?;
///
///     let invoices = app.published::<InvoiceIssued>()?;
///     assert_eq!(invoices.len(), 1);
///     assert_eq!(invoices[0].order_id, 7);
///     Ok(())
/// }
/// ```
pub struct TestApp<DB: Backend> {
    pub(super) outbox: Outbox<DB>,
    pub(super) broker: TestBroker,
    /// The names of the sagas that it runs.
    pub(super) sagas: Vec<&'static str>,
    running: RunningApp,
}

impl<DB: Backend> TestApp<DB> {
    /// Creates or migrates the outbox tables, and starts the app. Its broker is replaced, and its relay always runs.
    ///
    /// Row-level security does not apply to a superuser, such as that of `#[sqlx::test]`. So from now on, the outbox's units
    /// of work use the role `outbox_test_tenant`, which this creates. Your statements on the pool still see all rows.
    ///
    /// # Errors
    /// The problems that [`App::start`] finds.
    pub async fn start(app: App<DB>) -> Result<Self, TestError> {
        let outbox = app.outbox().clone();
        outbox.migrate().await.map_err(TestError::of)?;
        use_test_role(&outbox).await.map_err(TestError::of)?;
        let run = Run::join(&outbox.inner).await?;
        let broker = TestBroker::new(outbox.inner.service.clone(), run);
        let (sagas, app) = app.for_tests(broker.clone());
        end_declarations(&outbox.inner)
            .await
            .map_err(TestError::of)?;
        let mut running = app.start().await.map_err(TestError::of)?;
        // Most tests end without a shutdown.
        running.needs_shutdown = false;
        if timeout(TIME_LIMIT, running.started()).await.is_err() {
            let health = running.health().get();
            return Err(TestError::new(format!(
                "the app has not started within {TIME_LIMIT:?}; it is {health}"
            )));
        }
        Ok(Self {
            outbox,
            broker,
            sagas,
            running,
        })
    }

    /// The outbox of the service.
    pub fn outbox(&self) -> &Outbox<DB> {
        &self.outbox
    }

    /// Delivers an event, and waits until each consumer has handled it once, or has parked it after a failure.
    ///
    /// To deliver events twice or out of order, call it in that order. To deliver an event of the service itself once
    /// more, pass one from [`published`](Self::published).
    ///
    /// # Errors
    /// [`TestError`] if the program has no handler for the event, or if a handler takes longer than a minute. A handler
    /// that fails is an error of [`handle_all`](Self::handle_all). To check failures, use [`Outbox::dead_letters`].
    pub async fn deliver<E: EventSet>(&self, event: &Envelope<E>) -> Result<(), TestError> {
        let inner = event.event.__inner();
        let name = inner.event_type();
        if HandlerRegistration::all().all(|handler| handler.event_type != name) {
            return Err(TestError::new(format!(
                "the test program has no handler for {name}; if the handler is in a library, use an item of that \
                 library in the test"
            )));
        }
        let message = Message {
            metadata: Metadata {
                event_type: name.to_owned(),
                schema_version: inner.schema_version(),
                occurred_at: self.stored_time(event.metadata.occurred_at),
                ..event.metadata.clone()
            },
            payload: inner.encode().map_err(TestError::of)?,
        };
        self.deliver_message(&message).await
    }

    pub(super) async fn deliver_message(&self, message: &Message) -> Result<(), TestError> {
        let deadline = Instant::now() + TIME_LIMIT;
        while let Err(error) = self.broker.deliver(message).await {
            if Instant::now() >= deadline {
                let health = self.running.health().get();
                return Err(TestError::new(format!(
                    "{} was not handled within {TIME_LIMIT:?}: {error}; the app is {health}",
                    message.metadata.event_type
                )));
            }
            sleep(PAUSE).await;
        }
        match &self.broker.run {
            Some(run) => self.recover(run).await,
            None => Ok(()),
        }
    }

    /// Waits until all events are published and handled, also those that handlers raise. Scheduled events that are not
    /// due stay scheduled.
    ///
    /// Messages whose handler has failed are retried without a delay.
    ///
    /// # Errors
    /// [`TestError`] with the last error of each handler, if a message is dead, or keeps failing or asking for a delay while
    /// nothing else is in progress. After a minute, [`TestError`] with what is left.
    pub async fn handle_all(&self) -> Result<(), TestError> {
        match &self.broker.run {
            Some(run) => self.handle_all_in(run).await,
            None => self.handle_rest().await,
        }
    }

    pub(super) async fn handle_rest(&self) -> Result<(), TestError> {
        let deadline = Instant::now() + TIME_LIMIT;
        let mut before = AttemptsBefore::new();
        let mut postponed = Postponements::new();
        let sagas = Vec::from_iter(SagaRegistration::all().map(|saga| saga.name));
        loop {
            self.wake();
            let had_calls = self.outbox.inner.fault_plan.watch_calls();
            let finished = self.broker.finished();
            let progress = Progress::query(&self.outbox.inner, &finished, &sagas).await?;
            // The handler of an event that was finished during the queries can have parked it after the first one.
            let is_current = self.broker.finished().len() == finished.len();
            if is_current && progress.is_finished() {
                return Ok(());
            }
            if Instant::now() >= deadline {
                return Err(self.timed_out(&progress));
            }
            if !progress.has_only_parked() {
                before.clear();
                postponed.clear();
            } else if progress.is_stuck(&mut before) || progress.keeps_waiting(&mut postponed) {
                // Other messages can still run beside a dead letter.
                let has_untried = progress
                    .has_untried(&self.outbox.inner, &AttemptsBefore::new())
                    .await;
                if is_current && !had_calls() && !has_untried.map_err(TestError::of)? {
                    return Err(progress.error("some events can't be handled:"));
                }
            } else if let Err(error) = self.make_retries_due().await {
                let reason = format!("can't retry parked messages: {}", TestError::of(error));
                return Err(progress.error(&reason));
            }
            sleep(PAUSE).await;
        }
    }

    /// The events that the service has published, in the order in which they were raised. For an enum that wraps events, it
    /// returns those of all variants.
    ///
    /// # Errors
    /// [`DecodeError`] if `E` can't decode what the service has serialized.
    pub fn published<E: EventSet>(&self) -> Result<Vec<Envelope<E>>, DecodeError> {
        let messages = self.broker.published();
        let messages = messages.iter();
        messages
            .filter(|message| E::__NAMES.contains(&&*message.metadata.event_type))
            .map(Envelope::open)
            .collect()
    }

    /// Shuts the service down gracefully, for example to start it again on the same database.
    ///
    /// # Errors
    /// [`TestError`] if a handler does not finish in time.
    pub async fn shutdown(self) -> Result<(), TestError> {
        self.running.shutdown().await.map_err(TestError::of)
    }

    /// The events can come from another `Outbox` on the same database, which does not wake this app.
    pub(super) fn wake(&self) {
        let service = &self.outbox.inner;
        service.signals.send(Signal::Events);
        service.signals.send(Signal::Scheduled);
        service.test_time.has_passed.notify_waiters();
    }

    pub(super) fn timed_out(&self, progress: &Progress) -> TestError {
        let health = self.running.health().get();
        progress.error(&format!(
            "some events were not handled within {TIME_LIMIT:?}; the app is {health}"
        ))
    }

    /// [`envelope`](super::envelope) has the real time, which stands for the current time of the app's clock.
    fn stored_time(&self, occurred_at: OffsetDateTime) -> OffsetDateTime {
        match (OffsetDateTime::from(Clock::system().now()) - occurred_at).abs() < TIME_LIMIT {
            true => occurred_at,
            false => self.outbox.inner.test_time.to_stored(occurred_at),
        }
    }

    pub(super) async fn make_retries_due(&self) -> Result<(), Error> {
        store_write!(self.outbox.inner, "making retries due", make_retries_due())?;
        self.outbox.inner.signals.send(Signal::Parked);
        Ok(())
    }
}

/// Lets the schedules of a restarted app apply at once.
async fn end_declarations(service: &Service) -> Result<(), Error> {
    store_write!(
        service,
        "ending the leases of schedules",
        end_declarations()
    )
}

impl<DB: Backend> fmt::Debug for TestApp<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("TestApp")
            .field("outbox", &self.outbox)
            .field("running", &self.running)
            .finish_non_exhaustive()
    }
}

/// Lets the transactions of tenants run under their policies, although the pool has a superuser.
async fn use_test_role<DB: Backend>(outbox: &Outbox<DB>) -> Result<(), sqlx::Error> {
    if outbox.inner.tenants.is_some_and(Tenants::has_policies)
        && let Some(role) = DB::test_role(&mut *outbox.pool().acquire().await?).await?
    {
        outbox.inner.test_role.get_or_init(|| role);
    }
    Ok(())
}

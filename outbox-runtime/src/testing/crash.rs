use std::iter;
use std::sync::{Arc, OnceLock};
use std::thread;

use super::app::TestApp;
use super::error::TestError;
use crate::domain::{Envelope, EventSet};
use crate::fault::{self, PlannedCrash};
use crate::store::Backend;

/// A simulated crash at one step of a handler, from [`crashes`].
///
/// If the test fails, it prints the number of its step.
#[derive(Debug)]
#[must_use = "pass it to `TestApp::deliver_with_crash`"]
pub struct Crash {
    step: u32,
    /// Whether the handler had this step. Set by `TestApp::deliver_with_crash`.
    was_reached: Arc<OnceLock<bool>>,
}

impl Crash {
    /// The number of the step, from 1. Use it for ids, so that each crash has its own data.
    pub fn step(&self) -> u32 {
        self.step
    }
}

impl Drop for Crash {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!(
                "the test failed after a simulated crash at step {}",
                self.step
            );
        }
    }
}

/// A crash for each step of a handler, and one run without a crash at the end.
///
/// A step ends at each operation of the unit of work, before the handler's commit, and at each [`crash_point`]. Nothing
/// of the handler runs after the crash, and its transaction is rolled back. Then the handler runs again. Check that
/// your effects outside of the transaction, such as calls of other services, can be repeated.
///
/// An external call has a step before and after its function. After a crash there, its result is unknown, and its
/// `on_unknown` applies.
///
/// The retry policy counts the crash as a failed attempt.
///
/// ```rust,standalone_crate
/// use std::collections::BTreeSet;
/// use std::sync::{Arc, Mutex};
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::testing::{TestApp, crashes, envelope, sqlite_pool};
/// use sqlx::Sqlite;
///
/// #[domain_event(version = 1)]
/// struct OrderPlaced { order_id: i64 }
///
/// #[domain_event(version = 1)]
/// struct OrderPaid { order_id: i64 }
///
/// /// Stands for a payment provider that ignores a repeated idempotency key.
/// #[derive(Clone, Default)]
/// struct Payments(Arc<Mutex<BTreeSet<String>>>);
///
/// #[idempotent_handler(consumer = "payment", key = "{event.order_id}:v1")]
/// async fn pay(
///     event: Envelope<OrderPlaced>,
///     uow: &mut UnitOfWork<'_, Sqlite>,
///     State(payments): State<Payments>,
/// ) -> Result<()> {
///     let key = format!("order-{}", event.order_id);
///     payments.0.lock().unwrap().insert(key);
///     uow.raise(OrderPaid { order_id: event.order_id })
/// }
///
/// #[tokio::main]
/// async fn main() -> Result<(), Box<dyn std::error::Error>> {
///     let payments = Payments::default();
///     let outbox = Outbox::new("payment", sqlite_pool().await?);
///     let app = TestApp::start(App::new(outbox).state(payments.clone())).await?;
///     for crash in crashes() {
///         let order_id = crash.step().into();
///         app.deliver_with_crash(&envelope(OrderPlaced { order_id }), &crash).await?;
///         let charged = payments.0.lock().unwrap().len();
///         assert_eq!(charged, crash.step() as usize, "one charge for each order");
///     }
///     Ok(())
/// }
/// ```
///
/// # Panics
/// If a crash was not passed to [`TestApp::deliver_with_crash`] before the next one, because nothing would be tested.
#[allow(clippy::panic, reason = "the test would check nothing")]
pub fn crashes() -> impl Iterator<Item = Crash> {
    let mut step = 0;
    let mut last: Option<Arc<OnceLock<bool>>> = None;
    iter::from_fn(move || {
        if let Some(was_reached) = &last {
            match was_reached.get() {
                Some(true) => {}
                Some(false) => return None,
                None => panic!("pass each crash to `TestApp::deliver_with_crash`"),
            }
        }
        step += 1;
        let was_reached = Arc::default();
        last = Some(Arc::clone(&was_reached));
        Some(Crash { step, was_reached })
    })
}

/// Ends a step of the handler, so that [`crashes`] also tries a crash here. Otherwise, it has no effect.
///
/// Call it in the fakes of a test, after each effect that a crash could repeat.
pub fn crash_point() {
    fault::step();
}

impl<DB: Backend> TestApp<DB> {
    /// Delivers an event whose handler crashes once, at the step of `crash`. Then it lets the handler run again, and
    /// delivers the event once more, as after a crash behind the commit. See [`crashes`].
    ///
    /// If the event has several consumers, the steps of all are counted.
    ///
    /// # Errors
    /// The errors of [`deliver`](Self::deliver) and [`handle_all`](Self::handle_all). Also [`TestError`] if no handler
    /// runs, because the event's idempotency key is not new, for example.
    pub async fn deliver_with_crash<E: EventSet>(
        &self,
        event: &Envelope<E>,
        crash: &Crash,
    ) -> Result<(), TestError> {
        let planned = PlannedCrash::new(event.metadata.message_id.as_uuid(), crash.step);
        let handled = async {
            self.deliver(event).await?;
            self.handle_all().await
        };
        let step = crash.step;
        handled.await.map_err(|error| {
            TestError::new(format!("after a simulated crash at step {step}: {error}"))
        })?;
        let steps = planned.steps();
        drop(planned);
        if steps == 0 {
            return Err(TestError::new(format!(
                "no handler has run for {}; use an event with a new idempotency key for each crash",
                event.event.__inner().event_type()
            )));
        }
        let _ = crash.was_reached.set(steps >= step);
        self.deliver(event).await
    }
}

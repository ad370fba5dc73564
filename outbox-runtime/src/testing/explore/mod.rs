//! Runs a scenario again with one fault at a time, and compares the results.
//!
//! | file | job |
//! |---|---|
//! | `search.rs` | makes the runs, and reports a difference |
//! | `faults.rs`, `remedy.rs` | list the faults that a scenario allows, and what to do about each |
//! | `run.rs`, `waits.rs` | the state of one run, and how the app waits in it. `fault/plan.rs` is the consumers' part |
//! | `outcome.rs`, `compare.rs` | read and compare the results |
//! | `times.rs` | compares the times that don't depend on a clock |
//! | `values.rs` | recognises times and UUIDs |
//! | `error_type.rs` | selects the error type of a scenario that names none |

mod compare;
mod error_type;
mod faults;
mod outcome;
mod remedy;
mod run;
mod search;
mod times;
mod values;
mod waits;

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt;
use std::rc::Rc;
use std::sync::Arc;

use futures_util::future::LocalBoxFuture;

use self::error_type::DefaultsToBox;
use self::outcome::Outcome;
pub(super) use self::run::Run;
use super::{TestApp, TestError};
use crate::store::Backend;

const DEFAULT_MAX_FAULTS: usize = 200;

type Scenario<'a> = dyn Fn(Arc<Run>) -> LocalBoxFuture<'a, Result<Outcome, Box<dyn Error>>> + 'a;

/// The options of [`TestApp::explore`]. Await it to run the scenario, and to get the number of tested faults.
#[must_use = "it tests nothing until it is awaited"]
pub struct Exploration<'a> {
    scenario: Box<Scenario<'a>>,
    ignored: BTreeSet<String>,
    max_faults: usize,
    seed: Option<u64>,
}

impl<DB: Backend> TestApp<DB> {
    /// Runs a scenario many times, each with one fault, and fails if a fault changes the result.
    ///
    /// The scenario starts an app on an empty database, uses it, and returns it. Its error can be a `Box<dyn Error>`,
    /// which is the default, or convert to one, such as `anyhow::Error`. These are the faults:
    ///
    /// - A consumer is held back while the others continue, also across calls of [`handle_all`](Self::handle_all). It
    ///   catches up before [`advance`](Self::advance) lets time pass. If the scenario needs a handler's result midway,
    ///   wait with `advance(Duration::ZERO)`.
    /// - An event is delivered twice. If a key contains a time of its payload, it is also delivered with another time.
    /// - A handler or an external call [crashes](super::crashes) at one step. Calls with `on_unknown = operator` don't.
    ///
    /// The result is what you [`observe`](Self::observe), and the rows of your tables, without versions and generated
    /// ids. The times of a column or a field count if they don't depend on a clock, and change by more than five minutes.
    /// A column that no aggregate maps counts only if it is equal in two runs without a fault, and its table has at most
    /// 200 rows. So a race that changes such a column in these two runs can pass. After a crash of a call with `repeat`,
    /// only the tables count. It prints what it compares, and what it leaves out.
    ///
    /// It can't find a result that is wrong in every run, a mistake that needs two faults, a race inside of a consumer,
    /// a timeout that overtakes a slow consumer, or a key with a random value of the payload. The state of sagas,
    /// published events and fakes are compared only if you observe them. Also observe small counts: a number that
    /// equals an id from the database can be mistaken for a reference, which hides its change.
    ///
    /// A dead letter fails the run, and a crash counts as a failed attempt. So the retry policy must allow a second one.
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
    /// async fn issue(event: Envelope<OrderPlaced>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    ///     uow.raise(InvoiceIssued { order_id: event.order_id })
    /// }
    ///
    /// #[tokio::main]
    /// async fn main() -> Result<(), Box<dyn std::error::Error>> {
    ///     TestApp::explore(async || {
    ///         let outbox = Outbox::new("billing", sqlite_pool().await?);
    ///         let app = TestApp::start(App::new(outbox)).await?;
    ///         app.deliver(&envelope(OrderPlaced { order_id: 7 })).await?;
    ///         app.handle_all().await?;
    ///         app.observe("invoices", app.published::<InvoiceIssued>()?.len());
    ///         Ok(app)
    ///     })
    ///     .await?;
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`TestError`] with the simplest fault that changes the result, or that makes the scenario fail or panic. Also if
    /// no handler runs, if there is nothing to compare, if equal runs have different results, if a run takes more than
    /// five minutes, or if there are more than [`max_faults`](Exploration::max_faults).
    pub fn explore<'a, E: Into<Box<dyn Error>>>(
        scenario: impl AsyncFn() -> Result<Self, E> + DefaultsToBox<E> + 'a,
    ) -> Exploration<'a> {
        let scenario = Rc::new(scenario);
        Exploration {
            scenario: Box::new(move |run| {
                let scenario = Rc::clone(&scenario);
                Box::pin(async move {
                    let app = scenario().await.map_err(Into::into)?;
                    Ok(app.finish(&run).await?)
                })
            }),
            ignored: BTreeSet::new(),
            max_faults: DEFAULT_MAX_FAULTS,
            seed: None,
        }
    }

    /// Adds a value to the result that [`explore`](Self::explore) compares, such as the number of mails in a fake.
    ///
    /// Call it after the last [`handle_all`](Self::handle_all). Its `Debug` output is compared, so sort a list whose
    /// order does not matter. Outside of an exploration, it has no effect.
    pub fn observe(&self, name: &str, value: impl fmt::Debug) {
        if let Some(run) = &self.broker.run {
            run.observe(name, format!("{value:?}"));
        }
    }
}

impl Exploration<'_> {
    /// Leaves a table (`"audit"`) or a column (`"orders.token"`) out of the comparison.
    ///
    /// With a field of an event (`"SlotBooked.starts_at"`), it accepts that time in keys.
    pub fn ignore(mut self, name: impl Into<String>) -> Self {
        self.ignored.insert(name.into());
        self
    }

    /// Maximum number of faults to test, each in its own run. A scenario that has more fails, unless you call
    /// [`sample`](Self::sample). Default: 200.
    pub fn max_faults(mut self, faults: usize) -> Self {
        self.max_faults = faults;
        self
    }

    /// Accepts that only [`max_faults`](Self::max_faults) are tested. The same seed selects the same faults.
    pub fn sample(mut self, seed: u64) -> Self {
        self.seed = Some(seed);
        self
    }
}

impl<'a> IntoFuture for Exploration<'a> {
    type Output = Result<usize, TestError>;
    type IntoFuture = LocalBoxFuture<'a, Self::Output>;

    fn into_future(self) -> Self::IntoFuture {
        Box::pin(async move { self.search().await.map_err(TestError::new) })
    }
}

impl fmt::Debug for Exploration<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Exploration")
            .field("ignored", &self.ignored)
            .field("max_faults", &self.max_faults)
            .field("seed", &self.seed)
            .finish_non_exhaustive()
    }
}

//! What all parts of a process share: an `Outbox` without the type of its database.
//!
//! `store_read!` and `store_write!` run one operation of the store (`operation.rs`).
//!
//! The runtime writes with a `WriteTransaction` or a `WriteConnection`, which wait for their turn on SQLite.
//! `signals.rs` notifies other processes. `connection.rs` keeps dead, blocked and read-only connections out of the pool.

mod connection;
mod connection_limit;
mod connection_watch;
mod kept_connection;
mod long_runs;
mod notifier;
mod operation;
mod pool_state;
mod signals;
mod test_time;
mod transaction;
mod unannounced;
mod waiters;
mod write_connection;

use std::fmt;
use std::ops::Deref;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};
use std::time::Instant;

use tokio::sync::{Mutex, Semaphore};

pub(crate) use self::connection::{Connection, dead_connection, fault_point};
pub(crate) use self::kept_connection::KeptConnection;
use self::long_runs::LongRuns;
pub(crate) use self::long_runs::{LONG_RUN, LongRun};
use self::notifier::Notifier;
pub(crate) use self::operation::{store_read, store_write};
use self::pool_state::PoolState;
use self::test_time::TestTime;
pub(crate) use self::transaction::{AfterCommit, WriteTransaction};
use self::unannounced::Unannounced;
pub(crate) use self::waiters::Waiter;
use self::waiters::Waiters;
use crate::clock::Clock;
use crate::domain::{PropagatedHeaders, Tenants};
use crate::store::{Capabilities, Driver, IdQueries, Names, Signals};
use crate::telemetry::metrics::Metrics;

/// The tables, connections and signals of a service. Clones share them.
#[derive(Clone)]
pub(crate) struct Service(Arc<ServiceState>);

pub(crate) struct ServiceState {
    name: String,
    pub(crate) store: Arc<dyn Driver>,
    pub(crate) database: Capabilities,
    pub(crate) pool_state: Arc<PoolState>,
    pub(crate) propagated: PropagatedHeaders,
    pub(crate) tenants: Option<&'static Tenants>,
    /// The arguments of `accept_change`.
    pub(crate) accepted_changes: Vec<String>,
    /// Whether the declaration of the tenants matches the stored keys.
    pub(crate) has_checked_keys: AtomicBool,
    /// Whether a transaction of the user has stored that declaration. It can be rolled back, so it proves nothing.
    pub(crate) has_uncommitted_keys: AtomicBool,
    /// The role of the tenants' transactions, if the test kit has replaced a superuser.
    pub(crate) test_role: OnceLock<&'static str>,
    pub(crate) id_queries: IdQueries,
    pub(crate) clock: Clock,
    pub(crate) test_time: TestTime,
    #[cfg(feature = "testing")]
    pub(crate) fault_plan: crate::fault::ServicePlan,
    metrics: Metrics,
    pub(crate) signals: Signals,
    pub(crate) long_runs: LongRuns,
    pub(crate) unannounced: Unannounced,
    pub(crate) waiters: std::sync::Mutex<Waiters>,
    /// Held by the task that receives the signals of other processes.
    listening: Mutex<()>,
    /// Set when a lease of another owner has expired. The consumer resets it, and watches for crashes.
    pub(crate) saw_crash: AtomicBool,
    /// Notifies other processes. `None` if notifications are disabled or not supported.
    notifier: Option<Notifier>,
    /// When it has last signalled events before their commit.
    signalled_early: std::sync::Mutex<Option<Instant>>,
    /// One permit for a database with a single writer. Writers wait here in order, instead of failing if the lock
    /// of the file is not released in time.
    write_lock: Arc<Semaphore>,
}

impl Service {
    pub(crate) fn new(
        name: String,
        store: Arc<dyn Driver>,
        clock: Clock,
        propagated: PropagatedHeaders,
        tenants: Option<&'static Tenants>,
        notifies: bool,
        accepted_changes: Vec<String>,
    ) -> Self {
        let database = store.capabilities();
        Self(Arc::new(ServiceState {
            metrics: Metrics::new(&name, &clock),
            name,
            store,
            database,
            pool_state: Arc::default(),
            propagated,
            tenants,
            accepted_changes,
            clock,
            has_checked_keys: AtomicBool::new(false),
            has_uncommitted_keys: AtomicBool::new(false),
            test_role: OnceLock::new(),
            id_queries: IdQueries::default(),
            test_time: TestTime::default(),
            #[cfg(feature = "testing")]
            fault_plan: crate::fault::ServicePlan::default(),
            signals: Signals::default(),
            long_runs: LongRuns::default(),
            unannounced: Unannounced::default(),
            waiters: std::sync::Mutex::default(),
            listening: Mutex::default(),
            saw_crash: AtomicBool::new(false),
            notifier: (notifies && database.has_notifications).then(Notifier::default),
            signalled_early: std::sync::Mutex::default(),
            write_lock: Arc::new(Semaphore::new(1)),
        }))
    }

    /// The tables of another service in the same pool. It is named after them.
    pub(crate) fn beside(&self, names: &Names) -> Self {
        let name = names
            .schema()
            .unwrap_or(names.prefix().trim_end_matches('_'));
        let name = if name.is_empty() { "default" } else { name };
        let store = self.store.with_names(names);
        let notifies = self.notifier.is_some();
        Self::new(
            name.to_owned(),
            store,
            self.clock.clone(),
            PropagatedHeaders::default(),
            None,
            notifies,
            Vec::new(),
        )
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn names(&self) -> &Names {
        &self.store.names
    }

    pub(crate) fn metrics(&self) -> &Metrics {
        &self.metrics
    }
}

impl Deref for Service {
    type Target = ServiceState;

    fn deref(&self) -> &ServiceState {
        &self.0
    }
}

/// Users know it as their outbox.
impl fmt::Debug for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Outbox")
            .field("service", &self.name)
            .field("database", &self.store.database_name())
            .field("names", self.names())
            .finish_non_exhaustive()
    }
}

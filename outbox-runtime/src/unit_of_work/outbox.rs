use std::fmt;
use std::sync::Arc;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use sqlx::Pool;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

use super::joined_units::JoinedUnits;
use super::limits::{EventLimits, LimitCheck};
use super::notifier::Notifier;
use super::pool_state::PoolState;
use crate::clock::Clock;
use crate::domain::PropagatedHeaders;
use crate::store::{self, Backend, Error, Migration, Names, Signals, Store};
use crate::telemetry::metrics::Metrics;

/// Timeout for SQLite's write lock.
const WRITE_LOCK_TIMEOUT: Duration = Duration::from_secs(30);

/// The outbox of a service. It begins units of work, and its tables store their events until a relay has
/// published them.
///
/// Clones share one outbox, so you can keep a clone in your application's state.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # async fn example() -> Result<(), Box<dyn std::error::Error>> {
/// # #[cfg(feature = "sqlite")] {
/// let pool = sqlx::SqlitePool::connect("sqlite::memory:").await?;
/// let outbox = Outbox::new("order-service", pool);
/// outbox.migrate().await?;
/// let unit_of_work = outbox.begin(MessageContext::new()).await?;
/// unit_of_work.commit().await?;
/// # }
/// # Ok(())
/// # }
/// ```
pub struct Outbox<DB: Backend> {
    pub(crate) inner: Arc<Inner<DB>>,
}

pub(crate) struct Inner<DB: Backend> {
    pub(crate) service: String,
    pub(crate) pool: Pool<DB>,
    pub(crate) pool_state: Arc<PoolState>,
    pub(super) limits: LimitCheck,
    pub(crate) propagated: PropagatedHeaders,
    pub(crate) names: Names,
    pub(crate) store: Store<DB>,
    pub(super) saga_table: &'static store::TableMapping,
    pub(crate) clock: Clock,
    pub(crate) metrics: Metrics,
    pub(crate) signals: Signals,
    /// Set when a lease of another owner has expired. The consumer resets it, and watches for crashes.
    pub(crate) saw_crash: AtomicBool,
    /// Notifies other processes. `None` if notifications are disabled or not supported.
    pub(super) notifier: Option<Notifier>,
    pub(super) joined: JoinedUnits,
    /// One permit for the write lock of SQLite. Writers wait here in order, instead of failing if the lock
    /// of the file is not released in time.
    write_lock: Arc<Semaphore>,
}

/// Options of an [`Outbox`].
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlite")]
/// # fn example(pool: sqlx::SqlitePool) -> Result<()> {
/// let outbox = Outbox::builder("billing", pool).prefix("billing_").build()?;
/// # Ok(())
/// # }
/// ```
#[derive(Debug)]
pub struct OutboxBuilder<DB: Backend> {
    service: String,
    pool: Pool<DB>,
    schema: Option<String>,
    prefix: String,
    notify: bool,
    limits: EventLimits,
    propagated: PropagatedHeaders,
    clock: Clock,
}

impl<DB: Backend> Outbox<DB> {
    /// Creates an outbox with the default options.
    ///
    /// `service` is the service's name: the `producer` of its events, and the default name of its consumer
    /// group.
    pub fn new(service: impl Into<String>, pool: Pool<DB>) -> Self {
        Self::builder(service, pool).with_names(Names::default())
    }

    /// Creates an outbox with other options.
    pub fn builder(service: impl Into<String>, pool: Pool<DB>) -> OutboxBuilder<DB> {
        OutboxBuilder {
            service: service.into(),
            pool,
            schema: None,
            prefix: String::new(),
            notify: true,
            limits: EventLimits::default(),
            propagated: PropagatedHeaders::default(),
            clock: Clock::system(),
        }
    }

    /// The service's name.
    pub fn service(&self) -> &str {
        &self.inner.service
    }

    /// The connection pool.
    pub fn pool(&self) -> &Pool<DB> {
        &self.inner.pool
    }

    /// The metrics of the service.
    pub(crate) fn metrics(&self) -> &Metrics {
        &self.inner.metrics
    }

    /// The schema and the names of the outbox tables.
    pub fn names(&self) -> &Names {
        &self.inner.names
    }

    /// Creates the outbox tables, or migrates them to the version of this program. Several processes can
    /// call it at the same time.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] if the database version is not supported, [`Error::MigrationsTooNew`] if
    /// the tables are too new for this program, [`Error::OldInstances`] if instances that use tables of format 1
    /// are running, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// All migrations run in one transaction, so a cancelled call applies all of them or none.
    pub async fn migrate(&self) -> Result<(), Error> {
        DB::run_compiled_migrations(self).await
    }

    pub(crate) async fn apply_migrations(&self) -> Result<(), Error> {
        DB::check_version(&self.inner.pool).await?;
        self.inner.store.migrate(&self.inner.pool).await?;
        self.complete_upgrade().await.map(drop)
    }

    /// Checks the migrations, and does the part of an upgrade from format 1 that SQL can't do. Returns whether the
    /// tables had that format.
    pub(crate) async fn complete_upgrade(&self) -> Result<bool, Error> {
        let Inner { pool, store, .. } = &*self.inner;
        let was_format_1 = store.check_migrations(pool).await?.was_format_1;
        if was_format_1 {
            store.complete_upgrade(pool).await?;
        }
        Ok(was_format_1)
    }

    /// The SQL of all migrations. Add it to your own migrations if you do not call
    /// [`migrate`](Self::migrate).
    pub fn migrations(&self) -> Vec<Migration> {
        store::missing_migrations::<DB>(&self.inner.names, store::Applied::default())
    }

    /// The SQL of the migrations that this database lacks, which [`migrate`](Self::migrate) would apply.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] if the database version is not supported, [`Error::MigrationsTooNew`] if
    /// the tables are too new for this program, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        let applied = self.inner.store.read_applied(&self.inner.pool).await?;
        Ok(store::missing_migrations::<DB>(&self.inner.names, applied))
    }

    /// Checks that this program supports the database version and the outbox tables.
    ///
    /// Tables of a newer release are supported if its migrations allow it. So a release can be rolled back.
    /// Migration 13 can be missing, because only [`begin_once`](Self::begin_once) needs it.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] if the database version is not supported, [`Error::NotMigrated`] if the
    /// tables are missing or outdated, [`Error::MigrationsTooNew`] if they are too new,
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn check_migrations(&self) -> Result<(), Error> {
        let applied = self.inner.store.check_migrations(&self.inner.pool);
        applied.await.map(drop)
    }

    /// Waits for the permit to write; `None` on a database with concurrent writers.
    pub(super) async fn write_permit(&self) -> Result<Option<OwnedSemaphorePermit>, Error> {
        if !DB::SINGLE_WRITER {
            return Ok(None);
        }
        let permit = Arc::clone(&self.inner.write_lock).acquire_owned();
        match tokio::time::timeout(WRITE_LOCK_TIMEOUT, permit).await {
            Ok(Ok(permit)) => Ok(Some(permit)),
            // The semaphore is never closed, so this is always the timeout.
            _ => Err(Error::Busy {
                seconds: WRITE_LOCK_TIMEOUT.as_secs(),
            }),
        }
    }
}

impl<DB: Backend> Clone for Outbox<DB> {
    fn clone(&self) -> Self {
        Self {
            inner: Arc::clone(&self.inner),
        }
    }
}

impl<DB: Backend> fmt::Debug for Outbox<DB> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Outbox")
            .field("service", &self.inner.service)
            .field("database", &DB::NAME)
            .field("names", &self.inner.names)
            .finish_non_exhaustive()
    }
}

impl<DB: Backend> OutboxBuilder<DB> {
    /// Sets the PostgreSQL schema of the outbox tables. Default: the schema of the connection. On SQLite, use
    /// a [`prefix`](Self::prefix) or a separate file.
    #[must_use]
    pub fn schema(mut self, schema: impl Into<String>) -> Self {
        self.schema = Some(schema.into());
        self
    }

    /// Sets a prefix for the names of the outbox tables, so that several services can share a database.
    /// Default: none.
    #[must_use]
    pub fn prefix(mut self, prefix: impl Into<String>) -> Self {
        self.prefix = prefix.into();
        self
    }

    /// Whether a commit notifies the relays of other processes, with PostgreSQL's `NOTIFY`. Otherwise, they
    /// find new events by polling. Default: `true`.
    #[must_use]
    pub fn notify(mut self, notify: bool) -> Self {
        self.notify = notify;
        self
    }

    /// Sets the limits above which a commit refuses an event.
    #[must_use]
    pub fn event_limits(mut self, limits: EventLimits) -> Self {
        self.limits = limits;
        self
    }

    /// Adds headers that the events of a handler inherit from its message, such as a tenant. Default: none.
    ///
    /// Names are case-sensitive. A saga stores the first value that it receives for each name, and all its events have
    /// that value, also those of timeouts and operators.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlite")]
    /// # fn example(pool: sqlx::SqlitePool) -> Result<()> {
    /// let outbox = Outbox::builder("billing", pool).propagate_headers(["tenant"]).build()?;
    /// # Ok(())
    /// # }
    /// ```
    #[must_use]
    pub fn propagate_headers(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.propagated.0.extend(names.into_iter().map(Into::into));
        self
    }

    /// Sets the wall clock, for tests. [`Clock`] describes its use. Default: the system clock.
    #[must_use]
    pub fn clock(mut self, clock: Clock) -> Self {
        self.clock = clock;
        self
    }

    /// Creates the outbox.
    ///
    /// # Errors
    /// [`Error::Names`] if the schema or the prefix is not a valid identifier, [`Error::NoSchemas`] for a
    /// schema on SQLite, [`Error::Context`] if the name of a propagated header is invalid or reserved.
    pub fn build(self) -> Result<Outbox<DB>, Error> {
        self.propagated.check()?;
        let names = Names::new(self.schema.as_deref(), &self.prefix)?;
        if !DB::HAS_SCHEMAS && names.schema().is_some() {
            return Err(Error::NoSchemas);
        }
        Ok(self.with_names(names))
    }

    fn with_names(self, names: Names) -> Outbox<DB> {
        Outbox {
            inner: Arc::new(Inner {
                metrics: Metrics::new(&self.service, &self.clock),
                service: self.service,
                store: DB::new_store(&names),
                saga_table: store::saga_table(&names),
                clock: self.clock,
                pool: self.pool,
                pool_state: Arc::default(),
                limits: LimitCheck::new(self.limits),
                propagated: self.propagated,
                names,
                signals: Signals::default(),
                saw_crash: AtomicBool::new(false),
                notifier: (self.notify && DB::NOTIFIES).then(Notifier::default),
                joined: JoinedUnits::default(),
                write_lock: Arc::new(Semaphore::new(1)),
            }),
        }
    }
}

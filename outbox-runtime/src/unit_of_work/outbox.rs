use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

use sqlx::Pool;
use time::OffsetDateTime;

use super::events::limits::{EventLimits, LimitCheck};
use super::transaction::joined_units::JoinedUnits;
use crate::clock::Clock;
use crate::domain::{PropagatedHeaders, Tenants};
use crate::service::Service;
use crate::store::{self, Backend, Error, Migration, Names, Signal, TypedDriver};

/// The outbox of a service. It begins units of work, and its tables store their events until a relay has
/// published them.
///
/// Clones share one outbox, so you can keep a clone in your application's state.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # async fn example() -> Result<(), Box<dyn std::error::Error>> {
/// # #[cfg(feature = "sqlx-sqlite")] {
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

/// The service, with what only units of work need.
pub(crate) struct Inner<DB: Backend> {
    pub(crate) service: Service,
    pub(super) typed: Arc<TypedDriver<DB>>,
    pub(super) limits: LimitCheck,
    pub(super) saga_table: &'static store::TableMapping,
    pub(super) joined: JoinedUnits,
}

impl<DB: Backend> Deref for Inner<DB> {
    type Target = Service;

    fn deref(&self) -> &Service {
        &self.service
    }
}

/// Options of an [`Outbox`].
///
/// ```
/// # use outbox_runtime::prelude::*;
/// # #[cfg(feature = "sqlx-sqlite")]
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
    tenants: Option<Tenants>,
    clock: Clock,
    accepted_changes: Vec<String>,
}

impl<DB: Backend> Outbox<DB> {
    /// Creates an outbox with the default options.
    ///
    /// `service` is the service's name: the `producer` of its events, and the default name of its consumer
    /// group.
    pub fn new(service: impl Into<String>, pool: Pool<DB>) -> Self {
        Self::builder(service, pool).with_names(Names::default(), None)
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
            tenants: None,
            clock: Clock::system(),
            accepted_changes: Vec::new(),
        }
    }

    /// The service's name.
    pub fn service(&self) -> &str {
        self.inner.name()
    }

    /// The current time in UTC, by the [clock](OutboxBuilder::clock) of this process. Use it instead of the system clock,
    /// so that the test kit can set and advance it.
    ///
    /// It has whole microseconds, so it equals itself after a load from a row. Two quick calls can return the same time.
    pub fn now(&self) -> OffsetDateTime {
        let since = self
            .inner
            .clock
            .now()
            .duration_since(std::time::UNIX_EPOCH)
            .unwrap_or_default();
        let since = time::Duration::try_from(since).unwrap_or(time::Duration::MAX);
        OffsetDateTime::UNIX_EPOCH
            .saturating_add(since.saturating_add(self.inner.test_time.offset()))
    }

    /// The connection pool.
    pub fn pool(&self) -> &Pool<DB> {
        &self.inner.typed.pool
    }

    /// The schema and the names of the outbox tables.
    pub fn names(&self) -> &Names {
        self.inner.names()
    }

    /// The SQL of all migrations. Add it to your own migrations if you do not call
    /// [`migrate`](Self::migrate). It does not create a [schema](OutboxBuilder::schema), so create that first.
    pub fn migrations(&self) -> Vec<Migration> {
        store::missing_migrations::<DB>(self.inner.names(), &store::Applied::default())
    }

    /// The SQL of the migrations that this database lacks, which [`migrate`](Self::migrate) would apply.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] or [`Error::UnsupportedDatabase`] for such a server, [`Error::MigrationsTooNew`] if
    /// the tables are too new for this program, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn missing_migrations(&self) -> Result<Vec<Migration>, Error> {
        self.inner.store.missing_migrations().await
    }

    /// Checks that this program supports the database version and the outbox tables.
    ///
    /// It requires all migrations of this program. Tables of a newer release are supported if its migrations allow it, so a
    /// release can be rolled back.
    ///
    /// # Errors
    /// [`Error::DatabaseTooOld`] or [`Error::UnsupportedDatabase`] for such a server, [`Error::NotMigrated`] if the
    /// tables are missing or outdated, [`Error::MigrationsTooNew`] if they are too new,
    /// [`Error::ReleaseRefused`] if the stored keys don't match the declaration of the tenants, [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn check_migrations(&self) -> Result<(), Error> {
        self.inner.store.check_migrations().await?;
        match self.inner.has_unchecked_keys() {
            true => self.inner.check_keys(None).await,
            false => Ok(()),
        }
    }

    /// Notifies the relays of new events. Call it after the commit of a [`statement`](Self::statement), and of a
    /// joined transaction that you did not commit with [`commit`](Self::commit). Otherwise, the relays find the events
    /// by polling.
    pub fn wake(&self) {
        self.inner.signal(Signal::Events);
        self.inner.signal(Signal::Scheduled);
    }

    /// Notes an error for "find or create", and for the pool.
    pub(super) fn notice(&self, error: &Error) {
        super::forgotten::note_error(error);
        self.inner.notice(error);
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
        self.inner.service.fmt(f)
    }
}

impl<DB: Backend> OutboxBuilder<DB> {
    /// Sets the schema of the outbox tables, which on MySQL is a database.
    /// Default: the schema of the connection. On SQLite, use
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

    /// Adds headers that the events of a handler inherit from its message, such as a user. Default: none.
    ///
    /// Names are case-sensitive. A saga stores the first value that it receives for each name, and all its events have
    /// that value, also those of timeouts and operators.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # fn example(pool: sqlx::SqlitePool) -> Result<()> {
    /// let outbox = Outbox::builder("billing", pool).propagate_headers(["user"]).build()?;
    /// # Ok(())
    /// # }
    /// ```
    #[must_use]
    pub fn propagate_headers(mut self, names: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.propagated.0.extend(names.into_iter().map(Into::into));
        self
    }

    /// Declares the service's tenants. Their header is propagated and required. Default: none.
    ///
    /// Give all processes of the service the same declaration.
    #[must_use]
    pub fn tenants(mut self, tenants: Tenants) -> Self {
        self.tenants = Some(tenants);
        self
    }

    /// Lets a release start although it differs from the stored names. [`Error::ReleaseRefused`] shows the text for each
    /// change. When the release has started in each environment, you can remove the call.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// # fn example(pool: sqlx::SqlitePool) -> Result<()> {
    /// let outbox = Outbox::builder("shop", pool).accept_change("event trial.ended").build()?;
    /// # Ok(())
    /// # }
    /// ```
    #[must_use]
    pub fn accept_change(mut self, change: impl Into<String>) -> Self {
        self.accepted_changes.push(change.into());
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
    /// schema on SQLite, [`Error::Context`] if the name of a propagated header is invalid or reserved,
    /// [`Error::InvalidTenants`].
    pub fn build(mut self) -> Result<Outbox<DB>, Error> {
        let tenants = self.tenants.take();
        let has_schema = self.schema.is_some();
        let tenants = tenants.map(|tenants| super::tenant::declare::<DB>(tenants, has_schema));
        let tenants = tenants.transpose()?;
        self.propagated
            .0
            .extend(tenants.map(|tenants| tenants.header.clone()));
        self.propagated.check()?;
        let names = Names::new(self.schema.as_deref(), &self.prefix)?;
        if !DB::CAPABILITIES.has_schemas && names.schema().is_some() {
            return Err(Error::NoSchemas);
        }
        Ok(self.with_names(names, tenants))
    }

    fn with_names(self, names: Names, tenants: Option<&'static Tenants>) -> Outbox<DB> {
        let pool = self.pool;
        let store = DB::new_store(&names);
        let typed = Arc::new(TypedDriver { pool, store });
        let driver = DB::erase_driver(Arc::clone(&typed));
        Outbox {
            inner: Arc::new(Inner {
                service: Service::new(
                    self.service,
                    driver,
                    self.clock,
                    self.propagated,
                    tenants,
                    self.notify,
                    self.accepted_changes,
                ),
                typed,
                limits: LimitCheck::new(self.limits),
                saga_table: store::saga_table(&names),
                joined: JoinedUnits::default(),
            }),
        }
    }
}

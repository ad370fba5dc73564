//! A broker without a server: consumers read the outboxes, each group at its own positions.
//!
//! | file | job |
//! |---|---|
//! | `source.rs` | one outbox: its checks, and the takeover of partitions |
//! | `earlier_events.rs` | which events of an added outbox a new handler skips |
//! | `return_gate.rs` | whether a service that has moved to another broker may read |
//! | `reader.rs` | the task that reads an outbox for a group, with `log_reader/` |
//! | `partition.rs`, `positions.rs` | the progress of its partitions, and the statement that stores it |
//! | `separation.rs` | which consumers get another reader, because they have a backlog |
//! | `feed.rs` | passes the events of a partition from a reader to a subscription, and the acknowledgements back |
//! | `deliveries.rs` | a subscription: the feeds of one partition in all outboxes |
//! | `limits.rs` | the time limits that these files share |
//!
//! The relay publishes nothing, and follows the positions of the groups (`relay/source/database.rs`).
//! `docs/decisions/database-broker.md` has the reasons.

mod deliveries;
mod earlier_events;
mod feed;
mod limits;
mod partition;
mod positions;
mod reader;
mod return_gate;
mod separation;
mod source;

use std::collections::BTreeSet;
use std::fmt;
use std::num::NonZeroU16;
use std::sync::Arc;

use async_trait::async_trait;
use tokio_util::task::TaskTracker;

use self::deliveries::PartitionDeliveries;
use self::return_gate::ReturnGate;
pub(crate) use self::source::Source;
use crate::broker::audience::SubscribingInbox;
use crate::broker::group::GroupStorage;
use crate::broker::{BrokerError, Deliveries, PublishError, Publisher, Subscriber, Subscription};
use crate::domain::Message;
use crate::service::Service;
use crate::store::{Backend, Error, Names, PARTITIONS};
use crate::unit_of_work::Outbox;

const DEFAULT_PREFETCH: usize = 256;

/// Delivers events with only the database. Consumers read the outbox, and no row is copied.
///
/// It serves any number of processes of a service, and services that read each other's outboxes. Each consumer group has
/// its own positions, so a slow one delays no other. Within a group, the others pass a consumer that has a backlog.
/// Retention keeps the events that a group has not handled.
///
/// A new group gets all events that the outbox has, except those that were published through another broker.
///
/// ```no_run
/// use outbox_runtime::broker::DatabaseBroker;
/// use outbox_runtime::prelude::*;
///
/// # async fn example<DB: Backend>(pool: sqlx::Pool<DB>) -> Result<(), Box<dyn std::error::Error>> {
/// let billing = Outbox::builder("billing", pool.clone()).prefix("billing_").build()?;
/// let ordering = Outbox::builder("ordering", pool).prefix("ordering_").build()?;
/// let broker = DatabaseBroker::new(&billing).reading(&ordering);
/// App::new(billing).broker(broker).run().await?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
#[must_use]
pub struct DatabaseBroker {
    /// The consumer's own outbox comes first.
    sources: Vec<Arc<Source>>,
    /// The outboxes that a URL names. They are in the consumer's pool.
    named: Vec<Names>,
    /// Two services with the same location. The address does not show a pool's `search_path`, so their tables can differ.
    ambiguous: Option<(String, String)>,
    /// Maximum number of unacknowledged messages of a partition.
    prefetch: usize,
    readers: TaskTracker,
    /// Has a token for each open feed of a cohort. They divide a part of the inbox's prefetch among themselves.
    cohort_feeds: TaskTracker,
    gate: Arc<ReturnGate>,
}

impl DatabaseBroker {
    /// Creates the broker for the service of this outbox.
    pub fn new<DB: Backend>(outbox: &Outbox<DB>) -> Self {
        Self::for_names(Vec::new(), DEFAULT_PREFETCH).reading(outbox)
    }

    /// Also delivers the events of another service. `outbox` has its schema, prefix or pool; that service migrates it.
    ///
    /// Events of different outboxes have no order. If you add it to an existing service, new handlers without `start`
    /// skip the events from before their first start.
    ///
    /// An outbox with the database, schema and prefix of an earlier one is ignored. If its service differs, the app does not start.
    pub fn reading<DB: Backend>(self, outbox: &Outbox<DB>) -> Self {
        self.with(outbox.inner.service.clone())
    }

    /// Sets the maximum number of unacknowledged messages of each partition. Default: 256. Minimum: 1.
    pub fn prefetch(mut self, messages: usize) -> Self {
        self.prefetch = messages.max(1);
        self
    }

    /// Creates the broker for what follows `database://` in a URL.
    #[cfg(feature = "cloud-events")]
    pub(crate) fn for_outboxes(
        rest: &str,
        prefetch: usize,
    ) -> Result<Self, crate::broker::ConfigError> {
        use crate::broker::ConfigError;

        // Other text is left out, because it can be the URL of a database with its password.
        let invalid = |problem: &str| {
            ConfigError::new(format!(
                "invalid database:// URL: {problem}; write database://, or name other outboxes with `schema` or `prefix`, \
                 as in database://?schema=ordering"
            ))
        };
        let is_word = |text: &str| text.chars().all(|c| c.is_ascii_lowercase() || c == '_');
        let names = |parameter: &str| {
            let names = match parameter.split_once('=') {
                Some(("schema", schema)) => Names::new(Some(schema), ""),
                Some(("prefix", prefix)) => Names::new(None, prefix),
                Some((name, _)) if is_word(name) => {
                    return Err(invalid(&format!("unknown parameter `{name}`")));
                }
                _ => return Err(invalid("a parameter is not NAME=VALUE")),
            };
            names.map_err(|error| ConfigError::new(error.to_string()))
        };
        let query = rest.strip_prefix('?').or(rest.is_empty().then_some(""));
        let query = query.ok_or_else(|| {
            invalid("a host is not allowed, because the broker uses the app's pool")
        })?;
        let named = query.split_terminator('&').map(names);
        Ok(Self::for_names(named.collect::<Result<_, _>>()?, prefetch))
    }

    /// Creates a broker that has no outbox before [`bind`](Self::bind).
    fn for_names(named: Vec<Names>, prefetch: usize) -> Self {
        Self {
            sources: Vec::new(),
            named,
            ambiguous: None,
            prefetch,
            readers: TaskTracker::new(),
            cohort_feeds: TaskTracker::new(),
            gate: Arc::default(),
        }
    }

    fn with(mut self, service: Service) -> Self {
        let mut known = self.sources.iter().map(|one| &one.service);
        match known.find(|one| one.location() == service.location()) {
            Some(same) if same.name() == service.name() => {}
            Some(same) => {
                self.ambiguous = Some((service.name().to_owned(), same.name().to_owned()))
            }
            None => {
                let inbox = self.sources.first().map(|own| own.service.clone());
                let source = Source::new(service, inbox, self.readers.clone());
                self.sources.push(Arc::new(source));
            }
        }
        self
    }

    /// Gives a broker of this kind the outbox of its consumer, and readers of its own. Returns any other one as it is.
    pub(crate) fn bind(subscriber: Arc<dyn Subscriber>, own: &Service) -> Arc<dyn Subscriber> {
        let Some(broker) = subscriber.__group_storage().database() else {
            return subscriber;
        };
        let given = broker.sources.iter().map(|one| one.service.clone());
        let named = broker.named.iter().map(|names| own.beside(names));
        let named = named.filter(|one| one.location() != own.location());
        let mut bound = Self::for_names(Vec::new(), broker.prefetch).with(own.clone());
        bound.gate = Arc::new(broker.gate.copy());
        bound.ambiguous.clone_from(&broker.ambiguous);
        Arc::new(given.chain(named).fold(bound, Self::with))
    }

    /// For an app whose relay has this broker too. Other consumers can read an outbox beside its broker on purpose.
    pub(crate) fn await_return_of(&self, own: &Service) {
        self.gate.guard(own);
    }

    pub(crate) fn sources(&self) -> &[Arc<Source>] {
        &self.sources
    }

    /// The address of the database and the table of each outbox.
    pub(crate) fn locations(&self) -> BTreeSet<(String, String)> {
        self.sources
            .iter()
            .map(|one| one.service.location())
            .collect()
    }

    /// Checks the outboxes, and adds the group to them. The database of another service may be down.
    pub(crate) async fn register(&self, group: &str) -> Result<(), Error> {
        if let Some((service, same)) = self.ambiguous.clone() {
            let reason = format!(
                "it has the database, schema and prefix of `{same}`, so its events would not be delivered; set the `schema` \
                 of each, also if a `search_path` separates them, or remove `reading` if they share their tables"
            );
            return Err(Error::UnreadableOutbox { service, reason });
        }
        if !self.gate.try_open(group).await? {
            return Ok(());
        }
        for (index, source) in self.sources.iter().enumerate() {
            match source.register(group).await {
                Err(error) if index > 0 && error.is_transient() => {}
                registered => registered?,
            }
        }
        Ok(())
    }

    /// Subscribes to one partition. Without an inbox, the consumers are unknown, so they all read together.
    pub(crate) async fn open(
        &self,
        subscription: Subscription,
        inbox: Option<SubscribingInbox>,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        let opened = PartitionDeliveries::open(self, subscription, inbox.map(Arc::new));
        Ok(Box::new(opened.await?))
    }

    /// Waits until the subscriptions have ended, and their positions are stored.
    pub(crate) async fn finish(&self) {
        self.readers.close();
        self.readers.wait().await;
    }
}

impl fmt::Debug for DatabaseBroker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let outboxes = Vec::from_iter(self.sources.iter().map(|one| &one.service));
        f.debug_struct("DatabaseBroker")
            .field("outboxes", &outboxes)
            .finish_non_exhaustive()
    }
}

/// A relay does not call it, because a committed event is already where consumers read it. Any call fails.
#[async_trait]
impl Publisher for DatabaseBroker {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        let refusal = "`DatabaseBroker` delivers only what is committed to an outbox; give the app the broker itself, \
                       not a publisher that wraps it";
        let refuse = |_| Err(PublishError::permanent(refusal));
        messages.iter().map(refuse).collect()
    }

    fn __is_database(&self) -> bool {
        true
    }
}

#[async_trait]
impl Subscriber for DatabaseBroker {
    fn leased_partitions(&self) -> Option<NonZeroU16> {
        NonZeroU16::new(PARTITIONS)
    }

    fn __group_storage(&self) -> GroupStorage<'_> {
        GroupStorage::Database(self)
    }

    async fn subscribe(
        &self,
        subscription: Subscription,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.open(subscription, None).await
    }

    async fn unread(&self, subscription: &Subscription) -> Result<Option<u64>, BrokerError> {
        let mut all = None;
        for source in &self.sources {
            let unread = source.unread(subscription).await;
            let unread =
                unread.map_err(|error| BrokerError::new("counting unread events", error))?;
            all = unread.into_iter().chain(all).reduce(u64::saturating_add);
        }
        Ok(all)
    }
}

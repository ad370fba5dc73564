use std::future::pending;
use std::sync::{Arc, Mutex};

use futures_util::future::BoxFuture;
use tokio_util::sync::CancellationToken;

use super::context::Context;
use super::counters::{Counters, RelayCounts};
use super::engine::Engine;
use super::options::RelayOptions;
use super::source::Source;
use super::source::database::Subscriptions;
use super::source::debezium::{PublishedByDebezium, ReplicationSlot};
use super::source::in_process::Subscribers;
use super::{backlog, scheduling};
use crate::broker::Publisher;
use crate::coordination::lease::Lease;
use crate::health::HealthHandle;
use crate::log_reader;
use crate::service::Service;
use crate::store::{BrokerKind, Role};

/// A [`Relay`](super::Relay) without the type of its database.
pub(crate) struct RelayPart {
    pub(crate) service: Service,
    publisher: Arc<dyn Publisher>,
    pub(crate) options: RelayOptions,
    pub(crate) health: HealthHandle,
    pub(super) counters: Counters,
    /// The source in its initial state. Each run starts with a copy.
    source: Source,
    /// `false` if the consumers of the service are known to read another kind of broker.
    pub(crate) serves_own_inbox: bool,
    /// What it stores as the broker of the service.
    pub(crate) broker: Option<BrokerKind>,
}

impl RelayPart {
    /// Creates a relay with default options.
    pub(crate) fn new(service: Service, publisher: Arc<dyn Publisher>) -> Self {
        if let Some(broker) = publisher.__in_process_destination() {
            broker.add_source(service.location());
        }
        let broker = match (publisher.__in_process_destination(), publisher.routing()) {
            _ if publisher.__is_database() => BrokerKind::Database,
            (Some(_), _) => BrokerKind::InProcess,
            (None, Some(_)) => BrokerKind::Adapter,
            (None, None) => BrokerKind::Custom,
        };
        let (source, publisher) = match publisher.__is_database() {
            true => {
                let groups = Subscriptions::new();
                let publisher = groups.publisher();
                (Source::Subscriptions(groups), publisher)
            }
            false => (Source::Table, publisher),
        };
        Self {
            counters: Counters::new(service.metrics().clone()),
            service,
            publisher,
            options: RelayOptions::default(),
            health: HealthHandle::new(),
            source,
            serves_own_inbox: true,
            broker: Some(broker),
        }
    }

    /// Creates a relay that publishes nothing, because Debezium reads the outbox from this replication slot.
    pub(crate) fn published_by_debezium(service: Service, slot: String) -> Self {
        Self {
            source: Source::Debezium(ReplicationSlot::new(slot)),
            broker: Some(BrokerKind::Debezium),
            ..Self::new(service, Arc::new(PublishedByDebezium))
        }
    }

    /// Whether consumers read the outbox, so that they miss nothing if they subscribe after the relay has started.
    pub(crate) const fn follows_groups(&self) -> bool {
        matches!(self.source, Source::Subscriptions(_))
    }

    pub(crate) fn counts(&self) -> RelayCounts {
        self.counters.latest().counts
    }

    /// Publishes events until `stop` is cancelled. Each program would compile an `async fn` or an inlined one again.
    #[inline(never)]
    pub(crate) fn run(&self, stop: CancellationToken) -> BoxFuture<'_, ()> {
        Box::pin(self.publish(stop))
    }

    async fn publish(&self, stop: CancellationToken) {
        let duration = self.options.lease_duration();
        let lease = Lease::new(self.service.clone(), Role::Relay, duration);
        let (mut limits, health) = (self.options.read_limits(), self.health.clone());
        let mut source = self.source.clone();
        if let Source::Subscriptions(groups) = &mut source {
            groups.has_own_group = self.serves_own_inbox;
            // No event waits for this relay.
            limits.needs_content = false;
            limits.poll_min = limits.poll_min.max(limits.poll_max / 4);
        }
        let context = Arc::new(Context {
            instance: lease.owner(),
            broker: self.broker,
            log: log_reader::Context::new(self.service.clone(), limits, Some(health.clone())),
            options: self.options.clone(),
            health,
            counters: self.counters.clone(),
            first_gap: Mutex::default(),
        });
        #[cfg(feature = "sqlx-postgres-wal")]
        let _follower = super::wal::start(&context);
        let broker = self.publisher.__in_process_destination();
        let subscribers = broker.map(|one| Subscribers::new(&context, one, self.serves_own_inbox));
        let engine = Engine::new(
            Arc::clone(&context),
            lease,
            Arc::clone(&self.publisher),
            source,
            subscribers,
        );
        let beside_the_loop = async {
            let backlog = stop.run_until_cancelled(backlog::run(&context));
            tokio::join!(backlog, scheduling::run(&context, &stop));
            pending().await
        };
        tokio::select! {
            () = engine.run_until(stop.cancelled()) => {}
            () = beside_the_loop => {}
            () = self.service.listen() => {}
            () = self.health.log_summaries() => {}
            () = self.service.watch_connections_later(self.options.lease / 6) => {}
        }
    }
}

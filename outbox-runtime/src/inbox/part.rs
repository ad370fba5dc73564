//! Checks and registers the consumers of a program, and then starts their engine.
//!
//! Both `App` and `Consumer` run consumers, and each is generic over the database. This part is not, so it is compiled only once.

use std::sync::{Arc, Mutex};

use futures_util::future::BoxFuture;
use tokio::sync::{Notify, OnceCell};
use tokio::time::sleep;
use tokio_util::sync::CancellationToken;
use tracing::info;

use super::context::Context;
use super::counters::{ConsumerCounts, Counters};
use super::engine::Engine;
use super::error::ConsumerError;
use super::handlers::{Handlers, KnownConsumers, Selection};
use super::limits::Connections;
use super::load::Load;
use super::options::ConsumerOptions;
use super::pause_gates::PauseGates;
use super::source::Source;
use super::subscription::{SubscriptionLag, announce, report_subscribed};
use super::typed::TypedOutbox;
use crate::broker::{DatabaseBroker, Subscriber};
use crate::error::error_text;
use crate::error::problem::Problem;
use crate::handler::States;
use crate::health::HealthHandle;
use crate::store::ConsumerList;

/// The health key of the registration of the consumers.
const REGISTRATION: &str = "registration of the consumers";

/// A consumer without the type of its database.
pub(crate) struct ConsumerPart {
    pub(super) typed: Arc<dyn TypedOutbox>,
    source: Source,
    pub(crate) states: Arc<States>,
    pub(crate) selection: Selection,
    /// The release for which this program stands in a test.
    pub(crate) release: Option<String>,
    pub(crate) options: ConsumerOptions,
    counters: Counters,
    pub(crate) health: HealthHandle,
    lag: SubscriptionLag,
}

impl ConsumerPart {
    /// Creates a consumer for all handlers in the program, with the default options.
    pub(crate) fn new(typed: Arc<dyn TypedOutbox>, subscriber: Arc<dyn Subscriber>) -> Self {
        typed.untyped().unannounced.disable();
        Self {
            counters: Counters::new(typed.untyped().metrics().clone()),
            source: Source::new(DatabaseBroker::bind(subscriber, typed.untyped())),
            typed,
            states: Arc::default(),
            selection: Box::new(|_| true),
            release: None,
            options: ConsumerOptions::default(),
            health: HealthHandle::default(),
            lag: SubscriptionLag::new(),
        }
    }

    pub(crate) fn counts(&self) -> ConsumerCounts {
        self.counters.counts()
    }

    /// Runs the consumer until `stop` is cancelled. Each program would compile an `async fn` or an inlined one again.
    #[inline(never)]
    pub(crate) fn run(&self, stop: CancellationToken) -> BoxFuture<'_, Result<(), ConsumerError>> {
        Box::pin(async {
            self.options
                .check()
                .map_err(|error| ConsumerError::Startup(vec![Problem::new(error.to_string())]))?;
            tokio::select! {
                result = self.run_unwatched(stop) => result,
                () = self.typed.untyped().watch_connections_later(self.options.lease / 6) => Ok(()),
                () = self.health.log_summaries() => Ok(()),
            }
        })
    }

    async fn run_unwatched(&self, stop: CancellationToken) -> Result<(), ConsumerError> {
        let group = self.options.group_of(self.typed.untyped().name());
        let handlers = Handlers::collect(&*self.typed, group, &self.selection, &self.states)
            .map_err(ConsumerError::Startup)?;
        if handlers.is_empty() {
            info!("the program has no handlers, so the consumer does nothing");
            report_subscribed(&self.health);
            stop.cancelled().await;
            return Ok(());
        }
        let Some((handlers, list)) = self.register(&handlers, &stop).await? else {
            return Ok(());
        };
        self.source.add_inbox(group);
        let context = self.context(handlers, &list, stop);
        let engine = Engine::start(context, &self.source, &self.lag, &list);
        // The future is large.
        Box::pin(engine.run(&list)).await
    }

    /// Registers the handlers, and waits until the other instances know them. If the database is down, it tries again.
    /// Returns `None` if the consumer was stopped before.
    async fn register(
        &self,
        handlers: &Handlers,
        stop: &CancellationToken,
    ) -> Result<Option<(Handlers, ConsumerList)>, ConsumerError> {
        let (service, mut failures) = (self.typed.untyped(), 0);
        loop {
            let registered = async {
                service.store.check_migrations().await?;
                announce(service, handlers, &self.source, &self.options).await
            };
            let registered = service.unless_lost("registering the consumers", registered);
            let error = match stop.run_until_cancelled(registered).await {
                None => return Ok(None),
                Some(Ok(registered)) => {
                    self.health.recover(REGISTRATION);
                    return Ok(Some(registered));
                }
                Some(Err(error)) => error,
            };
            let reason = error_text::of_error(&error);
            if !error.is_transient() {
                return Err(ConsumerError::Startup(vec![Problem::new(reason)]));
            }
            failures += 1;
            self.health.degrade(
                REGISTRATION,
                format!("can't register the consumers: {reason}"),
            );
            let wait = sleep(self.options.database_backoff(failures));
            if stop.run_until_cancelled(wait).await.is_none() {
                return Ok(None);
            }
        }
    }

    fn context(&self, handlers: Handlers, list: &ConsumerList, stop: CancellationToken) -> Context {
        let service = self.typed.untyped();
        let mut options = self.options.clone().with_stored_names(&handlers.names);
        // Other brokers have a prefetch of their own, which the running requests would fill.
        if self.source.reads_outbox() && !options.is_prefetch_set {
            let needed = handlers
                .calls()
                .map(|call| call.concurrency.saturating_mul(2));
            options.prefetch = needed.fold(options.prefetch, usize::max);
        }
        Context {
            service: service.clone(),
            typed: Arc::clone(&self.typed),
            connections: Connections::new(service, &self.options),
            options,
            health: self.health.clone(),
            counters: self.counters.with_names(&handlers.names),
            states: Arc::clone(&self.states),
            consumers: Mutex::new(Arc::new(KnownConsumers::new(list, &handlers.keys()))),
            gates: PauseGates::new(&handlers.consumer_names(), list),
            load: Load::default(),
            handlers,
            release: OnceCell::new_with(self.release.clone()),
            parked: Notify::new(),
            stop,
        }
    }
}

//! Checks an app, and builds its parts.

use std::collections::BTreeSet;
use std::sync::Arc;

use futures_util::future::BoxFuture;

use super::Setup;
use super::brokers::BrokerPair;
use super::removed_schedules::Declarations;
use crate::app::checks;
use crate::app::checks::unreachable::warn_about_versions;
use crate::app::checks::{conflicts, debezium, moved_consumers, stored_values, tenants};
use crate::app::error::AppError;
use crate::app::running::{AppParts, RunningApp, grace_period};
use crate::app::tasks::broker_check::CheckedBroker;
#[cfg(feature = "metrics")]
use crate::app::tasks::sampling::Sampler;
use crate::broker::DatabaseBroker;
use crate::error::error_text::NO_PREPARED_STATEMENTS;
use crate::error::problem::Problem;
use crate::inbox::{Announcement, ConsumerPart, Handlers, Source, register_program};
use crate::relay::RelayPart;
use crate::release::{self, Starter};
use crate::retention::Retention;
use crate::saga::startup::warn_about_sagas;
use crate::store::{BrokerKind, Error};
use crate::telemetry::metrics;
use crate::unit_of_work::retry;

/// Checks the tables of the aggregates, which needs the type of the database.
type TableCheck<'a> = BoxFuture<'a, Result<Vec<Problem>, Error>>;
/// The result of [`Handlers::collect`].
type CollectedHandlers = Result<Handlers, Vec<Problem>>;

impl Setup {
    /// Each program would compile an `async fn` or an inlined one again.
    #[inline(never)]
    pub(super) fn start<'a>(
        self,
        tables: TableCheck<'a>,
        policies: TableCheck<'a>,
    ) -> BoxFuture<'a, Result<RunningApp, AppError>> {
        Box::pin(self.check_and_start(tables, policies))
    }

    async fn check_and_start(
        mut self,
        tables: TableCheck<'_>,
        policies: TableCheck<'_>,
    ) -> Result<RunningApp, AppError> {
        self.starting.take_if(|_| !self.with_consumers);
        if let Some(starting) = &self.starting {
            starting.begin();
        }
        self.subscriber =
            (self.subscriber.take()).map(|one| DatabaseBroker::bind(one, &self.service));
        let group = &*self
            .consumer_options
            .group_of(self.service.name())
            .to_owned();
        let mut handlers = Handlers::collect(&*self.typed, group, &self.selection, &self.states);
        let grace = grace_period(self.deadline);
        // Without consumers, the tables can belong to another group.
        let group = self.is_consuming(&handlers).then_some(group);
        let mut problems = self.check(&handlers, group, tables).await?;
        if problems.is_empty() {
            problems = policies.await.map_err(AppError::Database)?;
        }
        if let Some(group) = group.filter(|_| problems.is_empty()) {
            let checked = checks::check_retry_names(&self.service, group, &self.consumer_options);
            problems = checked.await.map_err(AppError::Database)?;
        }
        if !problems.is_empty() {
            return Err(AppError::Startup(problems));
        }
        let has_consumers = group.is_some();
        let checked = release::check(&self.service, Starter::App { has_consumers }).await;
        checked.map_err(AppError::of_registration)?;
        let pair = BrokerPair::new(self.publisher.as_deref(), self.subscriber.as_deref());
        if pair.publishes_to_database && self.debezium_slot.is_none() {
            self.start_on_database(&pair)
                .await
                .map_err(AppError::of_registration)?;
        }
        if let (Some(_), Ok(handlers), Some(broker)) = (group, &mut handlers, &self.subscriber) {
            warn_about_versions(handlers);
            conflicts::warn_about_timeouts(handlers, grace);
            if let Some(broker) = pair.database_subscriber {
                let moves = moved_consumers::check_moves(&self.service, handlers, broker).await;
                moves.map_err(AppError::of_registration)?;
            }
            // After all checks, because a program that can't start must not register its handlers. With a stricter
            // isolation level, two instances can conflict.
            let service = &self.service;
            let options = &self.consumer_options;
            let source = Source::new(Arc::clone(broker));
            let registered = retry(|| register_program(service, handlers, &source, options)).await;
            *handlers = registered.map_err(AppError::of_registration)?;
            Announcement::wait(service, &handlers.group).await;
        }
        if !self.with_consumers {
            self.announce(&pair).await;
        }
        let serves_own_inbox = pair.serves_own_inbox;
        warn_about_sagas(&self.service)
            .await
            .map_err(AppError::Database)?;
        stored_values::warn_about_stored_values(&self.service)
            .await
            .map_err(AppError::Database)?;
        if let Some(tenants) = self.service.tenants {
            self.service.store_tenants(tenants).await;
            let own = handlers.as_ref().ok().filter(|_| self.with_consumers);
            tenants::warn_about_tenants(&self.service, tenants, own)
                .await
                .map_err(AppError::Database)?;
        }
        let was_format_1 = self.service.store.complete_upgrade().await;
        let was_format_1 = was_format_1.map_err(AppError::Database)?;
        let (cleaner, retention) = self.start_retention(was_format_1).await;
        let declarations = Declarations {
            service: self.service.clone(),
            names: cfg_select! {
                feature = "recurring" => { self.schedule_names() }
                _ => { Vec::new() }
            },
            consumers: match (group, &handlers) {
                (Some(_), Ok(handlers)) => {
                    handlers.registrations().map(|one| one.consumer).collect()
                }
                _ => BTreeSet::new(),
            },
        };
        let restarted = retry(|| declarations.restart_removed()).await;
        restarted.map_err(AppError::Database)?;
        #[cfg(feature = "recurring")]
        let recurring = self.declare_schedules().await?;
        declarations.record().await;
        let publisher = self
            .publisher
            .as_ref()
            .filter(|_| self.debezium_slot.is_none());
        let routing = self.routing();
        if let Some(routing) = &routing {
            self.service.store_app_routing(routing).await;
        }
        let brokers = CheckedBroker::all(
            self.subscriber.as_ref().filter(|_| self.with_consumers),
            publisher.filter(|_| self.with_relay),
        );
        metrics::describe();
        #[cfg(feature = "metrics")]
        let sampler = self.metrics_interval.map(|interval| Sampler {
            interval,
            service: self.service.clone(),
            consumers: handlers.as_ref().map(Handlers::labels).unwrap_or_default(),
            subscriber: self.subscriber.clone(),
            runs_consumers: group.is_some(),
        });
        let service = self.service.clone();
        let has_test_broker = self.consumer_options.has_test_broker;
        let consumer = self.subscriber.filter(|_| self.with_consumers).map(|from| {
            let mut consumer = ConsumerPart::new(self.typed, from);
            let options = self.consumer_options.shutdown_deadline(grace);
            (consumer.options, consumer.health) = (options, self.health.clone());
            (consumer.states, consumer.selection) = (Arc::new(self.states), self.selection);
            consumer
        });
        let mut relay = match (self.debezium_slot, self.publisher) {
            _ if !self.with_relay => None,
            (Some(slot), _) => Some(RelayPart::published_by_debezium(service.clone(), slot)),
            (None, publisher) => publisher.map(|to| RelayPart::new(service.clone(), to)),
        };
        if let Some(relay) = &mut relay {
            relay.options = self.relay_options.shutdown_deadline(self.deadline);
            relay.options.check().map_err(AppError::of_problem)?;
            (relay.health, relay.serves_own_inbox) = (self.health.clone(), serves_own_inbox);
            relay.broker.take_if(|_| has_test_broker);
        }
        Ok(RunningApp::start(AppParts {
            service,
            relay,
            consumer,
            starting: self.starting,
            cleaner: Some(cleaner),
            retention,
            #[cfg(feature = "recurring")]
            recurring,
            brokers,
            routing: routing.filter(|_| self.with_relay),
            #[cfg(feature = "metrics")]
            sampler,
            health: self.health,
            deadline: self.deadline,
            span: tracing::Span::none(),
        }))
    }

    /// Adds the groups to the outbox, unless the service has another broker. Then the relay and the consumers wait.
    async fn start_on_database(&self, pair: &BrokerPair<'_>) -> Result<(), Error> {
        let stored = self.service.stored_broker().await?;
        if self.with_relay && stored.is_some_and(BrokerKind::is_external) {
            if let Some(broker) = pair.database_subscriber {
                broker.await_return_of(&self.service);
            }
            return Ok(());
        }
        self.service.warn_about_former_routing().await;
        if self.with_relay {
            retry(|| self.service.adopt_groups(pair.serves_own_inbox)).await?;
        }
        Ok(())
    }

    async fn announce(&self, pair: &BrokerPair<'_>) {
        let group = self.consumer_options.group_of(self.service.name());
        let handlers = Announcement::new(|one| self.typed.supports(one) && (self.selection)(one));
        if handlers.is_empty() {
            return;
        }
        if let Some(broker) = pair.in_process_publisher.filter(|_| pair.serves_own_inbox) {
            broker.expect_elsewhere(group);
        }
        // A program with the aggregates of other services usually has their handlers too.
        let is_doubtful = self.wanted.is_none() && !self.unchecked_tables.is_empty();
        handlers.make(&self.service, group, is_doubtful).await;
    }

    async fn check(
        &self,
        handlers: &CollectedHandlers,
        group: Option<&str>,
        tables: TableCheck<'_>,
    ) -> Result<Vec<Problem>, AppError> {
        // The other checks can fail on such a server, with errors that don't name it.
        match self.service.store.check_version().await {
            Err(error @ Error::UnsupportedDatabase { .. }) => {
                return Ok(vec![Problem::new(error.to_string())]);
            }
            Err(error @ Error::Database { .. }) => return Err(AppError::Database(error)),
            _ => {}
        }
        let mut problems = checks::check_names();
        if self.with_relay && self.publisher.is_none() && self.debezium_slot.is_none() {
            problems.push(Problem::new(
                "the relay has no broker to publish to; call `.database_broker()` to use only the database, \
                 `.broker(..)` or `.publisher(..)`, or `.without_relay()` if another process publishes the events",
            ));
        }
        let checks = [
            self.relay_options.check(),
            self.consumer_options.check(),
            self.retention.as_ref().map_or(Ok(()), Retention::check),
        ];
        let errors = checks.into_iter().filter_map(Result::err);
        problems.extend(errors.map(|error| Problem::new(error.to_string())));
        if self.with_consumers {
            problems.extend(self.check_handlers(handlers));
        }
        problems.extend(self.check_work(handlers.as_ref().ok()));
        let in_database = self
            .check_database(group.and(handlers.as_ref().ok()), tables)
            .await;
        problems.extend(in_database.map_err(AppError::Database)?);
        #[cfg(feature = "recurring")]
        problems.extend(self.check_schedules());
        problems.sort_by_key(Problem::location);
        // The function of an enum is a handler for each of its events, and all have the same problems.
        let mut reported = BTreeSet::new();
        problems.retain(|problem| reported.insert(problem.to_string()));
        Ok(problems)
    }

    async fn check_database(
        &self,
        own: Option<&Handlers>,
        tables: TableCheck<'_>,
    ) -> Result<Vec<Problem>, Error> {
        if !self.service.store.keeps_prepared_statements().await? {
            return Ok(vec![Problem::new(NO_PREPARED_STATEMENTS)]);
        }
        let mut problems = checks::check_tables_of_outbox(&self.service, own).await?;
        if problems.is_empty() && (self.with_relay || self.debezium_slot.is_some()) {
            problems = checks::check_settings(&self.service).await?;
            if let Some(slot) = &self.debezium_slot {
                problems.extend(debezium::check(&self.service, slot).await?);
            }
        }
        if let Some(tenants) = self.service.tenants.filter(|_| problems.is_empty()) {
            problems = tenants::check_stored_rows(&self.service, tenants).await?;
        }
        if problems.is_empty() {
            problems = self.check_long_keys().await?;
        }
        problems.extend(tables.await?);
        Ok(problems)
    }

    /// Whether the app runs consumers.
    fn is_consuming(&self, handlers: &CollectedHandlers) -> bool {
        self.with_consumers && handlers.as_ref().is_ok_and(|found| !found.is_empty())
    }

    fn check_handlers(&self, handlers: &CollectedHandlers) -> Vec<Problem> {
        match handlers {
            Err(problems) => problems.clone(),
            Ok(handlers) if !handlers.is_empty() && self.subscriber.is_none() => {
                vec![Problem::new(
                    "the handlers have no broker to receive messages from; call `.database_broker()` to use only the \
                     database, `.broker(..)` or `.subscriber(..)`, or `.without_consumers()` if another process handles the messages",
                )]
            }
            Ok(_) => Vec::new(),
        }
    }
}

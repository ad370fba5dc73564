//! Checks an app, and builds its parts.

use super::App;
use crate::app::broker_check::CheckedBroker;
use crate::app::error::AppError;
use crate::app::running::{AppParts, RunningApp};
#[cfg(feature = "metrics")]
use crate::app::sampling::Sampler;
use crate::app::unused::warn_about_unused;
use crate::app::{checks, debezium, table_check};
use crate::broker::Publisher;
use crate::error::error_text::NO_PREPARED_STATEMENTS;
use crate::error::problem::Problem;
use crate::inbox::{Announcement, Consumer, Handlers, register_program};
use crate::relay::RelayPart;
use crate::retention::{CleanerPart, Retention};
use crate::saga::startup::warn_about_sagas;
use crate::store::{Backend, Error};
use crate::telemetry::metrics;

/// The result of [`Handlers::collect`].
type CollectedHandlers<DB> = Result<Handlers<DB>, Vec<Problem>>;

impl<DB: Backend> App<DB> {
    pub(crate) async fn check_and_start(mut self) -> Result<RunningApp, AppError> {
        self.starting.take_if(|_| !self.with_consumers);
        if let Some(starting) = &self.starting {
            starting.begin();
        }
        let group = self.consumer_options.group_of(self.outbox.service());
        let mut handlers = Handlers::<DB>::collect(group, &self.selection, &self.states);
        // Without consumers, the tables can belong to another group.
        let group = self.is_consuming(&handlers).then_some(group);
        let problems = self.check(&handlers, group).await?;
        if !problems.is_empty() {
            return Err(AppError::Startup(problems));
        }
        if let (Some(_), Ok(handlers)) = (group, &mut handlers) {
            handlers.warn_about_keys();
            // After all checks, because a program that can't start must not register its handlers. With a stricter
            // isolation level, two instances can conflict.
            let outbox = &self.outbox;
            let registered = outbox.retry(|| register_program(outbox, handlers)).await;
            *handlers = registered.map_err(|error| match error {
                Error::OtherService { .. }
                | Error::RenamedHandler { .. }
                | Error::ConsumerNameInUse { .. } => AppError::of_problem(error),
                error => AppError::Database(error),
            })?;
            Announcement::wait(outbox, &handlers.group).await;
        }
        if !self.with_consumers {
            self.announce().await;
        }
        warn_about_unused();
        checks::warn_about_unknown_events(&self.outbox)
            .await
            .map_err(AppError::Database)?;
        warn_about_sagas(&self.outbox)
            .await
            .map_err(AppError::Database)?;
        // The programs of format 1 rely on inbox keys that are never deleted.
        let was_format_1 = self.outbox.inner.store.complete_upgrade().await;
        if was_format_1.map_err(AppError::Database)? && self.has_default_retention {
            self.retention = None;
        }
        match &self.retention {
            Some(retention) => tracing::info!("retention: keeping {retention}"),
            None => tracing::info!("retention is off: keeping all rows"),
        }
        let publisher = self
            .publisher
            .as_ref()
            .filter(|_| self.debezium_slot.is_none());
        let routing = publisher.and_then(Publisher::routing);
        if let Some(routing) = &routing {
            self.outbox.store_app_routing(routing).await;
        }
        let brokers = CheckedBroker::all(
            self.subscriber.as_ref().filter(|_| self.with_consumers),
            publisher.filter(|_| self.with_relay),
        );
        metrics::describe();
        #[cfg(feature = "metrics")]
        let sampler = self.metrics_interval.map(|interval| Sampler {
            interval,
            outbox: self.outbox.clone(),
            consumers: handlers.as_ref().map(Handlers::labels).unwrap_or_default(),
            subscriber: self.subscriber.clone().filter(|_| group.is_some()),
        });
        let (outbox, serves_own_inbox) = (self.outbox.clone(), !self.reads_other_broker());
        let consumer = self.subscriber.filter(|_| self.with_consumers).map(|from| {
            Consumer::new(self.outbox.clone(), from)
                .with_states(self.states)
                .with_selection(self.selection)
                .with_options(
                    self.consumer_options
                        .shutdown_deadline(self.deadline / 4 * 3),
                )
                .with_health(self.health.clone())
        });
        let service = &self.outbox.inner.service;
        let cleaner = self.retention.map(|retention| {
            let mut cleaner = CleanerPart::new(service.clone(), retention);
            cleaner.health = self.health.clone();
            cleaner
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
        }
        Ok(RunningApp::start(AppParts {
            outbox,
            relay,
            consumer,
            starting: self.starting,
            cleaner,
            brokers,
            routing: routing.filter(|_| self.with_relay),
            #[cfg(feature = "metrics")]
            sampler,
            health: self.health,
            deadline: self.deadline,
        }))
    }

    async fn announce(&self) {
        let group = self.consumer_options.group_of(self.outbox.service());
        let handlers = Announcement::new::<DB>(&self.selection);
        if handlers.is_empty() {
            return;
        }
        let broker = self
            .publisher
            .as_ref()
            .and_then(Publisher::__in_process_destination);
        if let Some(broker) = broker.filter(|_| !self.reads_other_broker()) {
            broker.expect_elsewhere(group);
        }
        // A program with the aggregates of other services usually has their handlers too.
        let is_doubtful = self.has_default_selection && !self.unchecked_tables.is_empty();
        handlers.make(&self.outbox, group, is_doubtful).await;
    }

    /// Whether the consumers have a broker that is not in this process.
    fn reads_other_broker(&self) -> bool {
        let subscriber = self.subscriber.as_ref();
        subscriber.is_some_and(|one| one.__group_storage().in_process().is_none())
    }

    async fn check(
        &self,
        handlers: &CollectedHandlers<DB>,
        group: Option<&str>,
    ) -> Result<Vec<Problem>, AppError> {
        let mut problems = checks::check_names();
        if self.with_relay && self.publisher.is_none() && self.debezium_slot.is_none() {
            problems.push(Problem::new(
                "the relay has no broker to publish to; call `.broker(..)` or `.publisher(..)`, or \
                 `.without_relay()` if another process publishes the events",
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
        let in_database = self.check_database(group.and(handlers.as_ref().ok())).await;
        problems.extend(in_database.map_err(AppError::Database)?);
        problems.sort_by_key(Problem::location);
        Ok(problems)
    }

    async fn check_database(&self, own: Option<&Handlers<DB>>) -> Result<Vec<Problem>, Error> {
        if !self.outbox.inner.store.keeps_prepared_statements().await? {
            return Ok(vec![Problem::new(NO_PREPARED_STATEMENTS)]);
        }
        let mut problems = checks::check_tables_of_outbox(&self.outbox, own).await?;
        if problems.is_empty() && (self.with_relay || self.debezium_slot.is_some()) {
            problems = checks::check_settings(&self.outbox).await?;
            if let Some(slot) = &self.debezium_slot {
                problems.extend(debezium::check(&self.outbox, slot).await?);
            }
        }
        let skipped = &self.unchecked_tables;
        problems.extend(table_check::check_aggregate_tables(&self.outbox, skipped).await?);
        Ok(problems)
    }

    /// Whether the app runs consumers.
    fn is_consuming(&self, handlers: &CollectedHandlers<DB>) -> bool {
        self.with_consumers && handlers.as_ref().is_ok_and(|found| !found.is_empty())
    }

    fn check_handlers(&self, handlers: &CollectedHandlers<DB>) -> Vec<Problem> {
        match handlers {
            Err(problems) => problems.clone(),
            Ok(handlers) if !handlers.is_empty() && self.subscriber.is_none() => {
                vec![Problem::new(
                    "the handlers have no broker to receive messages from; call `.broker(..)` or \
                     `.subscriber(..)`, or `.without_consumers()` if another process handles the messages",
                )]
            }
            Ok(_) => Vec::new(),
        }
    }
}

//! The list of consumers, with which programs and releases of a service run side by side.
//!
//! The database has the handlers of all programs (`inbox_consumer`). Each instance has the list in memory, subscribes
//! to the event types of all handlers, and parks the messages for handlers that it lacks.
//!
//! # No message is missed
//!
//! An instance becomes ready only when all others use a list with its handlers. So a message that is published later is
//! parked for a new handler, whichever instance receives it. For that, each instance has the number of its list in its
//! lease:
//!
//! - It begins the lease before it reads messages, and then compares its list with the current one. So either it knows
//!   a new handler, or the handler's instance sees the lease and waits for it.
//! - When the list changes, it first parks by the new one, then replaces all subscriptions with former event types, and
//!   only then stores the new number.
//! - When the lease expires, it stops reading. Other instances no longer wait for it.
//!
//! # A new handler gets its events in order
//!
//! A long handler or an open transaction can keep the group's position behind events that are acknowledged. Each later
//! subscription repeats those, and a new handler has no keys for them. If the running subscription simply continued, the
//! handler would get an aggregate's next event first, and its older events afterwards.
//!
//! So a list that adds a handler ends all subscriptions, and withdraws their unfinished messages (`reader.rs`). The next
//! subscriptions give the new handler all events that the broker can still repeat. If its consumer has already handled later
//! events, `prechecks/overtaken.rs` keeps the order.

use std::collections::BTreeSet;
use std::future::pending;
use std::time::Duration;

use tokio::time::timeout;
use tokio_util::task::TaskTracker;
use tracing::info;

use super::event_filter::{EventFilter, Wanted};
use super::history;
use crate::health::Problems;
use crate::inbox::context::Context;
use crate::inbox::handlers::{Handlers, KnownConsumers};
use crate::inbox::options::ConsumerOptions;
use crate::inbox::source::Source;
use crate::release::check_consumers;
use crate::service::{Service, store_write};
use crate::store::{
    ConsumerList, Error, HandlerKey, RegisteredHandler, SEEN_INTERVAL, Session, Signal, UsedList,
};
use crate::telemetry::metrics::INBOX_PAUSED;

/// Interval of checks whether the other instances know a new handler, if there is no signal.
const POLL: Duration = Duration::from_millis(400);

const READING: &str = "reading the list of consumers";

/// The handlers of this program in the list of consumers, and the list that this instance uses.
pub(crate) struct Registration<'a> {
    context: &'a Context,
    filter: &'a EventFilter,
    own: Vec<HandlerKey>,
    /// The event types of all handlers in the list.
    wanted: Wanted,
    /// The list by which messages are parked.
    latest: UsedList,
    /// The list whose event types all subscriptions have.
    used: UsedList,
    /// The subscriptions with former event types.
    former: Vec<TaskTracker>,
    paused: Problems,
}

impl<'a> Registration<'a> {
    /// Starts with the list from [`announce`]. Nothing is read before [`start_reading`](Self::start_reading).
    pub(crate) fn new(context: &'a Context, filter: &'a EventFilter, list: &ConsumerList) -> Self {
        let mut registration = Self {
            context,
            filter,
            own: context.handlers.keys(),
            wanted: Wanted::default(),
            latest: UsedList::default(),
            used: UsedList::default(),
            former: Vec::new(),
            paused: Problems::from_tables(&context.health),
        };
        registration.adopt(list);
        registration
    }

    /// The list that other instances can rely on. It is older than the latest one while subscriptions have former event
    /// types.
    pub(super) const fn used(&self) -> &UsedList {
        &self.used
    }

    /// Updates [`used`](Self::used).
    pub(super) fn settle(&mut self) {
        self.former.retain(|former| !former.is_empty());
        if self.former.is_empty() {
            self.used.clone_from(&self.latest);
        }
    }

    /// Waits until the last subscription with former event types has ended. Then [`settle`](Self::settle) must be
    /// called.
    pub(super) async fn switched(&self) {
        if self.former.is_empty() {
            pending::<()>().await;
        }
        for subscriptions in &self.former {
            subscriptions.wait().await;
        }
    }

    pub(super) fn is_reading(&self) -> bool {
        self.filter.is_set()
    }

    /// Lets the readers subscribe to the event types of the list.
    pub(super) fn start_reading(&mut self) {
        let former = self.filter.set(Some(&self.wanted));
        self.former.extend(former);
        self.settle();
    }

    /// Ends all subscriptions.
    pub(super) fn stop_reading(&mut self) {
        self.former.extend(self.filter.set(None));
    }

    /// Adopts the current list, whose number is given.
    pub(super) async fn follow(&mut self, number: i64) -> Result<(), Error> {
        if number == self.latest.number {
            return Ok(());
        }
        let (service, group) = (&self.context.service, &self.context.handlers.group);
        let list = read_consumer_list(service, group).await?;
        let list = register_handlers(service, group, &self.own, list).await?;
        if list.number != self.latest.number {
            let list = read_from_primary(service, group).await?;
            self.adopt(&list);
        }
        Ok(())
    }

    fn adopt(&mut self, list: &ConsumerList) {
        let known = KnownConsumers::new(list, &self.own);
        self.wanted = Wanted {
            event_types: known.event_types(),
            histories: known.histories.clone(),
        };
        // Before the tasks learn of a resumed consumer.
        self.context.gates.follow(list);
        self.context.use_consumers(known);
        self.report_pauses(list);
        let own = list
            .current()
            .filter(|handler| self.own.contains(&handler.key));
        self.latest = UsedList {
            number: list.number,
            handlers: own.map(|handler| handler.id).collect(),
        };
        if self.is_reading() {
            self.start_reading();
        }
        self.settle();
    }

    fn report_pauses(&self, list: &ConsumerList) {
        let (handlers, metrics) = (&self.context.handlers, self.context.service.metrics());
        for handler in handlers.all() {
            let is_paused = list.pause_of(handler.registration.consumer).is_some();
            metrics.set(
                &INBOX_PAUSED,
                &[("consumer", handler.name)],
                is_paused.into(),
            );
        }
        self.paused.replace(list.pauses.iter().map(|pause| {
            let (consumer, operator) = (list.names.shown(&pause.consumer), &pause.operator);
            let text = format!(
                "an operator has paused the consumer {consumer}, so its messages wait for `outbox consumers resume`; \
                 {operator}: {}",
                pause.reason
            );
            (format!("operator's pause of {}", pause.consumer), text)
        }));
    }
}

/// Registers the handlers of this program, and waits until all running instances know them.
pub(crate) async fn announce(
    service: &Service,
    handlers: &Handlers,
    source: &Source,
    options: &ConsumerOptions,
) -> Result<(Handlers, ConsumerList), Error> {
    let handlers = register_program(service, handlers, source, options).await?;
    let list = wait_for_instances(service, &handlers.group).await?;
    Ok((handlers, list))
}

/// Waits until all running instances use the current list, and returns it.
pub(super) async fn wait_for_instances(
    service: &Service,
    group: &str,
) -> Result<ConsumerList, Error> {
    let mut changes = service.signals.subscribe(Signal::Consumers);
    let mut list = read_from_primary(service, group).await?;
    let number = list.number;
    let is_behind = |list: &ConsumerList| list.oldest_used.is_some_and(|used| used < number);
    if is_behind(&list) {
        info!(
            "waiting until all running instances know the consumers of this one; a dead one counts until its lease ends"
        );
    }
    while is_behind(&list) {
        // Without a signal from the other process, the timeout ends the wait.
        let _ = timeout(POLL, changes.changed()).await;
        list = read_from_primary(service, group).await?;
    }
    Ok(list)
}

/// Registers the handlers and the new names of this program. Returns the handlers with their stored names.
///
/// # Errors
/// The errors of [`read_consumer_list`], [`Handlers::with_stored_names`] and [`check_consumers`]. Nothing is registered
/// then.
pub(crate) async fn register_program(
    service: &Service,
    handlers: &Handlers,
    source: &Source,
    options: &ConsumerOptions,
) -> Result<Handlers, Error> {
    let list = read_consumer_list(service, &handlers.group).await?;
    let handlers = handlers.with_stored_names(&list)?;
    let own = handlers.keys();
    check_consumers(service, &list, &own).await?;
    source.register(&handlers.group).await?;
    if !options.has_test_broker {
        history::begin(service, source.history(), &handlers, &list).await?;
    }
    let list = register_handlers(service, &handlers.group, &own, list).await?;
    for (stored, name) in handlers.renamed() {
        if list.names.shown(stored) != name {
            store_write!(service, "renaming a consumer", record_name(stored, name))?;
            info!(consumer = name, stored, "renamed a consumer");
            service.signal(Signal::Consumers);
        }
    }
    Ok(handlers)
}

/// Adds the handlers of this program to the list if they are missing, and records at intervals that they exist. The
/// first program registers the consumer group, too.
pub(super) async fn register_handlers(
    service: &Service,
    group: &str,
    own: &[HandlerKey],
    list: ConsumerList,
) -> Result<ConsumerList, Error> {
    let is_recent = |handler: &RegisteredHandler| handler.unseen_for < SEEN_INTERVAL;
    // A handler without an instance can be ended now. Then, the other instances must learn that it is back.
    let is_known = |key: &HandlerKey| {
        let mut current = list.current().filter(|handler| handler.key == *key);
        current.any(|handler| handler.is_running || is_recent(handler))
    };
    let new = own.iter().filter(|key| !is_known(key));
    let new: BTreeSet<_> = new.map(|key| key.consumer.as_str()).collect();
    let is_refreshed =
        |handler: &RegisteredHandler| is_recent(handler) || !own.contains(&handler.key);
    if new.is_empty() && list.current().all(is_refreshed) {
        return Ok(list);
    }
    store_write!(
        service,
        "registering the handlers",
        register_handlers(group, own, !new.is_empty())
    )?;
    // Fails if another service has registered its consumers at the same time.
    let list = read_consumer_list(service, group).await?;
    if !new.is_empty() {
        info!(
            consumers = join(&new),
            "registered new handlers of these consumers"
        );
        service.signal(Signal::Consumers);
    }
    Ok(list)
}

/// Reads the list.
///
/// Only one consumer group can use the tables. Otherwise, two services would retry each other's parked messages and
/// lease each other's partitions. Consumers with the same name would treat each other's messages as duplicates.
///
/// # Errors
/// [`Error::OtherService`] if the list belongs to another group, [`Error::Database`] if it can't be read.
pub(crate) async fn read_consumer_list(
    service: &Service,
    group: &str,
) -> Result<ConsumerList, Error> {
    read_on(&mut *service.connection().await?, service, group).await
}

/// Like [`read_consumer_list`], for a list by which messages are handled. That of a standby can lack a consumer.
async fn read_from_primary(service: &Service, group: &str) -> Result<ConsumerList, Error> {
    let mut connection = service.connection().await?;
    let server = service.store.server_state(&mut *connection).await;
    if server.map_err(Error::database(READING))?.is_read_only {
        return Err(Error::ReadOnly);
    }
    read_on(&mut *connection, service, group).await
}

async fn read_on(
    connection: &mut dyn Session,
    service: &Service,
    group: &str,
) -> Result<ConsumerList, Error> {
    let list = service
        .store
        .consumer_list(connection)
        .await
        .map_err(Error::database(READING))?;
    match list.group {
        Some(registered) if registered != group => Err(Error::OtherService {
            service: group.to_owned(),
            registered,
        }),
        _ => Ok(list),
    }
}

pub(super) fn join(names: &BTreeSet<&str>) -> String {
    let names: Vec<_> = names.iter().copied().collect();
    names.join(", ")
}

//! The consumers of all programs of the service, as this instance knows them.
//!
//! During a deployment, this program can receive a message whose handler only the next release has. If it knew only its own
//! handlers, it would acknowledge that message, and the handler would never get it.

use std::collections::{BTreeMap, BTreeSet};

use tokio_util::sync::CancellationToken;

use crate::broker::audience::Histories;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::store::{ConsumerList, ConsumerNames, HandlerKey};

#[derive(Debug)]
pub(crate) struct KnownConsumers {
    /// Their names by event type.
    by_event: BTreeMap<String, BTreeSet<String>>,
    /// The consumer and the event type of each handler that no program has any more. Programs that have the consumer
    /// make the messages that wait for it dead letters.
    pub(crate) ended: Vec<(String, String)>,
    /// The consumers without any other handler. Any program makes their messages dead letters.
    pub(crate) ended_consumers: BTreeSet<String>,
    /// The consumers that an operator has paused.
    pub(crate) paused: BTreeSet<String>,
    /// The consumers that have not caught up with the history.
    pub(crate) histories: Histories,
    pub(crate) names: ConsumerNames,
    /// Cancelled when a later list adds a handler. `subscription/registration.rs` explains what follows.
    pub(crate) handler_added: CancellationToken,
}

impl KnownConsumers {
    /// Reads the list of consumers. `own` has the handlers of this program.
    pub(crate) fn new(list: &ConsumerList, own: &[HandlerKey]) -> Self {
        let mut by_event: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for key in list.current().map(|handler| &handler.key).chain(own) {
            let consumers = by_event.entry(key.event_type.clone()).or_default();
            consumers.insert(key.consumer.clone());
        }
        let is_current = |key: &HandlerKey| {
            let consumers = by_event.get(&key.event_type);
            consumers.is_some_and(|consumers| consumers.contains(&key.consumer))
        };
        let ended = list.handlers.iter().map(|handler| &handler.key);
        let ended = ended.filter(|&key| !is_current(key));
        let ended: BTreeSet<_> = ended
            .map(|key| (key.consumer.clone(), key.event_type.clone()))
            .collect();
        let has_handlers = |name: &String| by_event.values().any(|names| names.contains(name));
        let names = ended.iter().map(|(consumer, _)| consumer);
        let ended_consumers = names.filter(|&name| !has_handlers(name)).cloned().collect();
        let mut histories = Histories::new();
        for (event_type, consumers) in &by_event {
            for consumer in list.histories.iter().filter(|one| consumers.contains(*one)) {
                histories
                    .entry(consumer.clone())
                    .or_default()
                    .insert(event_type.clone());
            }
        }
        Self {
            histories,
            by_event,
            ended: ended.into_iter().collect(),
            ended_consumers,
            paused: list.pauses.iter().map(|one| one.consumer.clone()).collect(),
            names: list.names.clone(),
            handler_added: CancellationToken::new(),
        }
    }

    /// Replaces this list by a later one, and signals if that has a further handler.
    pub(crate) fn succeed_by(&self, mut later: Self) -> Self {
        let is_known = |(event_type, consumers): (&String, &BTreeSet<String>)| {
            (self.by_event.get(event_type)).is_some_and(|known| consumers.is_subset(known))
        };
        match later.by_event.iter().all(is_known) {
            true => later.handler_added = self.handler_added.clone(),
            false => self.handler_added.cancel(),
        }
        later
    }

    /// The event types of all handlers, as far as they come from the broker.
    pub(crate) fn event_types(&self) -> BTreeSet<String> {
        let all = self.by_event.keys();
        all.filter(|name| *name != TIMEOUT_EVENT).cloned().collect()
    }

    /// The event types that a consumer receives from the broker.
    pub(crate) fn event_types_of(&self, consumer: &str) -> Vec<&str> {
        let all = self.by_event.iter();
        let own =
            all.filter(|(name, consumers)| *name != TIMEOUT_EVENT && consumers.contains(consumer));
        own.map(|(name, _)| name.as_str()).collect()
    }

    /// Whether a program of the service has a saga.
    pub(crate) fn has_sagas(&self) -> bool {
        self.of(TIMEOUT_EVENT).next().is_some()
    }

    /// Whether a saga in any program of the service receives an event type.
    pub(crate) fn is_for_saga(&self, event_type: &str) -> bool {
        let mut sagas = self.of(TIMEOUT_EVENT);
        sagas.any(|saga| self.of(event_type).any(|consumer| consumer == saga))
    }

    /// All consumers, once for each of their event types.
    pub(crate) fn all(&self) -> impl Iterator<Item = &String> {
        self.by_event.values().flatten()
    }

    /// The consumers of an event type.
    pub(crate) fn of(&self, event_type: &str) -> impl Iterator<Item = &String> {
        self.by_event.get(event_type).into_iter().flatten()
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::store::RegisteredHandler;

    fn key(consumer: &str, event_type: &str, newest: u32) -> HandlerKey {
        HandlerKey {
            consumer: consumer.to_owned(),
            event_type: event_type.to_owned(),
            versions: (1, newest),
        }
    }

    fn registered(key: HandlerKey, is_ended: bool) -> RegisteredHandler {
        RegisteredHandler {
            id: 1,
            key,
            is_ended,
            is_running: false,
            unseen_for: Duration::ZERO,
            registered_at: time::OffsetDateTime::UNIX_EPOCH,
        }
    }

    #[test]
    fn only_a_further_handler_is_signalled() {
        let list = |own: &[HandlerKey]| KnownConsumers::new(&ConsumerList::default(), own);
        let (paid, lost) = (key("mail", "Paid", 1), key("mail", "Lost", 1));
        for added in [lost.clone(), key("stock", "Paid", 1)] {
            let first = list(&[paid.clone(), lost.clone()]);
            let second = first.succeed_by(list(&[key("mail", "Paid", 2)]));
            assert!(!first.handler_added.is_cancelled());
            let third = second.succeed_by(list(&[paid.clone(), added]));
            assert!(first.handler_added.is_cancelled() && !third.handler_added.is_cancelled());
        }
    }

    #[test]
    fn an_event_has_all_consumers_that_were_not_ended() {
        let list = ConsumerList {
            handlers: vec![
                registered(key("mail", "Paid", 1), false),
                registered(key("mail", "Paid", 2), false),
                registered(key("mail", "Shipped", 1), true),
                registered(key("stock", "Paid", 1), true),
                registered(key("stock", "Paid", 2), false),
                registered(key("stock", "Lost", 1), true),
                registered(key("old", "Paid", 1), true),
            ],
            ..ConsumerList::default()
        };
        // An instance keeps its own handlers, even if others have ended them while its lease had expired.
        let known = KnownConsumers::new(&list, &[key("mail", "Shipped", 1)]);
        let of = |event_type| known.of(event_type).collect::<Vec<_>>();
        assert_eq!(of("Paid"), ["mail", "stock"]);
        assert_eq!(of("Shipped"), ["mail"]);
        assert_eq!(of("Lost"), [""; 0]);
        let event_types = ["Paid", "Shipped"].map(str::to_owned);
        assert_eq!(known.event_types(), BTreeSet::from(event_types));
        let ended = [("old", "Paid"), ("stock", "Lost")];
        let ended = ended.map(|(consumer, event)| (consumer.to_owned(), event.to_owned()));
        assert_eq!(known.ended, ended);
        assert_eq!(known.ended_consumers, BTreeSet::from(["old".to_owned()]));
    }
}

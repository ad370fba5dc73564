use std::collections::{BTreeMap, BTreeSet};

use crate::health::{HealthHandle, Problems};
use crate::store::ConsumerList;

/// Reports registered handlers that no running instance has to the health. Dropping it removes the reports.
///
/// A handler is reported if it is missing twice in a row, because a restart is no problem.
pub(crate) struct MissingHandlers {
    problems: Problems,
    /// By health key, with the reasons.
    missing: BTreeMap<String, String>,
}

impl MissingHandlers {
    pub(crate) fn new(health: &HealthHandle) -> Self {
        Self {
            problems: Problems::from_tables(health),
            missing: BTreeMap::new(),
        }
    }

    /// Checks the current list of consumers.
    pub(crate) fn update(&mut self, list: &ConsumerList) {
        let before = std::mem::replace(&mut self.missing, find_missing(list));
        let missing = self.missing.clone().into_iter();
        self.problems
            .replace(missing.filter(|(part, _)| before.contains_key(part)));
    }
}

/// The consumers of which no running instance has a handler.
fn missing_consumers(list: &ConsumerList) -> BTreeSet<&str> {
    let consumers = |is_running| {
        let handlers = list.current();
        let handlers = handlers.filter(move |handler| handler.is_running == is_running);
        handlers.map(|handler| handler.key.consumer.as_str())
    };
    let running: BTreeSet<_> = consumers(true).collect();
    let all: BTreeSet<_> = consumers(false).collect();
    all.difference(&running).copied().collect()
}

fn find_missing(list: &ConsumerList) -> BTreeMap<String, String> {
    let consumers = missing_consumers(list);
    let whole = consumers.iter().map(|consumer| {
        let consumer = list.names.shown(consumer);
        let reason = format!(
            "no running instance has the consumer `{consumer}`, so its messages wait. It ends after 7 days, or at \
             once with `outbox consumers forget`. If it was renamed, end it now: a rollback would handle its messages \
             a second time. `renamed_from` prevents this"
        );
        (format!("missing consumer {consumer}"), reason)
    });
    let running = |consumer: &str, event_type: &str| {
        list.current().any(|handler| {
            let key = &handler.key;
            handler.is_running && key.consumer == consumer && key.event_type == event_type
        })
    };
    let parts = list.current().filter_map(|handler| {
        let (consumer, event_type) = (&*handler.key.consumer, &*handler.key.event_type);
        if consumers.contains(consumer) || running(consumer, event_type) {
            return None;
        }
        let consumer = list.names.shown(consumer);
        let reason = format!(
            "no running instance handles {event_type} for the consumer `{consumer}`, so these messages wait, with all \
             later ones of their aggregates. If the handler was removed, run `outbox consumers forget`; otherwise, it \
             ends after 7 days"
        );
        Some((format!("missing consumer {consumer}: {event_type}"), reason))
    });
    whole.chain(parts).collect()
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::store::{HandlerKey, RegisteredHandler};

    fn handler(consumer: &str, event_type: &str, version: u32, runs: bool) -> RegisteredHandler {
        RegisteredHandler {
            id: 1,
            key: HandlerKey {
                consumer: consumer.to_owned(),
                event_type: event_type.to_owned(),
                versions: (version, version),
            },
            is_ended: false,
            is_running: runs,
            unseen_for: Duration::ZERO,
            registered_at: time::OffsetDateTime::UNIX_EPOCH,
        }
    }

    fn list(handlers: Vec<RegisteredHandler>) -> ConsumerList {
        ConsumerList {
            handlers,
            ..ConsumerList::default()
        }
    }

    #[test]
    fn handlers_are_reported_if_they_are_missing_twice() {
        let health = HealthHandle::new();
        let mut missing = MissingHandlers::new(&health);
        let old = list(vec![
            handler("mail", "Paid", 2, true),
            // The former versions of a handler that is running.
            handler("mail", "Paid", 1, false),
            handler("mail", "Lost", 1, false),
            handler("stock", "Paid", 1, false),
        ]);
        assert_eq!(missing_consumers(&old), BTreeSet::from(["stock"]));
        missing.update(&old);
        assert!(health.get().is_healthy());
        missing.update(&old);
        let text = health.get().to_string();
        assert!(text.contains("has the consumer `stock`"), "{text}");
        assert!(text.contains("handles Lost for the consumer"), "{text}");
        assert_eq!(text.matches("no running instance").count(), 2, "{text}");

        missing.update(&list(vec![handler("mail", "Lost", 1, true)]));
        let text = health.get().to_string();
        assert!(!text.contains("stock"), "{text}");
        drop(missing);
        assert!(health.get().is_healthy());
    }
}

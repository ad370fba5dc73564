use std::collections::{BTreeMap, BTreeSet};

use crate::handler::HandlerRegistration;
use crate::store::{ConsumerList, ConsumerNames, Error};

/// Finds the stored name of each consumer of these handlers. In the result, their own names are the newest.
///
/// # Errors
/// [`Error::ConsumerNameInUse`] if two consumers would become one. Messages that only one of them has handled would be
/// skipped or handled twice.
pub(crate) fn resolve_names<'a>(
    handlers: impl Iterator<Item = &'a HandlerRegistration>,
    list: &ConsumerList,
) -> Result<ConsumerNames, Error> {
    let mut former_names: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for handler in handlers {
        let former = former_names.entry(handler.consumer).or_default();
        former.extend(handler.renamed_from);
    }
    resolve(&former_names, list)
}

fn resolve(
    former_names: &BTreeMap<&str, Vec<&str>>,
    list: &ConsumerList,
) -> Result<ConsumerNames, Error> {
    let in_use = |consumer: &str, other: &str| Error::ConsumerNameInUse {
        consumer: consumer.to_owned(),
        other: other.to_owned(),
    };
    let is_known = |name: &&str| list.knows(name);
    let (mut names, mut users) = (list.names.clone(), BTreeMap::new());
    for (&name, former) in former_names {
        let all = former.iter().chain([&name]);
        let all: Vec<_> = all.map(|name| list.names.stored(name)).collect();
        let known: BTreeSet<_> = all.iter().copied().filter(is_known).collect();
        // Without an entry in the list, the inbox can still have keys of version 0.1.0. A rollback also needs the
        // former name.
        let stored = known.first().or(all.first()).copied().unwrap_or(name);
        if let Some(other) = known
            .iter()
            .find(|&&other| known.len() > 1 && other != name)
        {
            return Err(in_use(name, list.names.shown(other)));
        }
        if let Some(other) = users.insert(stored, name) {
            return Err(in_use(name, other));
        }
        names.rename(stored, name);
    }
    Ok(names)
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::store::{HandlerKey, RegisteredHandler};

    /// A list with these consumers, in which `a` was renamed to `b`.
    fn list(consumers: &[&str]) -> ConsumerList {
        let handler = |consumer: &&str| RegisteredHandler {
            id: 1,
            key: HandlerKey {
                consumer: (*consumer).to_owned(),
                event_type: "Paid".to_owned(),
                versions: (1, 1),
            },
            is_ended: false,
            is_running: false,
            unseen_for: Duration::ZERO,
            registered_at: time::OffsetDateTime::UNIX_EPOCH,
        };
        let mut list = ConsumerList {
            handlers: consumers.iter().map(handler).collect(),
            ..ConsumerList::default()
        };
        list.names.rename("a", "b");
        list
    }

    #[test]
    fn a_consumer_keeps_the_name_that_the_tables_know() {
        for (name, former, stored) in [
            ("a", vec![], "a"),
            ("b", vec![], "a"),
            ("b", vec!["a"], "a"),
            ("c", vec!["b"], "a"),
            ("c", vec!["never deployed", "b", "a"], "a"),
            ("a", vec!["b"], "a"),
            ("x", vec!["never deployed"], "x"),
            ("new", vec![], "new"),
            ("new", vec!["of format 1"], "of format 1"),
        ] {
            let names = resolve(&[(name, former)].into(), &list(&["a", "x"])).unwrap();
            assert_eq!((names.stored(name), names.shown(stored)), (stored, name));
        }
    }

    #[test]
    fn two_consumers_do_not_become_one() {
        for program in [
            vec![("x", vec!["a"])],
            vec![("c", vec!["b", "x"])],
            vec![("a", vec![]), ("b", vec![])],
            vec![("c", vec!["x"]), ("x", vec![])],
            vec![("c", vec!["y"]), ("d", vec!["y"])],
        ] {
            let resolved = resolve(&program.iter().cloned().collect(), &list(&["a", "x"]));
            let is_refused = matches!(resolved, Err(Error::ConsumerNameInUse { .. }));
            assert!(is_refused, "{program:?}");
        }
    }
}

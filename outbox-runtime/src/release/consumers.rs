//! Finds a new consumer that takes the place of a stored one, without its keys.

use super::history::History;
use super::names::{Declared, Program};
use super::{Change, refuse};
use crate::handler::HandlerRegistration;
use crate::saga::definition::SagaRegistration;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::Service;
use crate::store::{ConsumerList, Error, HandlerKey};

/// Checks the handlers that a process is about to register, also against consumers of which no release has stored its
/// names. Those of version 0.1.28 can belong to this program.
///
/// # Errors
/// [`Error::ReleaseRefused`], or [`Error::Database`].
pub(crate) async fn check_consumers(
    service: &Service,
    list: &ConsumerList,
    own: &[HandlerKey],
) -> Result<(), Error> {
    let mut pairs = replacements(list);
    pairs.retain(|(_, new)| own.iter().any(|key| is_handler(list, new, key)));
    if pairs.is_empty() {
        return Ok(());
    }
    let (history, program) = (History::read(service).await?, Program::of(service));
    let (earlier, others) = (history.earlier(&program), history.others(&program));
    pairs.retain(|(old, _)| declares(list, &earlier, old) || !declares(list, &others, old));
    refuse(service, changes(list, pairs))
}

/// The consumers of the earlier release that this one has replaced.
pub(super) fn renamed(list: &ConsumerList, earlier: &[&Declared]) -> Vec<Change> {
    let mut pairs = replacements(list);
    pairs.retain(|(old, new)| {
        let mut handlers = earlier.iter().flat_map(|one| &one.handlers);
        declares(list, earlier, old)
            && !handlers
                .any(|one| one.event == new.event_type && is_consumer(list, new, &one.consumer))
    });
    changes(list, pairs)
}

/// Whether `name` is a present or former name of a handler's consumer.
pub(super) fn is_consumer(list: &ConsumerList, own: &HandlerRegistration, name: &str) -> bool {
    let handlers = HandlerRegistration::all().filter(|one| one.consumer == own.consumer);
    let mut names = handlers
        .flat_map(|one| one.renamed_from)
        .chain([&own.consumer]);
    names.any(|one| list.names.stored(one) == list.names.stored(name))
}

fn is_handler(list: &ConsumerList, own: &HandlerRegistration, key: &HandlerKey) -> bool {
    own.event_type == key.event_type && is_consumer(list, own, &key.consumer)
}

fn declares(list: &ConsumerList, releases: &[&Declared], key: &HandlerKey) -> bool {
    let mut handlers = releases.iter().flat_map(|one| &one.handlers);
    handlers
        .any(|one| one.event == key.event_type && list.names.stored(&one.consumer) == key.consumer)
}

type Pairs<'a> = Vec<(&'a HandlerKey, &'static HandlerRegistration)>;

/// Each current handler that this program lacks, with each new handler of the same event. An ended handler is not new, so
/// a rollback has none.
fn replacements(list: &ConsumerList) -> Pairs<'_> {
    let is_new = |own| {
        !list
            .handlers
            .iter()
            .any(|one| is_handler(list, own, &one.key))
    };
    let mut pairs = Vec::new();
    for old in list.current().map(|one| &one.key) {
        let own = || HandlerRegistration::all().filter(|own| own.event_type == old.event_type);
        if old.event_type != TIMEOUT_EVENT && !own().any(|own| is_handler(list, own, old)) {
            pairs.extend(own().filter(|&own| is_new(own)).map(|new| (old, new)));
        }
    }
    pairs
}

fn changes(list: &ConsumerList, pairs: Pairs<'_>) -> Vec<Change> {
    let change = |(old, new): (&HandlerKey, &HandlerRegistration)| {
        let (event, old, new) = (
            &old.event_type,
            list.names.shown(&old.consumer),
            new.consumer,
        );
        let or_rename = match SagaRegistration::all().any(|saga| saga.name == new) {
            true => String::new(),
            false => format!(", or add `renamed_from = {old:?}`"),
        };
        Change {
            id: format!("consumer {old}"),
            text: format!(
                "the consumer `{new}` handles `{event}` in the place of `{old}`, whose keys it lacks, so events would take \
                 effect twice; write `consumer = {old:?}`{or_rename}"
            ),
        }
    };
    pairs.into_iter().map(change).collect()
}

//! Finds a consumer that has come from another service without its keys.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::broker::DatabaseBroker;
use crate::inbox::Handlers;
use crate::release::{Change, refuse};
use crate::service::{Service, store_read};
use crate::store::Error;

const CHECKING: &str = "searching for moved consumers";
const TIMEOUT: Duration = Duration::from_secs(5);

/// Refuses each new consumer whose name another service knows, if the broker reads that service's outbox. It must run
/// before the handlers are registered.
///
/// Other errors are ignored: that database may be down, and a reader needs no privilege on its list of consumers.
pub(crate) async fn check_moves(
    own: &Service,
    handlers: &Handlers,
    broker: &DatabaseBroker,
) -> Result<(), Error> {
    let mut changes = Vec::new();
    for other in broker.sources().iter().skip(1).map(|one| &one.service) {
        let check = async {
            let list = store_read!(own, CHECKING, consumer_list())?;
            let handlers = handlers.with_stored_names(&list)?;
            for stored in BTreeSet::from_iter(handlers.keys().into_iter().map(|key| key.consumer)) {
                if store_read!(own, CHECKING, is_unmoved(&stored))? {
                    let theirs = store_read!(other, CHECKING, consumer_list())?;
                    let consumer = handlers.names.shown(&stored);
                    let is_known = |name| theirs.knows(theirs.names.stored(name));
                    if is_known(consumer) || is_known(&stored) {
                        changes.push(moved(consumer, other.name()));
                    }
                }
            }
            Ok(())
        };
        let _ = other.in_time(TIMEOUT, CHECKING, check).await;
    }
    refuse(own, changes)
}

fn moved(consumer: &str, service: &str) -> Change {
    Change {
        id: format!("consumer {consumer} of {service}"),
        text: format!(
            "the service `{service}` has the keys of the new consumer `{consumer}`, so its stored events would take effect \
             again here; copy the keys with `outbox consumers move`"
        ),
    }
}

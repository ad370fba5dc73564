//! Finds a consumer that has come from another service without its keys.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::broker::DatabaseBroker;
use crate::inbox::Handlers;
use crate::service::{Service, store_read};

const CHECKING: &str = "searching for moved consumers";
const WARNING: &str = "the service of this outbox knows a consumer with the same name; if it has moved here, it \
                       repeats its effects, so stop this service and run `outbox consumers move`";
const TIMEOUT: Duration = Duration::from_secs(5);

/// Warns about each new consumer whose name another service knows, if the broker reads that service's outbox. It must
/// run before the handlers are registered.
///
/// Errors are ignored: the other database may be down, and a reader needs no privilege on its list of consumers.
pub(crate) async fn warn_about_moves(own: &Service, handlers: &Handlers, broker: &DatabaseBroker) {
    for other in broker.sources().iter().skip(1).map(|one| &one.service) {
        let check = async {
            let list = store_read!(own, CHECKING, consumer_list())?;
            let handlers = handlers.with_stored_names(&list)?;
            for stored in BTreeSet::from_iter(handlers.keys().into_iter().map(|key| key.consumer)) {
                if store_read!(own, CHECKING, is_unmoved(&stored))? {
                    let theirs = store_read!(other, CHECKING, consumer_list())?;
                    let (consumer, outbox) = (handlers.names.shown(&stored), other.name());
                    let is_known = |name| theirs.knows(theirs.names.stored(name));
                    if is_known(consumer) || is_known(&stored) {
                        tracing::warn!(consumer, outbox, "{WARNING}");
                    }
                }
            }
            Ok(())
        };
        let _ = other.in_time(TIMEOUT, CHECKING, check).await;
    }
}

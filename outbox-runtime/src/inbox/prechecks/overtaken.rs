//! Skips an event that is older than its handler, if the consumer has already handled a later event of the aggregate.
//!
//! A subscription repeats the events above the group's position, and a handler that was added later has no keys for
//! them. Usually that is harmless, because it gets all of them in order (`subscription/registration.rs`). But its
//! consumer can be ahead if it had handlers for other events before. The old event would then overwrite newer state.
//!
//! Skipping all events that are older than the handler would lose those that wait at a deployment. And the inbox does not
//! store aggregates. So one statement joins it with the outbox, which works only for a service that reads its own outbox
//! with `DatabaseBroker`. That statement reads many rows, so its result is used for a while. An outdated result can only
//! miss an event.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::sync::Mutex;
use tokio::time::Instant;
use tracing::warn;
use uuid::Uuid;

use crate::domain::Metadata;
use crate::inbox::context::Context;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::{ConsumerList, Error, UNTIL_KNOWN};

/// A result is used for this time, or for 20 times as long as its statement took if that is longer.
const MIN_USE: Duration = Duration::from_secs(1);

/// The handlers of this program that were added later than the first ones, by consumer and event type.
#[derive(Default)]
pub(crate) struct AddedHandlers(BTreeMap<(&'static str, &'static str), Added>);

struct Added {
    at: OffsetDateTime,
    /// The events to skip, and until when that result is used.
    overtaken: Mutex<(HashSet<Uuid>, Instant)>,
}

const fn key(handler: Handler) -> (&'static str, &'static str) {
    (
        handler.registration.consumer,
        handler.registration.event_type,
    )
}

impl AddedHandlers {
    pub(crate) fn new(context: &Context, list: &ConsumerList) -> Self {
        let starts = list.added_later();
        let added = context.handlers.all().map(key).filter_map(|key| {
            let (at, overtaken) = (
                *starts.get(&key)?,
                Mutex::new((HashSet::new(), Instant::now())),
            );
            Some((key, Added { at, overtaken }))
        });
        Self(added.collect())
    }

    /// Returns the handler's entry if the event is older than it. A republished event is late on purpose.
    fn added_after(&self, handler: Handler, event: &Metadata) -> Option<&Added> {
        let is_older = |added: &&Added| {
            event.occurred_at - added.at < UNTIL_KNOWN && event.republished_for().is_none()
        };
        self.0.get(&key(handler)).filter(is_older)
    }

    /// Whether the event needs [`is_overtaken`](Self::is_overtaken). Most events of a backlog don't, so they can take a
    /// fast path.
    pub(super) fn is_in_doubt(&self, handler: Handler, event: &Metadata) -> bool {
        self.added_after(handler, event).is_some_and(|added| {
            let last = added.overtaken.try_lock().ok();
            last.is_none_or(|last| {
                last.1 <= Instant::now() || last.0.contains(&event.message_id.as_uuid())
            })
        })
    }

    /// `reserved` has all messages whose keys the transaction may have inserted.
    pub(super) async fn is_overtaken(
        &self,
        context: &Context,
        transaction: &mut WriteTransaction,
        keyed: KeyedMessage<'_>,
        reserved: &[KeyedMessage<'_>],
    ) -> Result<bool, Error> {
        let (handler, event) = (keyed.handler, &keyed.message.metadata);
        let Some(added) = self.added_after(handler, event) else {
            return Ok(false);
        };
        let (mut last, start) = (added.overtaken.lock().await, Instant::now());
        if last.1 <= start {
            let (group, keys) = (
                &context.handlers.group,
                Vec::from_iter(reserved.iter().map(|one| one.key)),
            );
            let ids =
                context
                    .store()
                    .overtaken(transaction.connection(), group, key(handler), &keys);
            let ids = ids.await;
            // A statement that keeps timing out must not stop the consumer, so a slow failure is not repeated at once either.
            last.1 = Instant::now() + start.elapsed() * 20;
            last.0 = HashSet::from_iter(
                ids.map_err(Error::database("checking the order for a new handler"))?,
            );
            last.1 = last.1.max(Instant::now() + MIN_USE);
        }
        let is_overtaken = last.0.contains(&event.message_id.as_uuid());
        // Each one is logged, because nothing else tells an operator what to republish.
        if let Some(of) = event.aggregate.as_ref().filter(|_| is_overtaken) {
            warn!(
                consumer = handler.name,
                message_id = %event.message_id,
                event_type = event.event_type,
                aggregate_type = of.aggregate_type,
                aggregate_id = of.aggregate_id,
                "a new handler skips an event, because its consumer has already handled a later one of the aggregate; \
                 republish the event if it must be handled"
            );
        }
        Ok(is_overtaken)
    }
}

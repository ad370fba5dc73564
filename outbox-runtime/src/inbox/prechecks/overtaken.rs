//! Refuses an event that is older than its handler, if the consumer has already handled a later event of the aggregate. It
//! becomes a dead letter, because only an operator knows whether its effect is still right.
//!
//! A subscription repeats the events above the group's position, and a handler that was added later has no keys for
//! them. Usually that is harmless, because it gets all of them in order (`subscription/registration.rs`). But its
//! consumer can be ahead if it had handlers for other events before. The old event would then overwrite newer state.
//!
//! Refusing all events that are older than the handler would include those that wait at a deployment. And the inbox does not
//! store aggregates. So one statement joins it with the outbox, which works only for a service that reads its own outbox
//! with `DatabaseBroker`. That statement reads many rows, so its result is used for a while. An outdated result can only
//! miss an event.
//!
//! The events that `subscription/unannounced.rs` republishes can be overtaken too, with each broker. They are no longer above
//! the position, so each has its own statement.

use std::collections::{BTreeMap, HashSet};
use std::time::Duration;

use time::OffsetDateTime;
use tokio::sync::Mutex;
use tokio::time::Instant;
use uuid::Uuid;

use crate::domain::{Metadata, REPUBLISHED_MISSED};
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::handlers::Handler;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::{ConsumerList, Error, FailureCode, UNTIL_KNOWN};

const CHECKING: &str = "checking the order for a new handler";
const OVERTAKEN: &str = "the handler is new, and its consumer has already handled a later event of the aggregate; requeue \
                         this event if its effect is still right, or else discard it";
/// A result is used for this time, or for 20 times as long as its statement took if that is longer.
const MIN_USE: Duration = Duration::from_secs(1);

/// The handlers of this program that were added later than the first ones, by consumer and event type.
#[derive(Default)]
pub(crate) struct AddedHandlers(BTreeMap<(&'static str, &'static str), Added>);

struct Added {
    at: OffsetDateTime,
    /// The events to refuse, and until when that result is used.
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

    /// Fails if the message is overtaken. `reserved` has all messages whose keys the transaction may have inserted.
    pub(super) async fn check(
        &self,
        context: &Context,
        transaction: &mut WriteTransaction,
        keyed: KeyedMessage<'_>,
        reserved: &[KeyedMessage<'_>],
    ) -> Result<(), Failure> {
        let (handler, event) = (keyed.handler, &keyed.message.metadata);
        let is_overtaken = if keyed.may_be_late {
            false
        } else if event.headers.contains_key(REPUBLISHED_MISSED) {
            let (store, consumer) = (context.store(), handler.registration.consumer);
            let later = store.has_handled_later(transaction.connection(), consumer, event);
            Box::pin(later).await.map_err(Error::database(CHECKING))?
        } else {
            self.is_in_doubt(handler, event)
                && Box::pin(self.is_overtaken(context, transaction, keyed, reserved)).await?
        };
        match is_overtaken {
            true => Err(Failure::refused_as(FailureCode::Overtaken, OVERTAKEN)),
            false => Ok(()),
        }
    }

    async fn is_overtaken(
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
            last.0 = HashSet::from_iter(ids.map_err(Error::database(CHECKING))?);
            last.1 = last.1.max(Instant::now() + MIN_USE);
        }
        Ok(last.0.contains(&event.message_id.as_uuid()))
    }
}

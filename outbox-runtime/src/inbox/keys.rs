//! A message with its idempotency key, and the checks for a key that two different messages have.
//!
//! - **Reused keys** are built from an aggregate's sequence. After its database was restored, a producer uses sequences
//!   again for new events. But another system may also send the same event again with a new message id. Only an
//!   operator can tell, so the second message becomes a dead letter. After a requeue of that dead letter, it is handled
//!   under a key of its own. A requeue for another cause does not count.
//! - **Ambiguous keys** are a mistake: keys without a value, one key for two event types, and one for two days of a job.

use tracing::Level;
use uuid::Uuid;

use super::context::Context;
use super::failure::Failure;
use super::handlers::Handler;
use crate::domain::Message;
use crate::error::error_text;
use crate::service::WriteTransaction;
use crate::store::stored_texts::REUSED_KEY;
use crate::store::{Error, FailureCode, Reservation, Session, TakenMessage};
use crate::telemetry::spans::log_parent;

const CHECKING: &str = "checking an idempotency key";

/// A message with a handler, and its idempotency key for that handler.
#[derive(Clone, Copy)]
pub(super) struct KeyedMessage<'a> {
    pub(super) handler: Handler,
    pub(super) message: &'a Message,
    pub(super) key: &'a str,
    /// Whether it runs even after later events of its aggregate. See [`taken_from`](Self::taken_from).
    pub(super) may_be_late: bool,
}

impl<'a> KeyedMessage<'a> {
    pub(super) const fn new(handler: Handler, message: &'a Message, key: &'a str) -> Self {
        Self {
            handler,
            message,
            key,
            may_be_late: false,
        }
    }

    /// For a parked message. Outside of its aggregate's lane, later events pass it on purpose: it is a dead letter with
    /// `OnDead::Continue`, or waits for its number or its saga. And a call that has begun needs its handler.
    pub(super) fn taken_from(mut self, lane: &str, taken: &TakenMessage) -> Self {
        self.may_be_late = taken.call_id.is_some() || lane != taken.message.metadata.lane();
        self
    }

    /// Its inbox row. With a `lane`, the reservation also checks whether that lane is parked.
    pub(super) const fn reservation(self, lane: Option<&'a str>) -> Reservation<'a> {
        Reservation {
            consumer: self.handler.registration.consumer,
            idempotency_key: self.key,
            lane,
            metadata: &self.message.metadata,
            token: 0,
        }
    }

    /// The key for a message whose key is reused.
    pub(super) fn own_key(self) -> String {
        format!("{}:{}", self.key, self.message.metadata.message_id)
    }

    /// Whether the message only seems to be a duplicate.
    pub(super) async fn is_key_reused(
        self,
        context: &Context,
        transaction: &mut WriteTransaction,
    ) -> Result<bool, Error> {
        let reservation = self.reservation(None);
        if !self.handler.registration.key_has_sequence || reservation.metadata.aggregate.is_none() {
            return Ok(false);
        }
        let found = context
            .store()
            .is_key_reused(transaction.connection(), reservation);
        Box::pin(found).await.map_err(Error::database(CHECKING))
    }

    /// The key that another release has for the message: without the tenant, or without the id that a key without values
    /// gets.
    pub(super) fn former_key(self) -> Option<String> {
        let without_id = || self.handler.registration.key_without_id(self.key);
        self.key_without_tenant()
            .or_else(|| without_id().map(str::to_owned))
    }

    /// Returns `None` if the key has no tenant.
    fn key_without_tenant(self) -> Option<String> {
        let registration = self.handler.registration;
        let scope = registration
            .scope_of(self.message, Some(self.handler.tenants?))
            .ok()?;
        let has_values = registration.saga_key().is_some() || registration.template.is_some();
        (has_values && !scope.is_empty()).then(|| registration.plain_key_of(self.message).ok())?
    }

    /// Reports a duplicate whose key belongs to an event of another type, until the process ends, or of another tick.
    pub(super) async fn report_collision(
        self,
        context: &Context,
        transaction: &mut WriteTransaction,
    ) -> Result<(), Error> {
        if self.lacks_tick_day() {
            Box::pin(self.report_repeated_key(context, transaction.connection())).await?;
        }
        let (registration, consumer) = (self.handler.registration, self.handler.name);
        let can_collide = registration.template.is_some_and(|key| key.can_collide);
        if !can_collide
            || context
                .consumers()
                .event_types_of(registration.consumer)
                .len()
                < 2
        {
            return Ok(());
        }
        let event_type = registration.event_type;
        let keys = [self.key.to_owned()];
        let owner = owners(context, transaction, registration.consumer, &keys)
            .await?
            .pop();
        let Some((.., other)) = owner.filter(|(.., other)| other != event_type) else {
            return Ok(());
        };
        let reason = format!(
            "consumer {consumer} has dropped {event_type} as a duplicate of {}, because both have the same key; change \
             one key and republish the dropped events, or add `shared_key` to the handlers if you mean it",
            error_text::cause(&other, None)
        );
        // Each one has a line, because nothing else records which events to republish.
        let message_id = self.message.metadata.message_id;
        tracing::warn!(parent: log_parent(), consumer, %message_id, "dropped an event, because another type has its key");
        let part = format!("key of {consumer} for {event_type}");
        context.health.degrade(&part, reason);
        Ok(())
    }

    /// Whether the message follows from a tick, and one of another day can have its key.
    pub(super) fn lacks_tick_day(self) -> bool {
        let template = self.handler.registration.template;
        template.is_some_and(|key| !key.is_shared) && self.message.metadata.lacks_tick_day(self.key)
    }

    /// Warns about such a duplicate, unless it is a redelivery. The health stays, because a job may mean to repeat its
    /// events until one is handled.
    pub(super) async fn report_repeated_key(
        self,
        context: &Context,
        connection: &mut dyn Session,
    ) -> Result<(), Error> {
        let found = context
            .store()
            .is_key_reused(connection, self.reservation(None));
        if found.await.map_err(Error::database(CHECKING))? {
            let metadata = &self.message.metadata;
            let (event_type, message_id) = (&metadata.event_type, metadata.message_id);
            let text = format!(
                "consumer `{}` has dropped a new {event_type} of a recurring job, because an earlier event had its key; put \
                 the day into the event and the key, or add `shared_key` to the handler if you mean it (message {message_id})",
                self.handler.name
            );
            self.warn(context, "keys of jobs", text);
        }
        Ok(())
    }

    /// Each consumer has its own topic, because the log takes texts that differ in a name for one cause.
    pub(super) fn warn(self, context: &Context, subject: &str, text: String) {
        let topic = format!("{subject} in {}", self.handler.name);
        context.health.log(Level::WARN, &topic, text);
    }
}

/// The ids of those messages of one consumer that another release has handled under a former key. It needs at most one
/// statement.
pub(super) async fn handled_under_former_keys(
    context: &Context,
    transaction: &mut WriteTransaction,
    messages: &[KeyedMessage<'_>],
) -> Result<Vec<Uuid>, Error> {
    let (mut consumer, mut keys, mut ids) = ("", Vec::new(), Vec::new());
    for keyed in messages {
        consumer = keyed.handler.registration.consumer;
        if let Some(key) = keyed.former_key() {
            keys.push(key);
            ids.push(keyed.message.metadata.message_id.as_uuid());
        }
    }
    if keys.is_empty() {
        return Ok(Vec::new());
    }
    let owners = owners(context, transaction, consumer, &keys).await?;
    let pairs = keys.into_iter().zip(ids);
    let own = pairs.filter(|(key, id)| owners.iter().any(|one| one.0 == *key && one.1 == *id));
    Ok(own.map(|(_, id)| id).collect())
}

/// Those of the keys that are in the inbox, each with the id and the event type of its message.
async fn owners(
    context: &Context,
    transaction: &mut WriteTransaction,
    consumer: &str,
    keys: &[String],
) -> Result<Vec<(String, Uuid, String)>, Error> {
    let owners = context
        .store()
        .key_owners(transaction.connection(), consumer, keys);
    Box::pin(owners).await.map_err(Error::database(CHECKING))
}

/// The key under which a parked message is handled.
pub(super) async fn key_of_parked(
    context: &Context,
    transaction: &mut WriteTransaction,
    handler: Handler,
    taken: &TakenMessage,
) -> Result<String, Failure> {
    let key = handler.key(&taken.message)?;
    let keyed = KeyedMessage::new(handler, &taken.message, &key);
    match keyed.is_key_reused(context, transaction).await? {
        false => Ok(key),
        true if taken.may_reuse_key => Ok(keyed.own_key()),
        true => Err(reused_key()),
    }
}

/// The failure of a message whose key belongs to another one.
pub(super) fn reused_key() -> Failure {
    Failure::refused_as(
        FailureCode::ReusedKey,
        format!(
            "{REUSED_KEY}was handled under the same key, which is built from the sequence; if the \
         producer's database was restored, this is a new event: requeue it; if the producer has sent the same event \
         again, discard it"
        ),
    )
}

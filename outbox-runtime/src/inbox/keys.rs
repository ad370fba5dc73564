//! A message with its idempotency key, and the check whether a message under a known key is a duplicate.
//!
//! The same message is one, and so is an event with the same content. Another event would be lost if it were skipped, and
//! could repeat an effect if it ran. Only an operator can tell, so it becomes a dead letter. After a requeue of that dead
//! letter, it is handled under a key of its own. A requeue for another cause does not count.
//!
//! If the key is built from an aggregate's sequence, each other message counts as another event: after its database was
//! restored, a producer uses sequences again. The aggregate's later events wait behind that dead letter.

use tracing::Level;
use uuid::Uuid;

use super::context::Context;
use super::failure::Failure;
use super::handlers::Handler;
use crate::domain::{Content, Message};
use crate::error::error_text;
use crate::service::WriteTransaction;
use crate::store::stored_texts::REUSED_KEY;
use crate::store::{Error, FailureCode, KeyOwner, Reservation, TakenMessage};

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

    /// The fingerprint of its event. `None` if its key contains the message id.
    pub(super) fn content(self) -> Option<Content> {
        let template = self.handler.registration.template;
        template.map(|_| Content::of(self.message))
    }

    /// Its inbox row. With a `lane`, the reservation also checks whether that lane is parked.
    pub(super) fn reservation(
        self,
        lane: Option<&'a str>,
        content: Option<&'a Content>,
    ) -> Reservation<'a> {
        Reservation {
            consumer: self.handler.registration.consumer,
            idempotency_key: self.key,
            lane,
            metadata: &self.message.metadata,
            content: content.map(Content::as_str),
            token: 0,
        }
    }

    /// The key under which it runs if another event has its key.
    pub(super) fn own_key(self) -> String {
        match self.has_sequence() {
            true => format!("{}:{}", self.key, self.message.metadata.message_id),
            false => Content::of(self.message).own_key(self.key),
        }
    }

    /// Whether its key is built from the sequence of its aggregate.
    pub(super) fn has_sequence(self) -> bool {
        self.handler.registration.key_has_sequence && self.message.metadata.aggregate.is_some()
    }

    /// Returns a failure unless it is a duplicate of the message that has its key.
    pub(super) fn conflict_with(self, owner: &KeyOwner) -> Option<Failure> {
        if owner.message_id == self.message.metadata.message_id.as_uuid() {
            return None;
        }
        let content = self.handler.registration.deciding_content(self.message)?;
        if self.has_sequence() {
            return Some(reused_sequence(owner));
        }
        let is_other = !Content::are_equal(owner.content.as_ref(), Some(&content));
        is_other.then(|| self.other_event(owner))
    }

    pub(super) fn other_event(self, owner: &KeyOwner) -> Failure {
        let own = &self.message.metadata;
        let first = error_text::cause(&owner.event_type, &[], &[]);
        let reason = format!(
            "{REUSED_KEY}has the same key, but other content: {first} {} has it, and this is {} {}; requeue it if it \
             needs an effect of its own, or discard it; then change the handler's `key`, or add `shared_key` if only the \
             first event counts",
            owner.message_id, own.event_type, own.message_id
        );
        Failure::refused_as(FailureCode::ReusedKey, reason)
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
    let mut consumer = "";
    let mut keys = Vec::new();
    let mut ids = Vec::new();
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
    let own = pairs.filter(|(key, id)| {
        owners
            .iter()
            .any(|one| one.key == *key && one.message_id == *id)
    });
    Ok(own.map(|(_, id)| id).collect())
}

/// Returns the failure of the first message that only seems to be a duplicate. The messages have one consumer, and their keys
/// are in the inbox.
pub(super) async fn find_conflict(
    context: &Context,
    transaction: &mut WriteTransaction,
    mut messages: Vec<KeyedMessage<'_>>,
) -> Result<Option<Failure>, Error> {
    messages.retain(|keyed| !keyed.handler.registration.trusts_key());
    let Some(consumer) = messages
        .first()
        .map(|one| one.handler.registration.consumer)
    else {
        return Ok(None);
    };
    let keys = Vec::from_iter(messages.iter().map(|keyed| keyed.key.to_owned()));
    let owners = owners(context, transaction, consumer, &keys).await?;
    for keyed in messages {
        let owner = owners.iter().find(|owner| owner.key == keyed.key);
        let Some(failure) = owner.and_then(|owner| keyed.conflict_with(owner)) else {
            continue;
        };
        let key = keyed.own_key();
        let id = keyed.message.metadata.message_id.as_uuid();
        let found = context
            .store()
            .has_own_row(transaction.connection(), consumer, &key, id);
        if !Box::pin(found).await.map_err(Error::database(CHECKING))? {
            return Ok(Some(failure));
        }
    }
    Ok(None)
}

async fn owners(
    context: &Context,
    transaction: &mut WriteTransaction,
    consumer: &str,
    keys: &[String],
) -> Result<Vec<KeyOwner>, Error> {
    let owners = context
        .store()
        .key_owners(transaction.connection(), consumer, keys);
    Box::pin(owners).await.map_err(Error::database(CHECKING))
}

/// The key under which a parked message is handled.
pub(super) fn key_of_parked(handler: Handler, taken: &TakenMessage) -> Result<String, Failure> {
    let key = handler.key(&taken.message)?;
    Ok(match taken.may_reuse_key {
        true => KeyedMessage::new(handler, &taken.message, &key).own_key(),
        false => key,
    })
}

fn reused_sequence(owner: &KeyOwner) -> Failure {
    let reason = format!(
        "{REUSED_KEY}({}) has the same key, which is built from the sequence; if the producer's database was restored, \
         this is a new event: requeue it; if the producer has sent the same event again, discard it",
        owner.message_id
    );
    Failure::refused_as(FailureCode::ReusedSequence, reason)
}

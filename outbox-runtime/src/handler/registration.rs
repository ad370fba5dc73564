use std::any::Any;
use std::sync::LazyLock;
use std::time::Duration;

use futures_util::future::BoxFuture;

use super::call::CallRegistration;
use super::failure::HandlerError;
use super::state::{StateRequirement, States};
use crate::domain::{
    Content, DecodeError, EventDecoder, KeyScope, Message, Tenants, has_no_values,
};
use crate::error::error_text::Reason;
use crate::policy::retry::RetryRule;
use crate::store::trace::Trace;
use crate::store::{Backend, ConsumerList};
use crate::unit_of_work::UnitOfWork;

/// A handler in the program. `#[idempotent_handler]` registers it, and `App` finds it at startup.
#[derive(Debug, Clone)]
pub struct HandlerRegistration {
    /// The consumer's name.
    pub consumer: &'static str,
    /// The former names of the consumer.
    pub renamed_from: &'static [&'static str],
    /// Which past events the consumer gets when it is new; `None` for none.
    pub start: Option<Start>,
    /// The name of the event.
    pub event_type: &'static str,
    /// The oldest and the newest schema version that the handler accepts.
    pub versions: (u32, u32),
    /// The timeout of an attempt; `None` for no timeout.
    pub timeout: Option<Duration>,
    /// Whether the attribute has `timeout`.
    pub is_timeout_set: bool,
    /// The external call whose answer the handler needs.
    pub after: Option<&'static CallRegistration>,
    /// Fills the template of the idempotency key. The runtime calls it through `key_of`.
    pub key: fn(&Message) -> Result<String, HandlerError>,
    /// The template in the attribute. For a saga, the field of `correlate`; empty for another expression.
    pub key_text: &'static str,
    /// Whether the key contains the sequence of the message's aggregate.
    pub key_has_sequence: bool,
    /// The template of the key. `None` if the key contains the message's id, so that no other message can have it.
    pub template: Option<KeyTemplate>,
    /// Whether the attribute has `unique_across_tenants`.
    pub is_unique_across_tenants: bool,
    /// Whether a message without a tenant is refused, if the service has tenants.
    pub needs_tenant: bool,
    /// Whether the attribute has `grouped`.
    pub is_grouped: bool,
    /// Decodes a payload of a version, and drops the event.
    pub decode: fn(u32, &str) -> Result<(), DecodeError>,
    /// If the handler takes an enum that wraps events, those events. [`all`](Self::all) returns a handler for each.
    pub wrapped: &'static [EventDecoder],
    /// Returns the states that the handler needs.
    pub states: fn() -> Vec<StateRequirement>,
    /// A [`HandlerEntry`] for each database that the handler supports. Also its batch entries, the check of its
    /// messages, its failure event, and its [`RetryRule`].
    pub entries: &'static [&'static (dyn Any + Send + Sync)],
    /// The path of the function.
    pub function: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

/// The argument `start` of a handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Start {
    /// All events. The app does not start if retention has removed some.
    Beginning,
    /// The events that retention has left.
    Oldest,
}

/// The template of an idempotency key that several messages can have.
#[derive(Debug, Clone, Copy)]
pub struct KeyTemplate {
    /// The text in the attribute.
    pub text: &'static str,
    /// The key if no placeholder has a value, before it is shortened.
    pub without_values: &'static str,
    /// Whether events of other types can have the same key by mistake. They can't if the key contains the event's type
    /// or sequence, and it is no mistake with `shared_key`.
    pub can_collide: bool,
    /// Whether the attribute has `shared_key`.
    pub is_shared: bool,
}

impl HandlerRegistration {
    /// The idempotency key of a message, with its tenant. Fails if the message lacks a required one.
    pub(crate) fn key_of(
        &self,
        message: &Message,
        tenants: Option<&Tenants>,
    ) -> Result<String, HandlerError> {
        let scope = self.scope_of(message, tenants)?;
        match self.saga_key() {
            Some(key) if !scope.is_empty() => (key.0)(message, &scope),
            _ if self.template.is_some() => Ok(scope.apply(self.plain_key_of(message)?)),
            _ => self.plain_key_of(message),
        }
    }

    /// The key without a tenant. A key without any value identifies nothing, and all ticks of a schedule have the same
    /// payload. So those end in the message's id.
    pub(crate) fn plain_key_of(&self, message: &Message) -> Result<String, HandlerError> {
        let key = (self.key)(message)?;
        let is_tick = self.template.is_some() && message.metadata.planned_at().is_some();
        Ok(match is_tick || self.has_no_values(&key) {
            true => format!("{key}:{}", message.metadata.message_id),
            false => key,
        })
    }

    /// Whether each message under a known key is a duplicate: the key contains the message id, or is a `shared_key`.
    pub(crate) fn trusts_key(&self) -> bool {
        self.template.is_none_or(|key| key.is_shared)
    }

    /// The fingerprint to compare if another message has the same key.
    pub(crate) fn deciding_content(&self, message: &Message) -> Option<Content> {
        (!self.trusts_key()).then(|| Content::of(message))
    }

    /// The scope of the handler's key and stream for a message.
    pub(crate) fn scope_of(
        &self,
        message: &Message,
        tenants: Option<&Tenants>,
    ) -> Result<KeyScope, HandlerError> {
        let Some(tenants) = tenants else {
            return Ok(KeyScope::default());
        };
        let headers = &message.metadata.headers;
        // The check at startup misses a job whose schedule another program declares.
        let is_declared = message
            .metadata
            .schedule()
            .is_some_and(|name| !name.contains('/'));
        if self.needs_tenant && is_declared && tenants.named_in(headers).is_none() {
            return Err(HandlerError::permanent(Reason(self.refusal_of_ticks())));
        }
        let tenant = tenants.resolve(headers, self.needs_tenant);
        let tenant = tenant.map_err(|error| HandlerError::permanent(Reason(error.to_string())))?;
        Ok(tenants.scope(tenant.filter(|_| !self.is_unique_across_tenants)))
    }

    /// Why it can't handle the ticks of a declared schedule if it needs a tenant. The default tenant would be the only one
    /// that gets the job.
    pub(crate) fn refusal_of_ticks(&self) -> String {
        format!(
            "the ticks of a declared schedule have no tenant, but `{}` needs one; add `without_tenant` to it, and call \
             `raise_for_tenant` for each tenant",
            self.function
        )
    }

    pub(crate) fn saga_key(&self) -> Option<&'static SagaKey> {
        self.entries.iter().find_map(|entry| entry.downcast_ref())
    }

    /// The arguments for retries. Until its call is answered, those of the call come first.
    pub(crate) fn retry_rule(&self, needs_answer: bool) -> Option<RetryRule> {
        let of_call = self
            .after
            .filter(|_| needs_answer)
            .and_then(|call| call.retry);
        of_call.or_else(|| {
            self.entries
                .iter()
                .find_map(|entry| entry.downcast_ref().copied())
        })
    }

    /// Whether its message needs nothing but its key in the inbox, after its external call.
    pub(crate) fn is_empty(&self) -> bool {
        #[cfg(feature = "sequences")]
        if self.check().is_some() {
            return false;
        }
        self.entries.iter().any(|entry| entry.is::<EmptyHandler>())
    }

    /// Whether the attribute has `sequence`.
    /// Whether its attribute would accept `grouped`.
    #[cfg(feature = "fault-points")]
    pub(crate) fn could_be_grouped(&self) -> bool {
        self.after.is_none() && self.saga_key().is_none() && self.stream_text().is_none()
    }

    /// The template in the `of` of its sequence.
    pub(crate) fn stream_text(&self) -> Option<&'static str> {
        #[cfg(feature = "sequences")]
        return self.sequence().map(|rule| rule.text);
        #[cfg(not(feature = "sequences"))]
        None
    }

    /// If a key from [`key_of`](Self::key_of) has no values, returns it without the message's id.
    pub(crate) fn key_without_id<'a>(&self, key: &'a str) -> Option<&'a str> {
        let (filled, _) = key.rsplit_once(':')?;
        self.has_no_values(filled).then_some(filled)
    }

    fn has_no_values(&self, key: &str) -> bool {
        self.template
            .is_some_and(|template| has_no_values(key, template.without_values))
    }

    /// All handlers in the program. The function of an enum that wraps events is one handler for each of them.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        static OF_ENUMS: LazyLock<Vec<HandlerRegistration>> = LazyLock::new(|| {
            let registered = inventory::iter::<HandlerRegistration>.into_iter();
            let variants = registered.flat_map(HandlerRegistration::for_each_variant);
            Vec::from_iter(variants.filter(|one| !one.is_replaced()))
        });
        let registered = inventory::iter::<Self>.into_iter();
        registered
            .filter(|one| one.wrapped.is_empty())
            .chain(&*OF_ENUMS)
    }

    /// Whether a saga takes the event of this variant on its own too. That handler selects among the methods of both.
    fn is_replaced(&self) -> bool {
        let replaces = |other: &Self| {
            other.saga_key().is_some()
                && other.wrapped.is_empty()
                && (other.consumer, other.event_type) == (self.consumer, self.event_type)
                && other.versions == self.versions
        };
        self.saga_key().is_some() && inventory::iter::<Self>.into_iter().any(replaces)
    }

    fn for_each_variant(&self) -> impl Iterator<Item = Self> {
        self.wrapped.iter().map(|event| Self {
            event_type: event.name,
            versions: event.version_range(),
            decode: event.decode,
            ..self.clone()
        })
    }

    /// Whether the consumer with this stored name has a call with a rate limit, or a handler that is not linked.
    pub(crate) fn may_have_rate_limit(list: &ConsumerList, consumer: &str) -> bool {
        let name = list.names.shown(consumer);
        let linked = Vec::from_iter(Self::all().filter(|one| one.consumer == name));
        let is_linked = |event_type: &str| linked.iter().any(|one| one.event_type == event_type);
        let mut calls = linked.iter().filter_map(|one| one.after);
        let mut listed = list.current().filter(|one| one.key.consumer == consumer);
        calls.any(|call| call.spacing.is_some())
            || listed.any(|one| !is_linked(&one.key.event_type))
    }

    /// The handler's entry for the database `DB`, if it supports it.
    pub fn entry<DB: Backend>(&self) -> Option<&'static HandlerEntry<DB>> {
        self.entries
            .iter()
            .find_map(|entry| entry.downcast_ref::<HandlerEntry<DB>>())
    }

    /// Whether the handler accepts this schema version.
    pub fn accepts(&self, schema_version: u32) -> bool {
        (self.versions.0..=self.versions.1).contains(&schema_version)
    }
}

inventory::collect!(HandlerRegistration);

/// The entry of a saga's handler for its inbox key with a tenant, which is part of the saga's id.
pub(crate) struct SagaKey(pub(crate) fn(&Message, &KeyScope) -> Result<String, HandlerError>);

/// The entry of a handler that has no code, because it is the `handler(..)` of an external call.
#[derive(Debug)]
pub struct EmptyHandler;

/// Calls a handler on one database.
pub struct HandlerEntry<DB: Backend> {
    /// Decodes the event, gets the states and calls the function.
    pub call: for<'a> fn(HandlerCall<'a, DB>) -> BoxFuture<'a, Result<(), HandlerError>>,
}

/// The arguments of a call of a handler.
pub struct HandlerCall<'a, DB: Backend> {
    /// The message.
    pub message: &'a Message,
    /// The answer to the handler's external call as JSON.
    pub answer: Option<&'a str>,
    /// The lane from which the message was taken; `None` if it comes from the broker.
    pub parked_in: Option<&'a str>,
    /// The unit of work whose transaction contains the inbox row.
    pub unit_of_work: &'a mut UnitOfWork<'static, DB>,
    /// The application's states.
    pub states: &'a States,
}

/// An event type in the program. `#[domain_event]` registers it.
#[derive(Debug)]
pub struct EventRegistration {
    /// The event's name.
    pub name: &'static str,
    /// The event's version.
    pub version: u32,
    /// The template of its business key, or empty.
    pub key: &'static str,
    /// The names in Rust of the fields that a template can use.
    pub fields: &'static [&'static str],
    /// Finds the keys of its payload.
    pub trace: Trace,
    /// The path of the Rust type.
    pub rust_type: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

impl EventRegistration {
    /// All event types in the program.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }
}

inventory::collect!(EventRegistration);

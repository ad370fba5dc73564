use std::any::Any;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::invalid_value::InvalidValue;
use super::key::KeyError;
use super::round_trip::{CopyComparison, Loss};

/// A fact about the domain that other parts of the system can react to. `#[domain_event]` implements it.
///
/// The name and the version are part of the contract with consumers. Set the name with `name = "..."`, so
/// that it stays the same if you rename the Rust type.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// #[domain_event(version = 1, name = "order.paid", key = "{order_id}:paid")]
/// pub struct OrderPaid {
///     pub order_id: i64,
/// }
///
/// let event = OrderPaid { order_id: 7 };
/// assert_eq!(OrderPaid::NAME, "order.paid");
/// assert_eq!(event.business_key()?.as_deref(), Some("7:paid"));
/// assert_eq!(event.encode()?, r#"{"order_id":7}"#);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a domain event",
    label = "not a domain event",
    note = "instead of an enum with `#[domain_event(transparent)]`, name each event that it wraps",
    note = "if `{Self}` is a struct, add `#[domain_event(version = 1)]` to it"
)]
pub trait DomainEvent: Serialize + DeserializeOwned + Send + Sync + 'static {
    /// The event's name in messages, such as `"order.placed"`.
    const NAME: &'static str;

    /// The schema version of this type, from 1.
    const VERSION: u32;

    /// The oldest schema version that this type can decode, from 1 to [`VERSION`](Self::VERSION).
    ///
    /// Default: only its own version. With `upcast_from`, it also decodes older ones.
    const OLDEST_VERSION: u32 = Self::VERSION;

    /// The parts of the key's template before, between and after its placeholders. Empty without a template.
    #[doc(hidden)]
    const KEY_LITERALS: &'static [&'static str] = &[];

    /// Whether it has `serde = custom`. Its `Deserialize` can then be a stub, unless the program handles the event.
    #[doc(hidden)]
    const __HAS_CUSTOM_SERDE: bool = false;

    /// The business key: an event with the same key can't be stored twice. Default: none.
    ///
    /// # Errors
    /// [`KeyError`] if the `Display` of a field fails.
    fn business_key(&self) -> Result<Option<String>, KeyError> {
        Ok(None)
    }

    /// Serializes the event as JSON.
    ///
    /// # Errors
    /// [`EncodeError`] if serde can't serialize it, for example a map whose keys are not strings.
    fn encode(&self) -> Result<String, EncodeError> {
        match serde_json::to_string(self) {
            Ok(json) => Ok(json),
            Err(source) => Err(EncodeError {
                event_type: Self::NAME,
                schema_version: Self::VERSION,
                source,
            }),
        }
    }

    /// Deserializes a payload of the given schema version, and upcasts an older one.
    ///
    /// # Errors
    /// [`DecodeError::UnreadableVersion`] for a version outside
    /// [`OLDEST_VERSION`](Self::OLDEST_VERSION)`..=`[`VERSION`](Self::VERSION),
    /// [`DecodeError::Payload`] if the payload does not match its version.
    fn decode(schema_version: u32, payload: &str) -> Result<Self, DecodeError> {
        if schema_version != Self::VERSION {
            return Err(DecodeError::unreadable::<Self>(schema_version));
        }
        DecodeError::read_json::<Self>(payload)
    }

    /// Compares each field with that of the deserialized copy.
    #[doc(hidden)]
    fn __compare(&self, _copy: &Self) -> CopyComparison {
        CopyComparison::Unknown
    }

    /// The type that `upcast_from` names.
    #[cfg(feature = "event-versions")]
    #[doc(hidden)]
    fn __older() -> Option<super::EventVersion> {
        None
    }

    /// The result of `__older` in the next version. As a method, it adds no error for a type that is not an event.
    #[cfg(feature = "event-versions")]
    #[doc(hidden)]
    fn __version(schema: Option<super::Describe>) -> Option<super::EventVersion> {
        Some(super::EventVersion::of::<Self>(schema))
    }
}

/// An event can't be serialized.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use std::collections::HashMap;
///
/// #[domain_event(version = 1)]
/// pub struct StockCounted {
///     pub by_aisle_and_shelf: HashMap<(u8, u8), u32>,
/// }
///
/// let event = StockCounted { by_aisle_and_shelf: HashMap::from([((1, 2), 30)]) };
/// assert!(event.encode().is_err()); // the keys of a JSON object are strings
/// ```
#[derive(Debug, thiserror::Error)]
#[error(
    "{event_type} v{schema_version} can't be serialized as JSON; check the `Serialize` of its fields"
)]
pub struct EncodeError {
    /// The event's name.
    pub event_type: &'static str,
    /// The event's version.
    pub schema_version: u32,
    /// The error of serde.
    #[source]
    pub source: serde_json::Error,
}

/// A payload can't be deserialized.
///
/// ```
/// # use outbox_runtime::prelude::*;
/// use outbox_runtime::DecodeError;
///
/// #[domain_event(version = 1)]
/// pub struct OrderPaid {
///     pub order_id: i64,
/// }
///
/// let unknown_version = OrderPaid::decode(2, r#"{"order_id":7}"#);
/// assert!(matches!(unknown_version, Err(DecodeError::UnreadableVersion { .. })));
/// let wrong_payload = OrderPaid::decode(1, "{}");
/// assert!(matches!(wrong_payload, Err(DecodeError::Payload { .. })));
/// ```
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum DecodeError {
    /// The event's type can't decode this schema version.
    #[error(
        "unsupported version {event_type} v{schema_version}; this program supports v{oldest} to v{newest}; \
         deploy a newer release, or add the older type with `upcast_from`"
    )]
    UnreadableVersion {
        /// The event's name.
        event_type: &'static str,
        /// The version of the payload.
        schema_version: u32,
        /// The oldest supported version.
        oldest: u32,
        /// The newest supported version.
        newest: u32,
    },
    /// The payload does not match its schema version.
    #[error(
        "the payload of {event_type} v{schema_version} can't be deserialized: {source}; compare the \
         producer's schema with this program's type"
    )]
    Payload {
        /// The event's name.
        event_type: &'static str,
        /// The event's version.
        schema_version: u32,
        /// The invalid field and the reason.
        source: InvalidValue,
    },
    /// No variant of an enum with `#[domain_event(transparent)]` wraps this event.
    #[error(
        "the enum `{enum_name}` has no variant for the event {event_type}; add one, or decode another type"
    )]
    NoVariant {
        /// The enum's name.
        enum_name: &'static str,
        /// The event's name.
        event_type: String,
    },
}

impl DecodeError {
    /// The error for a version that `E` can't decode.
    pub fn unreadable<E: DomainEvent>(schema_version: u32) -> Self {
        Self::UnreadableVersion {
            event_type: E::NAME,
            schema_version,
            oldest: E::OLDEST_VERSION,
            newest: E::VERSION,
        }
    }

    /// Deserializes the JSON of `E`'s own version.
    ///
    /// # Errors
    /// [`DecodeError::Payload`] with the field and the reason. It never contains a value.
    pub fn read_json<E: DomainEvent>(payload: &str) -> Result<E, Self> {
        match InvalidValue::read_json(payload) {
            Ok(event) => Ok(event),
            Err(source) => Err(Self::Payload {
                event_type: E::NAME,
                schema_version: E::VERSION,
                source,
            }),
        }
    }

    fn into_reason(self) -> String {
        match self {
            Self::Payload { source, .. } => source.to_string(),
            error => error.to_string(),
        }
    }
}

/// A [`DomainEvent`] as a trait object. An [`AggregateRoot`](super::AggregateRoot) stores raised events
/// as this type.
pub trait AnyEvent: Send + Sync {
    /// The event's name.
    fn event_type(&self) -> &'static str;
    /// The event's version.
    fn schema_version(&self) -> u32;
    /// The event's business key, if it has one.
    ///
    /// # Errors
    /// [`KeyError`] if the `Display` of a field fails.
    fn business_key(&self) -> Result<Option<String>, KeyError>;
    /// Serializes the event as JSON.
    ///
    /// # Errors
    /// [`EncodeError`] if serde can't serialize it.
    fn encode(&self) -> Result<String, EncodeError>;
    /// Checks the event and its payload. `is_handled` returns whether this program reads it.
    #[doc(hidden)]
    fn find_loss(&self, _payload: &str, _is_handled: &dyn Fn() -> bool) -> Option<Loss> {
        None
    }
    /// The event as `Any`, for a downcast.
    fn as_any(&self) -> &dyn Any;
}

impl<E: DomainEvent> AnyEvent for E {
    fn event_type(&self) -> &'static str {
        E::NAME
    }

    fn schema_version(&self) -> u32 {
        E::VERSION
    }

    fn business_key(&self) -> Result<Option<String>, KeyError> {
        DomainEvent::business_key(self)
    }

    fn encode(&self) -> Result<String, EncodeError> {
        DomainEvent::encode(self)
    }

    fn find_loss(&self, payload: &str, is_handled: &dyn Fn() -> bool) -> Option<Loss> {
        if E::__HAS_CUSTOM_SERDE && !is_handled() {
            return Loss::find_in_numbers(self, payload);
        }
        let read = |payload: &str| E::decode(E::VERSION, payload).map_err(DecodeError::into_reason);
        // Other services can read deeper JSON, up to the limit of `EventLimits`.
        Loss::find(self, payload, read, &E::__compare)
            .filter(|loss| !matches!(loss, Loss::TooDeep(_)) || is_handled())
    }

    fn as_any(&self) -> &dyn Any {
        self
    }
}

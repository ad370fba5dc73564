use std::ops::RangeInclusive;
use std::panic::catch_unwind;

use outbox_runtime::{DecodeError, DomainEvent};
use serde_json::Value;

use crate::schema::Schemas;

/// An event type that the test names, without its Rust type.
#[derive(Debug)]
pub(crate) struct EventType {
    pub(crate) name: &'static str,
    pub(crate) version: u32,
    /// The versions that it decodes.
    pub(crate) versions: RangeInclusive<u32>,
    pub(crate) schemas: Option<Schemas>,
    /// The payloads that the test gives. Empty unless the service publishes it.
    pub(crate) samples: Vec<Value>,
    pub(crate) is_handled: bool,
    round_trip: fn(u32, &str) -> Result<Value, String>,
}

impl EventType {
    pub(crate) fn of<E: DomainEvent>() -> Self {
        Self {
            name: E::NAME,
            version: E::VERSION,
            versions: E::OLDEST_VERSION..=E::VERSION,
            schemas: None,
            samples: Vec::new(),
            is_handled: false,
            round_trip: |version, payload| match E::decode(version, payload) {
                Ok(event) => encode(&event),
                Err(DecodeError::Payload { source, .. }) => Err(source.to_string()),
                Err(error) => Err(error.to_string()),
            },
        }
    }

    pub(crate) const fn id(&self) -> (&'static str, u32) {
        (self.name, self.version)
    }

    pub(crate) const fn is_published(&self) -> bool {
        !self.samples.is_empty()
    }

    /// Decodes a payload of a version, and encodes the event.
    pub(crate) fn round_trip(&self, version: u32, payload: &Value) -> Result<Value, String> {
        let (round_trip, payload) = (self.round_trip, payload.to_string());
        catch_unwind(|| round_trip(version, &payload))
            .unwrap_or_else(|_| Err("decoding or upcasting panicked".to_owned()))
    }
}

pub(crate) fn encode<E: DomainEvent>(event: &E) -> Result<Value, String> {
    let text = event
        .encode()
        .map_err(|error| format!("{error}: {}", error.source))?;
    serde_json::from_str(&text).map_err(|error| format!("{} writes invalid JSON: {error}", E::NAME))
}

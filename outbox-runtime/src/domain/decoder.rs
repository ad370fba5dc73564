use std::ops::RangeInclusive;

use super::event::{DecodeError, DomainEvent};

/// Decodes the payloads of an event type. With the feature `contracts`, `#[domain_event]` registers it.
#[derive(Debug)]
pub struct EventDecoder {
    /// The event's name.
    pub name: &'static str,
    /// The versions that it decodes. The last one is that of the type.
    pub versions: RangeInclusive<u32>,
    /// Decodes a payload of a version, and drops the event.
    pub decode: fn(u32, &str) -> Result<(), DecodeError>,
}

impl EventDecoder {
    /// The decoder of `E`.
    pub const fn of<E: DomainEvent>() -> Self {
        Self {
            name: E::NAME,
            versions: E::OLDEST_VERSION..=E::VERSION,
            decode: |version, payload| E::decode(version, payload).map(drop),
        }
    }

    /// The oldest and the newest version.
    pub const fn version_range(&self) -> (u32, u32) {
        (*self.versions.start(), *self.versions.end())
    }

    /// The decoders of all event types in the program.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }
}

inventory::collect!(EventDecoder);

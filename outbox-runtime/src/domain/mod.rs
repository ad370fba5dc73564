//! The types of the domain: events, aggregates, envelopes and keys. They do no I/O and read no clock.

mod aggregate;
mod chain;
mod content;
mod context;
mod decoder;
mod envelope;
mod event;
mod event_set;
#[cfg(feature = "event-versions")]
mod event_version;
mod forward;
mod headers;
mod invalid_value;
mod key;
mod key_lookup;
mod republished;
mod round_trip;
mod shard;
mod skipped;
mod tenants;
mod tick;
mod trace;
mod unadded;

pub(crate) use aggregate::CommitFlag;
pub use aggregate::{Aggregate, AggregateRoot, Raises};
pub(crate) use chain::{CHAIN_HEADER, Chain};
pub(crate) use content::Content;
pub use context::{ContextError, MessageContext};
pub(crate) use context::{check_correlation_id, check_header};
pub use decoder::EventDecoder;
pub use envelope::{AggregateRef, Envelope, Message, MessageId, Metadata};
pub use event::{AnyEvent, DecodeError, DomainEvent, EncodeError};
pub use event_set::EventSet;
#[cfg(feature = "event-versions")]
pub use event_version::{Describe, EventVersion, SchemaOf};
pub use forward::ForwardError;
pub(crate) use forward::{HandledMessage, SOURCE_TIME_HEADER};
pub(crate) use headers::{PropagatedHeaders, REPLAY_HEADER, is_reserved_header};
pub use invalid_value::InvalidValue;
pub(crate) use key::has_no_values;
pub use key::{KeyError, KeyWriter, write_composite_id};
pub(crate) use key_lookup::KeyLookup;
pub(crate) use republished::{
    REPEATED_EFFECTS, REPUBLISH_RUN, REPUBLISHED_FOR, REPUBLISHED_GROUP, REPUBLISHED_MISSED,
};
pub use round_trip::CopyComparison;
pub(crate) use round_trip::{Equality, Loss};
pub(crate) use shard::fnv1a;
#[cfg(feature = "cloud-events")]
pub(crate) use shard::part_of;
pub use shard::shard_of;
pub(crate) use shard::{SHARDS, Shard};
pub use skipped::Skipped;
pub(crate) use tenants::{Isolation, KeyScope, Settings};
pub use tenants::{KeyedEvent, Tenants};
pub(crate) use tick::{SCHEDULE_HEADER, SCHEDULE_TYPE, TICK_DAY_HEADER, tick_id};
pub(crate) use trace::TraceContext;
pub(crate) use unadded::{FirstEvent, Stamp, Unadded};

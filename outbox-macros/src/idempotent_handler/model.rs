//! The data from which the code around a handler is generated.

use std::ops::RangeInclusive;
use std::time::Duration;

use proc_macro2::TokenStream;
use syn::{Generics, Ident, LitStr, Path, Type};

use crate::retry::Retry;
use crate::template::Template;

use super::attr::Start;
use super::check::Check;
use super::failure_event::FailureEvent;

/// A valid handler.
pub(super) struct Handler {
    pub(super) ident: Ident,
    pub(super) consumer: String,
    pub(super) renamed_from: Vec<LitStr>,
    pub(super) start: Option<Start>,
    pub(super) literal: LitStr,
    pub(super) template: Template,
    /// Whether the attribute has `shared_key`.
    pub(super) is_key_shared: bool,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) is_unique_across_tenants: bool,
    pub(super) needs_tenant: bool,
    pub(super) is_grouped: bool,
    /// Whether it is the `handler(..)` of an external call.
    pub(super) is_empty: bool,
    pub(super) versions: Option<(RangeInclusive<u32>, TokenStream)>,
    /// `None` for no timeout.
    pub(super) timeout: Option<Duration>,
    pub(super) is_timeout_set: bool,
    pub(super) retry: Option<Retry>,
    /// The external call.
    pub(super) after: Option<Path>,
    pub(super) failure_event: Option<FailureEvent>,
    /// The arguments `sequence` and `expires_after`.
    pub(super) check: Option<Check>,
    pub(super) signature: Signature,
}

/// The types in a handler's signature.
pub(super) struct Signature {
    /// The type inside `Envelope<...>`.
    pub(super) event: Type,
    /// Whether the first argument is a reference to the event, without its envelope.
    pub(super) takes_reference: bool,
    /// Whether the first argument is a slice of envelopes.
    pub(super) takes_batch: bool,
    pub(super) database: Database,
    /// The type inside `Answer<...>`.
    pub(super) answer: Option<Type>,
    /// The types inside `State<...>`, in the order of the arguments.
    pub(super) states: Vec<Type>,
    /// The return type.
    pub(super) output: Type,
}

/// The database of a handler's unit of work.
pub(super) enum Database {
    Concrete(Box<Type>),
    /// The function's type parameter, with the bounds.
    Generic(Ident, Box<Generics>),
}

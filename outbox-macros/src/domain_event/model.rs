//! The data from which the code of an event is generated.

use proc_macro2::TokenStream;
use syn::{Ident, LitStr, Type};

use crate::template::Template;

/// A valid event.
pub(super) struct Event {
    pub(super) ident: Ident,
    pub(super) name: String,
    pub(super) version: u32,
    pub(super) key: Option<EventKey>,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    /// The fields that every variant has.
    pub(super) fields: Vec<String>,
    pub(super) is_unique_across_tenants: bool,
    pub(super) is_standalone: bool,
    pub(super) has_custom_serde: bool,
    pub(super) upcast_from: Option<Type>,
}

/// A business key.
pub(super) struct EventKey {
    pub(super) literal: LitStr,
    pub(super) template: Template,
    /// The patterns to match: the struct, or each variant of an enum.
    pub(super) patterns: Vec<TokenStream>,
}

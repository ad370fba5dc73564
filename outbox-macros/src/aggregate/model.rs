//! The data from which the code of an aggregate is generated.

use syn::{Ident, Type, Visibility};

use crate::item::{ChildField, Column, IdSource};

use super::unique::UniqueKey;

/// A valid aggregate.
pub(super) struct Aggregate {
    pub(super) ident: Ident,
    pub(super) type_name: String,
    pub(super) events: Vec<Type>,
    pub(super) requires_event: bool,
    pub(super) is_without_tenant: bool,
    pub(super) is_unordered: bool,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) id: Column,
    pub(super) root: Ident,
    /// With `stored_copy`, all fields except the root.
    pub(super) copied: Option<Vec<Ident>>,
    /// `None` if the user's `CustomPersistence` stores it.
    pub(super) mapping: Option<Mapping>,
}

/// How the aggregate is stored in its tables.
pub(super) struct Mapping {
    pub(super) table: String,
    pub(super) rename_all: String,
    /// The value of `column` on the root.
    pub(super) version_column: Option<String>,
    pub(super) id_source: IdSource,
    pub(super) archive: Option<String>,
    pub(super) keys: Vec<UniqueKey>,
    /// That of the struct, for the functions of the keys.
    pub(super) visibility: Visibility,
    /// All columns except id and version: the written ones, and then the read-only ones.
    pub(super) others: Vec<Column>,
    pub(super) children: Vec<ChildField>,
    /// Fields that are not stored.
    pub(super) skipped: Vec<(Ident, Type)>,
}

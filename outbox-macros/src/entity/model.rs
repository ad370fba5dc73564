//! The data from which the code of an entity is generated.

use syn::{Ident, Type};

use crate::item::{ChildField, Column, IdSource};

/// A valid entity.
pub(super) struct Entity {
    pub(super) ident: Ident,
    pub(super) id: Column,
    pub(super) id_source: IdSource,
    /// The written columns, and then the read-only ones.
    pub(super) others: Vec<Column>,
    pub(super) children: Vec<ChildField>,
    /// Fields that are not stored.
    pub(super) skipped: Vec<(Ident, Type)>,
}

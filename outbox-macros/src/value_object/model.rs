//! The data from which the code of a value object is generated.

use syn::Ident;

use crate::item::Column;

/// A valid value object.
pub(super) struct ValueObject {
    pub(super) ident: Ident,
    /// Whether it is a composite id.
    pub(super) is_id: bool,
    pub(super) columns: Vec<Column>,
}

//! The data from which the code of a value object is generated.

use syn::{ExprPath, Ident, Type};

use crate::item::Column;

use super::variants::Variant;

/// A valid value object.
pub(super) struct ValueObject {
    pub(super) ident: Ident,
    pub(super) kind: Kind,
    /// The type in which an enum stores its discriminant instead of a label.
    pub(super) integer: Option<Ident>,
    /// The function in `check`.
    pub(super) check: Option<ExprPath>,
    /// For an enum, the first field for each column.
    pub(super) columns: Vec<Column>,
}

pub(super) enum Kind {
    Struct {
        is_id: bool,
        rename_all: String,
    },
    Newtype,
    /// A newtype with this type in `stored_as`. Its column has the type of the newtype itself.
    Converted(Box<Type>),
    Enum(Vec<Variant>),
}

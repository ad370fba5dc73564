use sqlx::error::BoxDynError;

use super::names::{ColumnNames, ColumnRole};
use super::output::Output;
use crate::store::{ColumnTypes, Row as _, Values};

/// A value object that is stored in columns of its aggregate's table, or in a table of children.
///
/// `#[value_object]` implements it. `Option` of a value object is one too: all its columns are `NULL` for `None`.
///
/// The attribute [`value_object`](macro@crate::value_object) has an example.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a value object",
    label = "not a value object",
    note = "add `#[value_object]` to the struct, or replace `embed` by `json`; a list or an entity needs `children = \"...\"` instead"
)]
pub trait ValueObject: Sized {
    /// The names of the columns, without the prefix of the aggregate's field, and without those of nested value objects.
    const COLUMNS: &'static [&'static str];

    /// Whether some column is never `NULL`.
    #[doc(hidden)]
    const HAS_REQUIRED: bool = true;

    /// Whether `Some` could be loaded as `None`.
    #[doc(hidden)]
    const IS_AMBIGUOUS: bool = false;

    /// Whether a column is named after the field that embeds it.
    #[doc(hidden)]
    const __HAS_OWN_COLUMN: bool = false;

    /// Adds all columns, in the order of the fields.
    #[doc(hidden)]
    fn add_columns(names: &mut ColumnNames, role: ColumnRole, prefix: &str) {
        for column in Self::COLUMNS {
            names.add(role, prefix, column);
        }
    }
}

/// Writes and reads a value object on one database. `#[value_object]` implements it.
///
/// [`ValueObject`] is not a supertrait, so that rustc reports a missing `#[value_object]` once.
pub trait ValueObjectRow<DB: Values>: Sized {
    /// The number of columns.
    const COLUMN_COUNT: usize;

    /// Whether the database stores each field.
    #[doc(hidden)]
    const __IS_STORABLE: bool = true;

    /// Binds the values of the columns. Implement this or [`write`](Self::write).
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn bind(&self, arguments: &mut DB::Arguments) -> Result<(), BoxDynError> {
        self.write(&mut Output::Arguments(arguments))
    }

    /// Adds the values of the columns, in the order of the fields.
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn write(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        match output.all_arguments(Self::COLUMN_COUNT) {
            Some(arguments) => self.bind(arguments),
            None => Err("an optional value object or a child needs `#[value_object]`".into()),
        }
    }

    /// Reads the columns from index `first` on.
    ///
    /// # Errors
    /// The error of a field's `Decode`.
    fn read(row: &DB::Row, first: usize) -> Result<Self, sqlx::Error>;

    /// Adds the types of the columns, in the order of the fields.
    fn column_types(types: &mut ColumnTypes<DB>);
}

/// A value object that can be an id. `#[value_object(id)]` implements it.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a composite id",
    label = "not a composite id",
    note = "write `#[value_object(id)]` on the struct, or remove `embed` from an id of one column"
)]
pub trait CompositeId {
    /// The number of its columns.
    const PARTS: usize;
}

/// The field of a composite id whose name has the hash `NAME`. A unique key can refer to it.
#[diagnostic::on_unimplemented(
    message = "the id `{Self}` has no field with this name",
    label = "unknown field",
    note = "write the name of one of its fields"
)]
pub trait IdPart<const NAME: u64> {
    /// The field's type.
    type Value;
    /// The index of the field.
    const INDEX: usize;
}

#[diagnostic::do_not_recommend]
impl<V: ValueObject> ValueObject for Option<V> {
    const COLUMNS: &'static [&'static str] = V::COLUMNS;
    const HAS_REQUIRED: bool = false;
    const IS_AMBIGUOUS: bool = !V::HAS_REQUIRED;
    const __HAS_OWN_COLUMN: bool = V::__HAS_OWN_COLUMN;

    fn add_columns(names: &mut ColumnNames, role: ColumnRole, prefix: &str) {
        names.with_nulls(|names| V::add_columns(names, role, prefix));
    }
}

impl<DB: Values, V: ValueObjectRow<DB>> ValueObjectRow<DB> for Option<V> {
    const COLUMN_COUNT: usize = V::COLUMN_COUNT;
    const __IS_STORABLE: bool = V::__IS_STORABLE;

    fn write(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        if let Some(value) = self {
            return value.write(output);
        }
        output.add_absent(0, V::column_types)
    }

    fn read(row: &DB::Row, first: usize) -> Result<Self, sqlx::Error> {
        if (first..first + V::COLUMN_COUNT).all(|column| row.is_null(column).unwrap_or(false)) {
            return Ok(None);
        }
        V::read(row, first).map(Some)
    }

    fn column_types(types: &mut ColumnTypes<DB>) {
        V::column_types(types);
    }
}

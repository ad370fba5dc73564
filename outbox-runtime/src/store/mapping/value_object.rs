use sqlx::error::BoxDynError;
use sqlx::{Column as _, Row as _};

use super::names::{ColumnNames, ColumnRole};
use super::output::Output;
use crate::error::error_text::Reason;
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
        match output {
            Output::Arguments(arguments) | Output::Compared(arguments) => self.bind(arguments),
            _ => Err("an optional value object or a child needs `#[value_object]`".into()),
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
        require_values(V::read(row, first)?, row, first).map(Some)
    }

    fn column_types(types: &mut ColumnTypes<DB>) {
        V::column_types(types);
    }
}

/// Returns a value object that was read from the columns from index `first` on.
///
/// # Errors
/// If a required field was decoded from `NULL`.
pub fn require_values<DB: Values, V: ValueObjectRow<DB>>(
    value: V,
    row: &DB::Row,
    first: usize,
) -> Result<V, sqlx::Error> {
    let is_null = |column: usize| row.is_null(column).unwrap_or(false);
    let columns = first..first + V::COLUMN_COUNT;
    if !DB::DECODES_NULL || !columns.clone().any(is_null) {
        return Ok(value);
    }
    // A field is optional if the value that it has got from `NULL` is written as `NULL`.
    let mut written = Vec::new();
    let _ = value.write(&mut Output::Nulls(&mut written));
    match columns
        .zip(written)
        .find(|(column, stays_null)| !stays_null && is_null(*column))
    {
        Some((column, _)) => Err(incomplete::<DB>(row, column)),
        None => Ok(value),
    }
}

fn incomplete<DB: Values>(row: &DB::Row, column: usize) -> sqlx::Error {
    let name = row.columns().get(column).map(|column| column.name());
    let reason = "unexpected NULL, although other columns of its value object have values";
    sqlx::Error::ColumnDecode {
        index: name.unwrap_or("?").to_owned(),
        source: Reason(reason.to_owned()).into(),
    }
}

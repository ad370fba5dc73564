use sqlx::error::BoxDynError;

use super::{ColumnTypes, Dialect, Values};

/// The table and columns of an aggregate. `#[aggregate]` generates it.
///
/// Identifiers are quoted in SQL, so they keep their case and can be reserved words.
#[derive(Debug)]
pub struct TableMapping {
    /// The schema, if the table's name contains one.
    pub schema: Option<String>,
    /// The table's name without the schema.
    pub table: String,
    /// The id column.
    pub id: String,
    /// The version column.
    pub version: String,
    /// All columns except id and version, in the order of the fields.
    pub others: Vec<String>,
}

impl TableMapping {
    /// Creates the mapping of a table, such as `"orders"` or `"shop.orders"`, with its id and version
    /// columns.
    pub fn new(table: &str, id: &str, version: &str) -> Self {
        let (schema, table) = match table.split_once('.') {
            Some((schema, table)) => (Some(schema.to_owned()), table.to_owned()),
            None => (None, table.to_owned()),
        };
        Self {
            schema,
            table,
            id: id.to_owned(),
            version: version.to_owned(),
            others: Vec::new(),
        }
    }

    /// Adds a column.
    #[must_use]
    pub fn column(mut self, name: &str) -> Self {
        self.others.push(name.to_owned());
        self
    }

    /// Adds the columns of an embedded value object.
    #[must_use]
    pub fn embedded<V: ValueObject>(mut self, prefix: &str) -> Self {
        self.others
            .extend(V::COLUMNS.iter().map(|column| format!("{prefix}{column}")));
        self
    }

    /// All columns: id, version and the others.
    pub fn columns(&self) -> impl Iterator<Item = &str> {
        [&self.id, &self.version]
            .into_iter()
            .chain(&self.others)
            .map(String::as_str)
    }

    /// All columns in the order in which they are loaded: id, others, version.
    pub(crate) fn loaded_names(&self) -> impl Iterator<Item = &str> {
        [&self.id]
            .into_iter()
            .chain(&self.others)
            .chain([&self.version])
            .map(String::as_str)
    }

    /// The loaded columns as SQL.
    pub(crate) fn loaded<DB: Dialect>(&self) -> String {
        let columns: Vec<_> = self.loaded_names().map(DB::quote_name).collect();
        columns.join(", ")
    }

    /// The table as SQL, quoted and with its schema.
    pub(crate) fn quoted_table<DB: Dialect>(&self) -> String {
        match &self.schema {
            Some(schema) => format!("{}.{}", DB::quote_name(schema), DB::quote_name(&self.table)),
            None => DB::quote_name(&self.table),
        }
    }
}

/// A value object that is stored in columns of its aggregate's table.
///
/// `#[value_object]` implements it.
///
/// The attribute [`value_object`](macro@crate::value_object) has an example.
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not a value object",
    label = "not a value object",
    note = "add `#[value_object]` to the type, or store the field as JSON with `#[aggregate(json)]`"
)]
pub trait ValueObject: Sized {
    /// The names of the columns, without the prefix of the aggregate's field.
    const COLUMNS: &'static [&'static str];
}

/// Writes and reads a value object on one database. `#[value_object]` implements it.
///
/// [`ValueObject`] is not a supertrait, so that rustc reports a missing `#[value_object]` once.
pub trait ValueObjectRow<DB: Values>: Sized {
    /// The number of columns.
    const COLUMN_COUNT: usize;

    /// Adds the values of the columns, in the order of [`COLUMNS`](ValueObject::COLUMNS).
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn bind(&self, arguments: &mut DB::Arguments) -> Result<(), BoxDynError>;

    /// Reads the columns from index `first` on.
    ///
    /// # Errors
    /// The error of a field's `Decode`.
    fn read(row: &DB::Row, first: usize) -> Result<Self, sqlx::Error>;

    /// Adds the types of the columns, in the order of [`COLUMNS`](ValueObject::COLUMNS).
    fn column_types(types: &mut ColumnTypes<DB>);
}

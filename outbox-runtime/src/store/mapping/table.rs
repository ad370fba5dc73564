use std::any::TypeId;
use std::collections::HashSet;
use std::fmt;

use super::generated_id::IdSource;
use super::problem::MappingProblem;
use crate::store::Dialect;

/// The table of an aggregate or of its children, with the columns that have fields.
#[derive(Debug)]
pub struct Table {
    pub(crate) schema: Option<String>,
    pub(crate) name: String,
    pub(crate) columns: ColumnNames,
    pub(crate) id_source: Option<IdSource>,
    /// The Rust type of its rows.
    pub(super) rust_type: TypeId,
}

/// The columns of a struct's fields.
#[derive(Debug, Default)]
pub struct ColumnNames {
    /// Empty for a value object.
    pub(crate) ids: Vec<String>,
    pub(crate) written: Vec<String>,
    pub(crate) read_only: Vec<String>,
    /// The written columns that belong to an optional value object, and so must accept `NULL`.
    pub(crate) optional: Vec<String>,
}

/// What a column is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColumnRole {
    /// It is the id, or a part of it.
    Id,
    /// It is loaded and written.
    Written,
    /// It is only loaded.
    ReadOnly,
}

impl ColumnNames {
    /// Returns the columns that `add` adds.
    pub fn collect(add: fn(&mut Self)) -> Self {
        let mut names = Self::default();
        add(&mut names);
        names
    }

    /// Adds a column.
    pub fn add(&mut self, role: ColumnRole, prefix: &str, name: &str) {
        let columns = match role {
            ColumnRole::Id => &mut self.ids,
            ColumnRole::Written => &mut self.written,
            ColumnRole::ReadOnly => &mut self.read_only,
        };
        columns.push(format!("{prefix}{name}"));
    }

    /// The columns that an insert writes.
    pub(crate) fn inserted(&self) -> impl Iterator<Item = &str> {
        self.ids.iter().chain(&self.written).map(String::as_str)
    }

    /// All columns, in the order in which they are loaded.
    pub(crate) fn all(&self) -> impl Iterator<Item = &str> {
        let read_only = self.read_only.iter().map(String::as_str);
        self.inserted().chain(read_only)
    }
}

impl Table {
    /// Describes a table such as `"orders"` or `"shop.orders"`, whose rows have the type `T`.
    pub fn new<T: 'static>(name: &str, columns: ColumnNames, id_source: Option<IdSource>) -> Self {
        let (schema, name) = match name.split_once('.') {
            Some((schema, name)) => (Some(schema.to_owned()), name),
            None => (None, name),
        };
        Self {
            schema,
            name: name.to_owned(),
            columns,
            id_source,
            rust_type: TypeId::of::<T>(),
        }
    }

    /// The name as SQL, quoted and with its schema.
    pub(crate) fn quoted<DB: Dialect>(&self) -> String {
        match &self.schema {
            Some(schema) => format!("{}.{}", DB::quote_name(schema), DB::quote_name(&self.name)),
            None => DB::quote_name(&self.name),
        }
    }

    /// The problem if the sequence of its ids is missing.
    pub(crate) fn no_sequence(&self) -> MappingProblem {
        MappingProblem::NoSequence {
            table: self.to_string(),
            sequence: match self.id_source {
                Some(IdSource::Sequence(name)) => format!("the sequence `{name}`"),
                _ => format!("a sequence of the column `{}`", self.columns.ids.concat()),
            },
        }
    }

    /// The problem if one of these columns of the table occurs twice.
    pub(super) fn duplicate<'c>(
        &self,
        mut columns: impl Iterator<Item = &'c str>,
    ) -> Option<MappingProblem> {
        let mut seen = HashSet::new();
        let column = columns.find(|column| !seen.insert(column.to_ascii_lowercase()))?;
        Some(MappingProblem::DuplicateColumn {
            table: self.to_string(),
            column: column.to_owned(),
        })
    }
}

/// The name as the attribute has it.
impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.schema {
            Some(schema) => write!(f, "{schema}.{}", self.name),
            None => f.write_str(&self.name),
        }
    }
}

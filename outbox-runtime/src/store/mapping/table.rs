use std::any::TypeId;
use std::collections::HashSet;
use std::fmt;

use super::generated_id::IdSource;
use super::names::ColumnNames;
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

    pub(super) fn is_same(&self, other: &Self) -> bool {
        (&self.schema, &self.name) == (&other.schema, &other.name)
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

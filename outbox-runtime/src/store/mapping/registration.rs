use std::any::Any;

use super::{AggregateKind, Table, TableMapping};
use crate::store::{Backend, ColumnType, ColumnTypes};

/// An aggregate in the program. `#[aggregate]` registers it, except with `persistence = custom`.
#[derive(Debug)]
pub struct AggregateRegistration {
    /// The aggregate's type.
    pub aggregate_type: &'static str,
    /// Returns its table.
    pub table: fn() -> &'static TableMapping,
    /// Adds the types of the columns to a [`ColumnTypes`](crate::store::ColumnTypes), if its database can
    /// store the aggregate. It also sets the result of `kind`.
    pub column_types: fn(&mut dyn Any),
    /// The path of the Rust type.
    pub rust_type: &'static str,
    /// The source file.
    pub file: &'static str,
    /// The line in the source file.
    pub line: u32,
}

impl AggregateRegistration {
    /// All aggregates in the program.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        inventory::iter::<Self>.into_iter()
    }

    /// Visits the columns of the aggregate and its children. A reference to the parent has no type, and neither has any
    /// column if the database can't store the aggregate.
    pub(crate) fn for_each_column<DB: Backend>(
        &self,
        mut visit: impl FnMut(&'static Table, &'static str, Option<&ColumnType<DB>>),
    ) {
        let (mapping, mut types) = ((self.table)(), ColumnTypes::<DB>::default());
        (self.column_types)(&mut types);
        let mut types = types.all().iter();
        for name in mapping.root.columns.all().chain([mapping.version.as_str()]) {
            visit(&mapping.root, name, types.next());
        }
        for child in &mapping.children {
            for name in child.table.columns.all() {
                visit(&child.table, name, types.next());
            }
            for name in &child.parent {
                visit(&child.table, name, None);
            }
        }
    }

    /// Its functions for `DB`; `None` if that database can't store one of its fields.
    pub(crate) fn kind<DB: Backend>(&self) -> Option<&'static AggregateKind<DB>> {
        let mut kind = None;
        (self.column_types)(&mut kind);
        kind
    }
}

inventory::collect!(AggregateRegistration);

/// The type of an aggregate with `persistence = custom`. `#[aggregate]` registers it.
#[derive(Debug)]
pub struct CustomAggregate(pub &'static str);

inventory::collect!(CustomAggregate);

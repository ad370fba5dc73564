use std::any::Any;

use super::TableMapping;

/// An aggregate in the program. `#[aggregate]` registers it, except with `persistence = custom`.
#[derive(Debug)]
pub struct AggregateRegistration {
    /// The aggregate's type.
    pub aggregate_type: &'static str,
    /// Returns its table.
    pub table: fn() -> &'static TableMapping,
    /// Adds the types of the columns to a [`ColumnTypes`](crate::store::ColumnTypes), if its database can
    /// store the aggregate.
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
}

inventory::collect!(AggregateRegistration);

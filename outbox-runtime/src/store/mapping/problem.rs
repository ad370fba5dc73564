/// Why an aggregate does not fit its tables. It is the cause of [`Error::Mapping`](crate::Error::Mapping).
///
/// ```
/// use outbox_runtime::{Error, MappingProblem};
///
/// fn has_duplicate_lines(error: &Error) -> bool {
///     matches!(error, Error::Mapping { problem: MappingProblem::DuplicateChild { .. }, .. })
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum MappingProblem {
    /// Two children in one list have the same id.
    #[error(
        "`{field}[{first}]` and `{field}[{second}]` have the same id; give each child its own id, for example from `next_ids`"
    )]
    DuplicateChild {
        /// The aggregate's field.
        field: &'static str,
        /// The index of the first child.
        first: usize,
        /// The index of the second child.
        second: usize,
    },
    /// The aggregate was not loaded by a unit of work, so its changed children are unknown.
    #[error(
        "its stored children are unknown, because its root comes from `AggregateRoot::at_version`; load the \
         aggregate, compare its version, and then change it"
    )]
    ChildrenNotLoaded,
    /// Two fields have the same column.
    #[error(
        "the column `{column}` of the table `{table}` is mapped twice; change `column`, `key_column` or `prefix` on \
         one of the fields, or write `read_only` on a child's field for its `parent` or `position`"
    )]
    DuplicateColumn {
        /// The table.
        table: String,
        /// The column.
        column: String,
    },
    /// Several rows have the values of a unique key.
    #[error("several rows have the same values in {columns}; add a unique index on these columns")]
    KeyNotUnique {
        /// The names of the key's columns.
        columns: String,
    },
    /// The sequence for the ids is missing.
    #[error(
        "{sequence} does not exist, so the table `{table}` gets no ids; write `generated` for an identity or serial \
         column, or `sequence = \"..\"` with the name of an existing sequence"
    )]
    NoSequence {
        /// The table.
        table: String,
        /// Describes the sequence by its name or its column.
        sequence: String,
    },
    /// An entity with generated ids is stored in no table, or in several.
    #[error(
        "its ids can't be generated, because it is not stored in exactly one table; use the type in one field \
         with `children = \"..\"`"
    )]
    NoTable,
    /// An entity was removed from one owner and added to another, and its row has data that no field writes.
    #[error(
        "an entity in the table `{table}` has moved to another owner, and a new row for it would lose {lost}; update \
         its foreign key with SQL on `uow.connection()`, and then load and save both aggregates"
    )]
    MovedChild {
        /// The table.
        table: String,
        /// Describes the column or the dependent rows.
        lost: String,
    },
    /// The foreign key of an entity's children does not identify one entity.
    #[error(
        "the `parent` of the table `{table}` refers to no unique key of its entity; list the columns for the entity's \
         own `parent` and for its id, such as `parent = [\"order_id\", \"line_id\"]`, or write `references`"
    )]
    UnknownParent {
        /// The table of the children.
        table: String,
    },
    /// A table has a storage engine that does not commit together with the outbox.
    #[error(
        "the table `{table}` uses {engine}, so a rollback or a crash can store a change without its events; \
         change its engine to InnoDB"
    )]
    UnsupportedEngine {
        /// The table.
        table: String,
        /// The storage engine.
        engine: String,
    },
    /// A map of children has an entity under a key other than its id.
    #[error(
        "the map `{field}` has an entity under a key other than its id; insert each entity under its id"
    )]
    WrongKey {
        /// The field of the aggregate or of an entity.
        field: &'static str,
    },
}

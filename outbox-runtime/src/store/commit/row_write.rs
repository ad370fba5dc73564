use std::sync::Arc;

use crate::store::{Change, ConflictMark, Error, Facts, StoredTable, TableMapping};

/// One write to a table of an aggregate. Its arguments are already bound.
#[derive(Debug, Clone)]
pub struct RowWrite {
    /// What happens to the aggregate.
    pub change: Change,
    /// This write's part in the change.
    pub(crate) step: WriteStep,
    /// For each written column of its table, whether it has an argument. Empty if none has.
    pub(crate) columns: Arc<[bool]>,
    /// `None` for a table of the runtime.
    pub(crate) facts: Option<Arc<Facts>>,
    /// The number of rows that it writes, if that is known.
    pub(crate) count: usize,
    /// The digest of the children at the load, if they can be older than the version.
    #[cfg_attr(
        not(feature = "sqlx-mysql"),
        allow(dead_code, reason = "other databases load one snapshot")
    )]
    pub(crate) loaded_children: Option<u64>,
    /// The tables.
    pub table: &'static TableMapping,
    /// The aggregate's type, for errors.
    pub aggregate_type: &'static str,
    /// The aggregate's id as text, for errors and the order of the locks.
    pub aggregate_id: String,
    /// The version that the row must have, for errors.
    pub expected_version: i64,
    /// The index of its statement in `WriteBatch::arguments`.
    pub(crate) statement: usize,
    /// The number of that statement's arguments before those of this write.
    pub first_argument: usize,
}

/// The kinds of writes, with their arguments.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum WriteStep {
    /// The id, the other columns, the new version.
    Insert,
    /// The changed columns, the new version, the id, the expected version.
    Update,
    /// An update that also sets the time of the removal.
    Archive,
    /// Only locks the row and checks its version. The id, the expected version.
    Lock,
    /// The id, the expected version.
    Delete,
    /// Deletes all children in this part. The aggregate's id.
    DeleteChildren { part: usize },
    /// The aggregate's id, the number of children, and their rows.
    Children(ChildWrite),
}

/// A write of some children. Each row has these arguments, where a path is the ids from the top entity down to the child:
///
/// 1. unless it is inserted or restored: its path, and for a value its fingerprint and position
/// 2. if it gets an owner: its new path
/// 3. the written columns, and the new position
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct ChildWrite {
    pub(in crate::store) part: usize,
    pub(in crate::store) action: ChildAction,
    /// The number of rows, including those that fill up the list.
    pub(in crate::store) rows: usize,
    /// Whether a stored position is `NULL`.
    pub(in crate::store) lacks_positions: bool,
}

/// What happens to some children.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum ChildAction {
    /// Deletes or archives what they own in a part below. With their own part, it deletes those that still exist.
    Clear { below: usize, archives: bool },
    /// Deletes or archives them.
    Remove,
    /// Removes as many of some equal rows as the write has.
    RemoveTwins,
    /// Writes columns of fields, and the foreign key or the position.
    Update { owner: bool, position: bool },
    /// Inserts those that can't be restored.
    Insert,
    /// Overwrites archived rows that have their keys.
    Restore,
}

impl WriteStep {
    pub(in crate::store) const fn writes_fields(self) -> bool {
        matches!(self, Self::Insert | Self::Update | Self::Archive)
    }

    /// The same step, whatever the number of its rows.
    pub(in crate::store) const fn for_one_row(self) -> Self {
        match self {
            Self::Children(write) => Self::Children(ChildWrite { rows: 1, ..write }),
            step => step,
        }
    }

    /// Whether it is for the aggregate's own row.
    pub(in crate::store) const fn is_of_root(self) -> bool {
        !matches!(self, Self::DeleteChildren { .. } | Self::Children(_))
    }

    /// Whether it is for the aggregate's own row, which exists.
    pub(in crate::store) fn checks_version(self) -> bool {
        self.is_of_root() && self != Self::Insert
    }

    /// Whether it is a conflict if the write misses a row. A child that a delete misses may still exist, with another
    /// spelling of its id.
    pub(in crate::store) const fn needs_all_rows(self) -> bool {
        match self {
            Self::Children(write) => matches!(
                write.action,
                ChildAction::Remove | ChildAction::RemoveTwins | ChildAction::Update { .. }
            ),
            _ => self.is_of_root(),
        }
    }
}

impl ChildAction {
    pub(in crate::store) const fn sets_owner(self) -> bool {
        matches!(
            self,
            Self::Update { owner: true, .. } | Self::Insert | Self::Restore
        )
    }

    pub(in crate::store) const fn sets_position(self) -> bool {
        matches!(
            self,
            Self::Update { position: true, .. } | Self::Insert | Self::Restore
        )
    }
}

impl RowWrite {
    /// The aggregate's own table, as the database describes it.
    pub(in crate::store) fn stored_table(&self) -> Option<&StoredTable> {
        Some(&self.facts.as_ref()?.parts.first()?.stored)
    }

    /// The error for an id and a version that several rows have.
    pub(crate) fn not_unique(&self) -> Error {
        Error::SeveralRows {
            aggregate_type: self.aggregate_type,
            aggregate_id: self.aggregate_id.clone(),
        }
    }

    /// The error for a row that already exists or has another version.
    pub(crate) fn refused(&self) -> Error {
        let aggregate_type = self.aggregate_type;
        let aggregate_id = self.aggregate_id.clone();
        match self.change {
            Change::Insert => Error::AlreadyExists {
                aggregate_type,
                aggregate_id,
            },
            Change::Update | Change::Delete => Error::VersionConflict {
                aggregate_type,
                aggregate_id,
                expected_version: self.expected_version,
                mark: ConflictMark,
            },
        }
    }
}

/// The order in which all commits lock rows.
#[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(in crate::store) fn lock_key(row: &RowWrite) -> (Option<&str>, &str, &str) {
    let table = &row.table.root;
    (table.schema.as_deref(), &table.name, &row.aggregate_id)
}

/// The indexes of the existing aggregates in the order of their locks. Empty if the writes have this order, and insert
/// only after that.
#[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
pub(in crate::store) fn lock_order(rows: &[RowWrite]) -> Vec<usize> {
    let roots = rows.iter().filter(|row| row.step.is_of_root());
    if roots.is_sorted_by_key(|row| row.step.checks_version().then(|| lock_key(row)).ok_or(())) {
        return Vec::new();
    }
    let existing = rows.iter().enumerate();
    let mut existing: Vec<_> = existing
        .filter(|(_, row)| row.step.checks_version())
        .collect();
    existing.sort_by_key(|(_, row)| lock_key(row));
    existing.dedup_by_key(|(_, row)| lock_key(row));
    existing.into_iter().map(|(index, _)| index).collect()
}

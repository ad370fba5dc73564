use super::child::{Child, Children, Collection};
use super::names::{ColumnNames, ColumnRole};
use super::problem::MappingProblem;
use super::table::Table;

/// The table of one field with `children`.
#[derive(Debug)]
pub struct ChildTable {
    pub(crate) field: &'static str,
    pub(crate) table: Table,
    pub(crate) collection: Collection,
    /// Whether the id of a row is the key of a value in a map.
    pub(crate) has_map_key: bool,
    /// The part that has the field.
    pub(crate) owner: usize,
    /// The columns that select the rows of an owner: those of the foreign key, and then the discriminators.
    pub(crate) parent: Vec<String>,
    pub(crate) discriminators: Vec<Discriminator>,
    /// The columns of the owner's table to which `parent` refers.
    pub(crate) references: Vec<String>,
    /// The column for the index of a child, and the first index.
    pub(crate) position: Option<(&'static str, i64)>,
    pub(crate) order_by: Option<&'static str>,
    /// The column that has the time at which a child was removed.
    pub(crate) archive: Option<&'static str>,
    pub(super) nested: fn() -> Vec<Self>,
}

/// A column that has the same value in all rows of a field, because other fields share the table.
#[derive(Debug)]
pub(crate) struct Discriminator {
    pub(crate) column: &'static str,
    pub(crate) value: &'static str,
    pub(crate) is_integer: bool,
}

impl ChildTable {
    /// Describes the table of a field with entities or value objects.
    pub fn of_rows<L: Children<Child: Child>>(field: &'static str, table: &str) -> Self {
        Self {
            nested: L::Child::child_tables,
            ..Self::new(field, L::Child::table(table), L::COLLECTION)
        }
    }

    /// Describes the table of a field with plain values.
    pub fn of_column<L: Children>(field: &'static str, table: &str, column: &str) -> Self {
        let mut columns = ColumnNames::default();
        columns.add(ColumnRole::Written, "", column);
        Self::new(field, Table::new::<()>(table, columns, None), L::COLLECTION)
    }

    fn new(field: &'static str, table: Table, collection: Collection) -> Self {
        Self {
            field,
            table,
            collection,
            has_map_key: false,
            owner: 0,
            parent: Vec::new(),
            discriminators: Vec::new(),
            references: Vec::new(),
            position: None,
            order_by: None,
            archive: None,
            nested: Vec::new,
        }
    }

    /// Sets the columns for the key of a map. They have no effect on entities, whose id is the key.
    #[must_use]
    pub fn key(mut self, columns: Vec<String>) -> Self {
        if !self.has_ids() {
            self.has_map_key = !columns.is_empty();
            self.table.columns.ids = columns;
        }
        self
    }

    /// Sets the foreign key. Without `references`, it refers to the owner's id.
    #[must_use]
    pub fn parent(mut self, parent: &[&str], references: &[&str]) -> Self {
        let owned = |names: &[&str]| names.iter().map(|&name| name.to_owned()).collect();
        (self.parent, self.references) = (owned(parent), owned(references));
        self
    }

    /// Restricts the field to the rows with this value. Call it after [`parent`](Self::parent).
    #[must_use]
    pub fn discriminator(
        mut self,
        column: &'static str,
        value: &'static str,
        is_integer: bool,
    ) -> Self {
        self.parent.push(column.to_owned());
        self.discriminators.push(Discriminator {
            column,
            value,
            is_integer,
        });
        self
    }

    /// Stores the index of each child, from `first` on.
    #[must_use]
    pub fn position(mut self, column: &'static str, first: i64) -> Self {
        self.position = Some((column, first));
        self
    }

    /// Sorts the children at a load.
    #[must_use]
    pub fn order_by(mut self, column: &'static str) -> Self {
        self.order_by = Some(column);
        self
    }

    /// Keeps removed children, with the time of the removal in this column.
    #[must_use]
    pub fn archive(mut self, column: &'static str) -> Self {
        self.archive = Some(column);
        self
    }

    pub(crate) fn foreign_key(&self) -> &[String] {
        &self.parent[..self.parent.len() - self.discriminators.len()]
    }

    /// Whether both fields have the same rows if their owners have equal ids.
    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        let differs = |a: &Discriminator| {
            other
                .discriminators
                .iter()
                .any(|b| a.column == b.column && a.value != b.value)
        };
        self.table.is_same(&other.table)
            && self.foreign_key() == other.foreign_key()
            && !self.discriminators.iter().any(differs)
    }

    pub(crate) fn position_column(&self) -> Option<&'static str> {
        self.position.map(|(column, _)| column)
    }

    pub(crate) fn has_ids(&self) -> bool {
        !self.table.columns.ids.is_empty()
    }

    /// Whether a write finds a row by its fingerprint, because neither an id nor the owner identifies it.
    pub(super) fn has_fingerprints(&self) -> bool {
        !self.has_ids() && self.collection != Collection::Optional
    }

    /// The columns that an insert writes: the parent's, those of the fields, and the position.
    pub(crate) fn inserted(&self) -> impl Iterator<Item = &str> {
        let parent = self.parent.iter().map(String::as_str);
        let fields = self.table.columns.inserted();
        parent.chain(fields).chain(self.position_column())
    }

    /// The columns to which the foreign key of a table below this one refers by default: the id, after all columns of
    /// this table's foreign key or after those with the same names.
    pub(super) fn key_for(&self, foreign_key: &[String]) -> Vec<String> {
        let ids = &self.table.columns.ids;
        let leading = &foreign_key[..foreign_key.len().saturating_sub(ids.len())];
        match leading.iter().all(|name| self.parent.contains(name)) {
            true => [leading, ids].concat(),
            false => [self.foreign_key(), ids].concat(),
        }
    }

    pub(super) fn problem(&self) -> Option<MappingProblem> {
        let table = &self.table;
        if self.foreign_key().len() != self.references.len() {
            return Some(MappingProblem::UnknownParent {
                table: table.to_string(),
            });
        }
        let loaded = || table.duplicate(table.columns.all());
        table
            .duplicate(self.inserted().chain(self.archive))
            .or_else(loaded)
    }
}

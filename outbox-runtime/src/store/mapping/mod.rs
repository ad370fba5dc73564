//! The tables of aggregates. They belong to the user, so their SQL is generated.
//!
//! `#[aggregate]` describes the tables in a [`TableMapping`], and implements [`Persist`](super::Persist), which converts
//! the fields. [`Stores`](super::Stores) is the same with database and aggregate swapped, so that `DB: Stores<Order>` can
//! be a bound.
//!
//! | file | job |
//! |---|---|
//! | `table.rs` | the names of one table and its columns |
//! | `value_object.rs`, `child.rs` | the traits that `#[value_object]` and `#[entity]` implement |
//! | `output.rs` | receives the values of fields |
//! | `load.rs`, `sql/select.rs` | loads aggregates with their children, from one snapshot |
//! | `changes.rs` | finds the changed children, without I/O |
//! | `save.rs`, `sql/write.rs` | turns a saved aggregate into the writes of a commit |
//! | `unique_key.rs`, `generated_id.rs` | `find_by` and `next_id` |

mod changes;
mod child;
mod generated_id;
mod load;
mod output;
mod problem;
mod registration;
mod save;
mod sql;
mod table;
mod unique_key;
mod value_object;

pub use child::{Child, ChildList, ChildRow, ChildTable, Children};
pub(crate) use generated_id::table_of;
pub use generated_id::{GeneratedId, Generates, IdSource};
pub(crate) use load::load_by_key;
pub use load::{AggregateRows, load_mapped};
pub use output::Output;
pub use problem::MappingProblem;
pub use registration::AggregateRegistration;
pub use table::{ColumnNames, ColumnRole, Table};
pub(crate) use unique_key::MissedKey;
pub use unique_key::UniqueKey;
pub use value_object::{CompositeId, IdPart, ValueObject, ValueObjectRow};

/// The tables and columns of an aggregate. `#[aggregate]` generates it.
///
/// Identifiers are quoted in SQL, so they keep their case and can be reserved words.
#[derive(Debug)]
pub struct TableMapping {
    /// The schema, if the table's name contains one.
    pub schema: Option<String>,
    /// The table's name without the schema.
    pub table: String,
    /// The id column; the first one of a composite id.
    pub id: String,
    /// The version column.
    pub version: String,
    /// All written columns except id and version, in the order of the fields.
    pub others: Vec<String>,
    /// The aggregate's own table. The public fields are copies of its names.
    pub(crate) root: Table,
    /// The column that has the time at which the aggregate was removed.
    pub(crate) archive: Option<String>,
    /// The columns of each unique key.
    pub(crate) keys: Vec<Vec<String>>,
    pub(crate) children: Vec<ChildTable>,
    /// The problem if two fields have the same column. Only the runtime knows the columns of value objects.
    pub(crate) duplicate: Option<MappingProblem>,
}

impl TableMapping {
    /// Creates the mapping of a table, such as `"orders"` or `"shop.orders"`, with its id and version
    /// columns.
    pub fn new(table: &str, id: &str, version: &str) -> Self {
        let mut columns = ColumnNames::default();
        columns.add(ColumnRole::Id, "", id);
        Self::of(Table::new::<()>(table, columns, None), version)
    }

    /// Creates the mapping of an aggregate's own table.
    pub fn of(root: Table, version: &str) -> Self {
        Self {
            schema: root.schema.clone(),
            table: root.name.clone(),
            id: root.columns.ids.first().cloned().unwrap_or_default(),
            version: version.to_owned(),
            others: root.columns.written.clone(),
            duplicate: root.duplicate(root.columns.all().chain([version])),
            root,
            archive: None,
            keys: Vec::new(),
            children: Vec::new(),
        }
    }

    /// Adds a column.
    #[must_use]
    pub fn column(mut self, name: &str) -> Self {
        self.root.columns.add(ColumnRole::Written, "", name);
        Self::of(self.root, &self.version)
    }

    /// Adds the columns of an embedded value object.
    #[must_use]
    pub fn embedded<V: ValueObject>(mut self, prefix: &str) -> Self {
        V::add_columns(&mut self.root.columns, ColumnRole::Written, prefix);
        Self::of(self.root, &self.version)
    }

    /// Keeps removed aggregates, with the time of the removal in this column.
    #[must_use]
    pub fn archive(mut self, column: &str) -> Self {
        self.archive = Some(column.to_owned());
        self
    }

    /// Adds a unique key.
    #[must_use]
    pub fn unique(mut self, columns: &ColumnNames) -> Self {
        self.keys.push(columns.all().map(str::to_owned).collect());
        self
    }

    /// Adds a table of children.
    #[must_use]
    pub fn children(mut self, table: ChildTable) -> Self {
        self.duplicate = self.duplicate.or_else(|| table.duplicate());
        self.children.push(table);
        self
    }

    /// The columns of the aggregate's own table: id, version and the other fields.
    pub fn columns(&self) -> impl Iterator<Item = &str> {
        let columns = &self.root.columns;
        let ids = columns.ids.iter().chain([&self.version]);
        let all = ids.chain(&columns.written).chain(&columns.read_only);
        all.map(String::as_str)
    }

    /// The columns of the aggregate's own table, in the order in which they are loaded.
    pub(crate) fn loaded_names(&self) -> impl Iterator<Item = &str> {
        self.root.columns.all().chain([self.version.as_str()])
    }

    /// The aggregate's own table and those of its children.
    pub(crate) fn tables(&self) -> impl Iterator<Item = &Table> {
        let children = self.children.iter().map(|child| &child.table);
        [&self.root].into_iter().chain(children)
    }
}

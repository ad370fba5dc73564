//! The tables of aggregates. They belong to the user, so their SQL is generated.
//!
//! `#[aggregate]` describes the tables in a [`TableMapping`], and implements [`Persist`](super::Persist), which converts
//! the fields. [`Stores`](super::Stores) is the same with database and aggregate swapped, so that `DB: Stores<Order>` can
//! be a bound.
//!
//! A *part* is the number of a table: 0 for the aggregate's own, and then each table of children before those below it.
//!
//! | file | job |
//! |---|---|
//! | `table.rs`, `child_table.rs`, `names.rs` | the names of tables and columns |
//! | `column_types.rs`, `typed_id.rs` | which columns fit a field; newtypes for ids |
//! | `trace.rs`, `shape.rs` | the keys and variants of stored JSON |
//! | `persist.rs`, `value_object.rs`, `child.rs`, `node.rs` | the traits that generated code implements |
//! | `map_key.rs` | where the key of a map is stored |
//! | `erased.rs` | aggregates and ids without their types |
//! | `output.rs` | receives the values of fields |
//! | `load.rs` | loads aggregates with their children, in one query |
//! | `scan.rs`, `stored_keys.rs`, `renamed_keys.rs` | read all aggregates of a type in pages; find the keys that a load changes or ignores |
//! | `snapshot.rs`, `reload.rs` | the rows as they were loaded or saved |
//! | `facts.rs` | what the catalog says about the tables |
//! | `conversion.rs` | the columns that would change a value |
//! | `foreign_keys.rs` | the order of tables and rows that refer to each other |
//! | `matching.rs`, `similar.rs`, `comparison.rs`, `changes.rs` | find the changed rows and columns, without I/O |
//! | `stored_json.rs` | keeps what the program has not changed in a JSON column |
//! | `save.rs`, `moves.rs`, `version.rs` | turn a saved aggregate into the writes of a commit |
//! | `sql/` | all statements |
//! | `unique_key.rs`, `id_query.rs`, `generated_id.rs` | `find_by`, `find_all` and `next_id` |
#![allow(
    clippy::indexing_slicing,
    reason = "the mapping and the snapshots number their own parts and rows"
)]

mod changes;
mod child;
mod child_table;
pub(super) mod column_types;
mod comparison;
pub(super) mod conversion;
mod erased;
mod facts;
mod foreign_keys;
mod generated_id;
mod id_query;
mod load;
pub(crate) mod map_key;
mod matching;
mod moves;
mod names;
mod node;
mod output;
pub(super) mod persist;
mod problem;
mod registration;
mod reload;
mod renamed_keys;
mod save;
mod scan;
pub(super) mod shape;
mod similar;
mod snapshot;
mod sql;
mod stored_json;
mod stored_keys;
mod table;
pub(crate) mod trace;
mod typed_id;
mod unique_key;
mod value_object;
mod version;

use std::ops::Range;

pub use child::{Child, ChildRow, Children, Collection};
pub use child_table::ChildTable;
use child_table::Discriminator;
pub(crate) use erased::{
    AggregateKind, AnyAggregate, BoxedAggregate, IdValue, downcast, downcast_all, erase_ids,
};
pub(crate) use facts::{Facts, KnownFacts, TableFacts};
pub(crate) use generated_id::table_of;
pub use generated_id::{GeneratedId, Generates, IdSource};
pub(crate) use id_query::{IdQueries, IdQuery, IdRows, IdStatement};
pub(crate) use load::LoadedRows;
pub use load::{AggregateRows, load_mapped};
pub(crate) use moves::EntityWrites;
pub use names::{ColumnNames, ColumnRole, Variants, renamed};
pub use node::{AsRow, Element, Node, Nodes, add_nodes};
pub use output::Output;
pub(crate) use output::WAS_CHECKED;
pub use problem::MappingProblem;
pub use registration::{AggregateRegistration, CustomAggregate};
pub(crate) use save::Save;
pub(crate) use scan::Scan;
#[cfg(feature = "testing")]
pub(crate) use sql::dump::{DumpedTable, TableDump, dump_mapped, dump_plain};
pub(super) use sql::{Syntax, select_content};
pub(crate) use sql::{add_column, create_statements};
pub(crate) use stored_json::JsonType;
pub(crate) use stored_keys::KeyComparisons;
pub use table::Table;
pub use unique_key::UniqueKey;
pub(crate) use unique_key::{DeclaredKey, MissedKey};
pub use value_object::{CompositeId, IdPart, ValueObject, ValueObjectRow};
pub(super) use version::VersionCheck;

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
    pub(crate) keys: Vec<DeclaredKey>,
    /// The parts from 1 on.
    pub(crate) children: Vec<ChildTable>,
    /// A problem that a macro can't see, because it needs the columns of several types.
    pub(crate) problem: Option<MappingProblem>,
}

/// Where the value in a column of a foreign key comes from.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Origin<'m> {
    /// A part, and the index of a column of its id.
    Id(usize, usize),
    /// A part, and another one of its columns. A write must select it.
    Column(usize, &'m str),
    Constant(&'m Discriminator),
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
            problem: root.duplicate(root.columns.all().chain([version])),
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

    /// Adds a unique key. `fields` is the text in `unique(..)`.
    #[must_use]
    pub fn unique(mut self, aggregate_type: &str, fields: &str, columns: &ColumnNames) -> Self {
        self.keys
            .push(DeclaredKey::new(aggregate_type, fields, columns));
        self
    }

    /// Adds a table of children, and those below it.
    #[must_use]
    pub fn children(mut self, mut table: ChildTable) -> Self {
        if table.references.is_empty() {
            table.references = match table.owner {
                0 => self.root.columns.ids.clone(),
                owner => self.child(owner).key_for(table.foreign_key()),
            };
        }
        self.problem = self.problem.or_else(|| table.problem());
        let nested = (table.nested)();
        self.children.push(table);
        let owner = self.children.len();
        nested
            .into_iter()
            .map(|table| ChildTable { owner, ..table })
            .fold(self, Self::children)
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

    pub(crate) fn table(&self, part: usize) -> &Table {
        if part == 0 {
            &self.root
        } else {
            &self.child(part).table
        }
    }

    fn child(&self, part: usize) -> &ChildTable {
        &self.children[part - 1]
    }

    pub(crate) fn child_parts(&self) -> impl Iterator<Item = (usize, &ChildTable)> {
        (1..).zip(&self.children)
    }

    /// The part of each field with `children` in this part.
    fn fields_of(&self, owner: usize) -> impl Iterator<Item = usize> {
        self.child_parts()
            .filter_map(move |(part, child)| (child.owner == owner).then_some(part))
    }

    /// The parts below this one, at any depth.
    fn below(&self, part: usize) -> Range<usize> {
        let count = self.children[part..]
            .iter()
            .take_while(|child| child.owner >= part)
            .count();
        part + 1..part + 1 + count
    }

    /// Follows a column through the foreign keys.
    fn origin<'m>(&'m self, part: usize, column: &'m str) -> Origin<'m> {
        if part > 0
            && let Some(found) = self
                .child(part)
                .discriminators
                .iter()
                .find(|one| one.column == column)
        {
            return Origin::Constant(found);
        }
        let index_in = |names: &[String]| names.iter().position(|name| name == column);
        let referenced = (part > 0)
            .then(|| self.child(part))
            .and_then(|child| Some((child.owner, child.references.get(index_in(&child.parent)?)?)));
        match (referenced, index_in(&self.table(part).columns.ids)) {
            (Some((owner, column)), _) => self.origin(owner, column),
            (None, Some(index)) => Origin::Id(part, index),
            (None, None) => Origin::Column(part, column),
        }
    }
}

use std::any::Any;

use sqlx::error::BoxDynError;

use super::output::Output;
use super::problem::MappingProblem;
use super::table::{ColumnNames, ColumnRole, Table};
use super::value_object::{ValueObject, ValueObjectRow};
use crate::store::{ColumnTypes, Values};

/// The table of one field with `children`.
#[derive(Debug)]
pub struct ChildTable {
    pub(crate) field: &'static str,
    pub(crate) table: Table,
    /// The columns of the foreign key.
    pub(crate) parent: &'static [&'static str],
    /// The columns of the aggregate's table to which `parent` refers. Empty for its id.
    pub(crate) references: &'static [&'static str],
    /// The column for the index of a child, and the first index.
    pub(crate) position: Option<(&'static str, i64)>,
    pub(crate) order_by: Option<&'static str>,
}

impl ChildTable {
    /// Describes the table of a field with the type `L`.
    pub fn new<L: Children>(
        field: &'static str,
        table: &str,
        parent: &'static [&'static str],
        references: &'static [&'static str],
        position: Option<(&'static str, i64)>,
        order_by: Option<&'static str>,
    ) -> Self {
        Self {
            field,
            table: L::Child::table(table),
            parent,
            references,
            position,
            order_by,
        }
    }

    pub(crate) fn position_column(&self) -> Option<&'static str> {
        self.position.map(|(column, _)| column)
    }

    pub(crate) fn has_ids(&self) -> bool {
        !self.table.columns.ids.is_empty()
    }

    /// The columns that an insert writes: the parent's, those of the fields, and the position.
    pub(crate) fn inserted(&self) -> impl Iterator<Item = &str> {
        let parent = self.parent.iter().copied();
        let fields = self.table.columns.inserted();
        parent.chain(fields).chain(self.position_column())
    }

    pub(super) fn duplicate(&self) -> Option<MappingProblem> {
        let table = &self.table;
        let loaded = || table.duplicate(table.columns.all());
        table.duplicate(self.inserted()).or_else(loaded)
    }
}

/// A row in a table of children: an entity or a value object.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be a child of an aggregate",
    label = "neither an entity nor a value object",
    note = "add `#[entity]` to the struct if it has an id, and `#[value_object]` otherwise",
    note = "for a list of plain values, or of the ids of other aggregates, replace `children` by `json`"
)]
pub trait Child: Sized + Send + Sync + 'static {
    /// The id within its aggregate; `()` for a value object.
    type Id: Clone + Send + Sync + 'static;

    /// The id.
    fn child_id(child: &Self) -> &Self::Id;

    /// Describes its table with this name.
    fn table(name: &str) -> Table;
}

/// Writes and reads a child on one database.
///
/// `Id` rules out the implementation for value objects if the child is an entity. With two candidates, rustc would
/// report this trait instead of the field that the database can't store.
pub trait ChildRow<DB: Values, Id = <Self as Child>::Id>: Child {
    /// Adds the columns of an id.
    ///
    /// # Errors
    /// The error of the id's `Encode`.
    fn write_id(id: &Self::Id, output: &mut Output<'_, DB>) -> Result<(), BoxDynError>;

    /// Adds the other written columns.
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError>;

    /// Reads the columns from index `first` on.
    ///
    /// # Errors
    /// The error of a field's `Decode`.
    fn read_child(row: &DB::Row, first: usize) -> Result<Self, sqlx::Error>;

    /// Adds the types of the columns, in the order in which they are loaded.
    fn child_types(types: &mut ColumnTypes<DB>);
}

#[diagnostic::do_not_recommend]
impl<V: ValueObject + Send + Sync + 'static> Child for V {
    type Id = ();

    fn child_id(_: &Self) -> &() {
        &()
    }

    fn table(name: &str) -> Table {
        let mut columns = ColumnNames::default();
        V::add_columns(&mut columns, ColumnRole::Written, "");
        Table::new::<V>(name, columns, None)
    }
}

impl<DB: Values, V> ChildRow<DB, ()> for V
where
    V: ValueObject + ValueObjectRow<DB> + Send + Sync + 'static,
{
    fn write_id(_: &Self::Id, _: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Ok(())
    }

    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.write(output)
    }

    fn read_child(row: &DB::Row, first: usize) -> Result<Self, sqlx::Error> {
        V::read(row, first)
    }

    fn child_types(types: &mut ColumnTypes<DB>) {
        V::column_types(types);
    }
}

/// The type of a field with `children`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored in a table of children",
    label = "not a `Vec` or an `Option` of entities or value objects",
    note = "use `Vec<T>` or `Option<T>`, with `#[entity]` or `#[value_object]` on `T`"
)]
pub trait Children: Sized {
    /// The type of a child.
    type Child: Child;

    /// The children.
    fn as_children(&self) -> &[Self::Child];

    /// Collects loaded children. `None` if they are too many.
    fn from_children(children: Vec<Self::Child>) -> Option<Self>;
}

impl<C: Child> Children for Vec<C> {
    type Child = C;

    fn as_children(&self) -> &[C] {
        self
    }

    fn from_children(children: Vec<C>) -> Option<Self> {
        Some(children)
    }
}

impl<C: Child> Children for Option<C> {
    type Child = C;

    fn as_children(&self) -> &[C] {
        self.as_slice()
    }

    fn from_children(mut children: Vec<C>) -> Option<Self> {
        (children.len() <= 1).then(|| children.pop())
    }
}

/// A field with `children` without its type, so that the code that saves it is compiled once.
pub trait ChildList<DB: Values> {
    /// The number of children.
    fn count(&self) -> usize;

    /// A copy of the ids, with which removed children can be deleted later.
    fn copy_ids(&self) -> Box<dyn Any + Send + Sync>;

    /// Adds the columns of one of the `ids`, which come from [`copy_ids`](Self::copy_ids).
    ///
    /// # Errors
    /// The error of the id's `Encode`.
    fn write_id_at(
        &self,
        ids: &dyn Any,
        index: usize,
        output: &mut Output<'_, DB>,
    ) -> Result<(), BoxDynError>;

    /// Adds the other written columns of a child.
    ///
    /// # Errors
    /// The error of a field's `Encode`.
    fn write_fields_at(&self, index: usize, output: &mut Output<'_, DB>)
    -> Result<(), BoxDynError>;

    /// The types of a child's columns.
    fn types(&self) -> ColumnTypes<DB>;
}

impl<DB: Values, L: Children<Child: ChildRow<DB>>> ChildList<DB> for L {
    fn count(&self) -> usize {
        self.as_children().len()
    }

    fn copy_ids(&self) -> Box<dyn Any + Send + Sync> {
        let ids = self.as_children().iter().map(Child::child_id);
        Box::new(ids.cloned().collect::<Vec<_>>())
    }

    fn write_id_at(
        &self,
        ids: &dyn Any,
        index: usize,
        output: &mut Output<'_, DB>,
    ) -> Result<(), BoxDynError> {
        let ids = ids.downcast_ref::<Vec<<L::Child as Child>::Id>>();
        let id = ids.and_then(|ids| ids.get(index));
        L::Child::write_id(id.ok_or("the root belongs to another aggregate")?, output)
    }

    fn write_fields_at(
        &self,
        index: usize,
        output: &mut Output<'_, DB>,
    ) -> Result<(), BoxDynError> {
        let child = self.as_children().get(index);
        child.ok_or("unknown child")?.write_fields(output)
    }

    fn types(&self) -> ColumnTypes<DB> {
        let mut types = ColumnTypes::default();
        L::Child::child_types(&mut types);
        types
    }
}

//! An aggregate and its children without their types, so that the code that saves them is compiled once.

use std::any::Any;

use sqlx::error::BoxDynError;

use super::child::{ChildRow, Children, Collection};
use super::erased::AnyAggregate;
use super::load::AggregateRows;
use super::map_key::MapKey;
use super::output::Output;
use super::problem::MappingProblem;
use crate::store::{Backend, ColumnTypes, Values};

/// A value that has a row: an aggregate or a child.
pub trait Node<'a, DB: Values> {
    /// Adds the columns of its id.
    fn write_id(&self, _output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Ok(())
    }

    /// Adds the other written columns.
    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError>;

    /// Appends a copy of a child's id, with which its row can be deleted later.
    fn keep_id(&self, _ids: &mut Option<Box<dyn Ids<DB>>>, _capacity: usize) {}

    /// Adds the children in the field with this index.
    fn add_children(&self, _field: usize, _nodes: &mut Nodes<'a, DB>) {}
}

/// The values for the rows of one table.
pub type Nodes<'a, DB> = Vec<Box<dyn Node<'a, DB> + 'a>>;

/// The ids of the children in one table.
pub trait Ids<DB: Values>: Any + Send + Sync {
    /// Adds the columns of one id.
    fn write(&self, index: usize, output: &mut Output<'_, DB>) -> Result<(), BoxDynError>;
}

/// A way to store a `T` in a table of children.
pub trait Element<DB: Values, T> {
    /// Whether the database stores each field.
    const IS_STORABLE: bool = true;

    /// Reads it.
    fn read(rows: &AggregateRows<'_, DB>) -> Result<T, sqlx::Error>;

    /// Hides its type.
    fn node(value: &T) -> impl Node<'_, DB>;

    /// Adds the types of its columns.
    fn add_types(types: &mut ColumnTypes<DB>);
}

/// Adds the children in a field.
pub fn add_nodes<'a, DB: Values, L: Children, K, E>(
    field: &'static str,
    list: &'a L,
    nodes: &mut Nodes<'a, DB>,
) where
    K: MapKey<DB, L::Key, L::Child> + 'static,
    E: Element<DB, L::Child> + 'static,
{
    let first = nodes.len();
    for (key, child) in list.entries() {
        nodes.push(match K::is_wrong(key, child) {
            true => Box::new(MappingProblem::WrongKey { field }),
            false => Box::new(K::node(key, E::node(child))),
        });
    }
    if const { matches!(L::COLLECTION, Collection::HashMap) } {
        // Equal saves must write and lock their rows in the same order. The key may lack `Ord`.
        nodes[first..].sort_by_cached_key(|node| {
            let mut id = Vec::new();
            // The snapshot encodes the id again, and reports an error.
            let _ = node.write_id(&mut Output::Bytes(&mut id));
            id
        });
    }
}

/// A row that can't be encoded, so that the save fails before it stages a write.
impl<DB: Values> Node<'_, DB> for MappingProblem {
    fn write_fields(&self, _: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Err(self.clone().into())
    }
}

/// Stores an entity or a value object.
pub struct AsRow;

impl<DB: Values, C: ChildRow<DB>> Element<DB, C> for AsRow {
    const IS_STORABLE: bool = C::__IS_STORABLE;

    fn read(rows: &AggregateRows<'_, DB>) -> Result<C, sqlx::Error> {
        C::read_child(rows)
    }

    fn node(value: &C) -> impl Node<'_, DB> {
        ChildNode(value)
    }

    fn add_types(types: &mut ColumnTypes<DB>) {
        C::child_types(types);
    }
}

struct ChildNode<'a, C>(&'a C);

impl<'a, DB: Values, C: ChildRow<DB>> Node<'a, DB> for ChildNode<'a, C> {
    fn write_id(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        C::write_id(C::child_id(self.0), output)
    }

    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.0.write_fields(output)
    }

    fn keep_id(&self, ids: &mut Option<Box<dyn Ids<DB>>>, capacity: usize) {
        append_id(ids, capacity, C::child_id(self.0), C::write_id);
    }

    fn add_children(&self, field: usize, nodes: &mut Nodes<'a, DB>) {
        self.0.__add_children(field, nodes);
    }
}

/// Adds the columns of an id.
pub(super) type WriteId<DB, I> = fn(&I, &mut Output<'_, DB>) -> Result<(), BoxDynError>;

/// Implements [`Node::keep_id`].
pub(super) fn append_id<DB: Values, I: Clone + Send + Sync + 'static>(
    ids: &mut Option<Box<dyn Ids<DB>>>,
    capacity: usize,
    id: &I,
    write: WriteId<DB, I>,
) {
    let ids: &mut dyn Any =
        &mut **ids.get_or_insert_with(|| Box::new(IdsOf(Vec::with_capacity(capacity), write)));
    if let Some(IdsOf::<DB, I>(ids, _)) = ids.downcast_mut() {
        ids.push(id.clone());
    }
}

struct IdsOf<DB: Values, I>(Vec<I>, WriteId<DB, I>);

impl<DB: Values, I: Send + Sync + 'static> Ids<DB> for IdsOf<DB, I> {
    fn write(&self, index: usize, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        (self.1)(&self.0[index], output)
    }
}

pub(super) struct RootNode<'a, DB: Backend>(pub(super) &'a dyn AnyAggregate<DB>);

impl<'a, DB: Backend> Node<'a, DB> for RootNode<'a, DB> {
    fn write_id(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.0.add_id(output)
    }

    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.0.add_fields(output)
    }

    fn add_children(&self, field: usize, nodes: &mut Nodes<'a, DB>) {
        self.0.add_children(field, nodes);
    }
}

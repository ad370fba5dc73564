//! The traits of children, and of the fields that contain them.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet, VecDeque};
use std::hash::{BuildHasher, Hash};

use sqlx::error::BoxDynError;

use super::child_table::ChildTable;
use super::load::AggregateRows;
use super::names::{ColumnNames, ColumnRole};
use super::node::Nodes;
use super::output::Output;
use super::table::Table;
use super::value_object::{ValueObject, ValueObjectRow};
use crate::store::{ColumnTypes, Values};

/// A row in a table of children: an entity or a value object.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be a child of an aggregate",
    label = "neither an entity nor a value object",
    note = "add `#[entity]` to the struct if it has an id, and `#[value_object]` otherwise",
    note = "for plain values, add `column = \"...\"` after `children`; another aggregate is stored separately, so list its id as such a value"
)]
pub trait Child: Sized + Send + Sync + 'static {
    /// The id within its owner; `()` for a value object.
    type Id: Clone + Send + Sync + 'static;

    /// The id.
    fn child_id(child: &Self) -> &Self::Id;

    /// Describes its table with this name.
    fn table(name: &str) -> Table;

    /// The tables of its own fields with `children`.
    fn child_tables() -> Vec<ChildTable> {
        Vec::new()
    }
}

/// Writes and reads a child on one database.
///
/// `Id` rules out the implementation for value objects if the child is an entity. With two candidates, rustc would
/// report this trait instead of the field that the database can't store.
pub trait ChildRow<DB: Values, Id = <Self as Child>::Id>: Child {
    /// Whether the database stores each field, also those of its children.
    const __IS_STORABLE: bool = true;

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

    /// Reads it with its own children.
    ///
    /// # Errors
    /// The error of a field's `Decode`.
    fn read_child(rows: &AggregateRows<'_, DB>) -> Result<Self, sqlx::Error>;

    /// Adds the types of its columns and of those of its children, in the order in which they are loaded.
    fn child_types(types: &mut ColumnTypes<DB>);

    /// Adds the children in the field with this index.
    fn __add_children<'a>(&'a self, _field: usize, _nodes: &mut Nodes<'a, DB>) {}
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
    const __IS_STORABLE: bool = <V as ValueObjectRow<DB>>::__IS_STORABLE;

    fn write_id(_: &Self::Id, _: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        Ok(())
    }

    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.write(output)
    }

    fn read_child(rows: &AggregateRows<'_, DB>) -> Result<Self, sqlx::Error> {
        V::read(rows.root(), rows.first_column())
    }

    fn child_types(types: &mut ColumnTypes<DB>) {
        V::column_types(types);
    }
}

/// How a field keeps its children.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Collection {
    /// In an order, and with duplicates.
    List,
    /// Each value once.
    Set,
    /// At most one.
    Optional,
    /// By keys, in the order of these.
    SortedMap,
    /// By keys, in an order that differs between equal maps.
    HashMap,
}

/// The type of a field with `children`.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored in a table of children",
    label = "not a list, a set, a map or an `Option`",
    note = "use `Vec`, `VecDeque`, `BTreeSet`, `HashSet`, `BTreeMap`, `HashMap` or `Option`; the elements of a set need `Ord`, or `Eq` and `Hash`; the keys of a map need these and `Clone`",
    note = "write `#[value_object(children)]` on a newtype around one of them"
)]
pub trait Children: Sized {
    /// The key of a map; `()` for other collections.
    type Key: Clone + Send + Sync + 'static;

    /// The type of a child.
    type Child: 'static;

    /// The kind of collection.
    const COLLECTION: Collection;

    /// The children with their keys.
    fn entries(&self) -> impl ExactSizeIterator<Item = (&Self::Key, &Self::Child)>;

    /// Collects as many of the loaded children as it can keep.
    fn from_entries(entries: Vec<(Self::Key, Self::Child)>) -> Self;
}

macro_rules! without_keys {
    ($($kind:ident: [$($generics:tt)*] $ty:ty = $collect:path;)*) => {$(
        #[diagnostic::do_not_recommend]
        impl<$($generics)*> Children for $ty where C: 'static {
            type Key = ();
            type Child = C;

            const COLLECTION: Collection = Collection::$kind;

            fn entries(&self) -> impl ExactSizeIterator<Item = (&(), &C)> {
                self.iter().map(|child| (&(), child))
            }

            fn from_entries(entries: Vec<((), C)>) -> Self {
                $collect(entries.into_iter().map(|((), child)| child))
            }
        }
    )*};
}

without_keys! {
    List: [C] Vec<C> = Self::from_iter;
    List: [C] VecDeque<C> = Self::from_iter;
    Set: [C: Ord] BTreeSet<C> = Self::from_iter;
    Set: [C: Eq + Hash, S: BuildHasher + Default] HashSet<C, S> = Self::from_iter;
    Optional: [C] Option<C> = Iterator::last;
}

macro_rules! maps {
    ($($kind:ident: [$($generics:tt)*] $ty:ty;)*) => {$(
        #[diagnostic::do_not_recommend]
        impl<$($generics)*> Children for $ty where K: Clone + Send + Sync + 'static, C: 'static {
            type Key = K;
            type Child = C;

            const COLLECTION: Collection = Collection::$kind;

            fn entries(&self) -> impl ExactSizeIterator<Item = (&K, &C)> {
                self.iter()
            }

            fn from_entries(entries: Vec<(K, C)>) -> Self {
                Self::from_iter(entries)
            }
        }
    )*};
}

maps! {
    SortedMap: [K: Ord, C] BTreeMap<K, C>;
    HashMap: [K: Eq + Hash, C, S: BuildHasher + Default] HashMap<K, C, S>;
}

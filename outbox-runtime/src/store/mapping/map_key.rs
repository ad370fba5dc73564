//! Where the key of a map of children is stored.
//!
//! The key of a value is the id of its row, so a save treats the entry like an entity.

use std::borrow::Borrow;
use std::marker::PhantomData;

use sqlx::error::BoxDynError;

use super::child::Child;
use super::load::AggregateRows;
use super::node::{Element, Ids, Node, WriteId, append_id};
use super::output::Output;
use crate::store::{ColumnTypes, SqlResult, Values};

/// A way to store the key `K` of a child `C`.
pub trait MapKey<DB: Values, K, C> {
    /// Whether the database stores each field of the key.
    const IS_STORABLE: bool = true;

    /// Reads a child with its key.
    fn read<E: Element<DB, C>>(rows: &AggregateRows<'_, DB>) -> SqlResult<(K, C)>;

    /// Adds the key to the node of its child.
    fn node<'a>(_key: &'a K, child: impl Node<'a, DB>) -> impl Node<'a, DB> {
        child
    }

    /// Whether a load would return the child under another key.
    fn is_wrong(_key: &K, _child: &C) -> bool {
        false
    }

    /// Adds the types of the key's own columns.
    fn add_types(_types: &mut ColumnTypes<DB>) {}
}

/// The [`MapKey`] of a field. `E` stores a key that has its own columns.
pub struct KeyIn<const PLACE: u8, E>(PhantomData<E>);

/// The collection is not a map.
pub(crate) const NOWHERE: u8 = 0;
/// The key is the id of the entity.
pub(crate) const ENTITY: u8 = 1;
/// The key has its own columns, before those of the value.
pub(crate) const COLUMNS: u8 = 2;

impl<DB: Values, C, KE> MapKey<DB, (), C> for KeyIn<NOWHERE, KE> {
    fn read<E: Element<DB, C>>(rows: &AggregateRows<'_, DB>) -> SqlResult<((), C)> {
        Ok(((), E::read(rows)?))
    }
}

impl<DB: Values, K: Clone + Eq, C: Child<Id: Borrow<K>>, KE> MapKey<DB, K, C>
    for KeyIn<ENTITY, KE>
{
    fn read<E: Element<DB, C>>(rows: &AggregateRows<'_, DB>) -> SqlResult<(K, C)> {
        let child = E::read(rows)?;
        Ok((K::clone(C::child_id(&child).borrow()), child))
    }

    fn is_wrong(key: &K, child: &C) -> bool {
        K::ne(key, C::child_id(child).borrow())
    }
}

impl<DB: Values, K, C, KE> MapKey<DB, K, C> for KeyIn<COLUMNS, KE>
where
    K: Clone + Send + Sync + 'static,
    KE: Element<DB, K>,
{
    const IS_STORABLE: bool = KE::IS_STORABLE;

    fn read<E: Element<DB, C>>(rows: &AggregateRows<'_, DB>) -> SqlResult<(K, C)> {
        Ok((KE::read(rows)?, E::read(&rows.after_id())?))
    }

    fn node<'a>(key: &'a K, value: impl Node<'a, DB>) -> impl Node<'a, DB> {
        EntryNode {
            key,
            write_key: |key, output| KE::node(key).write_fields(output),
            value,
        }
    }

    fn add_types(types: &mut ColumnTypes<DB>) {
        KE::add_types(types);
    }
}

struct EntryNode<'a, DB: Values, K, N> {
    key: &'a K,
    write_key: WriteId<DB, K>,
    value: N,
}

impl<'a, DB: Values, K, N> Node<'a, DB> for EntryNode<'a, DB, K, N>
where
    K: Clone + Send + Sync + 'static,
    N: Node<'a, DB>,
{
    fn write_id(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        (self.write_key)(self.key, output)
    }

    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        self.value.write_fields(output)
    }

    fn keep_id(&self, ids: &mut Option<Box<dyn Ids<DB>>>, capacity: usize) {
        append_id(ids, capacity, self.key, self.write_key);
    }
}

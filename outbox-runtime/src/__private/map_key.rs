//! Finds out at compile time where a field with `children` stores its keys.

use std::borrow::Borrow;
use std::marker::PhantomData;

use crate::store::map_key::{COLUMNS, ENTITY, NOWHERE};
use crate::store::{Child, Children, Collection, CompositeId, ValueObject};

/// A [`Probe`](super::Probe) for the keys of the collection `L`. Its defaults are in [`KeyProbeDefaults`].
pub struct KeyProbe<L>(PhantomData<L>);

/// The items of a [`KeyProbe`] whose keys lack the property.
#[allow(missing_docs)]
pub trait KeyProbeDefaults {
    const IS_ID: bool = false;
    const IS_COMPOSITE: bool = false;
    const CAN_BE_NULL: bool = false;

    fn columns() -> Vec<String> {
        Vec::new()
    }
}

impl<L> KeyProbeDefaults for KeyProbe<L> {}

impl<L: Children<Child: Child<Id: Borrow<L::Key>>>> KeyProbe<L> {
    /// The key has the type of the child's id.
    pub const IS_ID: bool = true;
}

impl<L: Children<Key: CompositeId>> KeyProbe<L> {
    /// The key has `#[value_object(id)]`, so none of its fields is optional.
    pub const IS_COMPOSITE: bool = true;
}

impl<L: Children<Key: ValueObject>> KeyProbe<L> {
    /// The key is a value object whose columns can all be `NULL`.
    pub const CAN_BE_NULL: bool = !L::Key::HAS_REQUIRED;

    /// The columns of a key that is a value object.
    pub fn columns() -> Vec<String> {
        L::Key::table("").columns.written
    }
}

/// What generated code has probed about a field with `children`.
#[allow(missing_docs)]
pub struct KeyFacts {
    pub collection: Collection,
    pub has_entities: bool,
    pub has_key_column: bool,
    pub is_id: bool,
    pub is_one_column: bool,
    pub is_value_object: bool,
    pub is_composite: bool,
    pub can_be_null: bool,
}

impl KeyFacts {
    /// Whether the field is a map of values.
    pub const fn has_columns(&self) -> bool {
        self.is_map() && !self.has_entities
    }

    const fn is_map(&self) -> bool {
        matches!(self.collection, Collection::SortedMap | Collection::HashMap)
    }

    /// The `PLACE` of the field's `KeyIn`.
    ///
    /// # Panics
    /// At compile time, if the key can't be stored.
    #[track_caller]
    pub const fn place(&self) -> u8 {
        if !self.has_columns() {
            assert!(
                !self.has_key_column,
                "only a map of values has a column for its key; remove `key_column`"
            );
            assert!(
                !self.is_map() || self.is_id,
                "the key of this map is not the id of its entity; use the type of the id as the key"
            );
            return if self.is_map() { ENTITY } else { NOWHERE };
        }
        assert!(
            !self.can_be_null,
            "the key of a map can't be optional, because it is part of the primary key; remove the `Option`"
        );
        assert!(
            self.is_one_column || self.is_composite,
            "the key of this map can't be stored; use a type with one column, such as `String`, `i64`, an id or a `#[value_object]` enum without data, or a struct with `#[value_object(id)]`"
        );
        assert!(
            self.is_value_object || self.has_key_column,
            "the key of this map needs a column; add `key_column = \"...\"` after `children`"
        );
        assert!(
            self.is_one_column || !self.has_key_column,
            "the columns of this key are named after its fields; remove `key_column`"
        );
        COLUMNS
    }
}

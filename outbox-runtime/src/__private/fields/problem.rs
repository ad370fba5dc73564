//! The errors for a field that no enabled database stores.

/// Why a field can't be stored.
#[derive(Clone, Copy)]
pub struct Problem {
    pub(super) message: &'static str,
    /// Whether it is also reported in a crate without a database.
    pub(super) is_on_each_database: bool,
}

/// A problem for each attribute whose struct can have the field.
#[allow(missing_docs)]
pub struct Problems {
    pub aggregate: Problem,
    pub entity: Problem,
    pub value_object: Problem,
}

macro_rules! problems {
    (is_on_each_database = $each:literal: $($name:ident),*) => {$(
        #[allow(missing_docs)]
        pub const $name: Problems = Problems {
            aggregate: problems!($name, "aggregate", $each),
            entity: problems!($name, "entity", $each),
            value_object: problems!($name, "value_object", $each),
        };
    )*};
    ($name:ident, $attribute:tt, $each:literal) => {
        Problem {
            message: concat!("this field can't be stored: ", remedy!($name, $attribute)),
            is_on_each_database: $each,
        }
    };
}

#[rustfmt::skip]
macro_rules! remedy {
    (NEWTYPE) => { "; a newtype can keep its inner type with `stored_as`" };
    (INTEGER, "value_object") => { concat!(remedy!(INTEGER, ""), remedy!(NEWTYPE)) };
    (INTEGER, $attribute:tt) => { "no column has this integer type; use `i64` or `i32`" };
    (TEXT, "value_object") => { concat!(remedy!(TEXT, ""), remedy!(NEWTYPE)) };
    (TEXT, $attribute:tt) => { "no column has this type; use `String`" };
    (REFERENCE, $attribute:tt) => { "a reference can't be loaded; use an owned type, such as `String`" };
    (TIME, "value_object") => { concat!(remedy!(TIME, ""), remedy!(NEWTYPE)) };
    (TIME, $attribute:tt) => { "use `time::OffsetDateTime` for a time and an `i64` for a duration, or enable sqlx's feature `chrono` for chrono's types" };
    (DECIMAL, $attribute:tt) => { "store cents in an `i64`, or enable sqlx's feature `rust_decimal` or `bigdecimal` on PostgreSQL" };
    (TRANSIENT, "value_object") => { "its type is not data; move the field out of the value object" };
    (TRANSIENT, $attribute:tt) => { concat!("its type is not data; write `#[", $attribute, "(skip)]` on it, store the value that it contains, or pass it to the method that needs it") };
    (COLLECTION, $attribute:tt) => { concat!("no column has this type; write `#[", $attribute, "(json)]` on it") };
    (MAP, "value_object") => { remedy!(COLLECTION, "value_object") };
    (MAP, $attribute:tt) => { concat!("no column has a map; write `#[", $attribute, "(children = \"table\")]` on it for a row for each entry, or `#[", $attribute, "(json)]`") };
    (LIST, "value_object") => { remedy!(COLLECTION, "value_object") };
    (LIST, $attribute:tt) => { concat!("no column has a list of this type; write `#[", $attribute, "(json)]` on it, or `#[", $attribute, "(children = \"table\", column = \"name\")]`") };
    (EVENTS, "aggregate") => { "the root collects the pending events; remove this field, and call `self.raise(event)`. Only a history that stays in the row needs `#[aggregate(json)]`" };
    (EVENTS, $attribute:tt) => { concat!("only an aggregate collects pending events; remove this field, and return the event to the aggregate, which raises it. Only a history that stays in the row needs `#[", $attribute, "(json)]`") };
    (CHILDREN, "value_object") => { "a value object can't have children; write `#[value_object(json)]` on it, or `#[value_object(children)]` on a struct that only wraps the list" };
    (CHILDREN, $attribute:tt) => { concat!("children have their own table; write `#[", $attribute, "(children = \"table\")]` on a `Vec`, a map or an `Option` of them") };
    (VALUE_OBJECT, $attribute:tt) => { concat!("a value object has its own columns; write `#[", $attribute, "(embed)]` on it") };
    (ONE_COLUMN, $attribute:tt) => { "no column has the type inside of this value object; write a column's type in its attribute, such as `stored_as = i32`; a newtype then converts with `TryFrom` and `From`" };
    (AGGREGATE, $attribute:tt) => { "an aggregate is stored separately; store its id instead" };
    (ROOT, $attribute:tt) => { "only an aggregate has a root, and only one; remove this field" };
    (ID, $attribute:tt) => { concat!("declare the id with `typed_id!` around an `i64`, a `String` or a `Uuid`; for several columns, write `#[value_object(id)]` on a struct and `#[", $attribute, "(embed)]` here") };
    (OTHER, "value_object") => { concat!("write `#[value_object]` on its type, and `#[value_object(embed)]` here if that has several columns; or write `#[value_object(json)]`", remedy!(NEWTYPE)) };
    (OTHER, $attribute:tt) => { concat!("write `#[value_object]` on its type, and `#[", $attribute, "(embed)]` here if that has several columns; or write `#[", $attribute, "(json)]`") };
}

problems!(is_on_each_database = true: AGGREGATE, ROOT, VALUE_OBJECT);
problems!(
    is_on_each_database = false:
    INTEGER, TEXT, REFERENCE, TIME, DECIMAL, TRANSIENT, COLLECTION, MAP, LIST, EVENTS, CHILDREN, ONE_COLUMN, ID, OTHER
);

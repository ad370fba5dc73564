//! Reports a field that can't be stored once, on the field. `docs/decisions/field-checks.md` has the reasons.

#[cfg(any(
    all(feature = "sqlx-sqlite", feature = "sqlx-postgres"),
    feature = "sqlx-mysql"
))]
mod some_databases;

use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::error::BoxDynError;

use super::columns::{ColumnValue, Columns, JsonValue, add_value};
use super::str_eq;
use crate::domain::{Aggregate, CopyComparison};
use crate::store::{Child, Children, ColumnTypes, Output, ValueObject, Values};

/// Lets generated code find out what a type implements.
///
/// It reads `<Probe<T>>::IS_OPTION` with [`ProbeDefaults`] in scope. An inherent constant is preferred if it exists.
pub struct Probe<T: ?Sized>(PhantomData<T>);

/// The items of a [`Probe`] whose type lacks the property.
#[allow(missing_docs)]
pub trait ProbeDefaults {
    const IS_OPTION: bool = false;
    const IS_AGGREGATE: bool = false;
    const IS_VALUE_OBJECT: bool = false;
    const IS_ONE_COLUMN: bool = false;
    const IS_CHILD: bool = false;
    /// Without a database, each type passes.
    const ON_SQLITE: bool = !cfg!(any(
        feature = "sqlx-sqlite",
        feature = "sqlx-postgres",
        feature = "sqlx-mysql"
    ));
    const ON_POSTGRES: bool = false;
    const ON_MYSQL: bool = false;

    fn equality<T>() -> Option<fn(&T, &T) -> bool> {
        None
    }

    fn compare_with_copy<T>(_value: &T, _copy: &T) -> CopyComparison {
        CopyComparison::Unknown
    }
}

impl<T: ?Sized> ProbeDefaults for Probe<T> {}

impl<T> Probe<Option<T>> {
    /// The type is an `Option`, also behind an alias.
    pub const IS_OPTION: bool = true;
}

impl<T: PartialEq> Probe<T> {
    /// The comparison of the type.
    pub fn equality() -> Option<fn(&T, &T) -> bool> {
        Some(T::eq)
    }
}

impl<T: PartialEq + Serialize + DeserializeOwned> Probe<T> {
    /// Compares a value with its deserialized copy.
    pub fn compare_with_copy(value: &T, copy: &T) -> CopyComparison {
        CopyComparison::of(value, copy, Some(T::eq))
    }
}

impl<T: Aggregate> Probe<T> {
    /// The type is an aggregate.
    pub const IS_AGGREGATE: bool = true;
}

impl<T: ValueObject> Probe<T> {
    /// The type is a value object.
    pub const IS_VALUE_OBJECT: bool = true;
    /// It is a newtype, or an enum without data.
    pub const IS_ONE_COLUMN: bool = T::__HAS_OWN_COLUMN && T::COLUMNS.is_empty();
}

impl<T: Child> Probe<T> {
    /// The type is an entity or a value object.
    pub const IS_CHILD: bool = true;
}

#[cfg(feature = "sqlx-sqlite")]
impl<T: ColumnValue<sqlx::Sqlite>> Probe<T> {
    /// SQLite stores the type in a column.
    pub const ON_SQLITE: bool = true;
}

#[cfg(feature = "sqlx-postgres")]
impl<T: ColumnValue<sqlx::Postgres>> Probe<T> {
    /// PostgreSQL stores the type in a column.
    pub const ON_POSTGRES: bool = true;
}

#[cfg(feature = "sqlx-mysql")]
impl<T: ColumnValue<sqlx::MySql>> Probe<T> {
    /// MySQL stores the type in a column.
    pub const ON_MYSQL: bool = true;
}

/// The type itself, or rustc's error type if `CHECK` does not compile. rustc reports no errors about that type.
pub trait Checked<const CHECK: bool> {
    /// `Self`.
    type Type;
}

impl<T, const CHECK: bool> Checked<CHECK> for T {
    type Type = T;
}

/// The check of a field with `json`.
pub const fn is_json<T: JsonValue>() -> bool {
    true
}

/// The check of a field with `children`.
pub const fn is_children<T: Children>() -> bool {
    true
}

/// The result of probing a field that is one column: which enabled databases store it, or why none does.
pub struct Field<const PROBLEM: u8>;

/// The field needs sqlx's traits, and has no stand-in.
pub const STORABLE: u8 = 0;
const ONLY_MYSQL: u8 = 251;
const NOT_ON_POSTGRES: u8 = 252;
const NOT_ON_SQLITE: u8 = 253;
const ONLY_SQLITE: u8 = 254;
const ONLY_POSTGRES: u8 = 255;

/// The result of a probe that passed on at least one database.
///
/// A field that only MySQL can't store gets no stand-in. With one, a generic handler would be built for MySQL too, so
/// enabling the feature would fail the build.
pub const fn stored_on(sqlite: bool, postgres: bool, mysql: bool) -> u8 {
    let has_both = cfg!(all(feature = "sqlx-sqlite", feature = "sqlx-postgres"));
    match (has_both, sqlite, postgres, mysql) {
        (true, true, false, false) => ONLY_SQLITE,
        (true, true, false, true) => NOT_ON_POSTGRES,
        (true, false, true, false) => ONLY_POSTGRES,
        (true, false, true, true) => NOT_ON_SQLITE,
        (_, false, false, true) => ONLY_MYSQL,
        _ => STORABLE,
    }
}

impl<const PROBLEM: u8> Field<PROBLEM> {
    /// Whether code that stores the field on `DB` builds.
    pub const fn is_stored_on<DB: Values>() -> bool {
        matches!(PROBLEM, STORABLE | ONLY_MYSQL..) && Self::problem_on::<DB>("", "", "").is_none()
    }

    /// The message for `DB`, if only other databases store the field.
    pub const fn problem_on<DB: Values>(
        sqlite: &'static str,
        postgres: &'static str,
        mysql: &'static str,
    ) -> Option<&'static str> {
        match PROBLEM {
            ONLY_MYSQL | NOT_ON_SQLITE | ONLY_POSTGRES if str_eq(DB::NAME, "SQLite") => {
                Some(sqlite)
            }
            ONLY_MYSQL | NOT_ON_POSTGRES | ONLY_SQLITE if str_eq(DB::NAME, "PostgreSQL") => {
                Some(postgres)
            }
            ONLY_SQLITE | ONLY_POSTGRES if str_eq(DB::NAME, "MySQL") => Some(mysql),
            _ => None,
        }
    }
}

/// The type of a field that is one column. `F` is its [`Field`].
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored in a column on `{DB}`",
    label = "the aggregate has a field of this type",
    note = "code that is generic over the database needs a bound such as `DB: Stores<Order>`"
)]
pub trait ColumnField<DB: Values, F>: Sized {
    /// Adds the value.
    ///
    /// # Errors
    /// The error of sqlx, or for a value that the database would change.
    fn write(&self, output: &mut Output<'_, DB>, field: &'static str) -> Result<(), BoxDynError>;

    /// Reads the next column.
    ///
    /// # Errors
    /// The column and the types.
    fn read(columns: &mut Columns<'_, DB>) -> Result<Self, sqlx::Error>;

    /// Adds the column's type.
    fn add_type(types: &mut ColumnTypes<DB>);
}

#[diagnostic::do_not_recommend]
impl<DB: Values, T: ColumnValue<DB> + 'static> ColumnField<DB, Field<STORABLE>> for T {
    #[inline]
    fn write(&self, output: &mut Output<'_, DB>, field: &'static str) -> Result<(), BoxDynError> {
        add_value(output, self, field)
    }

    #[inline]
    fn read(columns: &mut Columns<'_, DB>) -> Result<Self, sqlx::Error> {
        columns.value()
    }

    fn add_type(types: &mut ColumnTypes<DB>) {
        types.value::<T>();
    }
}

/// Fails the build of code that stores a field with a problem. Call it in a constant of a function with the
/// parameter `Unit`, which is always `()`.
///
/// # Panics
/// With the problem.
#[track_caller]
#[allow(clippy::panic)] // only at compile time
pub const fn refuse<Unit>(problem: Option<&str>) {
    // The use of `Unit` keeps rustc from evaluating the constant before its function is instantiated.
    if let (Some(problem), 0) = (problem, size_of::<Unit>()) {
        panic!("{}", problem);
    }
}

#[allow(missing_docs)]
impl Field<STORABLE> {
    pub const IN_AGGREGATE: Option<&str> = None;
    pub const IN_ENTITY: Option<&str> = None;
    pub const IN_VALUE_OBJECT: Option<&str> = None;
}

const UNSTORABLE: &str = "a field's type can't be stored in a column";

/// Declares each problem with its message for a field of an aggregate, an entity and a value object. A message is
/// deprecated, so that its use is a warning.
///
/// The field gets a stand-in for its `ColumnField`, so that the calls that store it have no errors of their own.
/// [`refuse`] keeps the stand-in from running.
macro_rules! problems {
    ($($name:ident = $code:literal;)*) => {
        /// Why no enabled database can store a field.
        #[allow(missing_docs)]
        pub mod problem {
            $(pub const $name: u8 = $code;)*
        }

        $(problems!(@field $name, $code);)*
    };
    (@field $name:ident, $code:literal) => {
        impl Field<$code> {
            problems!(@message IN_AGGREGATE, remedy!($name, "aggregate"));
            problems!(@message IN_ENTITY, remedy!($name, "entity"));
            problems!(@message IN_VALUE_OBJECT, remedy!($name, "value_object"));
        }

        #[diagnostic::do_not_recommend]
        impl<DB: Values, T> ColumnField<DB, Field<$code>> for T {
            fn write(&self, _: &mut Output<'_, DB>, _: &'static str) -> Result<(), BoxDynError> {
                Err(UNSTORABLE.into())
            }

            fn read(_: &mut Columns<'_, DB>) -> Result<Self, sqlx::Error> {
                Err(sqlx::Error::Decode(UNSTORABLE.into()))
            }

            fn add_type(types: &mut ColumnTypes<DB>) {
                types.unstorable();
            }
        }
    };
    (@message $name:ident, $remedy:expr) => {
        #[allow(missing_docs)]
        #[deprecated = concat!("this field can't be stored: ", $remedy, ". Code that stores it does not build")]
        pub const $name: Option<&str> = Some(concat!("this field can't be stored: ", $remedy));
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

problems! {
    INTEGER = 1;
    TEXT = 2;
    REFERENCE = 3;
    TIME = 4;
    DECIMAL = 5;
    TRANSIENT = 6;
    COLLECTION = 7;
    LIST = 8;
    CHILDREN = 9;
    VALUE_OBJECT = 10;
    AGGREGATE = 11;
    ID = 12;
    OTHER = 13;
    ROOT = 14;
    ONE_COLUMN = 15;
    EVENTS = 16;
}

/// Its use is the warning about `#[sqlx(rename)]` on a stored field.
#[deprecated = "`#[sqlx(rename)]` does not rename the column of this field; write `column = \"...\"` in its `#[aggregate]`, `#[entity]` or `#[value_object]`"]
pub const SQLX_RENAME: () = ();

/// Its use is the warning about an enum whose labels differ from serde's names.
#[deprecated = "serde's names do not apply to the column, which stores the names of the variants; write `#[value_object(rename_all = \"PascalCase\")]` to keep these, or repeat serde's `rename_all` or `rename` in `#[value_object]` and update the stored rows"]
pub const SERDE_RENAME: () = ();

/// Its use is the warning about an enum with integer discriminants that is stored as text.
#[deprecated = "this enum is stored as text, not as its integers; write `#[value_object(stored_as = String)]` to keep that, or `stored_as = i32` for an integer column"]
pub const DISCRIMINANTS: () = ();

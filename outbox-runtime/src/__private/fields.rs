//! Reports a field that can't be stored once, on the field. `docs/decisions/field-checks.md` has the reasons.

pub mod problem;
#[cfg(any(
    all(feature = "sqlx-sqlite", feature = "sqlx-postgres"),
    feature = "sqlx-mysql"
))]
mod some_databases;

use std::marker::PhantomData;

use serde::Serialize;
use serde::de::DeserializeOwned;
use sqlx::error::BoxDynError;

use self::problem::Problem;
use super::columns::{ColumnValue, Columns, JsonValue, add_value};
use super::str_eq;
use crate::domain::{Aggregate, CopyComparison};
use crate::store::{Child, Children, ColumnTypes, Output, ValueObject, Values};

const HAS_DATABASE: bool = cfg!(any(
    feature = "sqlx-sqlite",
    feature = "sqlx-postgres",
    feature = "sqlx-mysql"
));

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
    const ON_SQLITE: bool = !HAS_DATABASE;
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

/// The result of probing a field that is one column: which enabled databases store it.
pub struct Field<const DATABASES: u8>;

/// The field needs sqlx's traits, and has no stand-in.
pub const STORABLE: u8 = 0;
const ONLY_MYSQL: u8 = 1;
const NOT_ON_POSTGRES: u8 = 2;
const NOT_ON_SQLITE: u8 = 3;
const ONLY_SQLITE: u8 = 4;
const ONLY_POSTGRES: u8 = 5;

/// The argument of a field's [`Field`].
///
/// A field that only MySQL can't store gets no stand-in. With one, a generic handler would be built for MySQL too, so
/// enabling the feature would fail the build.
///
/// # Panics
/// With `problem`, if no enabled database stores the field. rustc then reports no errors about the code that uses it.
#[track_caller]
pub const fn stored_on(sqlite: bool, postgres: bool, mysql: bool, problem: Problem) -> u8 {
    let is_refused = match HAS_DATABASE {
        true => !(sqlite || postgres || mysql),
        false => problem.is_on_each_database,
    };
    if is_refused {
        refuse(Some(problem.message));
    }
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

impl<const DATABASES: u8> Field<DATABASES> {
    /// The argument of [`Checked`] for the field's type.
    pub const CHECK: bool = true;

    /// Whether code that stores the field on `DB` builds.
    pub const fn is_stored_on<DB: Values>() -> bool {
        Self::problem_on::<DB>("", "", "").is_none()
    }

    /// The message for `DB`, if only other databases store the field.
    pub const fn problem_on<DB: Values>(
        sqlite: &'static str,
        postgres: &'static str,
        mysql: &'static str,
    ) -> Option<&'static str> {
        match DATABASES {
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

/// Fails the evaluation of a constant if there is a problem.
///
/// # Panics
/// With the problem.
#[track_caller]
#[allow(clippy::panic)] // only at compile time
pub const fn refuse(problem: Option<&str>) {
    if let Some(problem) = problem {
        panic!("{}", problem);
    }
}

use std::any::type_name;

use serde::de::DeserializeOwned;
use sqlx::{Database, Type, TypeInfo};

use super::trace::{Trace, trace};
use crate::domain::InvalidValue;
use crate::store::{Children, DecodeJson, Element, MapKey, ValueObjectRow, Values};

/// The Rust type of a column's values.
#[derive(Debug)]
pub struct ColumnType<DB: Database> {
    rust_type: &'static str,
    /// The database type as which the values are written.
    pub(crate) written: DB::TypeInfo,
    can_decode: fn(&DB::TypeInfo) -> bool,
    /// The content of a JSON column.
    pub(crate) json: Option<(Trace, DecodeJson)>,
}

impl<DB: Database> ColumnType<DB> {
    /// The column type of `T`.
    pub(crate) fn of<T: Type<DB>>() -> Self {
        Self {
            rust_type: type_name::<T>(),
            written: T::type_info(),
            can_decode: T::compatible,
            json: None,
        }
    }

    /// Whether a stored value of this type can be loaded.
    pub(crate) fn can_decode(&self, stored: &DB::TypeInfo) -> bool {
        (self.can_decode)(stored)
    }

    pub(crate) fn is_option(&self) -> bool {
        self.inside_option().is_some()
    }

    pub(crate) fn is_uuid(&self) -> bool {
        self.inside_option().unwrap_or(self.rust_type) == type_name::<uuid::Uuid>()
    }

    fn inside_option(&self) -> Option<&str> {
        let option = type_name::<Option<()>>().strip_suffix("()>")?;
        self.rust_type.strip_prefix(option)?.strip_suffix('>')
    }

    /// The labels, if the type is an enum with `#[value_object]`.
    pub(crate) fn labels(&self) -> &'static [&'static str] {
        let name = self.inside_option().unwrap_or(self.rust_type);
        let mut all = inventory::iter::<EnumLabels>.into_iter();
        all.find(|one| (one.rust_type)() == name)
            .map_or(&[], |one| one.labels)
    }

    /// Replaces the test of the types from which the values can be loaded.
    #[cfg(any(feature = "sqlx-postgres", feature = "sqlx-mysql"))]
    pub(crate) fn accepting(self, can_decode: fn(&DB::TypeInfo) -> bool) -> Self {
        Self { can_decode, ..self }
    }

    /// Describes why the values can't be loaded from a column. `None` if they can.
    ///
    /// `stored` is the type of the values in the column. `declared` is the column's type in the database.
    pub(crate) fn mismatch(
        &self,
        column: &str,
        stored: &DB::TypeInfo,
        declared: &str,
    ) -> Option<ColumnMismatch> {
        match self.can_decode(stored) {
            true => None,
            false => Some(self.mismatch_with(column, declared)),
        }
    }

    /// Describes a column whose values have the type `found`.
    pub(crate) fn mismatch_with(&self, column: &str, found: &str) -> ColumnMismatch {
        ColumnMismatch {
            column: column.to_owned(),
            declared: found.to_owned(),
            rust_type: self.rust_type,
            wanted: self.written.name().to_owned(),
        }
    }
}

/// An enum with `#[value_object]`, for the startup check.
#[derive(Debug)]
pub struct EnumLabels {
    /// Returns the name of the type of its label's column.
    pub rust_type: fn() -> &'static str,
    /// The label of each variant.
    pub labels: &'static [&'static str],
}

inventory::collect!(EnumLabels);

/// An enum with an integer in `stored_as`.
#[derive(Debug)]
pub struct EnumNumbers {
    /// The path of the type.
    pub path: &'static str,
    /// The name and the number of each variant.
    pub numbers: &'static [(&'static str, i128)],
}

inventory::collect!(EnumNumbers);

/// A column whose type does not match its field.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ColumnMismatch {
    /// The column's name.
    pub column: String,
    /// The column's type.
    pub declared: String,
    /// The Rust type of the field.
    pub rust_type: &'static str,
    /// A column type that matches the field.
    pub wanted: String,
}

/// The Rust types of an aggregate's columns, in the order in which they are loaded.
///
/// Code that `#[aggregate]` generates adds them.
#[derive(Debug)]
pub struct ColumnTypes<DB: Values> {
    types: Vec<ColumnType<DB>>,
    has_unstorable: bool,
}

impl<DB: Values> Default for ColumnTypes<DB> {
    fn default() -> Self {
        Self {
            types: Vec::new(),
            has_unstorable: false,
        }
    }
}

impl<DB: Values> ColumnTypes<DB> {
    /// Adds a column that sqlx encodes.
    pub fn value<T: Type<DB>>(&mut self) {
        self.types.push(ColumnType::of::<T>());
    }

    /// Adds a JSON column.
    pub fn json<T: DeserializeOwned>(&mut self) {
        let rust_type = type_name::<T>();
        self.types.push(ColumnType {
            rust_type,
            json: Some((trace::<T>, |json| {
                InvalidValue::read_json::<T>(json).map(drop)
            })),
            ..DB::json_type()
        });
    }

    /// Adds the columns of an embedded value object.
    pub fn embedded<V: ValueObjectRow<DB>>(&mut self) {
        V::column_types(self);
    }

    /// Adds the version column.
    pub fn version(&mut self) {
        self.types.push(DB::i64_type());
    }

    /// Adds the columns of a table of children.
    pub fn children<L: Children, K, E>(&mut self)
    where
        K: MapKey<DB, L::Key, L::Child>,
        E: Element<DB, L::Child>,
    {
        K::add_types(self);
        E::add_types(self);
    }

    /// Records a field that has no column type.
    #[cfg(any(
        all(feature = "sqlx-sqlite", feature = "sqlx-postgres"),
        feature = "sqlx-mysql"
    ))]
    pub(crate) fn unstorable(&mut self) {
        self.has_unstorable = true;
    }

    /// The types of all columns; none if a field can't be stored.
    pub(crate) fn all(&self) -> &[ColumnType<DB>] {
        if self.has_unstorable {
            &[]
        } else {
            &self.types
        }
    }
}

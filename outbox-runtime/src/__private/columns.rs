use std::any::{Any, TypeId};

use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;
use sqlx::encode::IsNull;
use sqlx::error::{BoxDynError, UnexpectedNullError};
use sqlx::{Column, Database, Decode, Encode, Row, Type, TypeInfo};
use time::{OffsetDateTime, UtcOffset};

use crate::domain::{CopyComparison, Equality, InvalidValue};
use crate::store::commit::storable::{self, UnstorableValue};
use crate::store::{
    AggregateRows, Child, Children, ColumnTypes, Element, JsonType, Node, Output, Row as _,
    ValueObjectRow, Values,
};

/// A type that sqlx can store in a column.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored in a column on `{DB}`",
    label = "sqlx's `Type`, `Encode` or `Decode` is missing",
    note = "a newtype or an enum without data needs `#[value_object]`, with `stored_as` if no column has its inner type; for other types, write `#[aggregate(json)]`, `embed` or `skip` on the field",
    note = "code that is generic over the database needs a bound such as `DB: Stores<Order>`"
)]
pub trait ColumnValue<DB: Database>:
    Type<DB> + for<'q> Encode<'q, DB> + for<'r> Decode<'r, DB>
{
}

#[diagnostic::do_not_recommend]
impl<DB: Database, T> ColumnValue<DB> for T where
    T: Type<DB> + for<'q> Encode<'q, DB> + for<'r> Decode<'r, DB>
{
}

/// A type that can be stored as JSON.
#[diagnostic::on_unimplemented(
    message = "`{Self}` can't be stored as JSON",
    label = "serde's `Serialize` or `Deserialize` is missing",
    note = "derive `Serialize` and `Deserialize`; if it is an aggregate, store its id instead"
)]
pub trait JsonValue: Sized {
    /// Writes the value of a field as JSON.
    ///
    /// # Errors
    /// The error of serde, or [`UnstorableValue`].
    fn to_json(
        &self,
        field: &'static str,
        equality: Equality<Self>,
    ) -> Result<Box<RawValue>, BoxDynError>;

    /// Writes the value as JSON without checking it, to compare it.
    ///
    /// # Errors
    /// The error of serde.
    fn to_unchecked_json(&self) -> serde_json::Result<String>;

    /// Reads a value from JSON.
    ///
    /// # Errors
    /// The field and the kind of the problem, without the value.
    fn from_json(json: &RawValue) -> Result<Self, InvalidValue>;

    /// The type, for a merge with stored JSON.
    fn json_type() -> JsonType;
}

#[diagnostic::do_not_recommend]
impl<T: Serialize + DeserializeOwned> JsonValue for T {
    fn to_json(
        &self,
        field: &'static str,
        equality: Equality<Self>,
    ) -> Result<Box<RawValue>, BoxDynError> {
        let json = serde_json::value::to_raw_value(self)?;
        let compare = |value: &T, copy: &T| CopyComparison::of(value, copy, equality);
        storable::check("the field", field, self, json.get(), &compare)?;
        Ok(json)
    }

    fn to_unchecked_json(&self) -> serde_json::Result<String> {
        serde_json::to_string(self)
    }

    fn from_json(json: &RawValue) -> Result<Self, InvalidValue> {
        InvalidValue::read_json(json.get())
    }

    fn json_type() -> JsonType {
        JsonType::of::<T>()
    }
}

/// Adds a value as JSON. `equality` is the type's `PartialEq`.
///
/// # Errors
/// The error of serde or sqlx, or [`UnstorableValue`].
pub fn add_json<DB: Values, T: JsonValue>(
    output: &mut Output<'_, DB>,
    value: &T,
    field: &'static str,
    equality: Equality<T>,
) -> Result<(), BoxDynError> {
    let stored = output.stored_json();
    let is_equal = |json: &RawValue| Some(equality?(&T::from_json(json).ok()?, value));
    match output {
        Output::Changes(comparison) => comparison.add_json(T::json_type(), &is_equal),
        Output::Stored(keys) => keys.skip(),
        Output::Bytes(_) => output.compare_json(&value.to_unchecked_json()?)?,
        _ => {
            let merged = stored.and_then(|stored| stored.text());
            // Also checks a column that counts as unchanged, because its JSON does not show a skipped part or NaN.
            let json = match value.to_json(field, equality) {
                // The column keeps a key that the type only reads.
                Err(_) if merged.and_then(is_equal) == Some(true) => value.to_json(field, None)?,
                result => result?,
            };
            output.check_json(json.get(), field)?;
            if let Some(arguments) = output.next_argument(&|| DB::json_type().written)? {
                DB::add_json(arguments, merged.map_or(json, RawValue::to_owned))?;
            }
        }
    }
    Ok(())
}

/// Adds a value that sqlx encodes.
///
/// # Errors
/// The error of sqlx, or [`UnstorableValue`] if the database would change the value.
pub fn add_value<DB: Values, T: ColumnValue<DB> + 'static>(
    output: &mut Output<'_, DB>,
    value: &T,
    field: &'static str,
) -> Result<(), BoxDynError> {
    check_column::<DB>(value, field)?;
    output.add_field(value, Some(field))
}

/// Encodes the stored value of a newtype or an enum.
///
/// # Errors
/// The error of its `Encode`.
pub fn encode_stored<'q, DB: Values, T: Encode<'q, DB> + Type<DB> + 'static>(
    value: &T,
    buffer: &mut DB::ArgumentBuffer,
) -> Result<IsNull, BoxDynError> {
    let cut = DB::without_nanoseconds(value);
    cut.as_ref().unwrap_or(value).encode_by_ref(buffer)
}

/// A value object with `stored_as`.
#[derive(Debug)]
pub struct ConvertedType {
    /// Its type.
    pub id: TypeId,
    /// Whether the stored type is an `Option`. Then its conversion decides what `NULL` means.
    pub accepts_null: bool,
}

inventory::collect!(ConvertedType);

fn accepts_null(id: TypeId) -> bool {
    let mut all = inventory::iter::<ConvertedType>.into_iter();
    all.any(|one| one.id == id && one.accepts_null)
}

/// Adds the columns of an embedded value object.
///
/// # Errors
/// As for its fields.
pub fn add_embedded<DB: Values, V: ValueObjectRow<DB>>(
    output: &mut Output<'_, DB>,
    value: &V,
    _field: &'static str,
) -> Result<(), BoxDynError> {
    value.write(output)
}

/// The values of a `UniqueKey` with their type.
///
/// # Errors
/// If the key was not created by generated code.
pub fn key_values<T: 'static>(values: &dyn Any) -> Result<&T, BoxDynError> {
    Ok(values.downcast_ref().ok_or("invalid unique key")?)
}

/// Checks that the database keeps a value.
///
/// # Errors
/// [`UnstorableValue`] for NaN, if the database would store `NULL`. Also fails for a time at which sqlx would panic.
pub fn check_column<DB: Values>(value: &dyn Any, field: &str) -> Result<(), BoxDynError> {
    fn float<F: Copy + 'static>(value: &dyn Any) -> Option<F> {
        let optional = || *value.downcast_ref::<Option<F>>()?;
        value.downcast_ref().copied().or_else(optional)
    }
    if DB::CONVERTS_TO_UTC
        && times_in(value)
            .iter()
            .any(|time| time.checked_to_offset(UtcOffset::UTC).is_none())
    {
        return Err(format!(
            "the time in `{field}` is beyond the year 9999 in UTC; use an earlier one, or `None`"
        )
        .into());
    }
    let is_nan = || float(value).is_some_and(f64::is_nan) || float(value).is_some_and(f32::is_nan);
    match !DB::STORES_NAN && is_nan() {
        true => Err(UnstorableValue::nan_in_column(field).into()),
        false => Ok(()),
    }
}

fn times_in(value: &dyn Any) -> &[OffsetDateTime] {
    let one = value
        .downcast_ref::<OffsetDateTime>()
        .map(std::slice::from_ref);
    let optional = || Some(value.downcast_ref::<Option<OffsetDateTime>>()?.as_slice());
    let list = || Some(value.downcast_ref::<Vec<OffsetDateTime>>()?.as_slice());
    one.or_else(optional).or_else(list).unwrap_or_default()
}

/// The error for a text that is not one of the labels of an enum.
pub fn unknown_label(labels: &[&str]) -> BoxDynError {
    InvalidValue::unknown_label(labels).into()
}

/// The error for an integer that is not one of the discriminants of an enum.
pub fn unknown_discriminant(discriminants: &[i128]) -> BoxDynError {
    InvalidValue::unknown_discriminant(discriminants).into()
}

/// Stores a child that is a plain value.
pub struct AsColumn;

impl<DB: Values, T: ColumnValue<DB> + 'static> Element<DB, T> for AsColumn {
    fn read(rows: &AggregateRows<'_, DB>) -> Result<T, sqlx::Error> {
        Columns::<DB>::starting_at(rows.root(), rows.first_column()).value()
    }

    fn node(value: &T) -> impl Node<'_, DB> {
        ValueNode(value)
    }

    fn add_types(types: &mut ColumnTypes<DB>) {
        types.value::<T>();
    }
}

struct ValueNode<'a, T>(&'a T);

impl<DB: Values, T: ColumnValue<DB> + 'static> Node<'_, DB> for ValueNode<'_, T> {
    fn write_fields(&self, output: &mut Output<'_, DB>) -> Result<(), BoxDynError> {
        check_column::<DB>(self.0, "children")?;
        output.add(self.0)
    }
}

/// The check of a field with `children` and without `column`.
pub const fn has_child_rows<L: Children<Child: Child>>() -> bool {
    true
}

/// Reads the columns of a row one after another.
pub struct Columns<'r, DB: Values> {
    row: &'r DB::Row,
    next: usize,
}

impl<'r, DB: Values> Columns<'r, DB> {
    /// Starts at the column with the index `next`.
    pub fn starting_at(row: &'r DB::Row, next: usize) -> Self {
        Self { row, next }
    }

    /// Reads a value with sqlx.
    ///
    /// # Errors
    /// The column and the types. The error of the `Decode` is left out, because it can contain the value.
    pub fn value<T: ColumnValue<DB> + 'static>(&mut self) -> Result<T, sqlx::Error> {
        let index = self.take(1);
        let value =
            DB::get(self.row, index).map_err(|error| self.without_value::<T>(index, error))?;
        if DB::is_zero_for_null(self.row, index, &value) && !accepts_null(TypeId::of::<T>()) {
            return Err(self.undecodable::<T>(index, true));
        }
        Ok(value)
    }

    /// Reads a value from JSON.
    ///
    /// # Errors
    /// The column, the field and the kind of the problem.
    pub fn json<T: JsonValue>(&mut self) -> Result<T, sqlx::Error> {
        let index = self.take(1);
        // Other programs store a missing value as `NULL`.
        if self.row.is_null(index)?
            && let Ok(missing) = T::from_json(RawValue::NULL)
        {
            return Ok(missing);
        }
        let json: Box<RawValue> =
            DB::get_json(self.row, index).map_err(|error| self.without_value::<T>(index, error))?;
        T::from_json(&json).map_err(|source| self.invalid(index, source))
    }

    /// Reads an embedded value object.
    ///
    /// # Errors
    /// As for its fields.
    pub fn embedded<V: ValueObjectRow<DB>>(&mut self) -> Result<V, sqlx::Error> {
        let first = self.take(V::COLUMN_COUNT);
        V::read(self.row, first)
    }

    /// Reads the aggregate's version. `NULL` is 0, because existing rows have it after the column was added.
    ///
    /// # Errors
    /// The error of sqlx.
    pub fn version(&mut self) -> Result<i64, sqlx::Error> {
        let index = self.take(1);
        match self.row.is_null(index)? {
            true => Ok(0),
            false => DB::get_i64(self.row, index),
        }
    }

    fn without_value<T>(&self, index: usize, error: sqlx::Error) -> sqlx::Error {
        let sqlx::Error::ColumnDecode { source, .. } = error else {
            return error;
        };
        // On SQLite, the decoder gets an empty text for `NULL`, and reports that.
        let is_null =
            source.is::<UnexpectedNullError>() || self.row.is_null(index).unwrap_or(false);
        match source.downcast_ref::<InvalidValue>() {
            Some(invalid) if !is_null => self.invalid(index, invalid.clone()),
            _ => self.undecodable::<T>(index, is_null),
        }
    }

    fn undecodable<T>(&self, index: usize, is_null: bool) -> sqlx::Error {
        let column = self.row.columns().get(index);
        let sql_type = column.map_or("?", |column| column.type_info().name());
        self.invalid(index, InvalidValue::in_column::<T>(sql_type, is_null))
    }

    /// The error for the column with this index.
    pub fn invalid(&self, index: usize, source: InvalidValue) -> sqlx::Error {
        let column = self.row.columns().get(index);
        sqlx::Error::ColumnDecode {
            index: column.map_or_else(|| index.to_string(), |column| column.name().to_owned()),
            source: source.into(),
        }
    }

    /// Skips columns. Returns the index of the first one.
    pub fn take(&mut self, count: usize) -> usize {
        let first = self.next;
        self.next += count;
        first
    }
}

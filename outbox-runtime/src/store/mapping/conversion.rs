//! What a column does to a value that does not fit. A save cuts a time, and refuses any other value that would change.
//!
//! Each database applies a [`Conversion`] to the encoded value, so it also covers newtypes and the types of other crates.

use sqlx::error::BoxDynError;

use super::Table;
use crate::store::commit::storable::UnstorableValue;
use crate::store::driver::row::RowReader;
use crate::store::{Backend, SqlResult, StoredTable};

/// How a column changes values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Conversion {
    /// It rounds to this number of decimal places.
    Decimal(i64),
    /// It rounds to an integer.
    Integer,
    /// It is a float of 32 bits, or one that rounds to decimal places.
    Float {
        /// Whether it has 32 bits.
        is_single: bool,
        /// The `D` of MySQL's `DOUBLE(M, D)`.
        places: Option<i64>,
    },
    /// It keeps fewer than six digits of a second.
    Time {
        /// It keeps only multiples of this number of microseconds.
        unit: u32,
        /// Whether another time is cut. Otherwise, it is refused.
        may_cut: bool,
    },
    /// It is an array whose elements are converted.
    Array(Box<Self>),
    /// It converts values to another storage class of SQLite.
    Affinity(Affinity),
}

/// The storage class that a column of SQLite prefers: <https://sqlite.org/datatype3.html#type_affinity>.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Affinity {
    /// `INTEGER` or `NUMERIC`. A number without a fraction becomes an integer.
    Number,
    /// Each number becomes a float.
    Real,
    /// Each number becomes a text.
    Text,
}

/// The column would change the value. [`ColumnRule::explain`] adds the names.
#[derive(Debug, thiserror::Error)]
#[error("the column would change the value")]
pub(in crate::store) struct WouldChange;

impl Conversion {
    /// Reads three columns of `table_columns.sql`: the kind, its digits after the point, and the depth of arrays.
    pub(in crate::store) fn read(row: &mut RowReader<'_>) -> SqlResult<Option<Self>> {
        let (kind, places, arrays): (Option<String>, Option<i64>, i64) =
            (row.read()?, row.read()?, row.read()?);
        let float = |is_single| Self::Float { is_single, places };
        let element = match (kind.as_deref(), places) {
            (Some("decimal"), Some(places)) => Self::Decimal(places),
            (Some("integer"), _) => Self::Integer,
            (Some("float"), _) => float(true),
            (Some("double"), Some(_)) => float(false),
            (Some("time"), Some(digits @ 0..6)) => Self::Time {
                unit: (digits..6).map(|_| 10).product(),
                may_cut: true,
            },
            (Some("number"), _) => Self::Affinity(Affinity::Number),
            (Some("real"), _) => Self::Affinity(Affinity::Real),
            (Some("text"), _) => Self::Affinity(Affinity::Text),
            _ => return Ok(None),
        };
        let array = |inner, _| Self::Array(Box::new(inner));
        Ok(Some((0..arrays).fold(element, array)))
    }

    /// The same conversion, but it refuses a time that it would cut. `None` if it cuts nothing.
    pub(super) fn without_cut(&self) -> Option<Self> {
        match self {
            Self::Time { unit, .. } => Some(Self::Time {
                unit: *unit,
                may_cut: false,
            }),
            Self::Array(element) => Some(Self::Array(Box::new(element.without_cut()?))),
            _ => None,
        }
    }

    /// The decimal places to which the column rounds.
    pub fn places(&self) -> Option<i64> {
        match self {
            Self::Decimal(places) => Some(*places),
            Self::Integer => Some(0),
            Self::Float { places, .. } => *places,
            Self::Array(element) => element.places(),
            Self::Time { .. } | Self::Affinity(_) => None,
        }
    }

    /// Whether the column keeps a decimal that needs these places.
    pub fn keeps_decimal(&self, places: i64) -> bool {
        self.places().is_none_or(|kept| places <= kept)
    }

    /// Whether the column keeps a float. `is_f32` is true if the field has only 32 bits.
    #[allow(
        clippy::cast_possible_truncation,
        clippy::float_cmp,
        reason = "it repeats what the database does"
    )]
    pub fn keeps_float(&self, number: f64, is_f32: bool) -> bool {
        let is_single = is_f32 || matches!(self, Self::Float { is_single, .. } if *is_single);
        let is_kept = |stored: f64| match is_single {
            true => f64::from(stored as f32) == number,
            false => stored == number,
        };
        let Some(places) = self.places() else {
            return !number.is_finite() || is_kept(number);
        };
        let rounded = format!("{number:.0$}", usize::try_from(places).unwrap_or(0));
        // MySQL rounds only the fraction, which can change the last bit. A loaded value must pass too.
        let (whole, factor) = (number.floor(), 10_f64.powi(places as i32));
        let loaded = whole + ((number - whole) * factor).round() / factor;
        !number.is_finite() || rounded.parse().is_ok_and(is_kept) || is_kept(loaded)
    }

    /// What the column would do, and the remedy.
    fn effect(&self) -> String {
        match (self, self.places()) {
            (Self::Array(element), None) => element.effect(),
            (Self::Time { .. }, _) => "cut it, which could break the `check` of its value object; cut it before \
                                       you assign it, or give the column six digits of a second"
                .to_owned(),
            (Self::Affinity(Affinity::Text), _) => {
                "make the number a text; declare the column as INTEGER or REAL".to_owned()
            }
            (Self::Affinity(_), _) => "make it a number of another type; declare the column as TEXT for a text or \
                                       JSON, as REAL for a float, or as INTEGER for an integer"
                .to_owned(),
            (Self::Float { is_single: true, .. }, _) | (_, None) => {
                "round it; use a column of double precision, or an `f32` with the digits that the column keeps"
                    .to_owned()
            }
            (_, Some(places)) => format!(
                "round it to {places} decimal places; round it before you assign it, or give the column more places"
            ),
        }
    }
}

/// A column that changes some values, with the names for an error.
#[derive(Debug, Clone)]
pub struct ColumnRule {
    pub(super) conversion: Conversion,
    column: String,
    table: String,
    /// The field with the children, if the table has children.
    children: Option<&'static str>,
}

impl ColumnRule {
    /// The rule for each of these columns of a table.
    pub(super) fn of_columns<DB: Backend>(
        columns: &[String],
        table: &Table,
        stored: &StoredTable,
        children: Option<&'static str>,
    ) -> Vec<Option<Self>> {
        let rule = |column: &String| {
            Some(Self {
                conversion: stored.column::<DB>(column)?.conversion.clone()?,
                column: column.clone(),
                table: table.to_string(),
                children,
            })
        };
        columns.iter().map(rule).collect()
    }

    /// Turns [`WouldChange`] into an error with the field's name. A label or a plain child has no `field`.
    pub(super) fn explain(&self, error: BoxDynError, field: Option<&str>) -> BoxDynError {
        if !error.is::<WouldChange>() {
            return error;
        }
        let Self { column, table, .. } = self;
        let path = match (self.children, field) {
            (Some(children), Some(field)) => format!("{children}.{field}"),
            (children, field) => children.or(field).unwrap_or(column).to_owned(),
        };
        let effect = self.conversion.effect();
        let reason = format!("the column `{column}` of the table `{table}` would {effect}");
        UnstorableValue::changed_by_column(&path, reason).into()
    }
}

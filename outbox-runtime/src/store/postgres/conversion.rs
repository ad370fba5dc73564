//! Applies a [`Conversion`] to the binary format of a value.

use std::any::Any;

use chrono::{DateTime, FixedOffset, NaiveDateTime, Timelike, Utc};
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArgumentBuffer, PgTypeInfo};
use sqlx::{Encode, Postgres, Type, TypeInfo};
use time::{OffsetDateTime, PrimitiveDateTime};

use crate::store::mapping::conversion::{Conversion, WouldChange};

/// A value for a column with a conversion.
pub(super) struct Converted<'a> {
    pub(super) value: &'a dyn Encode<'a, Postgres>,
    pub(super) ty: PgTypeInfo,
    pub(super) conversion: &'a Conversion,
}

impl Type<Postgres> for Converted<'_> {
    fn type_info() -> PgTypeInfo {
        <() as Type<Postgres>>::type_info()
    }
}

impl Encode<'_, Postgres> for Converted<'_> {
    fn encode_by_ref(&self, buffer: &mut PgArgumentBuffer) -> Result<IsNull, BoxDynError> {
        let start = buffer.len();
        let is_null = self.value.encode_by_ref(buffer)?;
        let encoded = buffer.get_mut(start..).unwrap_or_default();
        match fit(self.conversion, self.ty.name(), encoded) {
            Some(false) => Err(WouldChange.into()),
            _ => Ok(is_null),
        }
    }

    fn produces(&self) -> Option<PgTypeInfo> {
        Some(self.value.produces().unwrap_or_else(|| self.ty.clone()))
    }
}

/// Cuts a time. Returns whether the column then keeps the value; `None` for `NULL` and for bytes of another format.
fn fit(conversion: &Conversion, type_name: &str, encoded: &mut [u8]) -> Option<bool> {
    match (conversion, type_name) {
        (Conversion::Array(element), _) => {
            fit_elements(element, type_name.trim_end_matches("[]"), encoded)
        }
        // Timestamps, times of day and intervals begin with their microseconds.
        (Conversion::Time { unit, may_cut }, _) => {
            let bytes = encoded.first_chunk_mut()?;
            let micros = i64::from_be_bytes(*bytes);
            // The limits stand for infinity.
            if micros == i64::MIN || micros == i64::MAX {
                return Some(true);
            }
            let rest = micros.rem_euclid(i64::from(*unit));
            *bytes = micros.checked_sub(rest)?.to_be_bytes();
            Some(*may_cut || rest == 0)
        }
        (_, "FLOAT8") => {
            Some(conversion.keeps_float(f64::from_be_bytes(*encoded.first_chunk()?), false))
        }
        (_, "FLOAT4") => {
            let number = f32::from_be_bytes(*encoded.first_chunk()?);
            Some(conversion.keeps_float(number.into(), true))
        }
        (_, "TEXT" | "VARCHAR") => None,
        // A domain has any name. An integer is shorter than a `numeric` with digits.
        _ => Some(conversion.keeps_decimal(decimal_places(encoded)?)),
    }
}

/// An array has 32-bit words: the number of dimensions, two more, and two for each dimension. Each element follows its
/// length, which is -1 for `NULL`.
fn fit_elements(conversion: &Conversion, type_name: &str, encoded: &mut [u8]) -> Option<bool> {
    let dimensions = usize::from(*encoded.get(3)?);
    let mut rest = encoded.get_mut(12 + 8 * dimensions..)?;
    while let Some((length, tail)) = rest.split_first_chunk_mut() {
        let length = usize::try_from(i32::from_be_bytes(*length)).unwrap_or(0);
        let (element, tail) = tail.split_at_mut_checked(length)?;
        if fit(conversion, type_name, element) == Some(false) {
            return Some(false);
        }
        rest = tail;
    }
    Some(true)
}

/// The places that a `numeric` needs. It has 16-bit words: the number of digits in base 10,000, the exponent of the
/// first one, the sign, the displayed places, and the digits.
pub(super) fn decimal_places(encoded: &[u8]) -> Option<i64> {
    let mut words = encoded
        .as_chunks()
        .0
        .iter()
        .map(|word| i64::from(i16::from_be_bytes(*word)));
    let (count, exponent) = (usize::try_from(words.next()?).ok()?, words.next()?);
    let digits = words.skip(2).take(count).zip(0..);
    let (last, index) = digits.filter(|(digit, _)| *digit != 0).last()?;
    let zeros: i64 = [10, 100, 1_000]
        .map(|power| i64::from(last % power == 0))
        .iter()
        .sum();
    Some(4 * (index - exponent) - zeros)
}

/// A copy of a timestamp, an optional one or a list, with whole microseconds. `None` if the value needs none.
///
/// sqlx rounds towards the year 2000, so it would round an earlier time up. The encoded value does not show that.
pub(super) fn without_nanoseconds(value: &dyn Any) -> Option<Box<dyn Any>> {
    fn of_chrono<T: Timelike>(time: &T) -> Option<T> {
        time.with_nanosecond(time.nanosecond() / 1_000 * 1_000)
    }
    let with_offset = |time: &OffsetDateTime| time.replace_microsecond(time.microsecond()).ok();
    let plain = |time: &PrimitiveDateTime| time.replace_microsecond(time.microsecond()).ok();
    cut_each(value, with_offset)
        .or_else(|| cut_each(value, plain))
        .or_else(|| cut_each(value, of_chrono::<DateTime<Utc>>))
        .or_else(|| cut_each(value, of_chrono::<DateTime<FixedOffset>>))
        .or_else(|| cut_each(value, of_chrono::<NaiveDateTime>))
}

fn cut_each<T: Any>(value: &dyn Any, cut: fn(&T) -> Option<T>) -> Option<Box<dyn Any>> {
    if let Some(time) = value.downcast_ref::<T>() {
        return Some(Box::new(cut(time)?));
    }
    if let Some(time) = value.downcast_ref::<Option<T>>() {
        return Some(Box::new(Some(cut(time.as_ref()?)?)));
    }
    let times = value.downcast_ref::<Vec<T>>()?.iter().map(cut);
    Some(Box::new(times.collect::<Option<Vec<T>>>()?))
}

use futures_util::future::BoxFuture;
use serde_json::value::RawValue;
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::mysql::{MySql, MySqlArguments, MySqlConnection, MySqlRow, MySqlTypeInfo};
use sqlx::types::Json;
use sqlx::{AssertSqlSafe, Column, Decode, Encode, Row as _, Type, TypeInfo};

use super::arguments::{Records, add_record, type_of};
use super::conversion::fit;
use crate::store::mapping::conversion::{Conversion, WouldChange};
use crate::store::{ColumnType, Row, SqlResult, Values};

impl Values for MySql {
    const FOR_UPDATE: &'static str = " FOR UPDATE";
    const NOW: &'static str = "utc_timestamp(6)";
    const WITH_OWN_ID: &'static str = "";
    const HAS_LATERAL: bool = false;
    const STORES_NAN: bool = false;
    const CONVERTS_TO_UTC: bool = true;

    fn add<'t, T: Encode<'t, Self> + Type<Self> + 't>(
        arguments: &mut MySqlArguments,
        value: T,
    ) -> Result<(), BoxDynError> {
        let (ty, mut bytes) = (value.produces().unwrap_or_else(T::type_info), Vec::new());
        if value.encode(&mut bytes)?.is_null() {
            bytes.clear();
        }
        add_record(arguments, &ty, &bytes)
    }

    fn add_null(arguments: &mut MySqlArguments, ty: &MySqlTypeInfo) -> Result<(), BoxDynError> {
        add_record(arguments, ty, &[])
    }

    fn encode<T: for<'q> Encode<'q, Self>>(
        bytes: &mut Vec<u8>,
        value: &T,
    ) -> Result<IsNull, BoxDynError> {
        value.encode_by_ref(bytes)
    }

    fn add_converted<'a>(
        arguments: &mut MySqlArguments,
        value: &'a dyn Encode<'a, Self>,
        ty: ColumnType<Self>,
        conversion: &'a Conversion,
    ) -> Result<(), BoxDynError> {
        let (ty, mut bytes) = (value.produces().unwrap_or(ty.written), Vec::new());
        if value.encode_by_ref(&mut bytes)?.is_null() {
            bytes.clear();
        }
        match fit(conversion, &ty, &mut bytes) {
            Some(false) => Err(WouldChange.into()),
            _ => add_record(arguments, &ty, &bytes),
        }
    }

    fn normalize_decimal(encoded: &mut Vec<u8>) {
        if let Some((whole, fraction)) = split_decimal(encoded) {
            *encoded = format!("({whole}.{fraction})").into_bytes();
        }
    }

    fn add_bytes(arguments: &mut MySqlArguments, value: Option<&[u8]>) -> Result<(), BoxDynError> {
        Self::add(arguments, value)
    }

    fn add_stored(
        arguments: &mut MySqlArguments,
        row: &MySqlRow,
        index: usize,
        labels: &[String],
    ) -> Result<(), BoxDynError> {
        let ty = row.try_column(index)?.type_info();
        if !labels.is_empty() {
            // An enum sorts by its number, but compares with a text as a text. An invalid label has the number 0.
            let label = row.text(index)?;
            let place = labels.iter().position(|one| *one == label);
            Self::add(arguments, place.map_or(0, |place| place as u64 + 1))
        } else if is_text(ty) || ty.name() == "DECIMAL" {
            Self::add(arguments, row.text(index)?)
        } else if <[u8] as Type<Self>>::compatible(ty) {
            Self::add(arguments, row.bytes(index)?)
        } else if <u64 as Type<Self>>::compatible(ty) {
            Self::add(arguments, row.try_get::<u64, _>(index)?)
        } else if is_integer(ty) {
            Self::add(arguments, row.integer(index)?)
        } else {
            // Times and floats have the same bytes in a result and in an argument.
            add_record(arguments, ty, &row.bytes(index)?)
        }
    }

    /// An integer can have another size than its column, and a text begins with its length.
    fn is_encoding_of(encoded: &[u8], row: &MySqlRow, index: usize) -> bool {
        if row
            .try_column(index)
            .is_ok_and(|column| is_integer(column.type_info()))
        {
            let stored = row.integer(index);
            return stored.is_ok_and(|stored| stored.to_le_bytes().starts_with(encoded));
        }
        let (Ok(stored), mut with_length) = (row.bytes(index), Vec::new()) else {
            return false;
        };
        stored == encoded
            || <Self as Values>::encode(&mut with_length, &stored).is_ok() && with_length == encoded
    }

    fn add_json(arguments: &mut MySqlArguments, value: Box<RawValue>) -> Result<(), BoxDynError> {
        Self::add(arguments, value.get())
    }

    /// In a union with `NULL`, MariaDB turns an unsigned column into a decimal.
    fn get<'r, T: Decode<'r, Self> + Type<Self>>(row: &'r MySqlRow, index: usize) -> SqlResult<T> {
        let stored = row.try_column(index)?.type_info();
        let is_unsigned = stored.name() == "DECIMAL" && T::compatible(&type_of::<u64>());
        match is_unsigned || is_label(&T::type_info(), stored) {
            true => row.try_get_unchecked(index),
            false => row.try_get(index),
        }
    }

    fn get_i64(row: &MySqlRow, index: usize) -> SqlResult<i64> {
        row.integer(index)
    }

    fn get_json(row: &MySqlRow, index: usize) -> SqlResult<Box<RawValue>> {
        let json: Json<&RawValue> = row.try_get(index)?;
        Ok(json.0.to_owned())
    }

    fn i64_type() -> ColumnType<Self> {
        ColumnType::of::<i64>().accepting(is_integer)
    }

    fn json_type() -> ColumnType<Self> {
        ColumnType::of::<Json<&RawValue>>()
    }

    fn fetch_all(
        connection: &mut MySqlConnection,
        sql: String,
        arguments: MySqlArguments,
    ) -> BoxFuture<'_, SqlResult<Vec<MySqlRow>>> {
        Box::pin(async move {
            sqlx::query_with(AssertSqlSafe(sql), arguments)
                .fetch_all(connection)
                .await
        })
    }

    fn fetch_mapped(
        connection: &mut MySqlConnection,
        sql: String,
        arguments: MySqlArguments,
    ) -> BoxFuture<'_, SqlResult<Vec<MySqlRow>>> {
        Box::pin(async move {
            Records::of(arguments)?
                .bind(&sql)?
                .query()
                .fetch_all(connection)
                .await
        })
    }
}

fn is_integer(ty: &MySqlTypeInfo) -> bool {
    <i64 as Type<MySql>>::compatible(ty) || <u64 as Type<MySql>>::compatible(ty)
}

pub(super) fn is_text(ty: &MySqlTypeInfo) -> bool {
    <str as Type<MySql>>::compatible(ty)
}

/// Whether an enum that derives `sqlx::Type` reads a text. sqlx refuses even an `ENUM` if it is `NOT NULL`.
pub(super) fn is_label(written: &MySqlTypeInfo, stored: &MySqlTypeInfo) -> bool {
    written.name() == "ENUM" && is_text(stored)
}

/// The digits before and after the point, without zeros at the end. A decimal is a text after its length.
fn split_decimal(encoded: &[u8]) -> Option<(&str, &str)> {
    let (length, rest) = encoded.split_first()?;
    let text = str::from_utf8(rest.get(..usize::from(*length))?).ok()?;
    let is_plain = !text.is_empty() && text.chars().all(|c| c.is_ascii_digit() || "-.".contains(c));
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    is_plain.then(|| (whole, fraction.trim_end_matches('0')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn zeros_at_the_end_of_a_decimal_do_not_count() {
        assert_eq!(split_decimal(b"\x05-1.50rest"), Some(("-1", "5")));
        assert_eq!(split_decimal(b"\x03100"), split_decimal(b"\x05100.0"));
        assert_eq!(split_decimal(b"\0\0\0\x80"), None);
    }
}

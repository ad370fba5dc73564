//! The SQL of the mapping repeats and reorders its placeholders, but MySQL needs one argument for each occurrence, and
//! sqlx can't copy a single argument. So the mapping adds each value as a record, and [`Records`] binds them.
//!
//! A record is the index of its type, its length in eight bytes, and the encoded value. `NULL` is empty.

use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::mysql::{MySql, MySqlArguments, MySqlTypeInfo};
use sqlx::{Arguments, Encode, Type};
use time::{Date, OffsetDateTime, PrimitiveDateTime, Time};

use super::placeholders::Bound;
use crate::store::SqlResult;

pub(super) fn type_of<T: Type<MySql> + ?Sized>() -> MySqlTypeInfo {
    T::type_info()
}

/// All other types are encoded as the first one: decimals, JSON and enums.
const TYPES: [fn() -> MySqlTypeInfo; 15] = [
    type_of::<str>,
    type_of::<[u8]>,
    type_of::<i64>,
    type_of::<i32>,
    type_of::<i16>,
    type_of::<i8>,
    type_of::<u64>,
    type_of::<u32>,
    type_of::<u16>,
    type_of::<u8>,
    type_of::<f64>,
    type_of::<f32>,
    type_of::<PrimitiveDateTime>,
    type_of::<Date>,
    type_of::<Time>,
];

const NO_RECORDS: &str = "on MySQL, `Persist` can't bind with sqlx's `Arguments::add`; use `#[aggregate]` or `CustomPersistence`";
const ZERO_ID: &str = "an AUTO_INCREMENT column would replace the id 0; take the id from `next_id`";

pub(super) fn add_record(
    arguments: &mut MySqlArguments,
    ty: &MySqlTypeInfo,
    encoded: &[u8],
) -> Result<(), BoxDynError> {
    // MariaDB turns a `TIMESTAMP` argument before 1970 or after 2038 into `NULL`. A `DATETIME` has the same bytes.
    let ty = match *ty == type_of::<OffsetDateTime>() {
        true => &type_of::<PrimitiveDateTime>(),
        false => ty,
    };
    let index = u8::try_from(TYPES.iter().position(|known| known() == *ty).unwrap_or(0))?;
    let length = (encoded.len() as u64).to_le_bytes();
    arguments.add(Encoded {
        ty: ty.clone(),
        bytes: &[&[index][..], &length, encoded].concat(),
    })
}

/// The type and the bytes of each argument.
pub(super) struct Records(Vec<(MySqlTypeInfo, Vec<u8>)>);

impl Records {
    pub(super) fn of(mut arguments: MySqlArguments) -> SqlResult<Self> {
        let (count, mut bytes) = (arguments.len(), Vec::new());
        arguments
            .add(TakeBuffer(&mut bytes))
            .map_err(sqlx::Error::Encode)?;
        let mut rest = bytes.as_slice();
        let next = |_| {
            let ([index, length @ ..], tail) = rest.split_first_chunk::<9>()?;
            let (value, tail) =
                tail.split_at_checked(usize::try_from(u64::from_le_bytes(*length)).ok()?)?;
            rest = tail;
            Some((TYPES.get(usize::from(*index))?(), value.to_vec()))
        };
        let records: Option<_> = (0..count).map(next).collect();
        records
            .map(Self)
            .ok_or_else(|| sqlx::Error::Encode(NO_RECORDS.into()))
    }

    /// The arguments with `count` records from the index `first`.
    pub(super) fn part(&self, first: usize, count: usize) -> SqlResult<MySqlArguments> {
        let mut arguments = MySqlArguments::default();
        for (ty, bytes) in self.0.iter().skip(first).take(count) {
            add_record(&mut arguments, ty, bytes).map_err(sqlx::Error::Encode)?;
        }
        Ok(arguments)
    }

    /// Replaces each `$1` outside of quoted names. `#1` is the same for an integer that must not be 0.
    pub(super) fn bind(&self, sql: &str) -> SqlResult<Bound> {
        let (mut bound, mut is_quoted) = (Bound::default(), false);
        bound.sql.reserve(sql.len());
        let mut chars = sql.chars().peekable();
        while let Some(next) = chars.next() {
            is_quoted ^= next == '`';
            if is_quoted || !matches!(next, '$' | '#') {
                bound.sql.push(next);
                continue;
            }
            let digits = std::iter::from_fn(|| chars.next_if(char::is_ascii_digit)?.to_digit(10));
            let number = digits.fold(0, |number, digit| 10 * number + digit as usize);
            let missing =
                || sqlx::Error::Encode(format!("the placeholder ${number} has no value").into());
            let (ty, bytes) = self.0.get(number.wrapping_sub(1)).ok_or_else(missing)?;
            if next == '#' && bytes.iter().all(|byte| *byte == 0) {
                return Err(sqlx::Error::InvalidArgument(ZERO_ID.to_owned()));
            }
            bound.sql.push('?');
            bound
                .arguments
                .add(Encoded {
                    ty: ty.clone(),
                    bytes,
                })
                .map_err(sqlx::Error::Encode)?;
        }
        Ok(bound)
    }
}

struct Encoded<'a> {
    ty: MySqlTypeInfo,
    bytes: &'a [u8],
}

impl Type<MySql> for Encoded<'_> {
    fn type_info() -> MySqlTypeInfo {
        type_of::<[u8]>()
    }
}

impl Encode<'_, MySql> for Encoded<'_> {
    fn encode_by_ref(&self, buffer: &mut Vec<u8>) -> Result<IsNull, BoxDynError> {
        buffer.extend_from_slice(self.bytes);
        Ok(if self.bytes.is_empty() {
            IsNull::Yes
        } else {
            IsNull::No
        })
    }

    fn produces(&self) -> Option<MySqlTypeInfo> {
        Some(self.ty.clone())
    }
}

/// sqlx passes the bytes of all earlier arguments to an `Encode`.
struct TakeBuffer<'a>(&'a mut Vec<u8>);

impl Type<MySql> for TakeBuffer<'_> {
    fn type_info() -> MySqlTypeInfo {
        type_of::<[u8]>()
    }
}

impl Encode<'_, MySql> for TakeBuffer<'_> {
    fn encode(self, buffer: &mut Vec<u8>) -> Result<IsNull, BoxDynError> {
        std::mem::swap(self.0, buffer);
        Ok(IsNull::Yes)
    }

    fn encode_by_ref(&self, _: &mut Vec<u8>) -> Result<IsNull, BoxDynError> {
        Err("the arguments can't be read".into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Values;

    #[test]
    fn values_are_bound_by_occurrence_as_sqlx_would_bind_them() {
        let (mut recorded, mut direct) = (MySqlArguments::default(), MySqlArguments::default());
        MySql::add(&mut recorded, 0_u64).unwrap();
        MySql::add(&mut recorded, None::<i32>).unwrap();
        MySql::add(&mut recorded, "").unwrap();
        direct.add("").unwrap();
        direct.add(0_u64).unwrap();
        direct.add(None::<i32>).unwrap();
        direct.add("").unwrap();
        let records = Records::of(recorded).unwrap();
        let bound = records.bind("`a``$1` = $3 OR ($1, $2) = $3").unwrap();
        assert_eq!(bound.sql, "`a``$1` = ? OR (?, ?) = ?");
        assert_eq!(format!("{:?}", bound.arguments), format!("{direct:?}"));
        assert!(
            ["$0", "$4", "#1"]
                .iter()
                .all(|sql| records.bind(sql).is_err())
        );
        assert!(Records::of(direct).is_err());
    }
}

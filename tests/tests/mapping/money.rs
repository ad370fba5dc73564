//! A decimal type that needs no feature of sqlx.

use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::postgres::{PgArgumentBuffer, PgTypeInfo, PgValueRef};
use sqlx::sqlite::{SqliteTypeInfo, SqliteValueRef};
use sqlx::{Database, Decode, Encode, Postgres, Sqlite, Type};

/// An amount from 0 to 99,999,999.99 in hundredths: `NUMERIC` on PostgreSQL and MySQL, `INTEGER` on SQLite.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Cents(pub i64);

/// The base of the digits in the binary format of `NUMERIC`.
const BASE: i64 = 10_000;

impl Type<Postgres> for Cents {
    fn type_info() -> PgTypeInfo {
        PgTypeInfo::with_name("numeric")
    }
}

impl Encode<'_, Postgres> for Cents {
    fn encode_by_ref(&self, buffer: &mut PgArgumentBuffer) -> Result<IsNull, BoxDynError> {
        let (whole, fraction) = (self.0 / 100, self.0 % 100 * 100);
        // The number of digits, the exponent of the first one, the sign, the scale, and the digits.
        for word in [3, 1, 0, 2, whole / BASE, whole % BASE, fraction] {
            buffer.extend_from_slice(&i16::try_from(word)?.to_be_bytes());
        }
        Ok(IsNull::No)
    }
}

impl<'r> Decode<'r, Postgres> for Cents {
    fn decode(value: PgValueRef<'r>) -> Result<Self, BoxDynError> {
        let word = |pair: &[u8]| i64::from(i16::from_be_bytes([pair[0], pair[1]]));
        let words: Vec<i64> = value.as_bytes()?.chunks(2).map(word).collect();
        let exponents = (0..=words[1] + 1).rev();
        let mut ten_thousandths = 0;
        for (digit, exponent) in words[4..].iter().zip(exponents) {
            ten_thousandths += digit * BASE.pow(u32::try_from(exponent)?);
        }
        Ok(Self(ten_thousandths / 100))
    }
}

impl Type<Sqlite> for Cents {
    fn type_info() -> SqliteTypeInfo {
        <i64 as Type<Sqlite>>::type_info()
    }

    fn compatible(ty: &SqliteTypeInfo) -> bool {
        <i64 as Type<Sqlite>>::compatible(ty)
    }
}

impl Encode<'_, Sqlite> for Cents {
    fn encode_by_ref(
        &self,
        buffer: &mut <Sqlite as Database>::ArgumentBuffer,
    ) -> Result<IsNull, BoxDynError> {
        <i64 as Encode<'_, Sqlite>>::encode_by_ref(&self.0, buffer)
    }
}

impl<'r> Decode<'r, Sqlite> for Cents {
    fn decode(value: SqliteValueRef<'r>) -> Result<Self, BoxDynError> {
        <i64 as Decode<'r, Sqlite>>::decode(value).map(Self)
    }
}

/// A `DECIMAL` travels as text.
#[cfg(feature = "mysql")]
mod decimal {
    use sqlx::TypeInfo;
    use sqlx::mysql::{MySql, MySqlTypeInfo, MySqlValueRef};

    use super::*;

    impl Type<MySql> for Cents {
        fn type_info() -> MySqlTypeInfo {
            <str as Type<MySql>>::type_info()
        }

        fn compatible(ty: &MySqlTypeInfo) -> bool {
            ty.name() == "DECIMAL"
        }
    }

    impl Encode<'_, MySql> for Cents {
        fn encode_by_ref(&self, buffer: &mut Vec<u8>) -> Result<IsNull, BoxDynError> {
            Encode::<MySql>::encode(format!("{}.{:02}", self.0 / 100, self.0 % 100), buffer)
        }
    }

    impl<'r> Decode<'r, MySql> for Cents {
        fn decode(value: MySqlValueRef<'r>) -> Result<Self, BoxDynError> {
            let text = <&str as Decode<MySql>>::decode(value)?;
            let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
            Ok(Self(format!("{whole}{fraction:0<2.2}").parse()?))
        }
    }
}

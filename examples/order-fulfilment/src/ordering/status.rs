//! `#[derive(sqlx::Type)]` generates the same implementations, but its macro compiles sqlx a second time.

use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::{Database, Decode, Encode, Type};

/// The status of an order. It is stored as text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum OrderStatus {
    /// Waiting for the result of the saga.
    Placed,
    /// Reserved and paid. This status is final.
    Confirmed,
    /// Not reserved or not paid. This status is final.
    Cancelled,
}

impl OrderStatus {
    const fn name(self) -> &'static str {
        match self {
            Self::Placed => "placed",
            Self::Confirmed => "confirmed",
            Self::Cancelled => "cancelled",
        }
    }
}

impl<DB: Database> Type<DB> for OrderStatus
where
    str: Type<DB>,
{
    fn type_info() -> DB::TypeInfo {
        str::type_info()
    }

    fn compatible(sql_type: &DB::TypeInfo) -> bool {
        <str as Type<DB>>::compatible(sql_type)
    }
}

impl<'q, DB: Database> Encode<'q, DB> for OrderStatus
where
    &'q str: Encode<'q, DB>,
{
    fn encode_by_ref(&self, buffer: &mut DB::ArgumentBuffer) -> Result<IsNull, BoxDynError> {
        self.name().encode(buffer)
    }
}

impl<'r, DB: Database> Decode<'r, DB> for OrderStatus
where
    &'r str: Decode<'r, DB>,
{
    fn decode(value: DB::ValueRef<'r>) -> Result<Self, BoxDynError> {
        let name = <&str>::decode(value)?;
        let mut all = [Self::Placed, Self::Confirmed, Self::Cancelled].into_iter();
        let found = all.find(|status| status.name() == name);
        found.ok_or_else(|| "unknown status of an order".into())
    }
}

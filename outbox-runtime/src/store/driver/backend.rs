use futures_util::future::BoxFuture;
use serde_json::value::RawValue;
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::{Database, Decode, Encode, IntoArguments, Type};

use crate::store::mapping::Syntax;
use crate::store::mapping::conversion::Conversion;
use crate::store::{
    AdminStore, ColumnType, DeadLetterStore, InboxStore, LeaseStore, MigrationStore, ParkingStore,
    RelayStore, RestoreStore, RetentionStore, ScheduleStore, SqlResult, TransactionStore,
    WriteStore,
};

/// A supported database: `sqlx::Sqlite` with the cargo feature `sqlx-sqlite`, `sqlx::Postgres` with `sqlx-postgres`,
/// `sqlx::MySql` with `sqlx-mysql`.
///
/// The trait is sealed: its supertraits are private, one for each part of the runtime.
///
/// ```
/// use outbox_runtime::prelude::*;
///
/// async fn migrate<DB: Backend>(outbox: &Outbox<DB>) -> Result<()> {
///     outbox.migrate().await
/// }
/// ```
#[diagnostic::on_unimplemented(
    message = "`{Self}` is not an enabled database; enable the feature `sqlx-postgres`, `sqlx-mysql` or `sqlx-sqlite` of outbox-runtime",
    note = "these features support `sqlx::Postgres`, `sqlx::MySql` and `sqlx::Sqlite`; in generic code, add the bound `DB: Backend`"
)]
pub trait Backend:
    Values
    + TransactionStore
    + WriteStore
    + MigrationStore
    + InboxStore
    + LeaseStore
    + RelayStore
    + ParkingStore
    + ScheduleStore
    + RetentionStore
    + DeadLetterStore
    + RestoreStore
    + AdminStore
{
}

/// Encodes and decodes the values of aggregates.
///
/// Code that `#[aggregate]` generates calls it, so that the code needs no sqlx bounds for each database.
pub trait Values: Syntax + Database<Arguments: Clone + IntoArguments<Self>> {
    /// The end of a query that locks its rows. Empty if the write transaction is the lock.
    #[doc(hidden)]
    const FOR_UPDATE: &'static str;

    /// The SQL for the current time.
    #[doc(hidden)]
    const NOW: &'static str;

    /// The clause with which an insert can write an identity column.
    #[doc(hidden)]
    const WITH_OWN_ID: &'static str;

    /// Whether a subquery in `FROM` can refer to an earlier table, and keeps its order.
    #[doc(hidden)]
    const HAS_LATERAL: bool;

    /// Whether a column of floats can contain NaN.
    #[doc(hidden)]
    const STORES_NAN: bool;

    /// Whether sqlx converts a time to UTC, which panics outside of the years -9999 to 9999.
    #[doc(hidden)]
    const CONVERTS_TO_UTC: bool;

    /// Adds a value.
    ///
    /// # Errors
    /// The error of the value's `Encode`.
    fn add<'t, T: Encode<'t, Self> + Type<Self> + 't>(
        arguments: &mut Self::Arguments,
        value: T,
    ) -> Result<(), BoxDynError> {
        sqlx::Arguments::add(arguments, value)
    }

    /// Adds a value that is compared with a column by the rules of the column's type.
    #[doc(hidden)]
    fn add_compared<T: for<'q> Encode<'q, Self> + Type<Self>>(
        arguments: &mut Self::Arguments,
        value: &T,
    ) -> Result<(), BoxDynError> {
        Self::add(arguments, value)
    }

    /// Adds a `NULL` of this type.
    #[doc(hidden)]
    fn add_null(arguments: &mut Self::Arguments, ty: &Self::TypeInfo) -> Result<(), BoxDynError>;

    /// Appends bytes that are equal only for values that the database would receive as equal.
    #[doc(hidden)]
    fn encode<T: for<'q> Encode<'q, Self>>(
        bytes: &mut Vec<u8>,
        value: &T,
    ) -> Result<IsNull, BoxDynError>;

    /// Adds a value for a column that changes some values. It cuts a time, and refuses another value that would change.
    #[doc(hidden)]
    fn add_converted<'a>(
        arguments: &mut Self::Arguments,
        value: &'a dyn Encode<'a, Self>,
        ty: ColumnType<Self>,
        conversion: &'a Conversion,
    ) -> Result<(), BoxDynError>;

    /// A copy of a time with whole microseconds, if sqlx could round the value up.
    #[doc(hidden)]
    fn without_nanoseconds<T: Type<Self> + 'static>(_value: &T) -> Option<T> {
        None
    }

    /// Whether a column is `NULL`, and sqlx has returned 0 or an empty text or blob for it, instead of failing.
    #[doc(hidden)]
    fn is_zero_for_null<'a>(
        _row: &Self::Row,
        _index: usize,
        _value: &'a dyn Encode<'a, Self>,
    ) -> bool {
        false
    }

    /// Removes from the result of `encode` how many zeros a decimal displays at its end.
    #[doc(hidden)]
    fn normalize_decimal(_encoded: &mut Vec<u8>) {}

    /// Whether the type is an enum of the database.
    #[doc(hidden)]
    fn is_enum(_ty: &Self::TypeInfo) -> bool {
        false
    }

    /// Adds bytes.
    #[doc(hidden)]
    fn add_bytes(arguments: &mut Self::Arguments, value: Option<&[u8]>) -> Result<(), BoxDynError>;

    /// Adds the value in a column, without a Rust type, so that it compares as the column sorts. It must not be `NULL`.
    /// `labels` are those of an enum column.
    #[doc(hidden)]
    fn add_stored(
        arguments: &mut Self::Arguments,
        row: &Self::Row,
        index: usize,
        labels: &[String],
    ) -> Result<(), BoxDynError>;

    /// Whether a result of `encode` is certainly the value in a column.
    #[doc(hidden)]
    fn is_encoding_of(_encoded: &[u8], _row: &Self::Row, _index: usize) -> bool {
        false
    }

    /// Adds a 64-bit integer.
    ///
    /// # Errors
    /// The error of sqlx.
    fn add_i64(arguments: &mut Self::Arguments, value: i64) -> Result<(), BoxDynError> {
        Self::add_value(arguments, &value.into())
    }

    /// Adds JSON.
    ///
    /// # Errors
    /// The error of sqlx.
    fn add_json(arguments: &mut Self::Arguments, value: Box<RawValue>) -> Result<(), BoxDynError>;

    /// Reads a value by the index of its column.
    ///
    /// # Errors
    /// The error of the type's `Decode`.
    fn get<'r, T: Decode<'r, Self> + Type<Self>>(row: &'r Self::Row, index: usize) -> SqlResult<T>;

    /// Reads an integer with 32 or 64 bits by the index of its column.
    ///
    /// # Errors
    /// The error of sqlx.
    fn get_i64(row: &Self::Row, index: usize) -> SqlResult<i64>;

    /// Reads JSON by the index of its column.
    ///
    /// # Errors
    /// The error of sqlx.
    fn get_json(row: &Self::Row, index: usize) -> SqlResult<Box<RawValue>>;

    /// The type that [`get_i64`](Self::get_i64) reads.
    #[doc(hidden)]
    fn i64_type() -> ColumnType<Self>;

    /// The type that [`get_json`](Self::get_json) reads.
    #[doc(hidden)]
    fn json_type() -> ColumnType<Self>;

    /// Runs a query with arguments and collects its rows.
    #[doc(hidden)]
    fn fetch_all(
        connection: &mut Self::Connection,
        sql: String,
        arguments: Self::Arguments,
    ) -> BoxFuture<'_, SqlResult<Vec<Self::Row>>>;

    /// The same for SQL of the mapping, whose placeholders have numbers and whose arguments come from this trait.
    #[doc(hidden)]
    fn fetch_mapped(
        connection: &mut Self::Connection,
        sql: String,
        arguments: Self::Arguments,
    ) -> BoxFuture<'_, SqlResult<Vec<Self::Row>>> {
        Self::fetch_all(connection, sql, arguments)
    }
}

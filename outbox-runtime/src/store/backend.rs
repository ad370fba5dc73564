use futures_util::future::BoxFuture;
use serde_json::value::RawValue;
use sqlx::error::BoxDynError;
use sqlx::{Decode, Encode, Type};

use super::{
    AdminStore, ColumnType, DeadLetterStore, Dialect, HistoryStore, InboxStore, LeaseStore,
    MigrationStore, ParkingStore, RelayStore, RetentionStore, RowLock, ScheduleStore, TableMapping,
    TransactionStore, WriteStore,
};
use crate::app::compiled::Compiled;

/// A supported database: `sqlx::Sqlite` with the cargo feature `sqlite`, `sqlx::Postgres` with `postgres`.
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
    message = "`{Self}` is not a supported database",
    note = "enable the cargo feature `sqlite` or `postgres` of outbox-runtime and use `sqlx::Sqlite` or `sqlx::Postgres`"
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
    + HistoryStore
    + AdminStore
    + Compiled
{
}

/// Encodes and decodes the values of aggregates.
///
/// Code that `#[aggregate]` generates calls it, so that the code needs no sqlx bounds for each database.
pub trait Values: Dialect {
    /// The query for `ids` rows by their ids. It returns the id, the other columns in order, and the version.
    ///
    /// On a database without row locks, the write transaction is the lock.
    #[doc(hidden)]
    fn select(table: &TableMapping, ids: usize, lock: RowLock) -> String;

    /// Whether only one transaction can write at a time. An outbox then queues its writers, so that they don't time out
    /// on the lock of the database.
    #[doc(hidden)]
    const SINGLE_WRITER: bool;

    /// Whether a column of floats can contain NaN.
    #[doc(hidden)]
    const STORES_NAN: bool;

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
    fn get<'r, T: Decode<'r, Self> + Type<Self>>(
        row: &'r Self::Row,
        index: usize,
    ) -> Result<T, sqlx::Error>;

    /// Reads a 64-bit integer by the index of its column.
    ///
    /// # Errors
    /// The error of sqlx.
    fn get_i64(row: &Self::Row, index: usize) -> Result<i64, sqlx::Error>;

    /// Reads JSON by the index of its column.
    ///
    /// # Errors
    /// The error of sqlx.
    fn get_json(row: &Self::Row, index: usize) -> Result<Box<RawValue>, sqlx::Error>;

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
    ) -> BoxFuture<'_, Result<Vec<Self::Row>, sqlx::Error>>;
}

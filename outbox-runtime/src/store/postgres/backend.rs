use std::mem;
use std::time::Duration;

use futures_util::future::BoxFuture;
use serde_json::value::RawValue;
use sqlx::encode::IsNull;
use sqlx::error::BoxDynError;
use sqlx::pool::PoolConnection;
use sqlx::postgres::types::Oid;
use sqlx::postgres::{
    PgArgumentBuffer, PgArguments, PgConnection, PgRow, PgTypeInfo, PgTypeKind, PgValueRef,
    Postgres,
};
use sqlx::types::Json;
use sqlx::{
    Arguments, AssertSqlSafe, Connection, Decode, Encode, Executor, Pool, Row, Type, TypeInfo,
    ValueRef,
};

use super::conversion::{Converted, without_nanoseconds};
use crate::domain::Settings;
use crate::store::mapping::conversion::Conversion;
use crate::store::{
    Backend, ColumnType, EarlierSettings, Names, PooledSession, ServerState, SqlResult,
    TransactionStore, Values,
};

/// PostgreSQL infers the type of such an argument.
pub(super) const UNKNOWN: PgTypeInfo = PgTypeInfo::with_oid(Oid(705));

impl Backend for Postgres {}

impl TransactionStore for Postgres {
    const BEGIN: &'static str = "BEGIN";

    const BEGIN_WITH_LOCK_TIMEOUT: &'static str =
        "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL lock_timeout = '1s'";

    const AROUND_RETRY_LOCK: [&'static str; 2] = [
        include_str!("sql/retry_lock_begin.sql"),
        include_str!("sql/retry_lock_end.sql"),
    ];

    fn erase_connection(connection: PoolConnection<Self>) -> Box<dyn PooledSession> {
        Box::new(connection)
    }

    async fn set_local(
        connection: &mut PgConnection,
        name: &str,
        value: Option<&str>,
    ) -> SqlResult<()> {
        let query = sqlx::query(include_str!("sql/set_local.sql"));
        query
            .bind(name)
            .bind(value)
            .execute(connection)
            .await
            .map(drop)
    }

    fn is_stale_snapshot(error: &sqlx::Error) -> bool {
        let code = error.as_database_error().and_then(|error| error.code());
        code.as_deref() == Some("40001")
    }

    async fn has_written(connection: &mut PgConnection) -> SqlResult<bool> {
        let query = sqlx::query_scalar(super::commit_sql::HAS_WRITTEN);
        query.fetch_one(connection).await
    }

    async fn limit_lock_waits(connection: &mut PgConnection, limit: Duration) -> SqlResult<bool> {
        let query = sqlx::query_scalar(include_str!("sql/lock_waits.sql"));
        query.bind(limit.as_secs_f64()).fetch_one(connection).await
    }

    async fn take_batch_lock(
        connection: &mut PgConnection,
        _: &Names,
        table: &str,
    ) -> SqlResult<()> {
        let query = sqlx::query(include_str!("sql/batch_lock.sql"));
        query.bind(table).execute(connection).await.map(drop)
    }

    async fn set_tenant(
        connection: &mut PgConnection,
        settings: &Settings,
    ) -> SqlResult<EarlierSettings> {
        let query = sqlx::query_as(include_str!("sql/set_tenant.sql"))
            .bind(settings.name)
            .bind(&settings.value)
            .bind(settings.row_security)
            .bind(settings.needs_policies);
        let (value, row_security, schema, role, unprotected_table) =
            query.fetch_one(connection).await?;
        Ok(EarlierSettings {
            value,
            row_security,
            schema,
            role,
            unprotected_table,
        })
    }

    async fn test_role(connection: &mut PgConnection) -> SqlResult<Option<&'static str>> {
        let row = connection.fetch_one(include_str!("sql/test_role.sql"));
        let is_superuser: bool = row.await?.try_get(0)?;
        Ok(is_superuser.then_some("outbox_test_tenant"))
    }

    async fn server_state(connection: &mut PgConnection) -> SqlResult<ServerState> {
        let query = sqlx::query_as(include_str!("sql/server_state.sql"));
        let (started_at, is_read_only) = query.fetch_one(connection).await?;
        Ok(ServerState {
            started_at,
            is_read_only,
        })
    }

    /// `SAVEPOINT` fails if there is no open transaction, or if it was aborted.
    async fn check_transaction(connection: &mut PgConnection) -> SqlResult<()> {
        let probe = "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe";
        connection.execute(probe).await.map(drop)
    }

    /// sqlx does not know about this commit, and rolls back when the connection returns to the pool. So an empty
    /// transaction follows for the rollback.
    async fn commit_checked(transaction: &mut PgConnection) -> SqlResult<()> {
        Self::commit_and_begin(transaction, true).await.map(drop)
    }

    /// The server receives all statements in one message, and skips the rest after an error. For sqlx, the transaction
    /// stays open, which is true for the new one.
    async fn commit_and_begin(transaction: &mut PgConnection, checked: bool) -> SqlResult<bool> {
        let commit = if checked {
            "SAVEPOINT outbox_probe; RELEASE SAVEPOINT outbox_probe; COMMIT; BEGIN"
        } else {
            "COMMIT; BEGIN"
        };
        transaction.execute(commit).await.map(|_| true)
    }

    /// Uses its own connection, because hanging statements can occupy the whole pool.
    async fn end_process(pool: &Pool<Self>, process: i32) -> SqlResult<()> {
        let options = pool.connect_options();
        let mut connection = PgConnection::connect_with(&options).await?;
        // A process belongs to its login, so the login's default role may not end it. The second argument is the time
        // to wait in milliseconds.
        let end = format!("SET LOCAL ROLE NONE; SELECT pg_terminate_backend({process}, 5000)");
        connection.execute(AssertSqlSafe(end)).await?;
        connection.close().await
    }

    /// Stores it in a setting that ends with the transaction, and that a rollback to a savepoint resets.
    async fn record_joined(connection: &mut PgConnection, unit_of_work: i64) -> SqlResult<()> {
        Self::add_mark(connection, unit_of_work).await.map(drop)
    }

    async fn session_number(connection: &mut PgConnection) -> SqlResult<i64> {
        sqlx::query_scalar("SELECT pg_backend_pid()::bigint")
            .fetch_one(connection)
            .await
    }

    async fn add_mark(connection: &mut PgConnection, number: i64) -> SqlResult<i64> {
        let query = sqlx::query_scalar(include_str!("sql/record_joined.sql"));
        query.bind(number).fetch_one(connection).await
    }

    async fn take_mark(connection: &mut PgConnection, number: i64) -> SqlResult<bool> {
        Ok(Self::joined(connection).await?.contains(&number))
    }

    async fn joined(connection: &mut PgConnection) -> SqlResult<Vec<i64>> {
        sqlx::query_scalar(include_str!("sql/joined.sql"))
            .fetch_one(connection)
            .await
    }

    fn run(connection: &mut PgConnection, sql: String) -> BoxFuture<'_, SqlResult<()>> {
        Box::pin(async move { connection.execute(AssertSqlSafe(sql)).await.map(drop) })
    }
}

impl Values for Postgres {
    const STORES_NAN: bool = true;

    const CONVERTS_TO_UTC: bool = true;
    const FOR_UPDATE: &'static str = " FOR UPDATE";
    const NOW: &'static str = "now()";
    const WITH_OWN_ID: &'static str = " OVERRIDING SYSTEM VALUE";
    const HAS_LATERAL: bool = true;

    /// Compared with a `text`, a `citext` column is case-sensitive, and neither its index nor that of a `char(n)` is used.
    fn add_compared<T: for<'q> Encode<'q, Self> + Type<Self>>(
        arguments: &mut PgArguments,
        value: &T,
    ) -> Result<(), BoxDynError> {
        match T::type_info() == <str as Type<Self>>::type_info() {
            true => arguments.add(Untyped(value)),
            false => arguments.add(value),
        }
    }

    fn add_null(arguments: &mut PgArguments, ty: &PgTypeInfo) -> Result<(), BoxDynError> {
        arguments.add(Encoded(ty, None))
    }

    fn encode<T: for<'q> Encode<'q, Self>>(
        bytes: &mut Vec<u8>,
        value: &T,
    ) -> Result<IsNull, BoxDynError> {
        let mut buffer = PgArgumentBuffer::default();
        *buffer = mem::take(bytes);
        let encoded = value.encode_by_ref(&mut buffer);
        *bytes = mem::take(&mut buffer);
        encoded
    }

    fn add_converted<'a>(
        arguments: &mut PgArguments,
        value: &'a dyn Encode<'a, Self>,
        ty: ColumnType<Self>,
        conversion: &'a Conversion,
    ) -> Result<(), BoxDynError> {
        arguments.add(Converted {
            value,
            ty: ty.written,
            conversion,
        })
    }

    fn without_nanoseconds<T: Type<Self> + 'static>(value: &T) -> Option<T> {
        if !T::type_info().name().starts_with("TIMESTAMP") {
            return None;
        }
        without_nanoseconds(value)?.downcast().ok().map(|cut| *cut)
    }

    /// The fourth 16-bit word of a `numeric` has its displayed places.
    fn normalize_decimal(encoded: &mut Vec<u8>) {
        if let [_, _, _, displayed_places, ..] = encoded.as_chunks_mut().0 {
            *displayed_places = [0, 0];
        }
    }

    /// `kind` panics for a type of which only the name or the number is known.
    fn is_enum(ty: &PgTypeInfo) -> bool {
        ty.oid().is_some() && ty.name() != "?" && matches!(ty.kind(), PgTypeKind::Enum(_))
    }

    fn add_bytes(arguments: &mut PgArguments, value: Option<&[u8]>) -> Result<(), BoxDynError> {
        arguments.add(value)
    }

    fn add_stored(
        arguments: &mut PgArguments,
        row: &PgRow,
        index: usize,
        _: &[String],
    ) -> Result<(), BoxDynError> {
        let value = row.try_get_raw(index)?;
        arguments.add(Encoded(&value.type_info(), Some(value.as_bytes()?)))
    }

    fn is_encoding_of(encoded: &[u8], row: &PgRow, index: usize) -> bool {
        let value = row.try_get_raw(index);
        value.is_ok_and(|value| value.as_bytes().is_ok_and(|stored| stored == encoded))
    }

    fn add_json(arguments: &mut PgArguments, value: Box<RawValue>) -> Result<(), BoxDynError> {
        arguments.add(Json(value))
    }

    fn get<'r, T: Decode<'r, Self> + Type<Self>>(row: &'r PgRow, index: usize) -> SqlResult<T> {
        row.try_get(index)
    }

    fn get_i64(row: &PgRow, index: usize) -> SqlResult<i64> {
        row.try_get(index).map(|Integer(value)| value)
    }

    fn get_json(row: &PgRow, index: usize) -> SqlResult<Box<RawValue>> {
        let json: Json<&RawValue> = row.try_get(index)?;
        Ok(json.0.to_owned())
    }

    fn i64_type() -> ColumnType<Self> {
        ColumnType::of::<i64>().accepting(Integer::compatible)
    }

    fn json_type() -> ColumnType<Self> {
        ColumnType::of::<Json<&RawValue>>()
    }

    fn fetch_all(
        connection: &mut PgConnection,
        sql: String,
        arguments: PgArguments,
    ) -> BoxFuture<'_, SqlResult<Vec<PgRow>>> {
        Box::pin(async move {
            sqlx::query_with(AssertSqlSafe(sql), arguments)
                .fetch_all(connection)
                .await
        })
    }
}

/// The bytes of a value, or `NULL`, with a type. A prepared statement keeps the types of its first arguments.
struct Encoded<'t>(&'t PgTypeInfo, Option<&'t [u8]>);

impl Type<Postgres> for Encoded<'_> {
    fn type_info() -> PgTypeInfo {
        <() as Type<Postgres>>::type_info()
    }
}

impl Encode<'_, Postgres> for Encoded<'_> {
    fn encode_by_ref(&self, buffer: &mut PgArgumentBuffer) -> Result<IsNull, BoxDynError> {
        Encode::<Postgres>::encode_by_ref(&self.1, buffer)
    }

    fn produces(&self) -> Option<PgTypeInfo> {
        Some(self.0.clone())
    }
}

/// A text whose type PostgreSQL infers from the column. All types of texts have the same encoding.
struct Untyped<'v, T>(&'v T);

impl<T> Type<Postgres> for Untyped<'_, T> {
    fn type_info() -> PgTypeInfo {
        UNKNOWN
    }
}

impl<'q, T: Encode<'q, Postgres>> Encode<'q, Postgres> for Untyped<'_, T> {
    fn encode_by_ref(&self, buffer: &mut PgArgumentBuffer) -> Result<IsNull, BoxDynError> {
        self.0.encode_by_ref(buffer)
    }
}

/// A `bigint` or an `integer`, which other frameworks use for versions.
struct Integer(i64);

impl Type<Postgres> for Integer {
    fn type_info() -> PgTypeInfo {
        <i64 as Type<Postgres>>::type_info()
    }

    fn compatible(ty: &PgTypeInfo) -> bool {
        <i64 as Type<Postgres>>::compatible(ty) || <i32 as Type<Postgres>>::compatible(ty)
    }
}

impl Decode<'_, Postgres> for Integer {
    fn decode(value: PgValueRef<'_>) -> Result<Self, BoxDynError> {
        <i64 as Decode<'_, Postgres>>::decode(value).map(Self)
    }
}

#[cfg(test)]
mod tests {
    use super::super::conversion::decimal_places;
    use super::*;

    #[test]
    fn zeros_at_the_end_of_a_decimal_do_not_count() {
        let decimal = |fraction: i16, displayed| {
            let mut bytes = [2, 0, 0, displayed, 1, fraction]
                .map(i16::to_be_bytes)
                .concat();
            Postgres::normalize_decimal(&mut bytes);
            (decimal_places(&bytes), bytes)
        };
        assert_eq!(decimal(5_000, 1), decimal(5_000, 2));
        assert_ne!(decimal(5_000, 2), decimal(6_000, 2));
        assert_eq!(
            [0, 5_000, 500, 7_981].map(|fraction| decimal(fraction, 4).0),
            [0, 1, 2, 4].map(Some)
        );
    }
}

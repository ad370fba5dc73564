use sqlx::postgres::{PgArguments, PgConnection, Postgres};
use sqlx::query::Query;
use sqlx::{Executor, FromRow};

use crate::store::{Anchor, FindingRow, RestoreStore, SqlResult, TypedStore, Value};

pub(super) const LOG: &str = "outbox_message";

/// Binds the four arguments of `outbox_require_log`.
pub(super) fn require<'q>(
    query: Query<'q, Postgres, PgArguments>,
    store: &TypedStore<Postgres>,
    anchor: Option<Anchor>,
) -> Query<'q, Postgres, PgArguments> {
    query
        .bind(store.names.qualified(LOG))
        .bind(anchor.map(|anchor| anchor.up_to))
        .bind(anchor.map(|anchor| anchor.id))
        .bind(anchor.and_then(|anchor| anchor.message_id))
}

/// The timeline and the end of the write-ahead log, as far as the server shows them. It fails on a standby.
pub(super) async fn wal_position(
    connection: &mut PgConnection,
) -> SqlResult<(String, Option<i64>)> {
    let may_run_blocks = sqlx::query_scalar(include_str!("sql/may_run_blocks.sql"));
    let sql = match may_run_blocks.fetch_one(&mut *connection).await? {
        true => include_str!("sql/wal_position.sql"),
        false => include_str!("sql/wal_position_plain.sql"),
    };
    let rows = connection.fetch_all(sql).await?;
    FromRow::from_row(rows.first().ok_or(sqlx::Error::RowNotFound)?)
}

impl RestoreStore for Postgres {
    fn address(pool: &sqlx::Pool<Self>) -> String {
        let options = pool.connect_options();
        let server = (options.get_host(), options.get_socket(), options.get_port());
        let database = options.get_database().unwrap_or(options.get_username());
        format!("{server:?}/{database}")
    }

    async fn unsafe_settings(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
    ) -> SqlResult<Vec<FindingRow>> {
        let query = store
            .own
            .sql
            .log_settings
            .bind(Value::Table(&store.names, LOG))
            .bind(Value::Table(&store.names, "outbox_scheduled"));
        query.all(connection).await
    }

    async fn timeline(connection: &mut PgConnection) -> SqlResult<String> {
        Ok(wal_position(connection).await?.0)
    }

    async fn lock_log(connection: &mut PgConnection, store: &TypedStore<Self>) -> SqlResult<()> {
        store.own.sql.log_lock.query().run(connection).await
    }

    async fn backfill(
        connection: &mut PgConnection,
        store: &TypedStore<Self>,
        after: i64,
    ) -> SqlResult<()> {
        let query = store.own.sql.log_backfill.bind(after);
        query.run(connection).await
    }
}

use sqlx::mysql::{MySql, MySqlConnection};
use sqlx::{Executor, Pool};

use super::settings;
use crate::store::error::log_changed;
use crate::store::{
    Anchor, Cause, Dialect, FindingRow, RestoreStore, SqlResult, TransactionStore, TypedStore,
    classify, created_objects,
};

/// Returns the error that a write would get.
pub(super) async fn refuse_read_only(
    connection: &mut MySqlConnection,
    is_read_only: bool,
) -> SqlResult<()> {
    if is_read_only {
        connection.execute("SIGNAL SQLSTATE '25006' SET MESSAGE_TEXT = 'the server is read-only; connect to the primary'").await?;
    }
    Ok(())
}

/// Fails unless the outbox is on the primary, matches the anchor, and has the position of a shard.
pub(super) async fn require(
    connection: &mut MySqlConnection,
    store: &TypedStore<MySql>,
    anchor: Anchor,
    (shard, position): (i16, i64),
) -> SqlResult<()> {
    let query = store
        .own
        .log_require
        .bind(anchor.up_to)
        .bind(anchor.id)
        .bind(anchor.message_id);
    let (is_read_only, matches): (bool, bool) = query
        .bind(i64::from(shard))
        .bind(position)
        .one(connection)
        .await?;
    refuse_read_only(connection, is_read_only).await?;
    matches.then_some(()).ok_or_else(log_changed)
}

impl RestoreStore for MySql {
    fn address(pool: &Pool<Self>) -> String {
        let options = pool.connect_options();
        let server = (options.get_host(), options.get_socket(), options.get_port());
        format!("{server:?}/{}", options.get_database().unwrap_or_default())
    }

    async fn unsafe_settings(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
    ) -> SqlResult<Vec<FindingRow>> {
        let mut findings = settings::check(connection).await?;
        let tables = created_objects::<Self>(&store.names);
        let query = store
            .own
            .log_engines
            .bind(&*tables)
            .bind(store.names.schema());
        for (table, engine) in query.all::<(String, String)>(connection).await? {
            findings.push(FindingRow {
                is_critical: true,
                code: "engine".to_owned(),
                problem: format!("the table {table} uses {engine}, so a rollback or a crash can leave a part of a commit"),
                remedy: format!("ALTER TABLE {table} ENGINE InnoDB;"),
            });
        }
        let missing: i64 = store.own.slot_count.query().one(connection).await?;
        if missing > 0 {
            let table = store.names.qualified_quoted(Self::QUOTE, "outbox_slot");
            findings.push(FindingRow {
                is_critical: false,
                code: "missing_slots".to_owned(),
                problem: format!(
                    "{missing} rows of {table} are missing, so commits with events fail"
                ),
                remedy: format!("insert the numbers from 0 to 255 into {table}"),
            });
        }
        Ok(findings)
    }

    async fn probe_privileges(
        connection: &mut MySqlConnection,
        store: &TypedStore<Self>,
    ) -> SqlResult<Option<FindingRow>> {
        let tables = created_objects::<Self>(&store.names);
        let query = store
            .own
            .check_privileges
            .bind(&*tables)
            .bind(store.names.schema());
        let tables: Vec<(String, String, bool, String)> = query.all(connection).await?;
        for (database, table, may_write, user) in tables {
            let database = Self::quote_name(&database);
            let delete = format!(
                "EXPLAIN DELETE FROM {database}.{}",
                Self::quote_name(&table)
            );
            let explained = Self::run(connection, delete).await;
            if !may_write
                || explained.is_err_and(|error| classify(&error).cause == Cause::NoPrivilege)
            {
                return Ok(Some(FindingRow {
                    is_critical: false,
                    code: "write_privileges".to_owned(),
                    problem: format!(
                        "the user {user} may not change tables such as {table}, which services and repairs need"
                    ),
                    remedy: format!(
                        "GRANT SELECT, INSERT, UPDATE, DELETE ON {database}.* TO {user};"
                    ),
                }));
            }
        }
        Ok(None)
    }

    async fn lock_log(connection: &mut MySqlConnection, store: &TypedStore<Self>) -> SqlResult<()> {
        store.own.log_lock.query().run(connection).await
    }
}

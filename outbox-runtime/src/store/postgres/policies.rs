//! Finds the tables in which row-level security shows a transaction no row of any tenant.

use sqlx::{AssertSqlSafe, Executor, PgConnection};

use crate::store::SqlResult;

const BEGIN_PROBE: &str = "SAVEPOINT outbox_policy; SET LOCAL statement_timeout = '1s'";
const END_PROBE: &str = "ROLLBACK TO SAVEPOINT outbox_policy; RELEASE SAVEPOINT outbox_policy";

/// A failed query leaves the transaction usable.
pub(super) async fn hidden_tables(
    connection: &mut PgConnection,
    setting: &str,
) -> SqlResult<Vec<String>> {
    connection.execute(BEGIN_PROBE).await?;
    let used = sqlx::query_as::<_, (String, String)>(include_str!("sql/used_policies.sql"));
    let used = used.bind(setting).fetch_all(&mut *connection).await;
    connection.execute(END_PROBE).await?;
    let mut hidden = Vec::new();
    for (table, probe) in used.unwrap_or_default() {
        connection.execute(BEGIN_PROBE).await?;
        let probe = sqlx::query_scalar(AssertSqlSafe(probe));
        // A policy fails on a connection that has never had the setting, and a large table can time out.
        if !probe.fetch_one(&mut *connection).await.unwrap_or(false) {
            hidden.push(table);
        }
        connection.execute(END_PROBE).await?;
    }
    Ok(hidden)
}

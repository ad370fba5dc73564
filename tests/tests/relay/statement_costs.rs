//! What PostgreSQL expects its statements to cost.

use std::collections::BTreeMap;

use outbox_runtime::Outbox;
use outbox_test_support::eventually;
use outbox_tests::{RecordingPublisher, RunningRelay, insert_events, postgres};
use serde_json::Value;
use sqlx::AssertSqlSafe;
use sqlx::postgres::PgPoolOptions;

use crate::statement_files::postgres_statements;

/// Parts of statements that the runtime completes, blocks that have no plan, and statements for one row that leave out
/// arguments of their file.
const INCOMPLETE: [&str; 19] = [
    "backlogs_prepare",
    "cancel_begin",
    "cancel_call",
    "cancel_finish",
    "combined_rows",
    "count_rows",
    "parked_errors",
    "insert_rescheduled",
    "insert_rescheduled_conflict",
    "insert_events",
    "insert_keyed_events",
    "insert_scheduled",
    "json_events",
    "json_scheduled",
    "keys_rule",
    "release_values",
    "request_answer",
    "test_role",
    "wal_position",
];
/// PostgreSQL compiles a statement with a higher cost (`jit_above_cost`), which can take seconds.
const MAX_COST: f64 = 100_000.0;

/// Each statement with a name. A file can have several.
fn statements() -> Vec<(String, String)> {
    let (mut all, files) = (Vec::new(), BTreeMap::from_iter(postgres_statements()));
    for (name, text) in postgres_statements() {
        let text = text.replace("{rows}", &files["keys_rule"]);
        // A new database lacks the tables of format 1.
        if !INCOMPLETE.contains(&name.as_str()) && name != "format_1_leases" {
            let parts = text.split(";\n").enumerate();
            all.extend(parts.map(|(index, sql)| (format!("{name}_{index}"), sql.to_owned())));
        }
    }
    all
}

mod slow {
    use super::*;

    /// A plan that sorts the backlog reads all of it for each page.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn an_import_that_the_statistics_lack_is_not_read_again_and_again() {
        const ROWS: i64 = 20_000;
        let read = "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_user_tables WHERE relname = 'outbox_message'";
        for statistics in ["SELECT 1", "ANALYZE outbox_message"] {
            let (fixture, publisher) = (postgres().await, RecordingPublisher::new());
            fixture.run_sql(&insert_events("first", [1])).await;
            fixture.run_sql(statistics).await;
            let pool = PgPoolOptions::new()
                .max_connections(1)
                .connect(&fixture.url)
                .await
                .unwrap();
            let relay = RunningRelay::start(&Outbox::new("test", pool.clone()), &publisher);
            // After five runs, the connection keeps a plan.
            for sequence in 2..=10_i64 {
                fixture.run_sql(&insert_events("first", [sequence])).await;
                eventually!(relay.counts().published == sequence.unsigned_abs());
            }
            let import = format!(
                "INSERT INTO outbox_message (event_type, payload) SELECT 'Imported', '1' FROM generate_series(1, {ROWS})"
            );
            fixture.run_sql(&import).await;
            eventually!(relay.counts().published == ROWS.unsigned_abs() + 10);
            relay.stop().await;
            // A connection reports its statistics when it ends.
            let process: i32 = sqlx::query_scalar("SELECT pg_backend_pid()")
                .fetch_one(&pool)
                .await
                .unwrap();
            pool.close().await;
            fixture
                .wait_for(
                    &format!("SELECT count(*) FROM pg_stat_activity WHERE pid = {process}"),
                    0,
                )
                .await;
            let read = fixture.number(read).await;
            assert!((ROWS..10 * ROWS).contains(&read), "{statistics}: {read}");
        }
    }

    /// Without statistics, the planner expects many rows in each table. Joins multiply them.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn no_statement_is_compiled_on_a_new_database() {
        let fixture = postgres().await;
        let mut connection = fixture.pool.acquire().await.unwrap();
        sqlx::raw_sql("SET plan_cache_mode = force_generic_plan")
            .execute(&mut *connection)
            .await
            .unwrap();
        let mut checked = 0;
        let mut expensive = Vec::new();
        for (name, sql) in statements() {
            let prepare = format!("PREPARE {name} AS {sql}");
            sqlx::raw_sql(AssertSqlSafe(prepare))
                .execute(&mut *connection)
                .await
                .expect(&name);
            let count =
                "SELECT cardinality(parameter_types) FROM pg_prepared_statements WHERE name = $1";
            let parameters: i32 = sqlx::query_scalar(count)
                .bind(&name)
                .fetch_one(&mut *connection)
                .await
                .unwrap();
            let nulls = vec!["NULL"; usize::try_from(parameters).unwrap()].join(", ");
            let arguments = match parameters {
                0 => String::new(),
                _ => format!("({nulls})"),
            };
            let explain = format!("EXPLAIN (FORMAT JSON) EXECUTE {name}{arguments}");
            let plan: Value = sqlx::query_scalar(AssertSqlSafe(explain))
                .fetch_one(&mut *connection)
                .await
                .expect(&name);
            let cost = plan[0]["Plan"]["Total Cost"].as_f64().unwrap();
            if cost > MAX_COST {
                expensive.push((name, cost));
            }
            checked += 1;
        }
        assert!(checked > 0);
        assert!(expensive.is_empty(), "{expensive:?}");
    }
}

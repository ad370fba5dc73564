//! No migration blocks the running release for a time that grows with a table.
//!
//! A migration holds its locks until it ends, so it must neither read nor write the rows of a large table. The test counts
//! that work, because its time would depend on the machine.

use std::cell::Cell;

use outbox_tests::old_tables::tables_at;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

on_each_database!(
    #[ci(all)]
    migrations_beside_a_million_keys_and_calls_touch_none_of_them
);

/// The newest migration that each running instance of the previous release has applied.
const RUNNING: i64 = 22;
const ROWS: i64 = 1_000_000;
/// More than a migration needs for the catalog and for its new tables.
const MAX_WORK: i64 = 10_000;

/// Inserts the keys and calls with the numbers `n` of a query.
fn insert<DB: TestDatabase>(numbers: &str) -> String {
    let (key, id) = match DB::NAME {
        "SQLite" => ("printf('%032d', n)", "unhex(printf('%032d', n))"),
        "MySQL" => ("lpad(n, 32, '0')", "unhex(lpad(n, 32, '0'))"),
        _ => ("lpad(n::text, 32, '0')", "lpad(n::text, 32, '0')::uuid"),
    };
    format!(
        "INSERT INTO old_inbox_message (consumer, idempotency_key, message_id, event_type)
         SELECT 'mail', {key}, {id}, 'due' FROM ({numbers}) AS numbers;
         INSERT INTO old_inbox_call (name, consumer, idempotency_key, message_id, event_type, call_key)
         SELECT 'send', 'mail', {key}, {id}, 'due', {id} FROM ({numbers}) AS numbers"
    )
}

/// Runs SQL in a transaction. Returns the rows that it has read or written; on SQLite, the changed rows and added pages.
async fn work_of<DB: TestDatabase>(fixture: &Fixture<DB>, sql: &str) -> i64 {
    let count = &match DB::NAME {
        "SQLite" => "SELECT total_changes() + page_count FROM pragma_page_count".to_owned(),
        "MySQL" => {
            let schema = match fixture.texts("SELECT version()").await[0].contains("MariaDB") {
                true => "information_schema",
                false => "performance_schema",
            };
            format!(
                "SELECT CAST(sum(variable_value) AS SIGNED) FROM {schema}.session_status
                 WHERE variable_name IN ('Handler_read_rnd_next', 'Handler_read_next', 'Handler_write', 'Handler_update')"
            )
        }
        _ => "SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0))::bigint FROM pg_stat_xact_user_tables"
            .to_owned(),
    };
    let mut transaction = fixture
        .pool
        .begin_with(match DB::NAME {
            "SQLite" => "BEGIN IMMEDIATE",
            _ => "BEGIN",
        })
        .await
        .unwrap();
    let before = DB::number_in(&mut transaction, count).await;
    DB::run_untranslated(&mut transaction, sql).await;
    let after = DB::number_in(&mut transaction, count).await;
    transaction.commit().await.unwrap();
    after - before
}

async fn migrations_beside_a_million_keys_and_calls_touch_none_of_them<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let old = tables_at(&fixture, RUNNING).await;
    let thousand = Vec::from_iter((0..1_000).map(|n| format!("({n})"))).join(", ");
    let create =
        format!("CREATE TABLE thousand (n integer); INSERT INTO thousand VALUES {thousand}");
    fixture.run_sql(&create).await;
    let million = "SELECT a.n * 1000 + b.n AS n FROM thousand AS a, thousand AS b ORDER BY 1";
    let mut connection = fixture.pool.acquire().await.unwrap();
    DB::run_untranslated(&mut connection, &insert::<DB>(million)).await;

    let (rows, is_migrated) = (Cell::new(ROWS), Cell::new(false));
    let load = async {
        while !is_migrated.get() {
            let next = insert::<DB>(&format!("SELECT {} AS n", rows.get()));
            DB::run_untranslated(&mut connection, &next).await;
            rows.set(rows.get() + 1);
            // SQLite's write lock has no queue.
            tokio::time::sleep(std::time::Duration::from_millis(2)).await;
        }
    };
    let migrate = async {
        for migration in old.missing_migrations().await.unwrap() {
            let work = work_of(&fixture, &migration.sql).await;
            assert!(work < MAX_WORK, "migration {}: {work}", migration.version);
        }
        is_migrated.set(true);
    };
    tokio::join!(load, migrate);
    old.check_migrations().await.unwrap();
    assert!(rows.get() > ROWS);
    for table in ["old_inbox_message", "old_inbox_call"] {
        let count = format!("SELECT count(*) FROM {table}");
        assert_eq!(fixture.number(&count).await, rows.get());
    }

    // The count must find a migration that does block. MySQL builds an index without blocking.
    let blocking = match DB::NAME {
        "MySQL" => "UPDATE old_inbox_call SET attempts = 1 WHERE last_cause IS NOT NULL",
        _ => "CREATE INDEX blocking ON old_inbox_call (idempotency_key)",
    };
    assert!(work_of(&fixture, blocking).await > MAX_WORK);
}

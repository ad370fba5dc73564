//! An upgrade from format 1 that is refused or interrupted changes nothing.

use outbox_runtime::Error;
use outbox_tests::{Fixture, Release, TestDatabase};
use sqlx::{AssertSqlSafe, Connection, Executor, Postgres, Sqlite};

use crate::schema;

on_each_database!(
    each_kind_of_lease_stops_the_upgrade_until_it_ends,
    an_error_at_the_end_leaves_the_old_tables,
    a_foreign_key_to_a_replaced_table_stops_the_upgrade,
);

async fn state<DB: TestDatabase>(fixture: &Fixture<DB>) -> (Vec<String>, i64) {
    let rows = "SELECT (SELECT count(*) FROM outbox_parked) + (SELECT count(*) FROM inbox_parked)";
    (schema(fixture).await, fixture.number(rows).await)
}

async fn upgrade_sql<DB: TestDatabase>(fixture: &Fixture<DB>) -> String {
    let mut missing = fixture.outbox.missing_migrations().await.unwrap();
    missing.remove(0).sql.into_owned()
}

/// Runs SQL in a transaction, as migration tools do, and returns its error.
async fn error_of<DB: TestDatabase>(fixture: &Fixture<DB>, sql: String) -> String {
    let mut transaction = fixture.pool.begin().await.unwrap();
    let error = DB::run(&mut transaction, sql).await.unwrap_err();
    transaction.rollback().await.unwrap();
    error.to_string()
}

async fn each_kind_of_lease_stops_the_upgrade_until_it_ends<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let before = state(&fixture).await;
    let (id, future, past) = match DB::NAME {
        "SQLite" => ("randomblob(16)", "7258118400000", "0"),
        _ => ("gen_random_uuid()", "'2200-01-01'", "'2000-01-01'"),
    };
    for (table, lease) in [
        (
            "outbox_relay",
            format!("INSERT INTO outbox_relay (instance, lease_until) VALUES ({id}, {future})"),
        ),
        (
            "inbox_member",
            format!("INSERT INTO inbox_member VALUES ('bank', {id}, {future})"),
        ),
        (
            "inbox_partition",
            format!("INSERT INTO inbox_partition VALUES ('bank', 0, {id}, {future})"),
        ),
        (
            "outbox_shard",
            format!("UPDATE outbox_shard SET owner = {id}, lease_until = {future} WHERE shard = 3"),
        ),
        (
            "outbox_cleaner",
            format!("UPDATE outbox_cleaner SET owner = {id}, lease_until = {future}"),
        ),
    ] {
        fixture.run_sql(&lease).await;
        let error = fixture.outbox.migrate().await.unwrap_err();
        assert!(
            matches!(error, Error::OldInstances { leases: 1 }),
            "{table}: {error}"
        );
        for error in [
            error.to_string(),
            error_of(&fixture, upgrade_sql(&fixture).await).await,
        ] {
            assert!(
                error.contains("also those without a lease"),
                "{table}: {error}"
            );
        }
        assert_eq!(state(&fixture).await, before);
        fixture
            .run_sql(&format!("UPDATE {table} SET lease_until = {past}"))
            .await;
    }
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(
        fixture
            .number("SELECT count(owner) FROM outbox_shard")
            .await,
        0
    );
}

async fn a_foreign_key_to_a_replaced_table_stops_the_upgrade<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    let tickets = "CREATE TABLE tickets (id bigint REFERENCES inbox_parked (id) ON DELETE CASCADE);
        INSERT INTO tickets SELECT id FROM inbox_parked";
    fixture.run_sql(tickets).await;
    let error = format!("{:?}", fixture.outbox.migrate().await.unwrap_err());
    assert!(
        error.contains("on table tickets") || error.contains("has a foreign key"),
        "{error}"
    );
    assert_eq!(fixture.number("SELECT count(*) FROM tickets").await, 6);
}

async fn an_error_at_the_end_leaves_the_old_tables<DB: TestDatabase>() {
    let fixture = Release::FORMAT_1.restore::<DB>().await;
    // The last statement can't record the migration.
    fixture
        .run_sql("CREATE UNIQUE INDEX only_7 ON outbox_migration ((version % 7))")
        .await;
    let before = state(&fixture).await;
    let error = fixture.outbox.migrate().await.unwrap_err();
    assert!(format!("{error:?}").contains("only_7"), "{error:?}");
    assert_eq!(state(&fixture).await, before);
    fixture.run_sql("DROP INDEX only_7").await;
    fixture.outbox.migrate().await.unwrap();
    assert_eq!(
        fixture.number("SELECT count(*) FROM outbox_parked").await,
        13
    );
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn on_postgres_a_killed_upgrade_leaves_the_old_tables() {
    let fixture = Release::FORMAT_1.restore::<Postgres>().await;
    let before = state(&fixture).await;
    // The upgrade has dropped the old tables when it waits for this lock.
    let mut writer = fixture.pool.begin().await.unwrap();
    writer
        .execute("LOCK inbox_message IN ROW EXCLUSIVE MODE")
        .await
        .unwrap();
    let kill = "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity
        WHERE datname = current_database() AND wait_event = 'relation' AND query LIKE '%$upgrade$%'";
    let killed = async { outbox_test_support::eventually!(fixture.number(kill).await > 0) };
    let (migrated, ()) = tokio::join!(fixture.outbox.migrate(), killed);
    migrated.unwrap_err();
    writer.rollback().await.unwrap();
    assert_eq!(state(&fixture).await, before);
    fixture.outbox.migrate().await.unwrap();
}

/// The shell `sqlite3` runs a file without a transaction, and continues after errors.
#[tokio::test]
async fn on_sqlite_a_tool_that_ignores_errors_changes_nothing() {
    let fixture = Release::FORMAT_1.restore::<Sqlite>().await;
    fixture
        .run_sql("INSERT INTO inbox_member VALUES ('bank', randomblob(16), 7258118400000)")
        .await;
    let before = state(&fixture).await;
    let mut connection = fixture.pool.acquire().await.unwrap().detach();
    let sql = upgrade_sql(&fixture).await;
    let sql = sql.replace("= OLD.owner;\n", "= OLD.owner; ");
    for statement in sql.split(";\n") {
        let _ = connection
            .execute(AssertSqlSafe(statement.to_owned()))
            .await;
    }
    connection.close().await.unwrap();
    assert_eq!(state(&fixture).await, before);
}

#[tokio::test]
async fn on_sqlite_the_file_for_other_databases_names_the_right_one() {
    let fixture = Release::FORMAT_1.restore::<Sqlite>().await;
    let sql = fixture.outbox.migrations().remove(1).sql.into_owned();
    let error = error_of(&fixture, sql).await;
    assert!(error.contains("`outbox migrate --plan`"), "{error}");
}

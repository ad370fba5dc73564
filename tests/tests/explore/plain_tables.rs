//! Tables that no aggregate maps.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{Exploration, TestApp};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::{Executor, PgPool, Postgres};

use crate::hotel::*;

on_each_database!(
    #[slow(mysql)]
    sequences_and_random_values_are_no_difference,
    #[slow(mysql)]
    a_key_with_a_time_writes_a_plain_table_twice,
);

/// What a handler runs through its unit of work, and through the pool.
#[derive(Clone, Copy)]
struct Script(&'static str, &'static str);

#[idempotent_handler(consumer = "sql.uow", key = "{event.payment}")]
async fn through_uow<DB: Backend>(
    _: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    State(script): State<Script>,
) -> Result<()>
where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    for statement in script.0.split(';') {
        uow.connection().await?.execute(statement).await?;
    }
    Ok(())
}

#[idempotent_handler(consumer = "sql.time", key = "{event.sent_at}", offset_in_key)]
async fn by_time<DB: Backend>(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, DB>,
    script: State<Script>,
) -> Result<()>
where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    through_uow(event, uow, script).await
}

#[idempotent_handler(consumer = "sql.pool", key = "{event.payment}")]
async fn through_pool(
    event: Envelope<Paid>,
    uow: &mut UnitOfWork<'_, Postgres>,
    State(script): State<Script>,
    State(pool): State<PgPool>,
) -> Result<()> {
    through_uow(event, uow, State(script)).await?;
    pool.execute(script.1).await?;
    Ok(())
}

#[external_call(name = "sql.call", on_unknown = repeat, handler(key = "{event.payment}"))]
async fn in_call(
    _: &Paid,
    _: &Call,
    State(script): State<Script>,
    State(pool): State<PgPool>,
) -> Result<(), CallError> {
    pool.execute(script.1)
        .await
        .map(drop)
        .map_err(CallError::unknown)
}

fn explore<DB: HotelDb + TestDatabase>(
    consumer: &'static str,
    script: Script,
) -> Exploration<'static> {
    let (serial, more) = match DB::NAME {
        "SQLite" => ("INTEGER PRIMARY KEY", ""),
        "MySQL" => ("bigint AUTO_INCREMENT PRIMARY KEY", ""),
        _ => (
            "bigserial PRIMARY KEY",
            "CREATE SCHEMA reports; CREATE TABLE reports.sums (cents bigint);
             ALTER TABLE cards ADD uses bigint DEFAULT 0; INSERT INTO cards (id, version) VALUES (1, 1);
             CREATE TABLE rooms (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), name text); CREATE TABLE picks (room uuid);
             INSERT INTO rooms (name) VALUES ('cold'), ('warm'); INSERT INTO picks VALUES (NULL);
             CREATE TABLE places (id serial, token float DEFAULT random()); INSERT INTO places SELECT generate_series(1, 250);",
        ),
    };
    TestApp::explore(async move || {
        let outbox = new_outbox::<DB>().await;
        let token = outbox_test_support::next_rng().i64(..0);
        let tables = format!(
            "CREATE TABLE ledger (id {serial}, cents bigint, token bigint DEFAULT {token});
             CREATE TABLE postings (entry bigint, ledger_id bigint, FOREIGN KEY (entry) REFERENCES ledger (id));
             CREATE TABLE counts (sent bigint); INSERT INTO counts VALUES (0); {more}"
        );
        DB::run_sql(outbox.pool(), tables.trim_end()).await;
        let pool = outbox.pool().clone();
        pay(TestApp::start(app(outbox, consumer).state(script).state(pool)).await?).await
    })
}

const BOOK: &str = "INSERT INTO ledger (cents) VALUES (500); INSERT INTO postings SELECT max(id), max(id) FROM ledger";

/// A crash uses an id up, so the rows that refer to it differ too.
async fn sequences_and_random_values_are_no_difference<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    assert_eq!(explore::<DB>("sql.uow", Script(BOOK, "")).await.unwrap(), 5);
}

async fn a_key_with_a_time_writes_a_plain_table_twice<DB: HotelDb + TestDatabase>(_: Fixture<DB>) {
    let story =
        "if `Paid` arrives again with another `sent_at`, `ledger` has 2 row(s) instead of 1";
    fails_with(explore::<DB>("sql.time", Script(BOOK, "")), story).await;
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_reference_to_another_random_id_is_found_on_postgres() {
        let sql = "UPDATE picks SET room = (SELECT id FROM rooms WHERE id IS DISTINCT FROM picks.room ORDER BY name LIMIT 1)";
        let story =
            "if `sql.pool` crashes after step 3 of `Paid`, `picks.room` refers to another row";
        fails_with(explore::<Postgres>("sql.pool", Script(BOOK, sql)), story).await;
    }

    /// The same statement as in the test above.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_write_through_the_uow_passes_on_postgres() {
        let script = Script("UPDATE counts SET sent = sent + 1", "");
        assert_eq!(explore::<Postgres>("sql.uow", script).await.unwrap(), 4);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_repeated_call_must_not_change_a_table_on_postgres() {
        let exploration =
            || explore::<Postgres>("sql.call", Script("", "UPDATE counts SET sent = sent + 1"));
        let error = exploration().await.unwrap_err().to_string();
        assert!(
            error.contains("the handler with `after`") && !error.contains("#[external_call]"),
            "{error}"
        );
        assert_eq!(exploration().ignore("counts.sent").await.unwrap(), 4);
    }

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_write_through_the_pool_is_found_on_postgres() {
        for (sql, place, change) in [
            (
                "INSERT INTO reports.sums VALUES (5)",
                "reports.sums",
                "has 2 row(s) instead of 1",
            ),
            // The ledger's id changes from 1 to 2 too.
            (
                "UPDATE counts SET sent = sent + 1",
                "counts.sent",
                "is 2 instead of 1",
            ),
            (
                "UPDATE cards SET uses = uses + 1",
                "cards.uses",
                "is 2 instead of 1",
            ),
        ] {
            let exploration = explore::<Postgres>("sql.pool", Script(BOOK, sql));
            assert_eq!(
                exploration.await.unwrap_err().to_string(),
                format!(
                    "if `sql.pool` crashes after step 3 of `Paid`, `{place}` {change}\n\
                 if the handler writes through the pool or `outbox.begin`, write through its `uow`, which a crash rolls back\n\
                 if it changes a `State` or other memory, keep that value in a table instead\n\
                 if it calls another system, do that in an `#[external_call]` that sends `call.key()`\n\
                 if both results are correct, as with numbers from a sequence, call `ignore({place:?})`"
                )
            );
        }
    }
}

use outbox_runtime::Error;
use outbox_runtime::prelude::*;
use outbox_tests::bank::{Account, BankDb, BellRang, SCHEMA};
use outbox_tests::{Fixture, on_each_database};
use sqlx::Executor;

on_each_database!(
    #[ci(all)]
    nothing_is_written_after_the_end_of_a_transaction_and_the_next_ones_work
);

/// Statements that end the transaction in which they run, or that do so by failing.
fn endings(database: &str) -> &'static [&'static str] {
    match database {
        "SQLite" => &[
            "INSERT OR ROLLBACK INTO account VALUES ('taken', 0, 1)",
            "ROLLBACK",
            "COMMIT",
        ],
        // A failed statement leaves the transaction open, and DDL commits it.
        "MySQL" => &["DROP TABLE IF EXISTS missing", "ROLLBACK", "COMMIT"],
        _ => &[
            "INSERT INTO account VALUES ('taken', 0, 1)",
            "ROLLBACK",
            "COMMIT",
        ],
    }
}

/// How a unit of work goes on after the statement.
#[derive(Debug, Clone, Copy)]
enum NextStep {
    Add,
    Raise,
    Savepoint,
    Nothing,
}

async fn continue_after<DB: BankDb>(
    fixture: &Fixture<DB>,
    ending: &'static str,
    how: NextStep,
) -> Result<(), Error>
where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    let mut uow = fixture.outbox.begin(MessageContext::new()).await?;
    let connection = uow.connection().await?;
    // Whether it succeeds does not matter to whom goes on regardless.
    let _ = Executor::execute(&mut *connection, ending).await;
    match how {
        NextStep::Add => uow.add(&mut Account::open("new")).await?,
        NextStep::Raise => uow.raise(BellRang { times: 1 })?,
        NextStep::Savepoint => {
            let savepoint = uow.savepoint().await?;
            uow.add(&mut Account::open("new")).await?;
            uow.release(savepoint).await?;
        }
        NextStep::Nothing => {}
    }
    uow.commit().await
}

async fn nothing_is_written_after_the_end_of_a_transaction_and_the_next_ones_work<DB: BankDb>(
    fixture: Fixture<DB>,
) where
    for<'c> &'c mut DB::Connection: Executor<'c, Database = DB>,
{
    fixture.run_sql(SCHEMA).await;
    fixture
        .run_sql("INSERT INTO account VALUES ('taken', 0, 1)")
        .await;
    for ending in endings(DB::NAME) {
        for how in [
            NextStep::Add,
            NextStep::Raise,
            NextStep::Savepoint,
            NextStep::Nothing,
        ] {
            let error = continue_after(&fixture, ending, how).await.unwrap_err();
            // On MySQL, a retry would repeat what DDL has committed.
            assert_eq!(
                error.is_transient(),
                DB::NAME != "MySQL",
                "{ending}, {how:?}: {error:?}"
            );
            assert_eq!(fixture.events().await, 0, "{ending}, {how:?}");
            assert_eq!(fixture.texts("SELECT id FROM account").await, ["taken"]);
        }
    }
    for n in 0..20 {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.add(&mut Account::open(&n.to_string())).await.unwrap();
        uow.commit().await.unwrap();
    }
    assert_eq!(fixture.events().await, 20);
}

//! Listings of the chapter on the unit of work.

use std::time::Duration;

use book_listings::{SqliteFile, postgres};
use outbox_runtime::prelude::*;
use outbox_runtime::{Aggregate, Error};
use sqlx::{PgPool, Postgres};

typed_id! { pub struct AccountId(i64); }

#[domain_event(version = 1, name = "bank.money-moved")]
pub struct MoneyMoved {
    pub account_id: AccountId,
    pub cents: i64,
}

#[domain_event(version = 1, name = "bank.day-closed")]
pub struct DayClosed {
    pub day: String,
}

#[aggregate(table = "accounts", events(MoneyMoved))]
pub struct Account {
    id: AccountId,
    balance_cents: i64,
    root: AggregateRoot,
}

#[derive(Debug, thiserror::Error)]
#[error("insufficient funds")]
pub struct InsufficientFunds;

impl Account {
    pub fn open(id: i64, balance_cents: i64) -> Self {
        Self {
            id: AccountId::from(id),
            balance_cents,
            root: AggregateRoot::new(),
        }
    }

    pub fn change(&mut self, cents: i64) -> Result<i64, InsufficientFunds> {
        if self.balance_cents + cents < 0 {
            return Err(InsufficientFunds);
        }
        self.balance_cents += cents;
        self.raise(MoneyMoved {
            account_id: self.id.clone(),
            cents,
        });
        Ok(self.balance_cents)
    }
}

// ANCHOR: transfer
#[derive(Debug, thiserror::Error)]
pub enum TransferError {
    #[error(transparent)]
    Store(#[from] Error),
    #[error(transparent)]
    InsufficientFunds(#[from] InsufficientFunds),
}

async fn transfer(
    outbox: &Outbox<Postgres>,
    from: &AccountId,
    to: &AccountId,
    cents: u32,
) -> Result<(), TransferError> {
    let cents = i64::from(cents);
    outbox
        .transact(MessageContext::new(), async |uow| {
            uow.update(from, |account: &mut Account| account.change(-cents))
                .await??;
            uow.update(to, |account: &mut Account| account.change(cents))
                .await??;
            Ok(())
        })
        .await
}
// ANCHOR_END: transfer

// ANCHOR: merge
impl<E> From<CommandError<E>> for TransferError
where
    Self: From<E>,
{
    fn from(error: CommandError<E>) -> Self {
        error.merge()
    }
}
// ANCHOR_END: merge

async fn withdraw(outbox: &Outbox<Postgres>, id: AccountId) -> Result<i64, TransferError> {
    let context = MessageContext::new();
    // ANCHOR: execute
    let balance = outbox
        .execute(context, &id, |account: &mut Account| account.change(-500))
        .await?;
    // ANCHOR_END: execute
    Ok(balance)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_command_returns_its_value_or_its_error() -> Result<(), TransferError> {
    let outbox = bank().await?;
    assert_eq!(withdraw(&outbox, AccountId::from(1)).await?, 9_500);
    assert!(matches!(
        withdraw(&outbox, AccountId::from(2)).await,
        Err(TransferError::InsufficientFunds(_))
    ));
    assert_eq!(balance(&outbox, 1).await?, 9_500);
    Ok(())
}

const TABLES: &str = "
    CREATE TABLE accounts (id bigint PRIMARY KEY, balance_cents bigint NOT NULL, version bigint NOT NULL);
    CREATE TABLE audit (note text NOT NULL);
";

async fn two_accounts<DB: Stores<Account>>(outbox: &Outbox<DB>) -> Result<(), Error> {
    outbox.migrate().await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.add(&mut Account::open(1, 10_000)).await?;
    uow.add(&mut Account::open(2, 0)).await?;
    uow.commit().await
}

// ANCHOR: generic
async fn balance<DB: Stores<Account>>(outbox: &Outbox<DB>, id: i64) -> Result<i64, Error> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let account = uow.get::<Account>(&AccountId::from(id)).await?;
    Ok(account.balance_cents)
}
// ANCHOR_END: generic

#[tokio::test]
async fn a_generic_function_runs_on_sqlite() -> Result<(), Error> {
    let file = SqliteFile::with_tables(TABLES).await;
    let outbox = Outbox::new("bank", file.pool.clone());
    two_accounts(&outbox).await?;
    assert_eq!(balance(&outbox, 1).await?, 10_000);
    assert_eq!(balance(&outbox, 2).await?, 0);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn transfers_balance_on_postgres() -> Result<(), TransferError> {
    let outbox = bank().await?;
    let (first, second) = (AccountId::from(1), AccountId::from(2));
    assert!(matches!(
        transfer(&outbox, &second, &first, 1).await,
        Err(TransferError::InsufficientFunds(_))
    ));
    // The first account is already changed when the second is missing.
    assert!(matches!(
        transfer(&outbox, &first, &AccountId::from(3), 1).await,
        Err(TransferError::Store(Error::NotFound { .. }))
    ));
    // Both begin from the same versions; the slower one meets a conflict and repeats.
    let (one, two) = tokio::join!(
        transfer(&outbox, &first, &second, 4_000),
        transfer(&outbox, &first, &second, 500)
    );
    one?;
    two?;
    assert_eq!(balance(&outbox, 1).await?, 5_500);
    assert_eq!(balance(&outbox, 2).await?, 4_500);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_loaded_account_is_saved() -> Result<(), TransferError> {
    let outbox = bank().await?;
    let id = AccountId::from(1);
    // ANCHOR: save
    let attempt = || async {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut account = uow.get::<Account>(&id).await?;
        account.change(-500)?;
        uow.save(&mut account).await?;
        uow.commit().await.map_err(TransferError::from)
    };
    outbox.retry(attempt).await?;
    // ANCHOR_END: save
    assert_eq!(balance(&outbox, 1).await?, 9_500);
    assert_eq!(balance(&outbox, 2).await?, 0);
    Ok(())
}

async fn bank() -> Result<Outbox<Postgres>, Error> {
    let pool = postgres("unit_of_work", TABLES).await;
    let outbox = Outbox::new("bank", pool);
    two_accounts(&outbox).await?;
    Ok(outbox)
}

async fn count(pool: &PgPool, what: &'static str) -> i64 {
    sqlx::query_scalar(what)
        .fetch_one(pool)
        .await
        .expect("a count")
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn own_sql_shares_the_transaction() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = bank().await?;
    let id = AccountId::from(1);
    // ANCHOR: sql
    outbox
        .transact(MessageContext::new(), async |uow| -> anyhow::Result<_> {
            uow.update(&id, |account: &mut Account| account.change(-500))
                .await??;
            sqlx::query("INSERT INTO audit (note) VALUES ($1)")
                .bind("500 cents went out")
                .execute(uow.connection().await?)
                .await?;
            Ok(())
        })
        .await?; // the account, the event and the note
    // ANCHOR_END: sql
    assert_eq!(count(outbox.pool(), "SELECT count(*) FROM audit").await, 1);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_savepoint_rolls_back_a_part() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = bank().await?;
    let (first, second) = (AccountId::from(1), AccountId::from(2));
    // ANCHOR: savepoint
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.update(&first, |account: &mut Account| account.change(-100))
        .await??;

    let savepoint = uow.savepoint().await?;
    uow.update(&second, |account: &mut Account| account.change(100))
        .await??;
    uow.rollback_to(savepoint).await?; // undoes the change of the second account

    uow.commit().await?;
    // ANCHOR_END: savepoint
    assert_eq!(
        count(outbox.pool(), "SELECT count(*) FROM outbox_message").await,
        1
    );
    assert_eq!(
        (balance(&outbox, 1).await?, balance(&outbox, 2).await?),
        (9_900, 0)
    );
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_event_needs_no_aggregate() -> Result<(), Error> {
    let outbox = bank().await?;
    let day = "2026-02-24".to_owned();
    let context = MessageContext::new();
    // ANCHOR: raise
    outbox
        .transact(context, async |uow| uow.raise(DayClosed { day }))
        .await?;
    // ANCHOR_END: raise
    assert_eq!(
        count(outbox.pool(), "SELECT count(*) FROM outbox_message").await,
        1
    );
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_unit_of_work_joins_a_transaction() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = bank().await?;
    let pool = outbox.pool();
    let id = AccountId::from(1);
    // ANCHOR: join
    let mut transaction = pool.begin().await?;
    sqlx::query("INSERT INTO audit (note) VALUES ('from old code')")
        .execute(&mut *transaction)
        .await?;

    let mut uow = outbox.join(&mut transaction, MessageContext::new()).await?;
    uow.update(&id, |account: &mut Account| account.change(-500))
        .await??;
    uow.commit().await?; // writes; the transaction stays open

    outbox.commit(transaction).await?; // fails if an earlier statement has failed
    // ANCHOR_END: join
    assert_eq!(count(pool, "SELECT count(*) FROM outbox_message").await, 1);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_unsaved_event_is_never_lost() -> Result<(), Box<dyn std::error::Error>> {
    let outbox = bank().await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut account = uow.get::<Account>(&AccountId::from(1)).await?;
    account.change(-500)?;
    let answer = uow.commit().await; // `save` was forgotten
    assert!(matches!(answer, Err(Error::UnsavedEvents { count: 1, .. })));
    Ok(())
}

// ANCHOR: reminder
#[domain_event(version = 1, name = "bank.reminder-due", key = "{account_id}")]
pub struct ReminderDue {
    pub account_id: AccountId,
}
// ANCHOR_END: reminder

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_event_is_scheduled_and_cancelled() -> Result<(), Error> {
    let outbox = bank().await?;
    let rows = "SELECT count(*) FROM outbox_scheduled";
    for _ in 0..2 {
        // ANCHOR: schedule
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let account_id = AccountId::from(1);
        let delay = Duration::from_secs(3 * 24 * 3600);
        uow.reschedule_after(ReminderDue { account_id }, delay)
            .await?;
        uow.commit().await?;
        // ANCHOR_END: schedule
        assert_eq!(count(outbox.pool(), rows).await, 1);
    }
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let account_id = AccountId::from(1);
    let reminder = ReminderDue { account_id };
    let in_time = uow.cancel_scheduled_event(&reminder).await?;
    uow.commit().await?;
    assert!(in_time);
    assert_eq!(count(outbox.pool(), rows).await, 0);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn many_are_loaded_at_once() -> Result<(), Error> {
    let outbox = bank().await?;
    let (first, second) = (AccountId::from(1), AccountId::from(2));
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let account = uow.get::<Account>(&first).await?; // must exist
    let missing = uow.find::<Account>(&AccountId::from(3)).await?; // may be missing
    let both = uow.get_many::<Account>(&[first.clone(), second]).await?; // one query
    let locked = uow.get_for_update::<Account>(&first).await?; // opens the transaction
    assert!(missing.is_none());
    assert_eq!(both.len(), 2);
    assert_eq!(account.root().version(), locked.root().version());
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_row_lock_makes_others_wait_on_postgres() -> Result<(), TransferError> {
    let pool = postgres("lock", TABLES).await;
    let outbox = Outbox::new("bank", pool);
    two_accounts(&outbox).await?;
    let spend = async || {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut account = uow.get_for_update::<Account>(&AccountId::from(1)).await?;
        account.change(-1)?;
        uow.save(&mut account).await?;
        uow.commit().await.map_err(TransferError::from)
    };
    // No retry: with the lock there is no conflict.
    let (one, two, three) = tokio::join!(spend(), spend(), spend());
    one.and(two).and(three)?;
    assert_eq!(balance(&outbox, 1).await?, 9_997);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_context_is_inherited_by_events() -> Result<(), Error> {
    let outbox = bank().await?;
    // ANCHOR: context
    let context = MessageContext::new()
        .correlation_id("transfer-2026-000123") // the whole business process
        .causation_id("request 7f3a") // the direct cause
        .traceparent("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
        .header("user", "ada");
    // ANCHOR_END: context
    let mut uow = outbox.begin(context).await?;
    uow.raise(DayClosed {
        day: "2026-02-24".to_owned(),
    })?;
    uow.commit().await?;
    let (correlation, headers): (String, String) =
        sqlx::query_as("SELECT correlation_id, headers::text FROM outbox_message")
            .fetch_one(outbox.pool())
            .await
            .expect("a row");
    assert_eq!(
        (correlation.as_str(), headers.as_str()),
        ("transfer-2026-000123", r#"{"user":"ada"}"#)
    );
    Ok(())
}

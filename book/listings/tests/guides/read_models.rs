//! Listings of the guide on read models.

use std::time::Duration;

use outbox_runtime::dead_letters::Note;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::testing::envelope;
use outbox_test_support::eventually;
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

pub const TABLES: &str = concat!(
    "CREATE TABLE accounts (id BIGINT PRIMARY KEY, version BIGINT NOT NULL);
     INSERT INTO accounts VALUES (1, 1), (2, 1), (3, 1);
     CREATE TABLE account_list_v1 (cents bigint NOT NULL);",
    include_str!("../../sql/account_list.sql"),
    include_str!("../../sql/read_models.sql")
);

#[domain_event(version = 1)]
pub struct Deposited {
    pub account_id: i64,
    pub cents: i64,
}

#[domain_event(version = 1)]
pub struct Renamed {
    pub account_id: i64,
    pub name: String,
}

#[aggregate(table = "accounts", events(Deposited, Renamed))]
pub struct Account {
    id: i64,
    root: AggregateRoot,
}

/// The read model that the rebuild replaces.
#[idempotent_handler(consumer = "account-list.v1", key = "{message_id}")]
async fn list_deposit(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let query = sqlx::query("INSERT INTO account_list_v1 VALUES ($1)").bind(event.cents);
    query.execute(uow.connection().await?).await?;
    Ok(())
}

use anyhow::Context;

#[idempotent_handler(consumer = "account-list.v2", key = "{message_id}")]
async fn add_deposit(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "INSERT INTO account_list_v2 AS list (account_id, cents) VALUES ($1, $2)
               ON CONFLICT (account_id) DO UPDATE SET cents = list.cents + $2";
    let query = sqlx::query(sql).bind(event.account_id).bind(event.cents);
    query.execute(uow.connection().await?).await?;
    Ok(())
}

// ANCHOR: any_order
#[idempotent_handler(consumer = "account-list.v2", key = "{message_id}")]
async fn set_name(
    event: Envelope<Renamed>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> anyhow::Result<()> {
    let account = event.metadata.aggregate.as_ref().context("no aggregate")?;
    let sql =
        "INSERT INTO account_list_v2 AS list (account_id, name, name_sequence) VALUES ($1, $2, $3)
               ON CONFLICT (account_id) DO UPDATE SET name = $2, name_sequence = $3
               WHERE list.name_sequence < $3";
    let query = sqlx::query(sql).bind(event.account_id).bind(&event.name);
    let query = query.bind(account.sequence);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: any_order

// ANCHOR: start
#[idempotent_handler(consumer = "account-names.v1", key = "{message_id}", start = beginning)]
async fn list_name(event: Envelope<Renamed>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "INSERT INTO account_names (account_id, name) VALUES ($1, $2)
               ON CONFLICT (account_id) DO UPDATE SET name = $2";
    let query = sqlx::query(sql).bind(event.account_id).bind(&event.name);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: start

// ANCHOR: rebuild
#[idempotent_handler(consumer = "account-names.v2", key = "{message_id}", start = beginning)]
async fn list_name_v2(event: Envelope<Renamed>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "INSERT INTO account_names_v2 AS list (account_id, name, renames) VALUES ($1, $2, 1)
               ON CONFLICT (account_id) DO UPDATE SET name = $2, renames = list.renames + 1";
    let query = sqlx::query(sql).bind(event.account_id).bind(&event.name);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: rebuild

// ANCHOR: arrays
#[idempotent_handler(consumer = "balances", key = "{message_id}")]
async fn add_to_balances(
    events: &[Envelope<Deposited>],
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let sql = "INSERT INTO account_balances AS list (account_id, cents)
               SELECT id, sum(cents) FROM unnest($1::bigint[], $2::bigint[]) AS deposit (id, cents)
               GROUP BY id ORDER BY id
               ON CONFLICT (account_id) DO UPDATE SET cents = list.cents + excluded.cents";
    let ids: Vec<_> = events.iter().map(|event| event.account_id).collect();
    let cents: Vec<_> = events.iter().map(|event| event.cents).collect();
    let query = sqlx::query(sql).bind(ids).bind(cents);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: arrays

async fn rebuild(outbox: &Outbox<Postgres>) -> anyhow::Result<()> {
    let note = Note::new("ada", "fill account_list_v2")?;
    let history = outbox.republish("account-list.v2").allow_repeated_effects();
    println!("{}", history.finish(&note).await?);
    Ok(())
}

/// The number of events that the consumer has not handled yet.
async fn missing(outbox: &Outbox<Postgres>) -> anyhow::Result<u64> {
    let history = outbox.republish("account-list.v2").allow_repeated_effects();
    let report = history.dry_run().await?;
    Ok(report.events - report.duplicates)
}

/// Deposits a cent, and renames the account.
async fn change(outbox: &Outbox<Postgres>, account_id: i64, name: &str) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let (cents, name) = (1, name.to_owned());
    let change = |account: &mut Account| {
        account.raise(Deposited { account_id, cents });
        account.raise(Renamed { account_id, name });
    };
    uow.update(&account_id, change).await?;
    uow.commit().await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_new_consumer_rebuilds_the_list_while_events_arrive() -> TestResult {
    let outbox = outbox().await?;
    let old_release = start(&outbox, "account-list.v1").await?;
    for account_id in 1..=3 {
        change(&outbox, account_id, "first").await?;
        change(&outbox, account_id, "second").await?;
    }
    old_release.handle_all().await?;
    old_release.shutdown().await?;
    // Without `allow_repeated_effects`, the history is refused after this.
    let retention = Retention::new().inbox(Keep::for_age(Duration::ZERO));
    let (cleaner, mut removed) = (Cleaner::new(outbox.clone(), retention)?, 0);
    eventually!({
        removed += cleaner.clean_once().await?.inbox;
        removed == 6
    });

    let app = start(&outbox, "account-list.").await?;
    // The new consumer handles these events before the older ones of their account.
    change(&outbox, 1, "before").await?;
    app.handle_all().await?;
    assert_eq!(missing(&outbox).await?, 12);
    let traffic = async {
        for _ in 0..5 {
            change(&outbox, 2, "during").await?;
        }
        anyhow::Ok(())
    };
    tokio::try_join!(rebuild(&outbox), traffic)?;
    app.handle_all().await?;
    assert_eq!(missing(&outbox).await?, 0);
    // An interrupted rebuild can be repeated.
    rebuild(&outbox).await?;
    app.handle_all().await?;

    let list = sqlx::query_as("SELECT name, cents FROM account_list_v2 ORDER BY account_id");
    let list: Vec<(String, i64)> = list.fetch_all(outbox.pool()).await?;
    let list: Vec<_> = list.iter().map(|(name, cents)| (&**name, *cents)).collect();
    assert_eq!(list, [("before", 3), ("during", 7), ("second", 2)]);
    let old = sqlx::query_scalar::<_, i64>("SELECT sum(cents)::bigint FROM account_list_v1");
    assert_eq!(old.fetch_one(outbox.pool()).await?, 12);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_new_consumer_starts_at_the_beginning() -> TestResult {
    let outbox = outbox().await?;
    let old_release = start(&outbox, "account-list.v1").await?;
    for (account_id, name) in [(1, "first"), (1, "second"), (2, "first")] {
        change(&outbox, account_id, name).await?;
    }
    old_release.handle_all().await?;
    old_release.shutdown().await?;

    let app = App::new(outbox.clone()).database_broker();
    // ANCHOR: keep
    use outbox_runtime::retention::{Keep, Retention};

    let month = Duration::from_secs(30 * 24 * 3600);
    let forever = Keep::for_age(Duration::MAX);
    let default = Retention::for_age(month).keep_keys_without_message_id();
    let app = app.retention(default.outbox(forever));
    // ANCHOR_END: keep
    let app = app.select_consumers(|name| name.starts_with("account-names."));
    let app = app.start().await?;
    change(&outbox, 2, "new").await?;
    eventually!(app.counts().consumers.handled == 8);
    let names =
        sqlx::query_scalar::<_, String>("SELECT name FROM account_names ORDER BY account_id");
    assert_eq!(names.fetch_all(outbox.pool()).await?, ["second", "new"]);
    let sql = "SELECT name || ' ' || renames FROM account_names_v2 ORDER BY account_id";
    let rebuilt = sqlx::query_scalar::<_, String>(sql);
    assert_eq!(
        rebuilt.fetch_all(outbox.pool()).await?,
        ["second 2", "new 2"]
    );
    Ok(app.shutdown().await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_same_consumer_rebuilds_nothing_and_the_report_says_so() -> TestResult {
    let outbox = outbox().await?;
    let app = start(&outbox, "account-list.v2").await?;
    for _ in 0..5 {
        change(&outbox, 1, "ada").await?;
    }
    app.handle_all().await?;
    let empty = sqlx::query("DELETE FROM account_list_v2");
    empty.execute(outbox.pool()).await?;

    let again = outbox.republish("account-list.v2").allow_repeated_effects();
    let planned = again.dry_run().await?;
    let done = again.finish(&Note::new("ada", "rebuild")?).await?;
    for report in [planned, done] {
        assert_eq!((report.events, report.duplicates), (10, 10));
        let text = report.to_string();
        assert!(text.contains("10 are duplicates"), "{text}");
        assert!(text.contains("a consumer with a new name"), "{text}");
    }
    app.handle_all().await?;
    let rows = sqlx::query_scalar::<_, i64>("SELECT count(*) FROM account_list_v2");
    assert_eq!(rows.fetch_one(outbox.pool()).await?, 0);

    let producer = crate::outbox().await?;
    producer.migrate().await?;
    change(&producer, 1, "bob").await?;
    let foreign = producer.republish("account-list.v2");
    let text = foreign
        .of_other_service("lists")
        .dry_run()
        .await?
        .to_string();
    assert!(text.contains("`with_inbox_of` counts"), "{text}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_batch_handler_adds_each_deposit_once() -> TestResult {
    let outbox = outbox().await?;
    let app = start(&outbox, "balances").await?;
    for account_id in [1, 2, 3, 1, 2, 1] {
        change(&outbox, account_id, "ada").await?;
    }
    app.handle_all().await?;
    let sums =
        sqlx::query_scalar::<_, i64>("SELECT cents FROM account_balances ORDER BY account_id");
    assert_eq!(sums.fetch_all(outbox.pool()).await?, [3, 2, 1]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_batch_adds_several_deposits_to_one_row_on_postgres() -> TestResult {
    let outbox = outbox().await?;
    outbox.migrate().await?;
    let deposit = |(account_id, cents)| envelope(Deposited { account_id, cents });
    for batch in [[(2, 1), (1, 2), (2, 4)], [(1, 8), (1, 16), (3, 32)]] {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        add_to_balances(&batch.map(deposit), &mut uow).await?;
        uow.commit().await?;
    }
    let sums =
        sqlx::query_scalar::<_, i64>("SELECT cents FROM account_balances ORDER BY account_id");
    assert_eq!(sums.fetch_all(outbox.pool()).await?, [26, 5, 32]);
    Ok(())
}

//! An ordering service whose aggregates have child tables. It runs a few requests on a temporary database.

mod buyer;
mod order;
mod service;

use std::time::Duration;

use outbox_runtime::prelude::*;
use sqlx::Sqlite;
use sqlx::sqlite::{SqliteConnectOptions, SqliteJournalMode, SqlitePool};
use tokio::time::{sleep, timeout};

use crate::buyer::{Buyer, BuyerId};
use crate::order::{Address, Quantity};
use crate::service::{cancel_order, draft_order, place_order, register_card, set_quantity};

type Failure = Box<dyn std::error::Error>;

#[tokio::main]
async fn main() -> Result<(), Failure> {
    // Without a log subscriber, a handler's error prints nothing.
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .init();

    let folder = tempfile::tempdir()?;
    let options = SqliteConnectOptions::new()
        .filename(folder.path().join("ordering.db"))
        .create_if_missing(true)
        .journal_mode(SqliteJournalMode::Wal);
    let pool = SqlitePool::connect_with(options).await?;
    let tables = include_str!("../tables.sql");
    sqlx::raw_sql(tables).execute(&pool).await?;
    let outbox = Outbox::new("ordering", pool);
    outbox.migrate().await?;

    // Compares the aggregates with the tables, and runs the relay and the handler.
    let app = App::new(outbox.clone()).database_broker();
    let app = app.start().await?;
    let result = run_requests(&outbox).await;
    app.shutdown().await?;
    result
}

async fn run_requests(outbox: &Outbox<Sqlite>) -> Result<(), Failure> {
    // Two requests of a new buyer at the same time.
    let (payer, _) = tokio::try_join!(
        register_card(outbox, "ada", "card-1"),
        register_card(outbox, "ada", "card-2"),
    )?;
    let buyer_id = payer.buyer_id.clone();
    let methods = load_buyer(outbox, &buyer_id).await?.method_count();
    println!("buyer {buyer_id} has {methods} payment methods");

    let ship_to = Address {
        street: "12 Mill Lane".to_owned(),
        city: "York".to_owned(),
    };
    let products = [("lamp", 4_000), ("bulb", 300), ("rug", 9_000)];
    let (id, items) = draft_order(outbox, payer, ship_to, &products).await?;
    let [lamp, bulb, rug] = items.as_slice() else {
        return Err("the order must have three items".into());
    };
    for (item, quantity) in [(bulb, Some(Quantity::try_from(4)?)), (rug, None)] {
        set_quantity(outbox, &id, item, quantity).await?;
    }
    let total_cents = place_order(outbox, &id).await?;
    println!("order {id} is placed for {total_cents} cents");

    if let Err(error) = set_quantity(outbox, &id, lamp, None).await {
        println!("a later change is refused: {error}");
    }

    let limit = Duration::from_secs(60);
    let spent = timeout(limit, wait_for_spending(outbox, &buyer_id, 0)).await??;
    println!("buyer {buyer_id} has spent {spent} cents");

    cancel_order(outbox, &id).await?;
    let spent = timeout(limit, wait_for_spending(outbox, &buyer_id, spent)).await??;
    println!("after the cancellation, buyer {buyer_id} has spent {spent} cents");
    Ok(())
}

async fn load_buyer(outbox: &Outbox<Sqlite>, id: &BuyerId) -> Result<Buyer> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    uow.get::<Buyer>(id).await
}

/// Waits until the handler has changed what the buyer has spent, and returns the new sum.
async fn wait_for_spending(outbox: &Outbox<Sqlite>, id: &BuyerId, before: i64) -> Result<i64> {
    loop {
        let cents = load_buyer(outbox, id).await?.spent_cents();
        if cents != before {
            return Ok(cents);
        }
        sleep(Duration::from_millis(20)).await;
    }
}

//! The listings of the guide on throughput.

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

pub const TABLES: &str =
    "CREATE TABLE wallets (id bigint PRIMARY KEY, cents bigint NOT NULL, version bigint NOT NULL);
    INSERT INTO wallets VALUES (1, 0, 1), (2, 0, 1);";

#[domain_event(version = 1)]
struct RefundGranted {
    wallet_id: i64,
    cents: i64,
}

#[aggregate(table = "wallets")]
struct Wallet {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

impl Wallet {
    fn credit(&mut self, cents: i64) {
        self.cents += cents;
    }
}

#[domain_event(version = 1)]
struct TopUpPaid {
    wallet_id: i64,
    cents: i64,
}

// ANCHOR: shared
#[idempotent_handler(consumer = "wallets.top-up", key = "{message_id}")]
async fn top_up(event: &TopUpPaid, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut wallet = uow.get::<Wallet>(&event.wallet_id).await?;
    wallet.credit(event.cents);
    uow.save(&mut wallet).await
}
// ANCHOR_END: shared

// ANCHOR: grouped
#[idempotent_handler(
    consumer = "wallets.credit",
    key = "{message_id}",
    grouped,
    timeout = "10s"
)]
async fn credit(event: &RefundGranted, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut wallet = uow.get_for_update::<Wallet>(&event.wallet_id).await?;
    wallet.credit(event.cents);
    uow.save(&mut wallet).await
}
// ANCHOR_END: grouped

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_refund_is_credited_once() -> TestResult {
    let outbox = outbox().await?;
    let app = start(&outbox, "wallets.").await?;
    let mut uow = outbox.begin(MessageContext::new()).await?;
    for (wallet_id, cents) in [(1, 1), (2, 2), (1, 4)] {
        uow.raise(RefundGranted { wallet_id, cents })?;
    }
    uow.commit().await?;
    app.handle_all().await?;
    app.deliver(&app.published::<RefundGranted>()?[0]).await?;
    let cents = sqlx::query_scalar::<_, i64>("SELECT cents FROM wallets ORDER BY id");
    assert_eq!(cents.fetch_all(outbox.pool()).await?, [5, 2]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_top_up_is_credited_once() -> TestResult {
    let outbox = outbox().await?;
    // ANCHOR: batch
    let options = ConsumerOptions::default().batch_size(50).concurrency(4);
    let app = App::new(outbox.clone()).consumer_options(options);
    // ANCHOR_END: batch
    let app = TestApp::start(app.select_consumers(|name| name == "wallets.top-up")).await?;
    for (wallet_id, cents) in [(1, 1), (2, 2), (1, 4)] {
        let paid = envelope(TopUpPaid { wallet_id, cents });
        app.deliver(&paid).await?;
        app.deliver(&paid).await?;
    }
    app.handle_all().await?;
    let cents = sqlx::query_scalar::<_, i64>("SELECT cents FROM wallets ORDER BY id");
    assert_eq!(cents.fetch_all(outbox.pool()).await?, [5, 2]);
    Ok(())
}

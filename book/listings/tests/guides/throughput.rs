//! The listing of the guide on throughput.

use outbox_runtime::prelude::*;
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

#[idempotent_handler(consumer = "wallets.credit", key = "{message_id}", grouped)]
async fn credit(event: Envelope<RefundGranted>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut wallet = uow.get::<Wallet>(&event.wallet_id).await?;
    wallet.credit(event.cents);
    uow.save(&mut wallet).await
}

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
    let cents = sqlx::query_scalar::<_, i64>("SELECT cents FROM wallets ORDER BY id");
    assert_eq!(cents.fetch_all(outbox.pool()).await?, [5, 2]);
    Ok(())
}

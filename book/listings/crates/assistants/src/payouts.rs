use std::sync::{Arc, Mutex};

use outbox_runtime::prelude::*;
use sqlx::Postgres;
use uuid::Uuid;

#[domain_event(version = 1, name = "shop.payout-wanted")]
pub struct PayoutWanted {
    payout_id: Uuid,
    cents: i64,
}

#[domain_event(version = 1, name = "shop.payout-failed")]
struct PayoutFailed {
    payout_id: Uuid,
}

pub async fn request(outbox: &Outbox<Postgres>, cents: i64) -> Result<()> {
    let payout_id = Uuid::now_v7();
    let mut tx = outbox.pool().begin().await?;
    sqlx::query("INSERT INTO payouts (id, cents, status) VALUES ($1, $2, 'pending')")
        .bind(payout_id)
        .bind(cents)
        .execute(&mut *tx)
        .await?;
    let context = MessageContext::new();
    let event = PayoutWanted { payout_id, cents };
    outbox.raise_in(&mut tx, context, event).await?;
    outbox.commit(tx).await // `tx.commit()` works too
}

#[external_call(name = "bank.transfer", on_unknown = retry(within = "24h"))]
async fn transfer(
    event: &PayoutWanted,
    call: &Call,
    State(bank): State<Bank>,
) -> Result<String, CallError> {
    bank.transfer(call.key(), event.cents).await // each retry has the same key
}

#[idempotent_handler(
    consumer = "payouts",
    key = "{event.payout_id}:paid",
    after = transfer,
    final_failure = payout_failed
)]
async fn mark_paid(
    event: &PayoutWanted,
    uow: &mut UnitOfWork<'_, Postgres>,
    Answer(receipt): Answer<String>,
) -> Result<()> {
    sqlx::query("UPDATE payouts SET status = 'paid', receipt = $2 WHERE id = $1")
        .bind(event.payout_id)
        .bind(receipt)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

fn payout_failed(event: Envelope<PayoutWanted>) -> PayoutFailed {
    let payout_id = event.payout_id;
    PayoutFailed { payout_id }
}

#[idempotent_handler(consumer = "payouts", key = "{event.payout_id}:failed")]
async fn mark_failed(event: &PayoutFailed, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("UPDATE payouts SET status = 'failed' WHERE id = $1")
        .bind(event.payout_id)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// A fake that records the amounts. Your client must send `key` as its idempotency key.
#[derive(Clone, Default)]
pub struct Bank(pub Arc<Mutex<Vec<i64>>>);

impl Bank {
    async fn transfer(&self, _key: &str, cents: i64) -> Result<String, CallError> {
        if cents <= 0 {
            return Err(CallError::permanent("status 422"));
        }
        self.0.lock().unwrap().push(cents);
        Ok(format!("R-{cents}"))
    }
}

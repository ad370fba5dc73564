//! Slices with default options, beside other consumers.

use anyhow::{Result, ensure};
use outbox_runtime::Message;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

use super::end_to_end::CONNECTIONS;
use super::inbox::{ACCOUNTS, SLICES, handle, messages};
use crate::domain::{Booked, Deposited};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::create_accounts;

const MARK: &str = "bench.mark";

#[idempotent_handler(consumer = "bench.mark", key = "{message_id}")]
async fn mark(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let update = sqlx::query("UPDATE accounts SET owner = owner || '+' WHERE id = $1");
    update
        .bind(event.account_id.as_inner())
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// It gets no message, but the slices must leave room for it.
#[idempotent_handler(consumer = "bench.idle", key = "{message_id}")]
async fn idle(_: Envelope<Booked>, _: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    Ok(())
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let outbox = &bench
        .server
        .database("slices")
        .await?
        .outbox(CONNECTIONS)
        .await?;
    let rate = async |consumers: &'static str, options: &ConsumerOptions, messages: &[Message]| {
        create_accounts(outbox.pool(), 0..ACCOUNTS, 0).await?;
        let seconds = handle(outbox, consumers, options, messages).await?;
        let sql = "SELECT sum(balance_cents)::bigint, sum(length(owner) - length('somebody')) FROM accounts";
        let effects: (i64, i64) = sqlx::query_as(sql).fetch_one(outbox.pool()).await?;
        let count = i64::try_from(messages.len())?;
        let expected = [SLICES, MARK].map(|name| i64::from(consumers.contains(name)) * count);
        ensure!(
            effects == expected.into(),
            "{count} messages had {effects:?} effects"
        );
        Ok([count as f64 / seconds])
    };
    let (few, many) = (
        &messages(bench.fixed_rows(4_000)),
        &messages(bench.fixed_rows(30_000)),
    );
    let defaults = &ConsumerOptions::new();
    let full = &ConsumerOptions::new().concurrency(3).prefetch(2_000);
    let sides = vec![
        side("ours", || rate("bench.slices bench.idle", defaults, many)),
        side("full slices of the only consumer", || {
            rate(SLICES, full, many)
        }),
    ];
    let (name, goals) = (
        "slices with default options, two consumers",
        [Goal::AtLeast(0.9)],
    );
    let mut results = bench
        .measure(sides)
        .await?
        .compare(name, "messages/s", &goals)?;
    let sides = vec![
        side("ours", || rate("bench.slices bench.mark", defaults, few)),
        side("one consumer after the other", async || {
            let ([slices], [single]) = (
                rate(SLICES, full, few).await?,
                rate(MARK, defaults, few).await?,
            );
            Ok([1.0 / (1.0 / slices + 1.0 / single)])
        }),
    ];
    let name = "slices beside a consumer without batches";
    results.extend(
        bench
            .measure(sides)
            .await?
            .compare(name, "messages/s", &goals)?,
    );
    Ok(results)
}

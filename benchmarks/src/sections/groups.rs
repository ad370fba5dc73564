//! A handler that loads an aggregate, changes it and raises an event, with and without `grouped`.

use anyhow::{Result, ensure};
use outbox_runtime::Message;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgPool, Postgres};

use super::end_to_end::{CONNECTIONS, WORKERS};
use super::inbox::{ACCOUNTS, Effect, by_hand, check, handle, handle_with_failures, messages};
use crate::domain::{Account, Deposited};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::create_accounts;

pub(super) const SINGLE: &str = "bench.book";
pub(super) const GROUPED: &str = "bench.book-grouped";
/// The default pool of sqlx, and the default concurrency for it.
const SMALL_POOL: (u32, usize) = (10, 5);
const BY_HAND: &str = "a transaction for each message by hand";

#[idempotent_handler(consumer = "bench.book", key = "{message_id}")]
async fn book(event: Envelope<Deposited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut account = uow.get::<Account>(&event.account_id).await?;
    account.book(event.amount_cents);
    Ok(uow.save(&mut account).await?)
}

#[idempotent_handler(consumer = "bench.book-grouped", key = "{message_id}", grouped)]
async fn book_grouped(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    book(event, uow).await
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let near = bench.server.database("groups").await?;
    let few = &messages(bench.fixed_rows(2_000));
    let many = &messages(bench.fixed_rows(20_000));
    let defaults = &ConsumerOptions::new();
    let mut results = Vec::new();
    for (database, (connections, workers), place, goal) in [
        (&near, (CONNECTIONS, WORKERS), "", 5.0),
        (&near, SMALL_POOL, ", a pool of 10", 5.0),
        (
            &near.one_ms_away()?,
            (CONNECTIONS, WORKERS),
            ", the database is 1 ms away",
            10.0,
        ),
    ] {
        let outbox = &database.outbox(connections).await?;
        let sides = vec![
            side(BY_HAND, || {
                by_hand(outbox.pool(), workers, few, Effect::LoadAndSave)
            }),
            side("ours", || rate(outbox, SINGLE, defaults, many)),
            side("ours, grouped", || rate(outbox, GROUPED, defaults, many)),
        ];
        let measured = bench.measure(sides).await?;
        for (side, how, goal) in [(1, "", 3.5), (2, ", grouped", goal)] {
            let name = format!("load, save and raise{how}{place}");
            let goal = Goal::AtLeast(goal);
            results.push(measured.compare_figures(
                name,
                BY_HAND,
                "messages/s",
                goal,
                [(side, 0), (0, 0)],
            )?);
        }
        outbox.pool().close().await;
    }
    let mut hot = messages(bench.fixed_rows(4_000)).to_vec();
    for message in &mut hot {
        r#"{"account_id":0,"amount_cents":1,"note":""}"#.clone_into(&mut message.payload);
    }
    let outbox = &near.outbox(SMALL_POOL.0).await?;
    let unshared = &ConsumerOptions::new().without_shared_commits();
    let few = hot.get(..hot.len() / 5).unwrap_or_default();
    let sides = vec![
        side("ours", || rate_with_conflicts(outbox, defaults, few)),
        side("without shared commits", || {
            rate_with_conflicts(outbox, unshared, few)
        }),
    ];
    let name = "default options, all messages change one aggregate";
    results.extend(bench.measure(sides).await?.compare(
        name,
        "messages/s",
        &[Goal::AtLeast(0.9)],
    )?);
    // Two batches at a time would have version conflicts.
    let outbox = &near.outbox(4).await?;
    let options = &ConsumerOptions::new().concurrency(1);
    let sides = vec![
        side("ours", || rate(outbox, GROUPED, options, &hot)),
        side("without `grouped`", || rate(outbox, SINGLE, options, &hot)),
    ];
    let name = "grouped, all messages change one aggregate";
    results.extend(bench.measure(sides).await?.compare(
        name,
        "messages/s",
        &[Goal::AtLeast(0.9)],
    )?);
    Ok(results)
}

async fn rate(
    outbox: &Outbox<Postgres>,
    consumer: &'static str,
    options: &ConsumerOptions,
    messages: &[Message],
) -> Result<[f64; 1]> {
    create_accounts(outbox.pool(), 0..ACCOUNTS, 0).await?;
    let seconds = handle(outbox, consumer, options, messages).await?;
    check_booked(outbox.pool(), messages.len()).await?;
    Ok([messages.len() as f64 / seconds])
}

async fn rate_with_conflicts(
    outbox: &Outbox<Postgres>,
    options: &ConsumerOptions,
    messages: &[Message],
) -> Result<[f64; 1]> {
    create_accounts(outbox.pool(), 0..ACCOUNTS, 0).await?;
    let (seconds, _) = handle_with_failures(outbox, SINGLE, options, messages).await?;
    check_booked(outbox.pool(), messages.len()).await?;
    Ok([messages.len() as f64 / seconds])
}

/// Each message had its effect once, and has caused one event.
pub(super) async fn check_booked(pool: &PgPool, messages: usize) -> Result<()> {
    let sql = "SELECT count(causation_id), count(DISTINCT causation_id) FROM outbox_message";
    let (events, causes): (i64, i64) = sqlx::query_as(sql).fetch_one(pool).await?;
    ensure!(
        events == causes && usize::try_from(events)? == messages,
        "{messages} messages have {events} events with {causes} causes"
    );
    check(pool, messages).await
}

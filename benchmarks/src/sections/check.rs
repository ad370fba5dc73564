use anyhow::{Result, ensure};
use futures_util::TryStreamExt;
use outbox_runtime::prelude::*;
use sqlx::postgres::PgRow;
use sqlx::{FromRow, PgPool, Postgres};
use tokio::time::Instant;

use super::children::{CREATE_TABLES, Cart};
use super::memory::{in_process, memory};
use crate::domain::Account;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{create_accounts, script};

const ACCOUNTS: &str = "SELECT id, balance_cents, owner, version FROM accounts";
const CARTS: &str = "SELECT c.id, owner, version, i.id, sku, quantity, price_cents
    FROM carts AS c LEFT JOIN cart_items AS i ON i.cart_id = c.id";
/// Each tenth account gets a cart with ten items.
const CREATE_CARTS: &str = "
    INSERT INTO carts SELECT id, owner, 1 FROM accounts WHERE id % 10 = 0;
    INSERT INTO cart_items SELECT id, n, 'sku-' || n, 1, 250 FROM carts, generate_series(1, 10) AS n ORDER BY 1, 2";

type AccountRow = (i64, i64, String, i64);
type CartRow = (i64, String, i64, i64, String, i32, i64);

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(1_000_000, 200_000);
    let database = &bench.server.database("check").await?;
    let outbox = &database.outbox(2).await?;
    let (pool, goal) = (outbox.pool(), [Goal::AtLeast(0.5)]);
    create_accounts(pool, 0..rows, 1).await?;
    for sql in [CREATE_TABLES, CREATE_CARTS, "VACUUM ANALYZE", "CHECKPOINT"] {
        script(pool, sql).await?;
    }
    let plain = vec![
        side("ours", || check::<Account>(outbox, rows, rows)),
        side("plain SELECT", || {
            select::<AccountRow>(pool, ACCOUNTS, rows)
        }),
    ];
    let what = format!("check {rows} stored aggregates");
    let mut results = bench.measure(plain).await?.compare(what, "rows/s", &goal)?;
    let with_children = vec![
        side("ours", || check::<Cart>(outbox, rows / 10, rows)),
        side("plain SELECT with a join", || {
            select::<CartRow>(pool, CARTS, rows)
        }),
    ];
    let what = format!(
        "check {} stored aggregates with ten children each",
        rows / 10
    );
    results.extend(
        bench
            .measure(with_children)
            .await?
            .compare(what, "rows/s", &goal)?,
    );

    let sides = [rows, rows / 10].map(|rows| {
        side(format!("{rows} aggregates"), move || async move {
            create_accounts(pool, 0..rows, 1).await?;
            in_process(bench, &format!("{} {rows} 0 check", database.name())).await
        })
    });
    let what = format!("peak memory of a check in which {rows} aggregates fail");
    let used = bench.measure_slow(sides.into()).await?;
    results.extend(used.compare(what, "MiB", &[Goal::AtMost(1.2)])?);
    pool.close().await;
    Ok(results)
}

/// Checks `count` aggregates, for which the reference reads `rows`.
async fn check<A: Aggregate>(outbox: &Outbox<Postgres>, count: i64, rows: i64) -> Result<[f64; 1]>
where
    Postgres: Stores<A>,
{
    let started = Instant::now();
    let check = outbox.check_aggregates(MessageContext::new(), |_: &A| Ok(()));
    let report = check.await?;
    ensure!(
        report.is_ok() && report.checked() == count.unsigned_abs(),
        "{report}"
    );
    Ok([rows as f64 / started.elapsed().as_secs_f64()])
}

/// Streams one query, and decodes each row.
async fn select<R>(pool: &PgPool, sql: &'static str, rows: i64) -> Result<[f64; 1]>
where
    R: for<'r> FromRow<'r, PgRow> + Send + Unpin,
{
    let (started, mut count) = (Instant::now(), 0);
    let mut stream = sqlx::query_as::<_, R>(sql).fetch(pool);
    while let Some(row) = stream.try_next().await? {
        std::hint::black_box(row);
        count += 1;
    }
    ensure!(count == rows, "{count} of {rows} rows were read");
    Ok([rows as f64 / started.elapsed().as_secs_f64()])
}

/// Runs in its own process, and returns the peak memory of that in MiB.
pub(super) async fn used_memory(bench: &Bench, database: &str, rows: i64) -> Result<f64> {
    let outbox = bench.server.existing_database(database).outbox(2).await?;
    let check = outbox.check_aggregates(MessageContext::new(), |_: &Account| Err("refused"));
    let report = check.await?;
    let failed: u64 = report.causes().map(|(_, count, _)| count).sum();
    ensure!(failed == rows.unsigned_abs(), "{report}");
    Ok(memory("VmHWM:")? / 1_024.0)
}

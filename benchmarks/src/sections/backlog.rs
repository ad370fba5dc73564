//! The delay of one consumer's events while another one has a backlog, and the memory that this takes.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use sqlx::Postgres;
use tokio::time::{Instant, sleep};

use super::end_to_end::{start, wait_for};
use super::memory::{in_process, memory};
use super::relay::{Ids, insert_with};
use crate::domain::Deposited;
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{DEFAULT_POOL, create_accounts};

/// The start of a backlog, which is not measured, in milliseconds.
const GRACE: u64 = 3_000;

/// When each order was handled.
static HANDLED: Mutex<Vec<(usize, Instant)>> = Mutex::new(Vec::new());

#[domain_event(version = 1, name = "bench.ordered")]
struct Ordered {
    number: usize,
}

#[idempotent_handler(consumer = "bench.backlog.import", key = "{message_id}")]
async fn import(_: Envelope<Deposited>, _: &mut UnitOfWork<'_, Postgres>) -> Result<(), Error> {
    sleep(Duration::from_millis(30)).await;
    Ok(())
}

#[external_call(name = "bench.backlog.mail", on_unknown = repeat, handler(key = "{message_id}"))]
async fn mail(_: &Deposited, _: &Call) -> Result<(), CallError> {
    sleep(Duration::from_millis(30)).await;
    Ok(())
}

#[idempotent_handler(consumer = "bench.backlog.invoice", key = "{message_id}")]
async fn invoice(event: Envelope<Ordered>, _: &mut UnitOfWork<'_, Postgres>) -> Result<(), Error> {
    handled().push((event.number, Instant::now()));
    Ok(())
}

fn handled() -> std::sync::MutexGuard<'static, Vec<(usize, Instant)>> {
    HANDLED
        .lock()
        .unwrap_or_else(std::sync::PoisonError::into_inner)
}

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.fixed_rows(100_000);
    let sides = vec![
        side("handlers", || delay(bench, "import", rows)),
        side("mails", || delay(bench, "mail", rows)),
    ];
    let (delays, mut results) = (bench.measure_slow(sides).await?, Vec::new());
    for (index, kind) in [(0, "handlers"), (1, "mails")] {
        let what = format!("p99 of a delay beside {rows} {kind} of 30 ms");
        results.push(delays.figure(what, "ms", Goal::OursAtMost(1_000.0), (index, 0))?);
    }
    if bench.is_overview {
        return Ok(results);
    }
    let sides = [10 * rows, rows].map(|rows| {
        side(format!("{rows} events"), move || async move {
            let database = bench.server.database("backlog").await?;
            in_process(bench, &format!("{} {rows} 0 backlog", database.name())).await
        })
    });
    let what = format!("memory above idle with a backlog of {} events", 10 * rows);
    let used = bench.measure_slow(sides.into()).await?;
    results.extend(used.compare(what, "MiB", &[Goal::AtMost(1.2)])?);
    Ok(results)
}

async fn service(outbox: &Outbox<Postgres>, slow: &'static str) -> Result<RunningApp> {
    // An app does not start without the tables of all aggregates.
    create_accounts(outbox.pool(), 0..0, 0).await?;
    let is_selected = move |name: &str| {
        name.strip_prefix("bench.backlog.")
            .is_some_and(|own| own == slow || own == "invoice")
    };
    let broker = Arc::new(DatabaseBroker::new(outbox));
    let app = start(outbox.clone(), broker, &ConsumerOptions::new(), is_selected).await?;
    app.started().await;
    Ok(app)
}

/// Commits orders one by one, and returns their delays in ascending order.
async fn order(outbox: &Outbox<Postgres>, orders: usize) -> Result<Vec<Duration>> {
    let mut begun = Vec::new();
    for number in 0..orders {
        begun.push(Instant::now());
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise_for("Account", number, 1_000_000, Ordered { number })?;
        uow.commit().await?;
        sleep(Duration::from_millis(20)).await;
    }
    wait_for(|| handled().len() as u64, orders as u64).await?;
    let all = std::mem::take(&mut *handled());
    ensure!(
        all.len() == orders,
        "{} invoices for {orders} orders",
        all.len()
    );
    let delays = all
        .iter()
        .filter_map(|&(number, at)| Some(at - *begun.get(number)?));
    let mut delays = Vec::from_iter(delays);
    delays.sort_unstable();
    Ok(delays)
}

/// The 99th percentile in milliseconds.
async fn delay(bench: &Bench, slow: &'static str, rows: i64) -> Result<[f64; 1]> {
    let database = bench.server.database("backlog").await?;
    let outbox = database.outbox(DEFAULT_POOL).await?;
    let app = service(&outbox, slow).await?;
    insert_with(outbox.pool(), 0, rows, rows, Ids::Ascending).await?;
    sleep(bench.time(GRACE, GRACE)).await;
    let delays = order(&outbox, if bench.is_tiny() { 5 } else { 300 }).await?;
    app.shutdown().await?;
    outbox.pool().close().await;
    let p99 = delays.get(delays.len() * 99 / 100).context("no orders")?;
    Ok([p99.as_secs_f64() * 1_000.0])
}

/// Runs in its own process. Returns the additional memory in MiB, when an order has passed the backlog.
pub(super) async fn used_memory(bench: &Bench, database: &str, rows: i64) -> Result<f64> {
    let outbox = bench
        .server
        .existing_database(database)
        .outbox(DEFAULT_POOL)
        .await?;
    let (app, idle) = (service(&outbox, "import").await?, memory("VmRSS:")?);
    insert_with(outbox.pool(), 0, rows, rows, Ids::Ascending).await?;
    order(&outbox, 1).await?;
    let used = (memory("VmHWM:")? - idle) / 1_024.0;
    app.shutdown().await?;
    Ok(used)
}

//! What reads or removes the past of a service: its first start, the operator's views, and retention.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use outbox_console::{Access, Console};
use outbox_runtime::inspect::Services;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Cleaner, Retention};

use super::workflows::add_accounts;
use super::{Database, Figures, each, median, raise, until, worker};
use crate::sections::console::{PAGES, load};

const EVENTS_PER_ACCOUNT: u64 = 5;
const EVENTS_PER_DEAD_LETTER: u64 = 50;

#[domain_event(version = 1, name = "bench.receipt-due")]
struct ReceiptDue {}

#[external_call(name = "bench.receipt", on_unknown = repeat, handler)]
async fn receipt(_: &ReceiptDue) -> Result<(), CallError> {
    Err(CallError::permanent("the address does not exist"))
}

/// `size` is the number of events. Each has a key that stays, and one that expires.
pub(super) async fn run<DB: Database>(outbox: &Outbox<DB>, size: u64) -> Result<Figures> {
    add_accounts(outbox, size / EVENTS_PER_ACCOUNT, EVENTS_PER_ACCOUNT).await?;
    DB::script(outbox.pool(), DB::OLD_KEYS).await?;
    let begun = Instant::now();
    let app = worker(outbox, "bench.receipt").await?;
    let mut figures = vec![("the first start", begun.elapsed().as_secs_f64() * 1_000.0)];
    // The pages of the console show the seventh one.
    let dead = (size / EVENTS_PER_DEAD_LETTER).max(7);
    raise(outbox, (0..dead).map(|_| ReceiptDue {})).await?;
    let failed = until(dead, async || Ok(app.counts().consumers.dead));
    figures.push(("a dead letter", each(dead, failed).await?));
    figures.extend(views(outbox).await?);
    app.shutdown().await?;
    let retention = Retention::for_age(Duration::ZERO).keep_keys_without_message_id();
    let cleaner = Cleaner::new(outbox.clone(), retention)?;
    let pass = async |keys| {
        let removed = cleaner.clean_once().await?;
        ensure!(removed.inbox == keys, "{removed:?} instead of {keys} keys");
        Ok(())
    };
    figures.push(("remove an event and its key", each(size, pass(size)).await?));
    figures.push((
        "a pass beside kept keys",
        median(async || pass(0).await).await?,
    ));
    Ok(figures)
}

async fn views<DB: Database>(outbox: &Outbox<DB>) -> Result<Figures> {
    let status = async || Ok(outbox.status().await.map(drop)?);
    let mut services = Services::new();
    services.add("bench", outbox.operations());
    let trace = async |id| {
        let steps = services.trace(id).await.steps;
        ensure!(!steps.is_empty(), "{id} has no trace");
        Ok(())
    };
    let console = Console::new(outbox).access(|_| Access::operate("bench"));
    let console = console.into_router();
    let mut slowest = 0.0_f64;
    for page in PAGES {
        let time = median(async || load(console.clone(), page).await.map(drop)).await?;
        slowest = slowest.max(time);
    }
    Ok(vec![
        ("status", median(status).await?),
        (
            "trace a process",
            median(async || trace("request-0").await).await?,
        ),
        (
            "trace an aggregate",
            median(async || trace("3").await).await?,
        ),
        ("the slowest page of the console", slowest),
    ])
}

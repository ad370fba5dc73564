use std::time::Duration;

use anyhow::{Result, ensure};
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::http::Request;
use outbox_console::{Access, Console};
use outbox_runtime::Outbox;
use sqlx::{AssertSqlSafe, Postgres};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tower::ServiceExt;

use super::relay::{NoopBroker, publish};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::script;

const CONSOLES: u32 = 5;
/// The interval of an overview that keeps refreshing.
const REFRESH: Duration = Duration::from_secs(10);
/// Each page, with filters that have an index and with ones that find nothing.
pub(super) const PAGES: [&str; 25] = [
    "overview",
    "overview?window=24h",
    "failures",
    "messages",
    "messages?state=parked&consumer=mail&after=50",
    "messages?error=nothing",
    "messages?event_type=Nothing",
    "messages?aggregate_id=nothing",
    "message?id=7",
    "change?service=bench&action=requeue",
    "change?service=bench&action=discard&error=nothing",
    "process?id=request-7",
    "process?id=order-7",
    "process?id=00000000-0000-4000-8000-000000000007",
    "events",
    "events?state=pending",
    "events?aggregate_id=nothing",
    "event?id=7",
    "consumers",
    "consumers?window=24h",
    "schedules",
    "relays",
    "sagas",
    "calls",
    "audit",
];

/// The slowest page of the web console on large tables, and what open consoles cost the relay.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    let events = bench.rows(10_000_000, 500_000);
    let (dead, database) = (events / 10, bench.server.database("console").await?);
    let outbox = &database.outbox(4).await?;
    bench
        .progress
        .set_message(format!("inserting {events} rows"));
    let sql = include_str!("console/fill.sql").replace(":events", &events.to_string());
    let sql = AssertSqlSafe(sql.replace(":dead", &dead.to_string()));
    sqlx::raw_sql(sql).execute(outbox.pool()).await?;
    script(outbox.pool(), "VACUUM ANALYZE").await?;
    let console = Console::new(&database.outbox(4).await?);
    let console = &console.access(|_| Access::operate("bench")).into_router();

    let slowest = || async {
        let mut slowest = 0.0_f64;
        for page in PAGES {
            let millis = load(console.clone(), page).await?;
            bench
                .progress
                .set_message(format!("{page}: {millis:.0} ms"));
            slowest = slowest.max(millis);
        }
        Ok([slowest])
    };
    let measured = bench.measure(vec![side("ours", slowest)]).await?;
    let name = format!("console, the slowest page, {events} events and {dead} dead letters");
    let pages = measured.figure(name, "ms", Goal::OursAtMost(1_000.0), (0, 0))?;

    let rows = events / 10;
    let sides = vec![
        side("ours", || drain(outbox, events, rows, console, CONSOLES)),
        side("no console", || drain(outbox, events, rows, console, 0)),
    ];
    let name = format!("relay, drain {rows} rows beside {CONSOLES} consoles that refresh");
    let measured = bench.measure(sides).await?;
    let mut results = vec![pages];
    results.extend(measured.compare(name, "rows/s", &[Goal::AtLeast(0.95)])?);
    // Frees several GB for the next sections.
    let tables =
        "TRUNCATE inbox_message, outbox_message, outbox_parked_lane, outbox_parked_message CASCADE";
    script(outbox.pool(), tables).await?;
    Ok(results)
}

/// Returns the milliseconds until the page is complete.
pub(super) async fn load(console: Router, page: &str) -> Result<f64> {
    let started = Instant::now();
    let request = Request::get(format!("/{page}")).body(Body::empty())?;
    let response = console.oneshot(request).await?;
    let status = response.status();
    let html = to_bytes(response.into_body(), usize::MAX).await?;
    let html = String::from_utf8_lossy(&html);
    let has_failed = html.contains("role=\"alert\"") || html.contains("Incomplete without");
    ensure!(status.is_success() && !has_failed, "{page}: {html}");
    Ok(started.elapsed().as_secs_f64() * 1_000.0)
}

/// Publishes the last `rows` events again.
async fn drain(
    outbox: &Outbox<Postgres>,
    events: i64,
    rows: i64,
    console: &Router,
    consoles: u32,
) -> Result<[f64; 1]> {
    let rewind = sqlx::query("UPDATE outbox_shard SET position = $1").bind(events - rows);
    rewind.execute(outbox.pool()).await?;
    let mut open = JoinSet::<Result<()>>::new();
    for index in 0..consoles {
        let console = console.clone();
        open.spawn(async move {
            sleep(REFRESH * index / consoles).await;
            loop {
                load(console.clone(), "overview").await?;
                sleep(REFRESH).await;
            }
        });
    }
    let rate = publish(outbox, NoopBroker::default(), rows).await?;
    open.try_join_next().transpose()?.transpose()?;
    Ok([rate])
}

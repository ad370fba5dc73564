//! Listings of the recipe for live updates in the browser.

// ANCHOR: web
use std::{collections::HashMap, convert::Infallible, sync::Arc, time::Duration};

use axum::response::sse::{Event, KeepAlive, Sse};
use axum::{Extension, response::IntoResponse};
use futures_util::{StreamExt, stream};
use tokio::sync::{Mutex, watch};
use tokio::time::{sleep, timeout};

/// The counter of each customer who is connected to this process.
type Browsers = Arc<Mutex<HashMap<i64, watch::Sender<i64>>>>;

async fn updates(
    Extension(browsers): Extension<Browsers>,
    Extension(Customer(id)): Extension<Customer>, // from your login middleware
) -> impl IntoResponse {
    let mut counter = browsers.lock().await.entry(id).or_default().subscribe();
    counter.mark_changed();
    let signals = stream::unfold(counter, |mut counter| async {
        counter.changed().await.ok()?;
        let signal = Event::default().data("changed");
        Some((Ok::<_, Infallible>(signal), counter))
    });
    Sse::new(signals.take_until(sleep(Duration::from_secs(300)))).keep_alive(KeepAlive::new())
}

async fn poll(pool: &PgPool, browsers: &Browsers) -> anyhow::Result<()> {
    browsers.lock().await.retain(|_, it| !it.is_closed());
    let ids: Vec<i64> = browsers.lock().await.keys().copied().collect();
    let sql = "SELECT customer_id, counter FROM changes WHERE customer_id = ANY ($1)";
    let rows = sqlx::query_as::<_, (i64, i64)>(sql).bind(ids);
    for (id, new) in timeout(Duration::from_secs(30), rows.fetch_all(pool)).await?? {
        if let Some(counter) = browsers.lock().await.get(&id) {
            counter.send_if_modified(|old| std::mem::replace(old, new) != new);
        }
    }
    Ok(())
}

fn routes(pool: PgPool, browsers: Browsers) -> axum::Router {
    let route = axum::routing::get(updates).layer(Extension(browsers.clone()));
    tokio::spawn(async move {
        while !pool.is_closed() {
            if let Err(error) = poll(&pool, &browsers).await {
                tracing::warn!(%error, "can't query the counters for live updates");
            }
            sleep(Duration::from_millis(500)).await;
        }
    });
    axum::Router::new().route("/updates", route)
}
// ANCHOR_END: web

use axum::body::BodyDataStream;
use futures_util::FutureExt;
use outbox_runtime::prelude::*;
use sqlx::{PgPool, Postgres};

use super::{ADA, BOB, DAY, TicketEdited, edit, outbox_with, redeliver};
use crate::{TestResult, start};

const SIGNAL: &str = "data: changed\n\n";

#[derive(Clone)]
struct Customer(i64);

// ANCHOR: count
async fn count_change(uow: &mut UnitOfWork<'_, Postgres>, customer_id: i64) -> Result<()> {
    let sql = "INSERT INTO changes VALUES ($1, 1)
               ON CONFLICT (customer_id) DO UPDATE SET counter = changes.counter + 1";
    let query = sqlx::query(sql).bind(customer_id);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: count

#[idempotent_handler(consumer = "ticket-page", key = "{message_id}")]
async fn edited(event: Envelope<TicketEdited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    count_change(uow, event.customer_id).await
}

async fn connect(process: &Browsers, customer: i64) -> BodyDataStream {
    let response = updates(Extension(process.clone()), Extension(Customer(customer))).await;
    response.into_response().into_body().into_data_stream()
}

/// The number of signals that wait for a browser.
fn signals(tab: &mut BodyDataStream) -> usize {
    let next = || tokio::task::unconstrained(tab.next()).now_or_never()?;
    let chunks = std::iter::from_fn(next).map(Result::unwrap);
    chunks.filter(|chunk| chunk == SIGNAL).count()
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_process_signals_only_the_customer_whose_data_has_changed() -> TestResult {
    let outbox = outbox_with(&[(1, ADA), (2, BOB)]).await?;
    let app = start(&outbox, "ticket-page").await?;
    let (first, second) = (Browsers::default(), Browsers::default());
    let mut slow = connect(&first, ADA).await;
    let mut tabs = [
        connect(&first, ADA).await,
        connect(&second, ADA).await,
        connect(&first, BOB).await,
    ];
    let mut received = async || {
        poll(outbox.pool(), &first).await?;
        poll(outbox.pool(), &second).await?;
        TestResult::Ok(tabs.each_mut().map(signals))
    };
    assert_eq!(received().await?, [1, 1, 1]);
    for _ in 0..2 {
        edit(&app, 1, "a").await?;
        assert_eq!(received().await?, [1, 1, 0]);
        redeliver(&app).await?;
        assert_eq!(received().await?, [0, 0, 0]);
        app.advance(DAY).await?;
    }

    // A transaction begins before another one, and commits after it.
    let mut open = outbox.begin(MessageContext::new()).await?;
    count_change(&mut open, ADA).await?;
    edit(&app, 2, "a").await?;
    assert_eq!(received().await?, [0, 0, 1]);
    open.commit().await?;
    assert_eq!(received().await?, [1, 1, 0]);

    // A failed query loses no change.
    edit(&app, 2, "b").await?;
    let without_table = book_listings::postgres("empty", "").await;
    assert!(poll(&without_table, &first).await.is_err());
    assert_eq!(received().await?, [0, 0, 1]);

    assert_eq!(signals(&mut slow), 1);
    assert_eq!(signals(&mut connect(&first, ADA).await), 1, "a reconnect");
    drop(tabs);
    poll(outbox.pool(), &first).await?;
    assert_eq!(Vec::from_iter(first.lock().await.keys()), [&ADA]);
    Ok(())
}

#[tokio::test(start_paused = true)]
async fn a_stream_ends_after_five_minutes() -> TestResult {
    let (process, start) = (Browsers::default(), tokio::time::Instant::now());
    timeout(DAY, connect(&process, ADA).await.count()).await?;
    assert_eq!(start.elapsed().as_secs(), 300);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_change_arrives_over_http_and_a_shutdown_ends_the_stream() -> TestResult {
    let outbox = outbox_with(&[(1, ADA)]).await?;
    let (app, browsers) = (start(&outbox, "ticket-page").await?, Browsers::default());
    let routes = routes(outbox.pool().clone(), browsers.clone()).layer(Extension(Customer(ADA)));
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}/updates", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, routes).into_future());

    let client = reqwest::Client::builder().timeout(Duration::from_secs(120));
    let mut response = client.no_proxy().build()?.get(url).send().await?;
    assert_eq!(response.headers()["content-type"], "text/event-stream");
    while response.chunk().await?.ok_or("no first signal")? != SIGNAL {}
    edit(&app, 1, "a").await?;
    while response.chunk().await?.ok_or("no second signal")? != SIGNAL {}
    browsers.lock().await.clear();
    assert!(!response.text().await?.contains("data"));
    Ok(())
}

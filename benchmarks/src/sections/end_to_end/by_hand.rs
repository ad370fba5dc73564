//! A relay and a consumer by hand, with the bare client of a broker. They have no retries, leases or gap detection.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use anyhow::{Context as _, Result, bail};
use sqlx::postgres::PgPool;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use super::{CONNECTIONS, WORKERS, rate};
use crate::postgres::Database;
use crate::sections::brokers::bare::{Client, Reader, Received};
use crate::sections::inbox::{Effect, handle_by_hand};
use crate::sections::relay::read_page;

/// Publishes and handles the backlog. Returns the effects per second.
pub(super) async fn drain(database: &Database, url: &str, rows: i64) -> Result<f64> {
    let pool = database.pool(CONNECTIONS).await?;
    let target = format!("hand{}", uuid::Uuid::now_v7().simple());
    let client = Client::connect(url, &target).await?;
    let reader = client.join_group(&target).await?;
    let handled = Arc::new(AtomicU64::new(0));
    let mut tasks = JoinSet::new();
    let mut queues = Vec::new();
    for _ in 0..WORKERS {
        let (queue, messages) = mpsc::channel(64);
        queues.push(queue);
        tasks.spawn(handle(pool.clone(), messages, Arc::clone(&handled)));
    }
    tasks.spawn(distribute(reader, target.clone(), queues));
    let measure = rate(|| handled.load(Ordering::Relaxed), 1, rows.unsigned_abs());
    let both = async { tokio::try_join!(publish(&pool, &client, &target), measure) };
    let ((), rate) = tokio::select! {
        result = both => result?,
        Some(ended) = tasks.join_next() => {
            ended??;
            bail!("a task ended early")
        }
    };
    tasks.shutdown().await;
    pool.close().await;
    Ok(rate)
}

/// Sends a page, and stores its position when the broker has confirmed it.
async fn publish(pool: &PgPool, client: &Client, target: &str) -> Result<()> {
    let (mut connection, mut position) = (pool.acquire().await?, 0);
    loop {
        let page = read_page(&mut connection, position).await?;
        let Some((last, ..)) = page.last() else {
            return Ok(());
        };
        position = *last;
        let messages = page.into_iter().map(|row| {
            let (_, id, _, _, _, account, sequence, .., payload) = row;
            let (account, sequence) = (account.unwrap_or_default(), sequence.unwrap_or_default());
            let body = format!("{account} {id} {sequence} {payload}");
            (account, body)
        });
        client.send(target, messages).await?;
        let store = sqlx::query("UPDATE outbox_shard SET position = $1 WHERE shard = 0");
        store.bind(position).execute(&mut *connection).await?;
    }
}

/// Each account has one worker, which keeps its order.
async fn distribute(
    mut reader: Reader,
    target: String,
    queues: Vec<mpsc::Sender<Received>>,
) -> Result<()> {
    loop {
        for message in reader.next(&target).await? {
            let account: usize = parts(&message)?[0].parse()?;
            let queue = queues.get(account % WORKERS).context("no worker")?;
            queue.send(message).await.ok().context("a worker ended")?;
        }
    }
}

async fn handle(
    pool: PgPool,
    mut messages: mpsc::Receiver<Received>,
    handled: Arc<AtomicU64>,
) -> Result<()> {
    while let Some(message) = messages.recv().await {
        let [_, id, sequence, payload] = parts(&message)?;
        handle_by_hand(
            &pool,
            id.parse()?,
            Some(sequence.parse()?),
            payload,
            Effect::Update,
        )
        .await?;
        handled.fetch_add(1, Ordering::Relaxed);
        message.ack.await?;
    }
    Ok(())
}

/// The account, message id, sequence and payload.
fn parts(message: &Received) -> Result<[&str; 4]> {
    let parts: Vec<_> = std::str::from_utf8(&message.body)?.splitn(4, ' ').collect();
    parts.try_into().ok().context("a message has four parts")
}

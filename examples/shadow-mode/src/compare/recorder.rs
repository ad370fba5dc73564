//! Stores the messages of both streams.

use std::convert::Infallible;
use std::time::Duration;

use anyhow::{Context, Result};
use futures_util::future::try_join_all;
use outbox_runtime::Message;
use outbox_runtime::broker::{Deliveries, Delivery, Subscriber, Subscription, open};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};
use sqlx::Pool;
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tracing::warn;

use super::{ComparisonDb, Recorded, micros, now};
use crate::streams::{DIRECT_STREAM, EVENT_TYPES, Source, key_of};

const GROUP: &str = "shadow-recorder";
const BATCH_SIZE: usize = 256;
const BATCH_DELAY: Duration = Duration::from_millis(100);
/// Interval at which the recorder stores its progress.
const ROUND: Duration = Duration::from_secs(1);
const TIMEOUT: Duration = Duration::from_secs(60);

/// Records both streams, and retries after failures. Run one instance.
///
/// # Errors
/// If the URL is invalid, or the tables can't be created.
///
/// # Cancel safety
/// A message is acknowledged after it is stored, so you can cancel or kill the recorder at any time.
pub async fn record<DB: ComparisonDb>(pool: &Pool<DB>, broker_url: &str) -> Result<Infallible> {
    let broker = open(broker_url, Source::Both.options()?)?;
    DB::create_comparison_tables(pool).await?;
    loop {
        let Err(error) = subscribe(pool, &*broker).await;
        warn!("recording failed and is retried: {error}");
        sleep(ROUND).await;
    }
}

async fn subscribe<DB: ComparisonDb>(
    pool: &Pool<DB>,
    broker: &dyn Subscriber,
) -> Result<Infallible> {
    let subscribing = broker.subscribe(Subscription::new(GROUP, EVENT_TYPES));
    let mut deliveries = timeout(TIMEOUT, subscribing).await??;
    loop {
        timeout(TIMEOUT, record_round(pool, &mut *deliveries)).await??;
    }
}

async fn record_round<DB: ComparisonDb>(
    pool: &Pool<DB>,
    deliveries: &mut dyn Deliveries,
) -> Result<()> {
    // A stream with a backlog delivers old messages in each round, which holds this time back.
    let mut read_until = now();
    let start = Instant::now();
    while start.elapsed() < ROUND {
        let batch = next_batch(deliveries).await?;
        if batch.is_empty() {
            continue;
        }
        let rows: Vec<Recorded> = batch.iter().map(row_of).collect();
        let times = rows.iter().map(|row| row.published_at);
        read_until = times.fold(read_until, i64::min);
        DB::record_messages(pool, &rows).await?;
        try_join_all(batch.into_iter().map(Delivery::ack)).await?;
    }
    for gap in deliveries.take_gaps() {
        warn!(gap.topic, "the broker has removed unrecorded messages");
    }
    match deliveries.problem() {
        Some(problem) => warn!("a stream is not recorded: {problem}"),
        None => DB::set_read_until(pool, read_until).await?,
    }
    Ok(())
}

async fn next_batch(deliveries: &mut dyn Deliveries) -> Result<Vec<Delivery>> {
    let (mut batch, deadline) = (Vec::new(), Instant::now() + BATCH_DELAY);
    while batch.len() < BATCH_SIZE
        && let Ok(delivery) = timeout_at(deadline, deliveries.next()).await
    {
        batch.push(delivery?.context("the subscription has ended")?);
    }
    Ok(batch)
}

fn row_of(delivery: &Delivery) -> Recorded {
    let (message, metadata) = (&delivery.message, &delivery.message.metadata);
    // The producer of a mapped or undecodable message is its stream.
    let stream = match metadata.producer == DIRECT_STREAM {
        true => "direct",
        false => "outbox",
    };
    let mut row = Recorded {
        stream: stream.to_owned(),
        published_at: delivery.published_at.map_or_else(now, micros),
        ..Recorded::default()
    };
    let key = delivery.decode_error.clone();
    match key.map_or_else(|| read_key(message), Err) {
        Ok(key) => {
            row.event_key = key;
            row.event_type = format!("{} v{}", metadata.event_type, metadata.schema_version);
            if let Some(it) = &metadata.aggregate {
                row.ordering_key = format!("{}/{}", it.aggregate_type, it.aggregate_id);
            }
            row.payload.clone_from(&message.payload);
            // Not the message's id, which could hide a second copy with other content.
            let content = json!([stream, row.event_type, row.ordering_key, row.payload]);
            let hash = Sha256::digest(content.to_string());
            row.id = hash.iter().map(|byte| format!("{byte:02x}")).collect();
        }
        Err(problem) => {
            row.id = format!("{stream}/{}", metadata.message_id);
            row.event_key = match metadata.headers.get("outbox-position") {
                Some(position) => format!("position {position}"),
                None => format!("message {}", metadata.message_id),
            };
            row.problem = Some(problem.replace('\0', " "));
        }
    }
    row
}

fn read_key(message: &Message) -> Result<String, String> {
    let payload: Value = serde_json::from_str(&message.payload)
        .map_err(|_| "the payload is invalid JSON, or nested too deeply")?;
    // PostgreSQL can't store NUL.
    let key = key_of(&payload).filter(|key| !key.is_empty() && !key.contains('\0'));
    Ok(key.ok_or("the key is missing or invalid")?.to_owned())
}

mod bare;

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use outbox_runtime::Message;
use outbox_runtime::broker::{
    Broker, BrokerOptions, Deliveries, QueueType, RabbitMqBroker, Subscription, Topics, open,
};
use outbox_runtime::prelude::*;
use sqlx::Postgres;
use tokio::sync::{Notify, Semaphore};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};

use self::bare::Work;
pub(crate) use self::bare::create_kafka_topic;
use super::children::Cart;
use super::inbox::messages;
use super::relay::{fill, publish as publish_backlog, reset_positions};
use crate::domain::{CREATE_ACCOUNTS, Deposited};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, script};

const CONSUMER: &str = "bench.nothing";

#[idempotent_handler(consumer = "bench.nothing", key = "{message_id}")]
async fn nothing(_event: Envelope<Deposited>, _uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    Ok(())
}

/// Publishes backlogs of one, 50 and 2,000 aggregates.
pub(crate) async fn publish(bench: &Bench) -> Result<Vec<Comparison>> {
    let rows = bench.rows(50_000, 20_000);
    let outbox = &bench.server.database("publish").await?.outbox(4).await?;
    let mut results = Vec::new();
    for aggregates in [1, 50, 2_000] {
        fill(outbox.pool(), rows, aggregates).await?;
        for url in urls(bench) {
            let ours = async || {
                let broker = connect(url)?;
                // RabbitMQ accepts only messages for which a consumer has created a queue.
                drop(subscribe(&*broker).await?);
                reset_positions(outbox.pool()).await?;
                Ok([publish_backlog(outbox, broker, rows).await?])
            };
            let bare = || bare::run(url, rows, aggregates, Work::Send);
            let sides = vec![side("ours", ours), side("bare client", bare)];
            let name = format!("publish to {}, aggregates: {aggregates}", name(url));
            let measured = bench.measure(sides).await?;
            results.extend(measured.compare(name, "events/s", &[Goal::AtLeast(0.33)])?);
        }
    }
    Ok(results)
}

/// Receives and acknowledges messages without handling them.
pub(crate) async fn consume(bench: &Bench) -> Result<Vec<Comparison>> {
    let messages = &messages(bench.rows(100_000, 20_000));
    let rows = i64::try_from(messages.len())?;
    let mut results = Vec::new();
    for url in urls(bench) {
        let sides = vec![
            side("ours", || receive(url, messages)),
            side("bare client", || bare::run(url, rows, 50, Work::Receive)),
        ];
        let name = format!("receive from {}", name(url));
        let measured = bench.measure(sides).await?;
        results.extend(measured.compare(name, "events/s", &[Goal::AtLeast(0.33)])?);
    }
    Ok(results)
}

/// Runs an app with default options that publishes a backlog and handles it.
pub(crate) async fn end_to_end(bench: &Bench) -> Result<Vec<Comparison>> {
    /// Events per second that are required even if the database is 1 ms away.
    const REQUIRED: f64 = 2_500.0;
    let rows = bench.rows(30_000, 10_000);
    let near = &bench.server.database("end_to_end").await?;
    let outbox = near.outbox(1).await?;
    script(outbox.pool(), CREATE_ACCOUNTS).await?;
    fill(outbox.pool(), rows, 1_000).await?;
    let far = &near.one_ms_away()?;
    let mut results = Vec::new();
    for url in urls(bench) {
        let sides = vec![
            side("ours", || handle_backlog(near, url, rows)),
            side("bare client", || bare::run(url, rows, 1_000, Work::Both)),
            side("ours, the database is 1 ms away", || {
                handle_backlog(far, url, rows)
            }),
            side("required", async || Ok([REQUIRED])),
        ];
        let measured = bench.measure(sides).await?;
        let name = format!("from the outbox through {} to the handled event", name(url));
        let (unit, bare, far) = ("events/s", Goal::AtLeast(0.05), Goal::AtLeast(1.0));
        let figures = [(0, 0), (1, 0)];
        results.push(measured.compare_figures(&name, "bare client", unit, bare, figures)?);
        let name = format!("{name}, the database is 1 ms away");
        let figures = [(2, 0), (3, 0)];
        let required = format!("{REQUIRED} events/s");
        results.push(measured.compare_figures(name, required, unit, far, figures)?);
    }
    Ok(results)
}

async fn handle_backlog(database: &Database, url: &str, rows: i64) -> Result<[f64; 1]> {
    let outbox = database.outbox(20).await?;
    let pool = outbox.pool().clone();
    reset_positions(&pool).await?;
    script(&pool, "TRUNCATE inbox_message").await?;
    let app = App::new(outbox)
        .broker(connect(url)?)
        .select_consumers(|name| name == CONSUMER)
        .without_table_check::<Cart>()
        .start()
        .await?;
    let handled = || app.counts().consumers.handled;
    // The first event shows that all connections are open.
    while handled() == 0 {
        sleep(Duration::from_millis(5)).await;
    }
    let (first, started) = (handled(), Instant::now());
    while handled() < rows.unsigned_abs() {
        sleep(Duration::from_millis(5)).await;
    }
    let rate = (rows.unsigned_abs() - first) as f64 / started.elapsed().as_secs_f64();
    app.shutdown().await?;
    let sql = "SELECT count(*) FROM inbox_message";
    let stored: i64 = sqlx::query_scalar(sql).fetch_one(&pool).await?;
    ensure!(stored == rows, "{stored} of {rows} events were handled");
    pool.close().await;
    Ok([rate])
}

/// Receives with our adapter what it has published before.
async fn receive(url: &str, messages: &[Message]) -> Result<[f64; 1]> {
    let broker = connect(url)?;
    let allowed = Arc::new(Semaphore::new(0));
    let received = Arc::new((AtomicUsize::new(0), Notify::new()));
    let mut readers = JoinSet::new();
    for mut deliveries in subscribe(&*broker).await? {
        let (allowed, received) = (Arc::clone(&allowed), Arc::clone(&received));
        readers.spawn(async move {
            while let Some(delivery) = deliveries.next().await? {
                allowed.acquire().await?.forget();
                delivery.ack().await?;
                received.0.fetch_add(1, Ordering::Relaxed);
                received.1.notify_one();
            }
            bail!("a subscription ended")
        });
    }
    let wait_for = async |count| {
        while received.0.load(Ordering::Relaxed) < count {
            received.1.notified().await;
        }
    };
    let (first, others) = messages.split_at(1);
    let mut started = Instant::now();
    // The first message shows that the subscriptions are ready.
    for part in [first, others] {
        for messages in part.chunks(500) {
            for result in broker.publish(messages).await {
                result?;
            }
        }
        started = Instant::now();
        allowed.add_permits(part.len());
        let count = if part.len() == 1 { 1 } else { messages.len() };
        tokio::select! {
            () = wait_for(count) => {}
            Some(ended) = readers.join_next() => ended??,
        }
    }
    Ok([others.len() as f64 / started.elapsed().as_secs_f64()])
}

/// Subscribes to all partitions.
async fn subscribe(broker: &dyn Broker) -> Result<Vec<Box<dyn Deliveries>>> {
    let subscription = Subscription::new("bench", ["bench.deposited"]);
    let subscriptions = match broker.leased_partitions() {
        Some(partitions) => (0..partitions.get())
            .map(|partition| subscription.of_partition(partition))
            .collect(),
        None => vec![subscription],
    };
    let mut deliveries = Vec::new();
    for subscription in subscriptions {
        deliveries.push(broker.subscribe(subscription).await?);
    }
    Ok(deliveries)
}

/// Connects with a new namespace.
fn connect(url: &str) -> Result<Arc<dyn Broker>> {
    let topics = Topics::new(format!("bench{}", uuid::Uuid::now_v7().simple()))?;
    let options = BrokerOptions::new().topics(topics);
    if url.starts_with("amqp") {
        // The bare client has a classic queue too.
        let broker = RabbitMqBroker::new(url, options)?;
        return Ok(Arc::new(broker.queue_type(QueueType::Classic)));
    }
    Ok(open(url, options)?)
}

fn urls(bench: &Bench) -> &[String] {
    if bench.brokers.is_empty() {
        eprintln!("skipped: no broker; `cargo xtask bench` starts them");
    }
    &bench.brokers
}

/// The broker's name in a URL.
fn name(url: &str) -> &str {
    match url.split("://").next() {
        Some("amqp") => "rabbitmq",
        name => name.unwrap_or_default(),
    }
}

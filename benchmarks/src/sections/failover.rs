use std::env;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, SystemTime};

use anyhow::{Context as _, Result};
use futures_util::future::try_join_all;
use outbox_runtime::broker::{BrokerOptions, KafkaBroker, Topics};
use outbox_runtime::prelude::*;
use outbox_servers::{Cluster, KAFKA_JARS, Kind};
use rdkafka::ClientConfig;
use rdkafka::consumer::{Consumer as _, StreamConsumer};
use rdkafka::message::Message as _;
use rdkafka::producer::{FutureProducer, FutureRecord};
use sqlx::Postgres;
use tokio::task::block_in_place;
use tokio::time::{interval, sleep};

use super::brokers::create_kafka_topic;
use super::children::Cart;
use crate::domain::{Account, Deposited};
use crate::measure::{Bench, Comparison, Goal, side};
use crate::postgres::{Database, create_accounts};

/// How often events are sent.
const INTERVAL: Duration = Duration::from_millis(100);
/// How many events are sent each time, one for each aggregate.
const EVENTS: i64 = 20;

const CONSUMER: &str = "bench.timed";
/// The longest delay of an event in microseconds.
static LONGEST: AtomicU64 = AtomicU64::new(0);

#[idempotent_handler(consumer = "bench.timed", key = "{message_id}")]
async fn timed(event: Envelope<Deposited>, _uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    arrived(event.metadata.occurred_at.into());
    Ok(())
}

fn arrived(sent: SystemTime) {
    let delay = sent.elapsed().unwrap_or_default();
    LONGEST.fetch_max(delay.as_micros() as u64, Ordering::Relaxed);
}

/// The longest delay of an event while a node of a Kafka cluster is killed.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    if env::var_os(KAFKA_JARS).is_none() || bench.is_tiny() {
        eprintln!("skipped: {KAFKA_JARS} is not set; `cargo xtask bench` sets it");
        return Ok(Vec::new());
    }
    let database = &bench.server.database("failover").await?;
    let sides = vec![side("ours", || ours(database)), side("bare client", bare)];
    let name = "longest delay of an event while one of three Kafka nodes is killed";
    bench
        .measure_slow(sides)
        .await?
        .compare(name, "s", &[Goal::AtMost(1.3)])
}

fn start_cluster() -> Result<Cluster> {
    Ok(block_in_place(|| Cluster::start(Kind::Kafka, 3))?)
}

/// Kills the first node after 5 s, and returns 30 s later.
async fn kill_node(cluster: &mut Cluster) {
    sleep(Duration::from_secs(5)).await;
    if let Some(node) = cluster.nodes().first_mut() {
        block_in_place(|| node.kill());
    }
    sleep(Duration::from_secs(30)).await;
}

/// An app with default options that publishes and handles what is committed.
async fn ours(database: &Database) -> Result<[f64; 1]> {
    let mut cluster = start_cluster()?;
    let outbox = database.outbox(20).await?;
    create_accounts(outbox.pool(), 0..EVENTS, 1).await?;
    let mut accounts = Account::stored(0..EVENTS);
    let topics = Topics::new(format!("bench{}", uuid::Uuid::now_v7().simple()))?;
    let app = App::new(outbox.clone())
        .broker(KafkaBroker::new(
            &cluster.url(),
            BrokerOptions::new().topics(topics),
        )?)
        .select_consumers(|name| name == CONSUMER)
        .without_table_check::<Cart>()
        .start()
        .await?;
    let mut commit = async || -> Result<()> {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        for account in &mut accounts {
            account.deposit();
            uow.save(account).await?;
        }
        Ok(uow.commit().await?)
    };
    let handled =
        |commits: i64| app.counts().consumers.handled >= (commits * EVENTS).unsigned_abs();
    // The first events wait for the consumer group.
    commit().await?;
    while !handled(1) {
        sleep(INTERVAL).await;
    }
    LONGEST.store(0, Ordering::Relaxed);
    let mut commits = 1;
    {
        let mut killing = std::pin::pin!(kill_node(&mut cluster));
        loop {
            tokio::select! {
                () = &mut killing => break,
                () = sleep(INTERVAL) => commit().await?,
            }
            commits += 1;
        }
    }
    while !handled(commits) {
        sleep(INTERVAL).await;
    }
    app.shutdown().await?;
    Ok([LONGEST.load(Ordering::Relaxed) as f64 / 1e6])
}

/// An idempotent producer and a consumer with default settings.
async fn bare() -> Result<[f64; 1]> {
    let mut cluster = start_cluster()?;
    let mut config = ClientConfig::new();
    config.set(
        "bootstrap.servers",
        cluster.url().trim_start_matches("kafka://"),
    );
    let topic = format!("bare{}", uuid::Uuid::now_v7().simple());
    create_kafka_topic(&config, &topic).await?;
    let mut group = config.clone();
    group
        .set("group.id", &topic)
        .set("auto.offset.reset", "earliest");
    let reader: StreamConsumer = group.create()?;
    reader.subscribe(&[&topic])?;
    let producer: FutureProducer = config.set("enable.idempotence", "true").create()?;
    let mut sent = Vec::new();
    let mut send = || -> Result<()> {
        let now = SystemTime::now().duration_since(SystemTime::UNIX_EPOCH)?;
        for key in 0..EVENTS {
            let (key, now) = (key.to_string(), now.as_micros().to_string());
            let record = FutureRecord::to(&topic).key(&key).payload(&now);
            sent.push(producer.send_result(record).map_err(|(error, _)| error)?);
        }
        Ok(())
    };
    let receive = async || -> Result<()> {
        // An error only reports that a node is away.
        let message = loop {
            if let Ok(message) = reader.recv().await {
                break message;
            }
        };
        let micros = std::str::from_utf8(message.payload().context("no payload")?)?;
        arrived(SystemTime::UNIX_EPOCH + Duration::from_micros(micros.parse()?));
        Ok(())
    };
    // The first messages wait for the consumer group.
    send()?;
    for _ in 0..EVENTS {
        receive().await?;
    }
    LONGEST.store(0, Ordering::Relaxed);
    let mut received = usize::try_from(EVENTS)?;
    {
        let mut killing = std::pin::pin!(kill_node(&mut cluster));
        let mut ticks = interval(INTERVAL);
        loop {
            tokio::select! {
                () = &mut killing => break,
                _ = ticks.tick() => send()?,
                result = receive() => {
                    result?;
                    received += 1;
                }
            }
        }
    }
    while received < sent.len() {
        receive().await?;
        received += 1;
    }
    for result in try_join_all(sent).await? {
        result.map_err(|(error, _)| error)?;
    }
    Ok([LONGEST.load(Ordering::Relaxed) as f64 / 1e6])
}

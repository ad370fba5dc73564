//! Quorum queues of an operator, which drop a message after a few deliveries.

use std::num::NonZeroU16;
use std::{env, process};

use lapin::ExchangeKind;
use lapin::options::{ExchangeDeclareOptions, QueueBindOptions};
use lapin::types::FieldTable;
use outbox_runtime::Outbox;
use outbox_runtime::broker::{BrokerOptions, RabbitMqBroker, Subscriber, Subscription, Topics};
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_test_support::eventually;
use outbox_tests::brokers::RabbitMq;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use outbox_tests::{RunningConsumer, consumer_options};
use sqlx::SqlitePool;

use super::service::{CRASHED, CRASHES, consumer};
use super::{channel, declare_queue, exchange, publish};
use crate::load::{assert_exact, database};

/// The lowest limit that the book allows.
const LIMIT: i32 = 5;
const AGGREGATES: i64 = 8;
const EVENTS: i64 = AGGREGATES * 3;

fn broker(url: &str, topics: Topics) -> RabbitMqBroker {
    let options = BrokerOptions::new().topics(topics).declare(false);
    RabbitMqBroker::new(url, options.partitions(NonZeroU16::MIN)).unwrap()
}

/// Creates the queue and the exchanges, and publishes the events.
async fn filled_queue() -> (BrokerEnv<RabbitMq>, RabbitMqBroker) {
    let env = BrokerEnv::<RabbitMq>::shared();
    let limit = [("x-delivery-limit", LIMIT)];
    let declared = declare_queue(&env, ("test", 0), "quorum", &limit);
    declared.await.unwrap();
    let (_connection, channel) = channel(&env).await;
    let queue = format!("{}.test.0", exchange(&env));
    for name in [exchange(&env), format!("{}:Happened", exchange(&env))] {
        let options = ExchangeDeclareOptions {
            durable: true,
            ..ExchangeDeclareOptions::default()
        };
        let kind = ExchangeKind::Topic;
        let none = FieldTable::default;
        let declared = channel.exchange_declare(name.as_str().into(), kind, options, none());
        declared.await.unwrap();
        let key = "0.Happened".into();
        let options = QueueBindOptions::default();
        let bound = channel.queue_bind(queue.as_str().into(), name.into(), key, options, none());
        bound.await.unwrap();
    }
    let broker = broker(&env.url, env.topics.clone());
    let happened = |n| {
        event(
            "Happened",
            &format!("a{}", n % AGGREGATES),
            n / AGGREGATES + 1,
        )
    };
    publish(&broker, &Vec::from_iter((0..EVENTS).map(happened))).await;
    (env, broker)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn messages_that_were_redelivered_twice_are_parked_and_handled_in_order() {
    let (_env, broker) = filled_queue().await;
    for _ in 0..2 {
        let subscription = Subscription::new("test", ["Happened"]);
        let mut reader = broker.subscribe(subscription).await.unwrap();
        let mut held = Vec::new();
        for _ in 0..EVENTS {
            held.push(reader.next().await.unwrap().unwrap());
        }
        assert!(!held.iter().any(|one| one.answer.is_near_delivery_limit()));
    }
    let fixture = database().await;
    let consumer = consumer(&fixture.outbox, broker.clone());
    let running = RunningConsumer::start(consumer.with_options(consumer_options().batch_all(4)));
    assert_exact(&fixture, EVENTS).await;
    let counts = running.consumer.counts();
    assert_eq!(counts.parked, EVENTS.unsigned_abs());
    running.stop().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    let arguments = env::var(CRASHES).unwrap();
    let arguments = Vec::from_iter(arguments.lines());
    let outbox = Outbox::new("test", SqlitePool::connect(arguments[0]).await.unwrap());
    let broker = broker(arguments[1], Topics::new(arguments[2]).unwrap());
    let stop = tokio::time::sleep(outbox_test_support::PATIENCE);
    consumer(&outbox, broker).run_until(stop).await.unwrap();
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn a_release_that_crashes_at_each_message_loses_none() {
        let ((env, broker), fixture) = (filled_queue().await, database().await);
        let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
        // A message is dead after four crashes of its own, and the aggregates can take turns.
        let least = i64::from(3 * LIMIT);
        for crashes in 0..least + 4 * AGGREGATES {
            if crashes >= least && fixture.number(dead).await > 0 {
                break;
            }
            let mut service = process::Command::new(env::current_exe().unwrap());
            let test = "rabbitmq::delivery_limit::child_process";
            service.args(["--ignored", "--exact", test]);
            let arguments = [&*fixture.url, &env.url, env.topics.namespace()];
            service.env(CRASHES, arguments.join("\n"));
            let output = tokio::task::spawn_blocking(move || service.output());
            let output = output.await.unwrap().unwrap();
            assert_eq!(output.status.code(), Some(CRASHED), "{output:?}");
            let expire = "UPDATE outbox_lease SET ends_at = unixepoch() * 1000 - 60000;
                UPDATE inbox_attempt SET started_at = unixepoch() * 1000 - 60000";
            fixture.run_sql(expire).await;
        }
        let parked = "SELECT count(*) FROM outbox_parked";
        assert_eq!(fixture.number(parked).await, EVENTS);

        assert!(fixture.number(dead).await > 0, "crashes are detected");

        fixture.end_leases().await;
        fixture.run_sql("DELETE FROM inbox_attempt").await;
        fixture.requeue(ParkedFilter::new()).await;
        let running = RunningConsumer::start(consumer(&fixture.outbox, broker));
        assert_exact(&fixture, EVENTS).await;
        eventually!(running.consumer.health().get().is_healthy());
        running.stop().await.unwrap();
    }
}

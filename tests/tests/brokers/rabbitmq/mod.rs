//! The suite of brokers against RabbitMQ, and what only that has.

mod binary;
mod delivery_limit;
mod queues;
mod reading;
mod sending;
mod service;
mod settings;

#[path = ""]
mod slow {
    use super::*;

    mod cluster;
    mod security;
}

use lapin::options::QueueDeclareOptions;
use lapin::types::{AMQPValue, FieldTable};
use lapin::{Channel, Connection, ConnectionProperties};
use outbox_runtime::Message;
use outbox_runtime::broker::{
    Deliveries, Delivery, Publisher, RabbitMqBroker, Subscriber, Subscription,
};
use outbox_tests::brokers::RabbitMq;
use outbox_tests::brokers::suite::BrokerEnv;

outbox_tests::broker_suite!(rabbitmq, outbox_tests::brokers::RabbitMq);
crate::handling::handling_suite!(rabbitmq, outbox_tests::brokers::RabbitMq);

type Reading = Box<dyn Deliveries>;

fn rabbit(env: &BrokerEnv<RabbitMq>) -> RabbitMqBroker {
    RabbitMqBroker::new(&env.url, env.options()).unwrap()
}

fn exchange(env: &BrokerEnv<RabbitMq>) -> String {
    format!("{}.events", env.topics.namespace())
}

/// A reader of all partitions.
async fn read_all(broker: &RabbitMqBroker, event_types: &[&str]) -> Reading {
    let subscription = Subscription::new("group", event_types.iter().copied());
    broker.subscribe(subscription).await.unwrap()
}

/// Publishes all of them. What a call had no time for goes with the next one, as with a relay.
async fn publish(broker: &RabbitMqBroker, messages: &[Message]) {
    let mut left = messages.to_vec();
    while !left.is_empty() {
        let mut results = broker.publish(&left).await.into_iter();
        left.retain(|_| match results.next().unwrap() {
            Ok(()) => false,
            Err(error) => {
                assert!(error.is_withheld(), "{error}");
                true
            }
        });
    }
}

fn sequence(delivery: &Delivery) -> i64 {
    delivery
        .message
        .metadata
        .aggregate
        .as_ref()
        .unwrap()
        .sequence
}

/// Declares a queue of the group as an operator does, with a single active consumer and these arguments.
async fn declare_queue(
    env: &BrokerEnv<RabbitMq>,
    (group, partition): (&str, u16),
    queue_type: &str,
    more: &[(&str, i32)],
) -> lapin::Result<()> {
    let mut arguments = FieldTable::default();
    arguments.insert("x-single-active-consumer".into(), true.into());
    let queue_type = AMQPValue::LongString(queue_type.into());
    arguments.insert("x-queue-type".into(), queue_type);
    for (name, value) in more {
        arguments.insert((*name).into(), AMQPValue::LongInt(*value));
    }
    let name = format!("{}.{group}.{partition}", exchange(env));
    let (_connection, channel) = channel(env).await;
    let declared = channel.queue_declare(name.into(), QueueDeclareOptions::durable(), arguments);
    declared.await.map(drop)
}

/// A channel of a client that is not ours.
async fn channel(env: &BrokerEnv<RabbitMq>) -> (Connection, Channel) {
    let connection = Connection::connect(&env.url, ConnectionProperties::default());
    let connection = connection.await.unwrap();
    let channel = connection.create_channel().await.unwrap();
    (connection, channel)
}

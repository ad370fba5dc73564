//! Exchanges, queues and bindings.

use std::ops::Range;
use std::time::Duration;

use lapin::options::{
    BasicPublishOptions, ConfirmSelectOptions, ExchangeDeclareOptions, ExchangeDeleteOptions,
    QueueDeclareOptions, QueueDeleteOptions,
};
use lapin::types::FieldTable;
use lapin::{BasicProperties, Confirmation, ExchangeKind};
use outbox_runtime::Message;
use outbox_runtime::broker::{
    ForeignEvent, ForeignTopic, Publisher, QueueType, RabbitMqBroker, Subscriber, Subscription,
};
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use outbox_tests::brokers::{RabbitMq, TestBroker};

use super::{Reading, channel, exchange, publish, rabbit, read_all, sequence};

/// Otherwise what belongs to partitions that nobody has leased yet would go nowhere.
#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn the_reader_of_one_partition_declares_the_queues_of_all() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let subscription = Subscription::new("group", ["Happened"]);
    let one = broker
        .subscribe(subscription.of_partition(2))
        .await
        .unwrap();
    let messages: Vec<_> = (0..40)
        .map(|n| event("Happened", &n.to_string(), 1))
        .collect();
    publish(&broker, &messages).await;
    drop(one);
    let mut reader = broker.subscribe(subscription).await.unwrap();
    for _ in 0..40 {
        reader.next().await.unwrap().unwrap().ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_queue_of_another_type_is_reported_with_the_remedy() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env).queue_type(QueueType::Classic);
    drop(read_all(&broker, &["Happened"]).await);
    let other = broker.clone().queue_type(QueueType::Quorum);
    let Err(error) = other
        .subscribe(Subscription::new("group", ["Happened"]))
        .await
    else {
        panic!("it reads a queue of another type");
    };
    let error = error.to_string();
    assert!(
        error.contains("other settings") && error.contains("group.0"),
        "{error}"
    );
    // It harms nobody.
    let mut reader = read_all(&broker, &["Happened"]).await;
    publish(&broker, &[event("Happened", "1", 1)]).await;
    assert_eq!(sequence(&reader.next().await.unwrap().unwrap()), 1);
}

const AGGREGATES: usize = 40;

/// One message per aggregate, with enough aggregates to use all partitions.
fn one_of_each(sequence: i64) -> Vec<Message> {
    (0..AGGREGATES)
        .map(|n| event("Happened", &n.to_string(), sequence))
        .collect()
}

/// An instance that has leased these partitions of four.
async fn half(env: &BrokerEnv<RabbitMq>, partitions: Range<u16>) -> Vec<Reading> {
    let broker = rabbit(env);
    let subscription = Subscription::new("group", ["Happened"]);
    let mut readers = Vec::new();
    for partition in partitions {
        let subscription = subscription.of_partition(partition);
        readers.push(broker.subscribe(subscription).await.unwrap());
    }
    readers
}

async fn delete_and_wait_until_redeclared(env: &BrokerEnv<RabbitMq>) {
    let (connection, channel) = channel(env).await;
    let deleted = channel.exchange_delete(exchange(env).into(), ExchangeDeleteOptions::default());
    deleted.await.unwrap();
    eventually!(
        {
            let options = ExchangeDeclareOptions {
                passive: true,
                ..ExchangeDeclareOptions::default()
            };
            // The server closes the channel when there is none.
            let channel = connection.create_channel().await.unwrap();
            let found = channel.exchange_declare(
                exchange(env).into(),
                ExchangeKind::Topic,
                options,
                FieldTable::default(),
            );
            found.await.is_ok()
        },
        "a reader makes the exchange"
    );
}

/// Offers messages until each is taken. None is refused for good.
async fn publish_as_a_relay(relay: &RabbitMqBroker, mut messages: Vec<Message>) {
    eventually!(
        {
            let mut results = relay.publish(&messages).await.into_iter();
            messages.retain(|_| match results.next().unwrap() {
                Ok(()) => false,
                Err(error) => {
                    assert!(error.is_transient(), "{error}");
                    true
                }
            });
            messages.is_empty()
        },
        "all are taken"
    );
}

/// Acknowledges the next messages, and returns their sequences.
async fn take(readers: &mut [Reading], count: usize) -> Vec<i64> {
    let mut arrived = Vec::new();
    eventually!(
        {
            for reader in readers.iter_mut() {
                let patience = Duration::from_millis(100);
                while let Ok(delivery) = tokio::time::timeout(patience, reader.next()).await {
                    let delivery = delivery.unwrap().unwrap();
                    arrived.push(sequence(&delivery));
                    delivery.ack().await.unwrap();
                }
            }
            arrived.len() >= count
        },
        "they arrive"
    );
    arrived
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_deleted_queue_is_reported_and_declared_again() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let mut reader = read_all(&broker, &["Happened"]).await;
    let (_connection, channel) = channel(&env).await;
    let queue = format!("{}.group.1", exchange(&env));
    let deleted = channel.queue_delete(queue.clone().into(), QueueDeleteOptions::default());
    deleted.await.unwrap();
    let error = reader.next().await.unwrap_err();
    assert!(error.to_string().contains(&queue), "{error}");
    drop(reader);
    let mut reader = read_all(&broker, &["Happened"]).await;
    let messages: Vec<_> = (0..40)
        .map(|n| event("Happened", &n.to_string(), 1))
        .collect();
    publish(&broker, &messages).await;
    for _ in 0..40 {
        reader.next().await.unwrap().unwrap().ack().await.unwrap();
    }
}

/// The same where nothing may be declared.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn a_foreign_queue_that_others_must_declare_blocks_nothing() {
    let env = BrokerEnv::<RabbitMq>::shared();
    drop(read_all(&rabbit(&env), &["Happened"]).await);
    let foreign = format!("billing.of.{}", env.topics.namespace());
    let options = env
        .options()
        .declare(false)
        .foreign(ForeignTopic::cloud_events(&foreign));
    let broker = RabbitMqBroker::new(&env.url, options).unwrap();
    let mut readers = [read_all(&broker, &["Happened"]).await];
    publish(&broker, &one_of_each(1)).await;
    assert_eq!(take(&mut readers, AGGREGATES).await, [1; AGGREGATES]);
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn any_name_of_a_group_has_queues_of_its_own() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let mut readers = Vec::new();
    for group in ["a.b", "a b", "ä%", "", &"g".repeat(1_000)] {
        let subscription = Subscription::new(group, ["Happened"]);
        readers.push(broker.subscribe(subscription).await.unwrap());
    }
    let message = event("Happened", "1", 1);
    publish(&broker, std::slice::from_ref(&message)).await;
    for mut reader in readers {
        let delivery = reader.next().await.unwrap().unwrap();
        assert_eq!(delivery.message, message);
        delivery.ack().await.unwrap();
    }
}

/// The names are those that the release of format 1 creates.
#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_long_group_reads_its_queues_of_format_1_if_they_exist() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let subscription = |group: String| Subscription::new(group, ["Happened"]);
    let old_name = format!("{}~5522d68c8eb38a0db8753067c87443a7", "g".repeat(40));
    let (old, new) = (subscription("g".repeat(81)), subscription("h".repeat(81)));
    let mut new_reader = broker.subscribe(new).await.unwrap();
    let (_connection, channel) = channel(&env).await;
    let mut arguments = FieldTable::default();
    arguments.insert("x-single-active-consumer".into(), true.into());
    arguments.insert(
        "x-queue-type".into(),
        lapin::types::AMQPValue::LongString("classic".into()),
    );
    for partition in 0..4 {
        let name = format!("{}.{old_name}.{partition}", exchange(&env));
        let declared = channel.queue_declare(
            name.clone().into(),
            QueueDeclareOptions::durable(),
            arguments.clone(),
        );
        declared.await.unwrap();
        let (exchange, key) = (
            exchange(&env).into(),
            format!("{partition}.Happened").into(),
        );
        let bound = channel.queue_bind(
            name.into(),
            exchange,
            key,
            Default::default(),
            FieldTable::default(),
        );
        bound.await.unwrap();
    }
    publish(&broker, &one_of_each(1)).await;
    let mut old_reader = [broker.subscribe(old).await.unwrap()];
    assert_eq!(take(&mut old_reader, AGGREGATES).await, [1; AGGREGATES]);
    assert_eq!(sequence(&new_reader.next().await.unwrap().unwrap()), 1);
}

mod slow {
    use super::*;

    /// Partitions that nobody reads at the moment would stay unbound otherwise.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn a_reader_that_misses_the_exchange_binds_the_queues_of_all_partitions() {
        let env = BrokerEnv::<RabbitMq>::shared();
        let readers = half(&env, 0..2).await;
        delete_and_wait_until_redeclared(&env).await;
        publish_as_a_relay(&rabbit(&env), one_of_each(1)).await;
        drop(readers);
        let mut all = [read_all(&rabbit(&env), &["Happened"]).await];
        assert_eq!(take(&mut all, AGGREGATES).await, [1; AGGREGATES]);
    }

    /// The adapter does not create it. The same subscription reads it as soon as it exists, and our own
    /// topics keep working until then.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn a_foreign_exchange_that_is_missing_blocks_nothing_and_is_read_once_it_exists() {
        let env = BrokerEnv::<RabbitMq>::shared();
        let foreign = format!("billing.of.{}", env.topics.namespace());
        let options = env.options().foreign(ForeignTopic::mapped(&foreign, |raw| {
            let payload = String::from_utf8(raw.body.clone())?;
            let billed = ForeignEvent::new("Happened", payload).id(&raw.position);
            Ok(Some(billed.aggregate("Invoice", "1")))
        }));
        let broker = RabbitMqBroker::new(&env.url, options).unwrap();
        let subscription = Subscription::new("group", ["Happened"]);
        let mut readers = Vec::new();
        for partition in 0..4 {
            let subscription = subscription.of_partition(partition);
            readers.push(broker.subscribe(subscription).await.unwrap());
        }
        publish(&broker, &one_of_each(1)).await;
        assert_eq!(take(&mut readers, AGGREGATES).await, [1; AGGREGATES]);
        delete_and_wait_until_redeclared(&env).await;
        publish_as_a_relay(&broker, one_of_each(2)).await;
        assert_eq!(take(&mut readers, AGGREGATES).await, [2; AGGREGATES]);

        RabbitMq::create_foreign(&env.url, &foreign).await;
        let queue = format!("{}:{foreign}:group", env.topics.namespace());
        let (connection, _channel) = channel(&env).await;
        eventually!(
            {
                let channel = connection.create_channel().await.unwrap();
                channel
                    .confirm_select(ConfirmSelectOptions::default())
                    .await
                    .unwrap();
                let options = BasicPublishOptions {
                    mandatory: true,
                    ..BasicPublishOptions::default()
                };
                let properties = BasicProperties::default().with_message_id("invoice-1".into());
                let key = "any".into();
                let sent =
                    channel.basic_publish(foreign.as_str().into(), key, options, b"{}", properties);
                matches!(sent.await.unwrap().await.unwrap(), Confirmation::Ack(None))
            },
            "it is bound"
        );
        // A foreign event has no sequence.
        assert_eq!(take(&mut readers, 1).await, [0]);
        // By one reader, and once.
        let options = QueueDeclareOptions {
            passive: true,
            ..QueueDeclareOptions::default()
        };
        let channel = connection.create_channel().await.unwrap();
        let state = channel.queue_declare(queue.into(), options, FieldTable::default());
        assert_eq!(state.await.unwrap().consumer_count(), 1);
        // And what is our own flows on.
        publish(&broker, &one_of_each(3)).await;
        assert_eq!(take(&mut readers, AGGREGATES).await, [3; AGGREGATES]);
    }

    /// Readers are not notified, because their queues still exist. The relay is a separate process, and
    /// a reader of half of the partitions declares the exchange again.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn an_exchange_that_was_deleted_is_bound_again() {
        let env = BrokerEnv::<RabbitMq>::shared();
        let mut first = half(&env, 0..2).await;
        // So that they don't look after their bindings at the same moment.
        tokio::time::sleep(Duration::from_secs(4)).await;
        let mut second = half(&env, 2..4).await;
        let relay = rabbit(&env);
        publish(&relay, &one_of_each(1)).await;
        delete_and_wait_until_redeclared(&env).await;
        publish_as_a_relay(&relay, one_of_each(2)).await;
        first.append(&mut second);
        let mut arrived = take(&mut first, 2 * AGGREGATES).await;
        arrived.sort_unstable();
        assert_eq!(arrived, [[1; AGGREGATES], [2; AGGREGATES]].concat());
    }
}

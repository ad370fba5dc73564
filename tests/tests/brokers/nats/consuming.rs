//! Generations of consumers, and deadlines.

use std::time::Duration;

use async_nats::jetstream::consumer::PullConsumer;
use async_nats::jetstream::{self, stream};
use futures_util::{StreamExt, TryStreamExt};
use outbox_runtime::broker::{NatsBroker, Publisher, Subscriber, Subscription};
use outbox_test_support::eventually;
use outbox_tests::brokers::Nats;
use outbox_tests::brokers::suite::{BrokerEnv, event};
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;

async fn stream(env: &BrokerEnv<Nats>) -> stream::Stream {
    let client = async_nats::connect(&env.url).await.unwrap();
    let name = format!("{}_events", env.topics.namespace());
    jetstream::new(client).get_stream(name).await.unwrap()
}

async fn consumers(stream: &stream::Stream) -> Vec<String> {
    stream.consumer_names().try_collect().await.unwrap()
}

/// Events of one aggregate, and the subscription to its partition.
async fn published(env: &BrokerEnv<Nats>, count: i64) -> Subscription {
    let broker = env.broker();
    let messages: Vec<_> = (1..=count).map(|n| event("Happened", "1", n)).collect();
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
    let first = stream(env).await.get_raw_message(1).await.unwrap();
    let partition = first.subject.split('.').nth(2).unwrap().parse().unwrap();
    Subscription::new("group", ["Happened"]).of_partition(partition)
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn each_reader_continues_after_the_last_one_and_one_consumer_remains() {
    let env = BrokerEnv::<Nats>::shared();
    let subscription = published(&env, 5).await;
    let broker = env.broker();
    for n in 1..=5 {
        let mut deliveries = broker.subscribe(subscription.clone()).await.unwrap();
        let delivery = deliveries.next().await.unwrap().unwrap();
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        assert_eq!(aggregate.sequence, n);
        delivery.ack().await.unwrap();
        let names = consumers(&stream(&env).await).await;
        assert_eq!(names.len(), 1, "{names:?}");
        let partition = subscription.partition.unwrap();
        assert!(
            names[0].starts_with(&format!("group-{partition}-{n}-")),
            "{names:?}"
        );
    }
    // Nothing is left, also for one that comes after one that read nothing.
    for _ in 0..2 {
        let mut deliveries = broker.subscribe(subscription.clone()).await.unwrap();
        let next = tokio::time::timeout(Duration::from_millis(300), deliveries.next()).await;
        assert!(next.is_err(), "{next:?}");
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_replaced_reader_is_notified_and_its_acknowledgements_fail() {
    let env = BrokerEnv::<Nats>::shared();
    let subscription = published(&env, 2).await;
    let broker = env.broker();
    let mut stale = broker.subscribe(subscription.clone()).await.unwrap();
    let first = stale.next().await.unwrap().unwrap();
    let mut fresh = broker.subscribe(subscription).await.unwrap();
    assert!(first.ack().await.is_err());
    let reported = async {
        // What had arrived before may come.
        while stale.next().await.is_ok() {}
    };
    tokio::time::timeout(Duration::from_secs(30), reported)
        .await
        .unwrap();
    for n in 1..=2 {
        let delivery = fresh.next().await.unwrap().unwrap();
        assert_eq!(
            delivery
                .message
                .metadata
                .aggregate
                .clone()
                .unwrap()
                .sequence,
            n
        );
        delivery.ack().await.unwrap();
    }
}

/// A connection that breaks may swallow what the server has sent.
#[tokio::test]
#[ignore = "needs NATS"]
async fn a_lost_delivery_is_redelivered_before_later_messages() {
    let env = BrokerEnv::<Nats>::shared();
    let subscription = published(&env, 1).await;
    let broker = env.broker();
    let mut deliveries = broker.subscribe(subscription.clone()).await.unwrap();
    deliveries
        .next()
        .await
        .unwrap()
        .unwrap()
        .ack()
        .await
        .unwrap();
    // Somebody else takes one away from our consumer.
    let stream = stream(&env).await;
    let names = consumers(&stream).await;
    let thief: PullConsumer = stream.get_consumer(&names[0]).await.unwrap();
    let stealing = thief
        .fetch()
        .max_messages(1)
        .expires(Duration::from_secs(5));
    let mut stolen = stealing.messages().await.unwrap();
    // A round trip on the same connection: now the server has the request.
    consumers(&stream).await;
    // The server serves those who wait in turn: the first is ours, the second the thief's.
    let messages: Vec<_> = (2..=4).map(|n| event("Happened", "1", n)).collect();
    for result in broker.publish(&messages).await {
        result.unwrap();
    }
    let taken = stolen.next().await.unwrap().unwrap();
    let stolen = i64::try_from(taken.info().unwrap().stream_sequence).unwrap();
    let mut arrived = Vec::new();
    let error = loop {
        match deliveries.next().await {
            Ok(delivery) => {
                let delivery = delivery.unwrap();
                arrived.push(
                    delivery
                        .message
                        .metadata
                        .aggregate
                        .clone()
                        .unwrap()
                        .sequence,
                );
                delivery.ack().await.unwrap();
            }
            Err(error) => break error,
        }
    };
    assert!(error.to_string().contains("lost on the way"), "{error}");
    assert_eq!(arrived, (2..stolen).collect::<Vec<_>>());
    let mut deliveries = broker.subscribe(subscription).await.unwrap();
    for n in stolen..=4 {
        let delivery = deliveries.next().await.unwrap().unwrap();
        assert_eq!(
            delivery
                .message
                .metadata
                .aggregate
                .clone()
                .unwrap()
                .sequence,
            n
        );
        delivery.ack().await.unwrap();
    }
}

/// The names are those that the release of format 1 creates.
#[tokio::test]
#[ignore = "needs NATS"]
async fn a_long_group_continues_its_consumer_of_format_1() {
    for (group, old_name) in [
        ("g".repeat(90), "g".repeat(90)),
        (
            "g".repeat(101),
            "=3002e155a30384aeaccca092054c6ff0".to_owned(),
        ),
    ] {
        let env = BrokerEnv::<Nats>::shared();
        let subscription = Subscription {
            group,
            ..published(&env, 5).await
        };
        let prefix = format!("{old_name}-{}-", subscription.partition.unwrap());
        let config = jetstream::consumer::pull::Config {
            durable_name: Some(format!("{prefix}7-0af")),
            deliver_policy: jetstream::consumer::DeliverPolicy::ByStartSequence {
                start_sequence: 4,
            },
            ..Default::default()
        };
        stream(&env).await.create_consumer(config).await.unwrap();
        let broker = env.broker();
        assert_eq!(broker.unread(&subscription).await.unwrap(), Some(2));
        let mut deliveries = broker.subscribe(subscription).await.unwrap();
        let delivery = deliveries.next().await.unwrap().unwrap();
        assert_eq!(delivery.message.metadata.aggregate.unwrap().sequence, 4);
        let names = consumers(&stream(&env).await).await;
        assert!(
            names.len() == 1 && names[0].starts_with(&format!("{prefix}8-")),
            "{names:?}"
        );
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn only_the_first_acknowledgement_waits_for_a_paused_server() {
    let mut env = BrokerEnv::<Nats>::private().without_outages();
    let subscription = published(&env, 2).await;
    env.has_outages = true;
    let mut deliveries = env.broker().subscribe(subscription).await.unwrap();
    let first = deliveries.next().await.unwrap().unwrap();
    let second = deliveries.next().await.unwrap().unwrap();
    env.server().pause();
    for (delivery, expected) in [(first, "did not answer"), (second, "not sent")] {
        let error = format!("{:?}", delivery.ack().await.unwrap_err());
        assert!(error.contains(expected), "{error}");
    }
    env.server().resume();
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_header_that_is_not_utf_8_fails_the_subscription_until_its_message_is_removed() {
    let env = BrokerEnv::<Nats>::shared();
    let subscription = published(&env, 1).await;
    let stream = stream(&env).await;
    let subject = stream.get_raw_message(1).await.unwrap().subject;
    // The client can't send it.
    let headers = b"NATS/1.0\r\nTenant: M\xfcller\r\n\r\n";
    let size = headers.len();
    let start = format!("CONNECT {{\"headers\":true}}\r\nHPUB {subject} {size} {size}\r\n");
    let address = env.url.strip_prefix("nats://").unwrap();
    let mut other = TcpStream::connect(address).await.unwrap();
    let request = [start.as_bytes(), headers, b"\r\n"].concat();
    other.write_all(&request).await.unwrap();
    eventually!(
        stream.get_info().await.unwrap().state.messages == 2,
        "the server has not stored the message"
    );
    let behind = [event("Happened", "1", 2)];
    env.broker().publish(&behind).await.remove(0).unwrap();

    let mut deliveries = env.broker().subscribe(subscription.clone()).await.unwrap();
    while let Ok(delivery) = deliveries.next().await {
        assert_ne!(delivery.unwrap().message, behind[0]);
    }
    drop(deliveries);

    assert!(stream.delete_message(2).await.unwrap());
    let mut deliveries = env.broker().subscribe(subscription).await.unwrap();
    for expected in [1, 2] {
        let delivery = deliveries.next().await.unwrap().unwrap();
        let aggregate = delivery.message.metadata.aggregate.clone().unwrap();
        assert_eq!(aggregate.sequence, expected);
        delivery.ack().await.unwrap();
    }
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs NATS"]
    async fn a_deadline_is_extended_while_a_handler_runs() {
        let env = BrokerEnv::<Nats>::shared();
        let subscription = published(&env, 1).await;
        let broker = NatsBroker::new(&env.url, env.options())
            .unwrap()
            .ack_wait(Duration::from_secs(1))
            .unwrap();
        let mut deliveries = broker.subscribe(subscription).await.unwrap();
        let delivery = deliveries.next().await.unwrap().unwrap();
        let again = tokio::time::timeout(Duration::from_secs(4), deliveries.next()).await;
        assert!(again.is_err(), "{again:?}");
        delivery.ack().await.unwrap();
        let stream = stream(&env).await;
        let names = consumers(&stream).await;
        let info = stream.consumer_info(&names[0]).await.unwrap();
        assert_eq!((info.num_redelivered, info.num_ack_pending), (0, 0));
        assert_eq!(info.delivered.consumer_sequence, 1);
    }
}

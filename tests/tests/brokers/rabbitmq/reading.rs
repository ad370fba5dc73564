//! Single active consumers, on both types of queues.

use std::time::Duration;

use outbox_runtime::broker::{QueueType, RabbitMqBroker, Subscriber, Subscription};
use outbox_tests::brokers::RabbitMq;
use outbox_tests::brokers::suite::{BrokerEnv, event};

use super::{Reading, publish, rabbit, read_all, sequence};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn a_second_reader_waits_for_the_first_and_gets_what_that_one_left_on_quorum_queues() {
    a_second_reader_waits_for_the_first_and_gets_what_that_one_left(QueueType::Quorum).await;
}

/// Readers follow one another, each after some messages, some of them acknowledged, while more are
/// published; what is not acknowledged comes first and in order.
async fn a_second_reader_waits_for_the_first_and_gets_what_that_one_left(queue_type: QueueType) {
    let env = BrokerEnv::<RabbitMq>::shared();
    let options = env.options().prefetch(40);
    let broker = RabbitMqBroker::new(&env.url, options)
        .unwrap()
        .queue_type(queue_type);
    let mut reader = read_all(&broker, &["Happened"]).await;
    let mut acknowledged = 0;
    let mut published = 0;
    for round in 0..20 {
        let more: Vec<_> = (1..=30)
            .map(|n| event("Happened", "1", published + n))
            .collect();
        publish(&broker, &more).await;
        published += 30;
        let mut next = read_all(&broker, &["Happened"]).await;
        let early = tokio::time::timeout(Duration::from_millis(20), next.next()).await;
        assert!(early.is_err(), "{early:?}");
        let mut held = Vec::new();
        for n in 1..=5 {
            let delivery = reader.next().await.unwrap().unwrap();
            assert_eq!(sequence(&delivery), acknowledged + n, "round {round}");
            held.push(delivery);
        }
        for delivery in held.drain(..(round % 6) as usize) {
            delivery.ack().await.unwrap();
            acknowledged += 1;
        }
        drop(reader);
        // Too late: the next reader has it.
        for delivery in held {
            delivery.ack().await.unwrap_err();
        }
        reader = next;
    }
    for n in acknowledged + 1..=published {
        let delivery = reader.next().await.unwrap().unwrap();
        assert_eq!(sequence(&delivery), n);
        delivery.ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn a_dropped_delivery_is_redelivered_each_time_on_both_types_of_queues() {
    let env = BrokerEnv::<RabbitMq>::shared();
    for (queue_type, group) in [
        (QueueType::Classic, "classic"),
        (QueueType::Quorum, "quorum"),
    ] {
        let broker = rabbit(&env).queue_type(queue_type);
        let subscription = Subscription::new(group, ["Happened"]);
        let mut reader = broker.subscribe(subscription.clone()).await.unwrap();
        let message = event("Happened", "1", 1);
        publish(&broker, std::slice::from_ref(&message)).await;
        for _ in 0..4 {
            let delivery = reader.next().await.unwrap().unwrap();
            assert_eq!(delivery.message, message, "{queue_type:?}");
            drop(delivery);
            let error = reader.next().await.unwrap_err();
            assert!(error.to_string().contains("not acknowledged"), "{error}");
            reader = broker.subscribe(subscription.clone()).await.unwrap();
        }
        let delivery = reader.next().await.unwrap().unwrap();
        assert_eq!(delivery.message, message, "{queue_type:?}");
        delivery.ack().await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn cancelling_next_repeatedly_loses_nothing() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    let mut reader = read_all(&broker, &["Happened"]).await;
    // Another group's, and so passed over by nobody.
    let publishing = {
        let broker = broker.clone();
        tokio::spawn(async move {
            for n in 1..=300 {
                publish(&broker, &[event("Happened", "1", n)]).await;
            }
        })
    };
    let mut n = 0;
    while n < 300 {
        let next = tokio::time::timeout(Duration::from_micros(50), reader.next());
        if let Ok(delivery) = next.await {
            let delivery = delivery.unwrap().unwrap();
            n += 1;
            assert_eq!(sequence(&delivery), n);
            delivery.ack().await.unwrap();
        }
    }
    publishing.await.unwrap();
}

/// Messages of types that the group does not want any more, though its queues are still bound.
#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn unsubscribed_types_are_skipped_and_acknowledged() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let broker = rabbit(&env);
    drop(read_all(&broker, &["Wanted", "Unwanted"]).await);
    for n in 1..=100 {
        publish(&broker, &[event("Unwanted", "1", n)]).await;
    }
    publish(&broker, &[event("Wanted", "1", 101)]).await;
    // More than it may have at a time: they are acknowledged on the way.
    let options = env.options().prefetch(4);
    let narrow = RabbitMqBroker::new(&env.url, options).unwrap();
    let mut reader: Reading = read_all(&narrow, &["Wanted"]).await;
    let delivery = reader.next().await.unwrap().unwrap();
    assert_eq!(sequence(&delivery), 101);
    delivery.ack().await.unwrap();
    drop(reader);
    let mut again = read_all(&narrow, &["Wanted", "Unwanted"]).await;
    publish(&broker, &[event("Wanted", "1", 102)]).await;
    assert_eq!(sequence(&again.next().await.unwrap().unwrap()), 102);
}

#[tokio::test]
#[ignore = "needs RabbitMQ"]
async fn an_unknown_partition_is_refused() {
    let env = BrokerEnv::<RabbitMq>::shared();
    let subscription = Subscription::new("group", ["Happened"]).of_partition(4);
    let Err(error) = rabbit(&env).subscribe(subscription).await else {
        panic!("it reads a fifth of four partitions");
    };
    assert!(error.to_string().contains("partition 4"), "{error}");
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs RabbitMQ"]
    async fn a_second_reader_waits_for_the_first_and_gets_what_that_one_left_on_classic_queues() {
        a_second_reader_waits_for_the_first_and_gets_what_that_one_left(QueueType::Classic).await;
    }
}

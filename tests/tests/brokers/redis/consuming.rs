//! One reader a stream, and what it does about entries that are gone.

use std::time::Duration;

use outbox_runtime::broker::{RedisBroker, Subscriber, Subscription};
use outbox_test_support::eventually;
use outbox_tests::Log;
use outbox_tests::brokers::Redis;
use outbox_tests::brokers::suite::{BrokerEnv, event};

use crate::redis::support::{
    broker, consumers, end, next, one_stream, pending, published, reported, sequence, stream,
    subscribed,
};

/// Who takes over has all that is not acknowledged, in order, and the former one gets nothing more.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_reader_that_takes_over_fences_off_the_former_one() {
    let env = BrokerEnv::<Redis>::shared();
    let (one, other) = (broker(&env), broker(&env));
    let messages: Vec<_> = (1..=3).map(|n| event("Happened", "1", n)).collect();
    published(&one, &messages).await;
    let mut former = subscribed(&one).await;
    let held = next(&mut former).await;
    assert_eq!(sequence(&held), 1);

    let mut latter = subscribed(&other).await;
    published(&one, &[event("Happened", "1", 4)]).await;
    let mut taken = Vec::new();
    for n in 1..=4 {
        let delivery = next(&mut latter).await;
        assert_eq!(sequence(&delivery), n);
        taken.push(delivery);
    }
    let error = end(&mut former).await;
    assert!(error.contains("another reader took over"), "{error}");
    assert_eq!(consumers(&env).await.len(), 1);

    // What the former one finishes is finished.
    held.ack().await.unwrap();
    assert_eq!(pending(&env).await, 3);
    for delivery in taken {
        delivery.ack().await.unwrap();
    }
    assert_eq!(pending(&env).await, 0);
}

/// Also what a client that is not ours took under the group's name.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_new_reader_takes_what_any_other_consumer_has() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    drop(subscribed(&broker).await);
    let messages: Vec<_> = (1..=3).map(|n| event("Happened", "1", n)).collect();
    published(&broker, &messages).await;
    let stream = stream(&env);
    let words = [
        "XREADGROUP",
        "GROUP",
        "group",
        "stranger",
        "COUNT",
        "2",
        "STREAMS",
        &stream,
        ">",
    ];
    let _: redis::Value = reported(&env.url, &words).await;
    assert_eq!(pending(&env).await, 2);
    let mut deliveries = subscribed(&broker).await;
    for n in 1..=3 {
        let delivery = next(&mut deliveries).await;
        assert_eq!(sequence(&delivery), n);
        delivery.ack().await.unwrap();
    }
    let consumers = consumers(&env).await;
    assert!(
        consumers.len() == 1 && consumers[0].starts_with("outbox-"),
        "{consumers:?}"
    );
}

/// By dropping the delivery.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_dropped_delivery_is_redelivered_each_time() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    let message = event("Happened", "1", 1);
    published(&broker, std::slice::from_ref(&message)).await;
    for _ in 0..4 {
        let mut deliveries = subscribed(&broker).await;
        let delivery = next(&mut deliveries).await;
        assert_eq!(delivery.message, message);
        drop(delivery);
        let error = end(&mut deliveries).await;
        assert!(error.contains("not acknowledged"), "{error}");
    }
}

/// An unacknowledged entry that an operator or retention has removed is reported.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_removed_entry_is_skipped() {
    let env = BrokerEnv::<Redis>::shared();
    let (log, _guard) = Log::record();
    let broker = broker(&env);
    let stream = stream(&env);
    let messages: Vec<_> = (1..=150).map(|n| event("Happened", "1", n)).collect();
    published(&broker, &messages).await;
    let mut deliveries = subscribed(&broker).await;
    let held: Vec<_> = [next(&mut deliveries).await, next(&mut deliveries).await].into();
    // 1 and 70 are removed while they are not acknowledged, 149 before it is read.
    let entries: Vec<(String, Vec<String>)> =
        reported(&env.url, &["XRANGE", &stream, "-", "+"]).await;
    eventually!(pending(&env).await >= 70, "the first are read ahead");
    for n in [0, 69, 148] {
        let _: u64 = reported(&env.url, &["XDEL", &stream, &entries[n].0]).await;
    }
    drop(held);
    drop(deliveries);
    let mut deliveries = subscribed(&broker).await;
    for n in (1..=150).filter(|n| ![1, 70, 149].contains(n)) {
        let delivery = next(&mut deliveries).await;
        assert_eq!(sequence(&delivery), n);
        delivery.ack().await.unwrap();
    }
    assert_eq!(pending(&env).await, 0);
    let log = log.text();
    for n in [0, 69] {
        let id = &entries[n].0;
        let reported = log
            .lines()
            .filter(|line| line.contains("lost") && line.contains(id));
        assert_eq!(reported.count(), 1, "{id}: {log}");
    }
}

/// Exactly as many as were asked for are out at a time.
#[tokio::test]
#[ignore = "needs Redis"]
async fn no_more_is_read_ahead_than_prefetch_allows() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = RedisBroker::new(&env.url, one_stream(&env).prefetch(7)).unwrap();
    let messages: Vec<_> = (1..=30).map(|n| event("Happened", "1", n)).collect();
    published(&broker, &messages).await;
    let mut deliveries = subscribed(&broker).await;
    let mut held = Vec::new();
    for n in 1..=30 {
        if held.len() == 7 {
            let waiting = tokio::time::timeout(Duration::from_millis(100), deliveries.next());
            assert!(waiting.await.is_err(), "more than prefetch allows");
            assert_eq!(pending(&env).await, 7);
            let oldest: outbox_runtime::broker::Delivery = held.remove(0);
            oldest.ack().await.unwrap();
        }
        let delivery = next(&mut deliveries).await;
        assert_eq!(sequence(&delivery), n);
        held.push(delivery);
    }
}

/// Also while the server keeps it waiting for news.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_subscription_that_is_dropped_closes_its_connection() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    let broker = broker(&env);
    let blocked = async || {
        let info: String = reported(&env.url, &["INFO", "clients"]).await;
        info.contains("blocked_clients:1")
    };
    let deliveries = subscribed(&broker).await;
    eventually!(blocked().await, "it waits for news");
    drop(deliveries);
    eventually!(!blocked().await, "it waits no more");
}

/// What nobody wants is acknowledged, or it would be read again for ever.
#[tokio::test]
#[ignore = "needs Redis"]
async fn unwanted_types_are_acknowledged() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    let messages: Vec<_> = (1..=200).map(|n| event("Ignored", "1", n)).collect();
    published(&broker, &messages).await;
    published(&broker, &[event("Happened", "1", 201)]).await;
    let mut deliveries = subscribed(&broker).await;
    let delivery = next(&mut deliveries).await;
    assert_eq!(sequence(&delivery), 201);
    assert_eq!(pending(&env).await, 1);
    delivery.ack().await.unwrap();
}

/// Without a partition, one subscription reads all.
#[tokio::test]
#[ignore = "needs Redis"]
async fn one_subscription_can_read_all_partitions() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = RedisBroker::new(&env.url, env.options()).unwrap();
    let everything = Subscription::new("group", ["Happened"]);
    let mut deliveries = broker.subscribe(everything).await.unwrap();
    let messages: Vec<_> = (0..40)
        .map(|n| event("Happened", &n.to_string(), 1))
        .collect();
    published(&broker, &messages).await;
    for _ in &messages {
        next(&mut deliveries).await.ack().await.unwrap();
    }
    let streams: Vec<String> = reported(
        &env.url,
        &["KEYS", &format!("{{{}.*", env.topics.namespace())],
    )
    .await;
    assert_eq!(streams.len(), 4, "{streams:?}");
}

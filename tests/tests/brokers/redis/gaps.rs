//! Entries that are trimmed before a group has read them.

use outbox_runtime::broker::RedisBroker;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::brokers::Redis;
use outbox_tests::brokers::suite::BrokerEnv;

use crate::redis::support::{
    broker, gap, next, one_stream, publish_range as publish, reported, stream, subscribed, take,
};

/// Keeps only the newest entries.
async fn trim(env: &BrokerEnv<Redis>, kept: &str) {
    let _: u64 = reported(&env.url, &["XTRIM", &stream(env), "MAXLEN", kept]).await;
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn entries_that_were_trimmed_unread_are_reported_once() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    publish(&broker, 1..=3).await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 1..=3).await;
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    publish(&broker, 4..=100).await;
    trim(&env, "20").await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 81..=100).await;
    assert_eq!(deliveries.take_gaps(), [gap(&env)]);
    drop(deliveries);

    // Nothing is left of what the group has read.
    trim(&env, "0").await;
    publish(&broker, 101..=102).await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 101..=102).await;
    assert_eq!(deliveries.take_gaps(), []);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_slow_reader_notices_what_it_misses() {
    let env = BrokerEnv::<Redis>::shared();
    let slow = RedisBroker::new(&env.url, one_stream(&env).prefetch(2)).unwrap();
    publish(&slow, 1..=50).await;
    let mut deliveries = subscribed(&slow).await;
    let held = [next(&mut deliveries).await, next(&mut deliveries).await];
    trim(&env, "10").await;
    for delivery in held {
        delivery.ack().await.unwrap();
    }
    take(&mut deliveries, 41..=50).await;
    assert_eq!(deliveries.take_gaps(), [gap(&env)]);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn unread_and_unacknowledged_entries_of_an_emptied_stream_are_reported() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    publish(&broker, 1..=1).await;
    take(&mut subscribed(&broker).await, 1..=1).await;
    publish(&broker, 2..=2).await;
    trim(&env, "0").await;
    publish(&broker, 3..=3).await;
    let mut deliveries = subscribed(&broker).await;
    next(&mut deliveries).await;
    assert_eq!(deliveries.take_gaps(), [gap(&env)]);
    drop(deliveries);

    trim(&env, "0").await;
    assert_eq!(subscribed(&broker).await.take_gaps(), [gap(&env)]);
}

/// Also if the service restarts before the group has acknowledged an entry.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_new_group_does_not_miss_what_was_trimmed_before() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    publish(&broker, 1..=10).await;
    trim(&env, "4").await;
    for _ in 0..2 {
        let mut deliveries = subscribed(&broker).await;
        next(&mut deliveries).await;
        assert_eq!(deliveries.take_gaps(), []);
    }
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 7..=10).await;
    assert_eq!(deliveries.take_gaps(), []);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn single_deleted_entries_cause_no_gap() {
    let env = BrokerEnv::<Redis>::shared();
    let broker = broker(&env);
    let stream = stream(&env);
    publish(&broker, 1..=3).await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 1..=3).await;
    drop(deliveries);
    publish(&broker, 4..=7).await;
    trim(&env, "4").await;
    let entries: Vec<(String, Vec<String>)> =
        reported(&env.url, &["XRANGE", &stream, "-", "+"]).await;
    for deleted in [0, 2] {
        let _: u64 = reported(&env.url, &["XDEL", &stream, &entries[deleted].0]).await;
    }
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 5..=5).await;
    take(&mut deliveries, 7..=7).await;
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    // Nothing is left of what the group has read.
    publish(&broker, 8..=9).await;
    trim(&env, "2").await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 8..=9).await;
    assert_eq!(deliveries.take_gaps(), []);
}

/// Before version 7.4, Redis does not replicate how many entries a group has read.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_failover_causes_no_gap() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    let replica = Server::start(Kind::Redis).unwrap();
    let port = env.server.as_ref().unwrap().port().to_string();
    let _: () = reported(replica.url(), &["REPLICAOF", "127.0.0.1", &port]).await;
    let stream = stream(&env);
    let replicated = async |entries: u64| {
        eventually!(
            {
                let found: u64 = reported(replica.url(), &["XLEN", &stream]).await;
                found == entries
            },
            "the replica has the entries"
        );
    };
    let primary = broker(&env);
    publish(&primary, 1..=1).await;
    replicated(1).await;
    publish(&primary, 2..=20).await;
    let mut deliveries = subscribed(&primary).await;
    take(&mut deliveries, 1..=20).await;
    drop(deliveries);
    publish(&primary, 21..=22).await;
    trim(&env, "2").await;
    replicated(2).await;
    let _: () = reported(replica.url(), &["REPLICAOF", "NO", "ONE"]).await;

    let promoted = RedisBroker::new(replica.url(), one_stream(&env)).unwrap();
    let mut deliveries = subscribed(&promoted).await;
    take(&mut deliveries, 21..=22).await;
    assert_eq!(deliveries.take_gaps(), []);
}

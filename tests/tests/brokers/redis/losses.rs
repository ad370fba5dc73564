//! Streams that are deleted, evicted or replaced by an older state.

use outbox_runtime::broker::{Gap, RedisBroker, Subscriber};
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::brokers::Redis;
use outbox_tests::brokers::suite::{BrokerEnv, event};

use crate::redis::support::{
    broker, end, gap, next, one_stream, publish, publish_range, reported, stream, subscribed, take,
};

/// Publishes and handles the events 1 to 3, then stops the consumer.
async fn handle_first(publisher: &RedisBroker, consumer: &RedisBroker) {
    publish_range(publisher, 1..=3).await;
    take(&mut subscribed(consumer).await, 1..=3).await;
}

async fn delete(env: &BrokerEnv<Redis>) {
    let _: u64 = reported(&env.url, &["DEL", &stream(env)]).await;
}

/// The gaps that a consumer finds up to this event, which must be its next one.
async fn gaps_before(consumer: &RedisBroker, sequence: i64) -> Vec<Gap> {
    let mut deliveries = subscribed(consumer).await;
    take(&mut deliveries, sequence..=sequence).await;
    deliveries.take_gaps()
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_deleted_stream_is_a_gap_only_for_unhandled_messages() {
    for (last, expected) in [(3, 0), (5, 1)] {
        let env = BrokerEnv::<Redis>::shared();
        let (publisher, consumer) = (broker(&env), broker(&env));
        handle_first(&publisher, &consumer).await;
        publish_range(&publisher, 4..=last).await;
        delete(&env).await;
        publish_range(&publisher, 6..=6).await;
        assert_eq!(gaps_before(&consumer, 6).await, vec![gap(&env); expected]);
        publish_range(&publisher, 7..=7).await;
        assert_eq!(gaps_before(&consumer, 7).await, []);
    }
}

/// The stream then ends with a later entry than the lost ones.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_loss_is_found_after_another_publisher_has_created_the_stream_again() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    let publisher = broker(&env);
    handle_first(&publisher, &broker(&env)).await;
    publish_range(&publisher, 4..=5).await;
    let script = "redis.call('FLUSHALL')
        redis.call('XADD', KEYS[1], '9000000000000-0', 'ce_specversion', '1.0', 'ce_id', '1',
            'ce_source', 'other', 'ce_type', 'Ignored')";
    let _: () = reported(&env.url, &["EVAL", script, "1", &stream(&env)]).await;
    publish_range(&publisher, 6..=6).await;
    assert_eq!(gaps_before(&broker(&env), 6).await, [gap(&env)]);
}

/// Also if nothing more is published.
#[tokio::test]
#[ignore = "needs Redis"]
async fn eviction_is_a_critical_finding_and_a_gap() {
    let env = BrokerEnv::<Redis>::with(Setup::default().setting("maxmemory-policy allkeys-lru"))
        .without_outages();
    let publisher = broker(&env);
    let limit = async |bytes| {
        let _: () = reported(&env.url, &["CONFIG", "SET", "maxmemory", bytes]).await;
    };
    assert_eq!(publisher.check().await.unwrap().findings, []);
    limit("100mb").await;
    let findings = publisher.check().await.unwrap().findings;
    assert!(
        matches!(&findings[..], [one] if one.is_critical && one.remedy.contains("noeviction")),
        "{findings:?}"
    );

    handle_first(&publisher, &broker(&env)).await;
    publish_range(&publisher, 4..=5).await;
    limit("1").await;
    eventually!(reported::<u64>(&env.url, &["DBSIZE"]).await == 0);
    limit("0").await;
    let mut deliveries = subscribed(&broker(&env)).await;
    let mut gaps = Vec::new();
    eventually!(
        {
            gaps.extend(deliveries.take_gaps());
            !gaps.is_empty()
        },
        "the gap is reported"
    );
    assert_eq!(gaps, [gap(&env)]);
    publish_range(&publisher, 6..=6).await;
    take(&mut deliveries, 6..=6).await;
    assert_eq!(deliveries.take_gaps(), []);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_restart_from_an_old_snapshot_is_a_gap() {
    let mut env = BrokerEnv::<Redis>::with(Setup::default().setting("appendonly no"));
    let (publisher, consumer) = (broker(&env), broker(&env));
    handle_first(&publisher, &consumer).await;
    let _: () = reported(&env.url, &["SAVE"]).await;
    publish_range(&publisher, 4..=5).await;
    env.server().kill();
    env.server().run().unwrap();
    let message = [event("Happened", "1", 6)];
    eventually!(publish(&publisher, &message).await[0].is_none());
    assert_eq!(gaps_before(&consumer, 6).await, [gap(&env)]);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_consumer_that_is_behind_notices_a_loss_without_the_publisher() {
    let env = BrokerEnv::<Redis>::shared();
    publish_range(&broker(&env), 1..=5).await;
    let slow = RedisBroker::new(&env.url, one_stream(&env).prefetch(1)).unwrap();
    let mut deliveries = subscribed(&slow).await;
    let first = next(&mut deliveries).await;
    delete(&env).await;
    first.ack().await.unwrap();
    let error = end(&mut deliveries).await;
    assert!(error.contains("NOGROUP"), "{error}");
    assert_eq!(subscribed(&slow).await.take_gaps(), [gap(&env)]);
    assert_eq!(subscribed(&slow).await.take_gaps(), []);
}

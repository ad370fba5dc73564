//! Limits and permissions of the stream, the account and the server.

use std::num::NonZeroU16;
use std::time::Duration;

use async_nats::jetstream::stream::DiscardPolicy;
use futures_util::future::try_join_all;
use outbox_runtime::broker::{NatsBroker, Publisher, Subscription};
use outbox_servers::Setup;
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::event;
use serde_json::json;

use super::support::{
    Env, assert_finding, configure, open, options, publish, stream, subscribe, subscription,
    take_until,
};

/// A server whose only user is in an account with these limits of JetStream.
fn with_account(limits: &str) -> Env {
    let users = "users: [{ user: shop, password: word }]";
    let account = format!("accounts {{ shop {{ {users}, jetstream {{ {limits} }} }} }}");
    let mut env = Env::with(Setup::default().setting(&account));
    env.url = env.url.replace("://", "://shop:word@");
    env
}

/// A server whose only user may not publish to this subject.
pub fn with_denied(subject: &str) -> Env {
    let permissions = format!("permissions {{ publish {{ deny: [\"{subject}\"] }} }}");
    let user =
        format!("authorization {{ users: [{{ user: shop, password: word, {permissions} }}] }}");
    let mut env = Env::with(Setup::default().setting(&user));
    env.url = env.url.replace("://", "://shop:word@");
    env
}

/// Three processes read one after another, from a stream that allows one consumer.
pub async fn restarts_continue_at_the_limit(env: &Env) {
    publish(&open(env), "1", 1..=6).await;
    for last in [2, 4, 6] {
        let mut deliveries = subscribe(&open(env)).await;
        assert_eq!(take_until(&mut deliveries, last).await, [last - 1, last]);
    }
    let error = open(env)
        .subscribe(subscription("other"))
        .await
        .err()
        .unwrap();
    assert!(error.to_string().contains("max_consumers"), "{error}");
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_group_continues_at_the_limit_of_consumers() {
    let env = Env::shared();
    configure(&env, "CREATE", json!({ "max_consumers": 1 })).await;
    restarts_continue_at_the_limit(&env).await;
    assert_finding(&open(&env), "a further group", false).await;
    assert_finding(&env.broker(), "but needs 4", true).await;

    let env = with_account("max_consumers: 1");
    restarts_continue_at_the_limit(&env).await;
    assert_finding(&open(&env), "a further group", false).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn all_partitions_move_at_once_at_the_limit_of_consumers() {
    let env = Env::shared();
    configure(&env, "CREATE", json!({ "max_consumers": 8 })).await;
    let options = options(&env).partitions(NonZeroU16::new(8).unwrap());
    let all = Subscription::new("group", ["Happened"]);
    for _ in 0..3 {
        let broker = env.broker_with(options.clone());
        let subscribing = (0..8).map(|partition| broker.subscribe(all.of_partition(partition)));
        try_join_all(subscribing).await.unwrap();
        assert_eq!(stream(&env).await.cached_info().state.consumer_count, 8);
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn the_prefetch_follows_the_limits_of_server_and_account() {
    let limits = "jetstream { limits { max_ack_pending: 5, max_request_batch: 3 } }";
    let server = Env::with(Setup::default().setting(limits));
    for env in [server, with_account("max_ack_pending: 4")] {
        let broker = open(&env);
        publish(&broker, "1", 1..=20).await;
        let arrived = take_until(&mut subscribe(&broker).await, 20).await;
        assert_eq!(arrived, Vec::from_iter(1..=20));
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_stream_gets_a_size_if_the_account_or_an_option_requires_one() {
    for (limits, expected) in [
        ("max_file: 40MB", 10 << 20),
        ("max_file: 40MB, disk_max_stream_bytes: 2MB", 2 << 20),
    ] {
        let env = with_account(&format!("max_bytes_required: true, {limits}"));
        publish(&open(&env), "1", 1..=1).await;
        let config = stream(&env).await.cached_info().config.clone();
        assert_eq!(config.max_bytes, expected);
        assert_eq!(config.discard, DiscardPolicy::New);
    }
    let env = Env::shared();
    let broker = NatsBroker::new(&env.url, options(&env)).unwrap();
    assert!(broker.clone().max_bytes(0).is_err());
    let broker = broker.max_bytes(50_000).unwrap();
    assert!(broker.publish(&[event("Happened", "1", 1)]).await[0].is_ok());
    assert_eq!(stream(&env).await.cached_info().config.max_bytes, 50_000);
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn an_error_that_repeats_is_a_problem_of_the_subscription() {
    let env = with_denied("$JS.API.CONSUMER.MSG.NEXT.>");
    let broker = open(&env);
    eventually!({
        let mut deliveries = subscribe(&broker).await;
        let next = tokio::time::timeout(Duration::from_millis(100), deliveries.next()).await;
        assert!(next.is_err(), "{next:?}");
        let problem = deliveries.problem();
        problem.is_some_and(|it| it.contains("Permissions Violation"))
    });
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_user_who_may_not_request_messages_still_consumes() {
    let env = with_denied("$JS.API.STREAM.MSG.GET.>");
    let broker = env.broker_with(options(&env).confirm_within(Duration::from_secs(4)));
    publish(&broker, "1", 1..=2).await;
    take_until(&mut subscribe(&broker).await, 1).await;
    // The position of a consumer without an acknowledgement is verified.
    for _ in 0..2 {
        eventually!(broker.subscribe(subscription("group")).await.is_ok());
    }
    let mut deliveries = subscribe(&broker).await;
    assert_eq!(take_until(&mut deliveries, 2).await, [2]);
    assert_eq!(deliveries.problem(), None);
}

//! Limits of the server, and errors that repeat.

use outbox_runtime::broker::{RedisBroker, Subscriber};
use outbox_servers::Setup;
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::brokers::Redis;
use outbox_tests::brokers::suite::{BrokerEnv, event};

use crate::redis::support::{
    broker, end, next, publish, publish_range, reported, subscribed, take,
};

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_message_above_a_limit_of_the_server_fails_alone() {
    for setting in ["proto-max-bulk-len", "client-query-buffer-limit"] {
        let env = BrokerEnv::<Redis>::with(Setup::default().setting(&format!("{setting} 1mb")))
            .without_outages();
        let broker = broker(&env);
        let limit = broker.check().await.unwrap().max_message_bytes;
        assert_eq!(limit, Some(1 << 20));
        let mut messages = [event("Happened", "1", 1), event("Happened", "2", 1)];
        messages[0].payload = format!("\"{}\"", "x".repeat(1_100_000));
        let errors = publish(&broker, &messages).await;
        let error = errors[0].as_ref().unwrap();
        assert!(!error.is_transient(), "{error}");
        assert!(error.to_string().contains(setting), "{error}");
        assert!(errors[1].is_none(), "{errors:?}");

        let _: () = reported(&env.url, &["CONFIG", "SET", setting, "2mb"]).await;
        eventually!(publish(&broker, &messages[..1]).await[0].is_none());
    }
}

async fn set_permission(env: &BrokerEnv<Redis>, rule: &str) {
    let _: () = reported(&env.url, &["ACL", "SETUSER", "default", rule]).await;
}

async fn assert_problem(broker: &RedisBroker, text: &str) {
    let problem = subscribed(broker).await.problem().unwrap_or_default();
    assert!(problem.contains(text), "{problem}");
}

/// Subscribing succeeds each time.
#[tokio::test]
#[ignore = "needs Redis"]
async fn a_wait_that_fails_repeatedly_is_a_problem_until_it_succeeds() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    let broker = broker(&env);
    set_permission(&env, "-xread").await;
    for _ in 0..2 {
        let error = end(&mut subscribed(&broker).await).await;
        assert!(error.contains("NOPERM"), "{error}");
    }
    assert_problem(&broker, "xread").await;
    set_permission(&env, "+xread").await;
    let deliveries = subscribed(&broker).await;
    eventually!(deliveries.problem().is_none());
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn an_acknowledgement_that_fails_repeatedly_is_a_problem_until_it_succeeds() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    let broker = broker(&env);
    publish_range(&broker, 1..=1).await;
    set_permission(&env, "-xack").await;
    for _ in 0..2 {
        let mut deliveries = subscribed(&broker).await;
        next(&mut deliveries).await.ack().await.unwrap_err();
    }
    assert_problem(&broker, "xack").await;
    set_permission(&env, "+xack").await;
    let mut deliveries = subscribed(&broker).await;
    take(&mut deliveries, 1..=1).await;
    assert_eq!(deliveries.problem(), None);
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_user_without_info_and_config_can_publish_and_consume() {
    let env = BrokerEnv::<Redis>::private().without_outages();
    set_permission(&env, "-@dangerous").await;
    let broker = broker(&env);
    publish_range(&broker, 1..=1).await;
    take(&mut subscribed(&broker).await, 1..=1).await;
}

/// Otherwise a lane would wait for a timeout for each of its messages after a failover.
#[tokio::test]
#[ignore = "needs Redis"]
async fn only_one_acknowledgement_waits_for_a_paused_server() {
    let mut env = BrokerEnv::<Redis>::private();
    let broker = broker(&env);
    publish_range(&broker, 1..=2).await;
    let mut deliveries = subscribed(&broker).await;
    let held = [next(&mut deliveries).await, next(&mut deliveries).await];
    env.server().pause();
    let [first, second] = held;
    first.ack().await.unwrap_err();
    let error = second.ack().await.unwrap_err().to_string();
    assert!(error.contains("not sent"), "{error}");
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn an_idle_connection_that_the_server_closes_fails_no_message() {
    let env = BrokerEnv::<Redis>::private();
    let broker = RedisBroker::new(&env.url, env.options().confirm_within(PATIENCE / 4)).unwrap();
    publish_range(&broker, 1..=1).await;
    let closed: u32 = reported(&env.url, &["CLIENT", "KILL", "TYPE", "normal"]).await;
    assert!(closed > 0);
    // The runtime has one thread, so the client reads the end of its connection during this round trip.
    let _: String = reported(&env.url, &["PING"]).await;
    publish_range(&broker, 2..=2).await;
}

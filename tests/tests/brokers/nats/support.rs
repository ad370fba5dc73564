//! A topic with few partitions, and plain access to its stream.

use std::num::NonZeroU16;
use std::sync::Arc;

use async_nats::jetstream::{self, Context, stream};
use outbox_runtime::broker::{Broker, BrokerOptions, Deliveries, Subscription};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::brokers::Nats;
use outbox_tests::brokers::suite::BrokerEnv;
use serde_json::{Value, json};

pub use crate::sequences::{publish, take_until};

pub type Env = BrokerEnv<Nats>;

/// One partition, and no timeout that depends on the machine.
pub fn options(env: &Env) -> BrokerOptions {
    let options = env.options().partitions(NonZeroU16::MIN);
    options.confirm_within(PATIENCE / 4)
}

pub fn open(env: &Env) -> Arc<dyn Broker> {
    env.broker_with(options(env))
}

pub async fn jetstream(env: &Env) -> Context {
    let mut options = async_nats::ConnectOptions::new();
    let user = env
        .url
        .strip_prefix("nats://")
        .and_then(|it| it.split_once('@'));
    if let Some((user, password)) = user.and_then(|(user, _)| user.split_once(':')) {
        options = options.user_and_password(user.to_owned(), password.to_owned());
    }
    jetstream::new(options.connect(&env.url).await.unwrap())
}

pub fn stream_name(env: &Env) -> String {
    format!("{}_events", env.topics.namespace())
}

pub async fn stream(env: &Env) -> stream::Stream {
    let jetstream = jetstream(env).await;
    jetstream.get_stream(stream_name(env)).await.unwrap()
}

/// Creates or updates the stream, as an operator does.
pub async fn configure(env: &Env, action: &str, mut config: Value) {
    config["name"] = json!(stream_name(env));
    config["subjects"] = json!([format!("{}.events.>", env.topics.namespace())]);
    let subject = format!("STREAM.{action}.{}", stream_name(env));
    let answer: Value = jetstream(env)
        .await
        .request(subject, &config)
        .await
        .unwrap();
    assert_eq!(answer.get("error"), None);
}

pub fn subscription(group: &str) -> Subscription {
    Subscription::new(group, ["Happened"]).of_partition(0)
}

/// Subscribes as soon as the client is connected.
pub async fn subscribe(broker: &Arc<dyn Broker>) -> Box<dyn Deliveries> {
    eventually!(broker.check().await.is_ok());
    broker.subscribe(subscription("group")).await.unwrap()
}

/// The problems that a check finds, apart from the single replica, each with whether it is critical.
pub async fn findings(broker: &Arc<dyn Broker>) -> Vec<(String, bool)> {
    let findings = broker.check().await.unwrap().findings.into_iter();
    let findings = findings.filter(|it| !it.problem.contains("one replica"));
    findings.map(|it| (it.problem, it.is_critical)).collect()
}

/// The check must have one such finding, and no other.
pub async fn assert_finding(broker: &Arc<dyn Broker>, text: &str, is_critical: bool) {
    let found = findings(broker).await;
    assert_eq!(found.len(), 1, "{text}: {found:?}");
    assert!(found[0].0.contains(text), "{text}: {found:?}");
    assert_eq!(found[0].1, is_critical, "{found:?}");
}

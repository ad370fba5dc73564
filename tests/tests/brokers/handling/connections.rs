//! Connections that die without a FIN or a reset.

use std::sync::Arc;

use outbox_test_support::eventually;
use outbox_tests::brokers::suite::BrokerEnv;
use outbox_tests::brokers::{Proxy, TestBroker};

use super::{Panicked, assert_exact, declare_group, effects, publish, start, with_effects};

/// Publisher and consumer lose their connections twice: while idle, and with messages in flight.
pub async fn connections_that_die_silently_are_replaced<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::shared();
    let proxy = Proxy::start(&env.url).await;
    env.url.clone_from(&proxy.url);
    env.has_outages = true;
    let fixture = with_effects().await;
    let broker = env.broker();
    declare_group(&broker).await;
    let instance = start(&fixture, &broker, &Panicked::default());
    let handled = async |expected| {
        eventually!(effects(&fixture).await >= expected, "events are handled");
    };
    publish(Arc::clone(&broker), 1..=1).await;
    handled(20).await;
    proxy.silence();
    publish(Arc::clone(&broker), 2..=2).await;
    handled(40).await;
    let publishing = tokio::spawn(publish(broker, 3..=30));
    handled(100).await;
    proxy.silence();
    handled(600).await;
    publishing.await.unwrap();
    assert_exact(&fixture, 600).await;
    instance.abort();
}

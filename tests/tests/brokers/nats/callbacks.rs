//! Events that the client must raise for a subscription.

use std::time::Duration;

use futures_util::TryStreamExt;
use outbox_runtime::broker::Deliveries;
use outbox_test_support::{PATIENCE, eventually};
use tokio::time::timeout;

use super::limits::with_denied;
use super::support::{Env, open, publish, stream, subscribe, take_until};

async fn assert_ends_with(deliveries: &mut Box<dyn Deliveries>, text: &str) {
    let next = timeout(PATIENCE, deliveries.next()).await;
    let error = next.unwrap().unwrap_err().to_string();
    assert!(error.contains(text), "{error}");
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_lost_connection_is_reported_until_the_client_reconnects() {
    let mut env = Env::private();
    let broker = open(&env);
    let mut deliveries = subscribe(&broker).await;
    env.server().kill();
    assert_ends_with(&mut deliveries, "the connection to NATS was lost").await;
    let problem = || deliveries.problem().unwrap_or_default();
    eventually!(problem().contains("client error"));
    env.server().run().unwrap();
    eventually!(broker.check().await.is_ok());
    // Without the event, the errors would expire after 30 s.
    let cleared = async { eventually!(problem().is_empty()) };
    timeout(Duration::from_secs(20), cleared).await.unwrap();
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_deleted_consumer_ends_the_subscription() {
    let env = Env::shared();
    let broker = open(&env);
    publish(&broker, "1", 1..=1).await;
    let mut deliveries = subscribe(&broker).await;
    // The server notifies only a client that has requested messages.
    take_until(&mut deliveries, 1).await;
    let stream = stream(&env).await;
    let names: Vec<String> = stream.consumer_names().try_collect().await.unwrap();
    stream.delete_consumer(&names[0]).await.unwrap();
    assert_ends_with(&mut deliveries, "consumer deleted").await;
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs NATS"]
    async fn a_missing_heartbeat_ends_the_subscription() {
        let env = with_denied("$JS.API.CONSUMER.MSG.NEXT.>");
        let mut deliveries = subscribe(&open(&env)).await;
        assert_ends_with(&mut deliveries, "missed idle heartbeat").await;
    }
}

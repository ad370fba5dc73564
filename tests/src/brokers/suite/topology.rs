//! Streams, topics, exchanges and queues that are created, missing or deleted.

use std::time::Duration;

use outbox_runtime::broker::{Publisher, Subscriber, Subscription};
use outbox_test_support::eventually;

use super::delivering::{publish, sequence};
use super::outages::publish_all;
use super::{BrokerEnv, Member, event};
use crate::brokers::TestBroker;

/// Publishers and consumers create the topic again without a restart.
pub async fn a_deleted_topology_is_declared_again<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    publish(&broker, &[event("Happened", "1", 1)]).await;
    member.take().await;
    B::delete(&env.url, &env.topics, "events").await;
    // Where a group gets only new messages, a publish is rejected until the group has joined again.
    // The second broker has no state from before the deletion.
    let elsewhere = env.broker();
    let mut arrived = Vec::new();
    for n in 2..=11 {
        let message = event("Happened", &(n % 3).to_string(), n);
        let broker = [&broker, &elsewhere][usize::from(n % 2 == 0)];
        publish_all(broker, vec![message]).await;
    }
    eventually!(
        {
            while let Some(delivery) = member.next_within(Duration::from_millis(500)).await {
                let n = sequence(&delivery.message);
                if delivery.ack().await.is_ok() && !arrived.contains(&n) {
                    arrived.push(n);
                }
            }
            arrived.len() == 10
        },
        "all messages after the deletion are delivered"
    );
    for aggregate in 0..3 {
        let of: Vec<_> = arrived.iter().filter(|n| *n % 3 == aggregate).collect();
        assert!(of.is_sorted(), "{arrived:?}");
    }
}

/// Publishers and consumers report the missing topic until it is created.
pub async fn a_missing_topic_is_reported_if_declaring_is_off<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::shared();
    env.has_outages = true;
    let broker = env.broker_with(env.options().declare(false));
    let message = event("Happened", "1", 1);
    let results = broker.publish(std::slice::from_ref(&message)).await;
    let error = results[0].as_ref().unwrap_err();
    assert!(error.is_transient(), "{error}");
    let namespace = env.topics.namespace();
    assert!(error.to_string().contains(namespace), "{error}");
    let subscription = Subscription::new("group", ["Happened"]).of_partition(0);
    let Err(error) = broker.subscribe(subscription).await else {
        panic!("the subscription to a missing topic succeeded");
    };
    assert!(error.to_string().contains(namespace), "{error}");

    env.has_outages = false;
    let _maker = Member::join(&env.broker(), "group", &["Happened"]).await;
    publish(&env.broker(), &[event("Happened", "2", 1)]).await;
    eventually!(
        broker.publish(std::slice::from_ref(&message)).await[0].is_ok(),
        "the message is accepted"
    );
}

/// One event type has its own topic, and a group reads from both.
pub async fn types_can_have_topics_of_their_own<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::shared();
    env.topics = env.topics.clone().topic("Billed", "billing").unwrap();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened", "Billed"]).await;
    let mut other = Member::join(&broker, "other", &["Billed"]).await;
    let mut reader = B::read_topic(&env.url, &env.topics, "billing").await;
    let messages = [event("Happened", "1", 1), event("Billed", "2", 1)];
    publish(&broker, &messages).await;
    let mut types: Vec<_> = member
        .take_distinct(2)
        .await
        .into_iter()
        .map(|message| message.metadata.event_type)
        .collect();
    types.sort();
    assert_eq!(types, ["Billed", "Happened"]);
    assert_eq!(other.take().await, messages[1]);
    assert_eq!(reader.next().await.body, messages[1].payload.as_bytes());
}

//! Brokers that are down, killed or paused.

use std::sync::Arc;
use std::time::{Duration, Instant};

use outbox_runtime::Message;
use outbox_runtime::broker::{Broker, Publisher, Subscriber, Subscription};
use outbox_test_support::PATIENCE;

use super::delivering::last_sequences;
use super::{BrokerEnv, Member, event};
use crate::brokers::TestBroker;

/// The backlog is published and delivered when the broker starts.
pub async fn a_broker_that_is_down_at_the_start_is_waited_for<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::private();
    env.server().stop();
    let broker = env.broker();
    let (mut member, _) = Member::join_in_background(&broker, "group", &["Happened"]);
    let messages: Vec<_> = (1..=20).map(|n| event("Happened", "1", n)).collect();
    for result in broker.publish(&messages).await {
        assert!(result.unwrap_err().is_transient());
    }
    let subscription = Subscription::new("other", ["Happened"]).of_partition(0);
    if let Ok(mut deliveries) = broker.subscribe(subscription).await {
        // Some clients connect in the background. They must not deliver anything yet.
        let next = tokio::time::timeout(Duration::from_secs(1), deliveries.next()).await;
        assert!(
            !matches!(next, Ok(Ok(_))),
            "a message was delivered without a broker"
        );
    }
    env.server().run().unwrap();
    publish_all(&broker, messages).await;
    assert_eq!(last_sequences(&member.take_distinct(20).await)["1"], 20);
}

/// The broker is killed twice while four tasks publish and a consumer reads.
pub async fn nothing_is_lost_when_the_broker_is_killed_midway<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::private();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let mut publishing = Vec::new();
    for part in 0..4 {
        let broker = Arc::clone(&broker);
        publishing.push(tokio::spawn(async move {
            for round in 0..60 {
                let messages: Vec<_> = (0..10)
                    .map(|n| {
                        event(
                            "Happened",
                            &format!("{part}-{}", n % 5),
                            round * 2 + n / 5 + 1,
                        )
                    })
                    .collect();
                // A limit would include the start of the server. The waits of the consumer have one.
                publish_within(Duration::MAX, &broker, messages).await;
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
        }));
    }
    let mut messages = member.take_distinct(400).await;
    for _ in 0..2 {
        let server = env.server();
        server.kill();
        tokio::time::sleep(Duration::from_millis(300)).await;
        server.run().unwrap();
        let more = take_more(&mut member, &messages, 400).await;
        messages.extend(more);
    }
    let rest = 2400 - messages.len();
    let more = take_more(&mut member, &messages, rest).await;
    messages.extend(more);
    for task in publishing {
        let ended = tokio::time::timeout(PATIENCE, task).await;
        ended
            .expect("the broker confirms the last messages")
            .unwrap();
    }
    let last = last_sequences(&messages);
    assert_eq!(last.len(), 20);
    assert!(last.values().all(|&last| last == 120), "{last:?}");
}

/// The broker is paused while a message is published.
pub async fn a_call_to_a_paused_broker_times_out<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::private();
    let broker = env.broker_with(env.options().confirm_within(Duration::from_millis(1500)));
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    publish_all(&broker, vec![event("Happened", "1", 1)]).await;
    env.server().pause();
    let unconfirmed = [event("Happened", "2", 1)];
    let publishing = broker.publish(&unconfirmed);
    let results = tokio::time::timeout(Duration::from_secs(30), publishing).await;
    let results = results.expect("the call times out");
    let error = results[0].as_ref().unwrap_err();
    assert!(error.is_transient(), "{error}");
    env.server().resume();
    publish_all(&broker, vec![event("Happened", "1", 2)]).await;
    let mut arrived = member.take_distinct(2).await;
    // The broker may have accepted the unconfirmed message.
    if arrived
        .iter()
        .any(|message| message.metadata.aggregate.as_ref().unwrap().aggregate_id == "2")
    {
        arrived.extend(take_more(&mut member, &arrived, 1).await);
    }
    assert_eq!(last_sequences(&arrived)["1"], 2);
}

/// Publishes messages until all are accepted, like a relay.
///
/// # Panics
/// After a minute.
pub(super) async fn publish_all(broker: &Arc<dyn Broker>, messages: Vec<Message>) {
    publish_within(Duration::from_secs(60), broker, messages).await;
}

async fn publish_within(limit: Duration, broker: &Arc<dyn Broker>, mut messages: Vec<Message>) {
    let since = Instant::now();
    loop {
        let mut results = broker.publish(&messages).await.into_iter();
        messages.retain(|_| match results.next().expect("a result for each") {
            Ok(()) => false,
            Err(error) => {
                assert!(error.is_transient(), "{error}");
                assert!(since.elapsed() < limit, "{error}");
                true
            }
        });
        if messages.is_empty() {
            return;
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Receives this number of messages that are not in `known`.
async fn take_more(member: &mut Member, known: &[Message], count: usize) -> Vec<Message> {
    let mut seen: std::collections::HashSet<_> = known
        .iter()
        .map(|message| message.metadata.message_id)
        .collect();
    let mut more = Vec::new();
    while more.len() < count {
        let message = member.take().await;
        if seen.insert(message.metadata.message_id) {
            more.push(message);
        }
    }
    more
}

//! Results of publishing.

use std::time::Duration;

use outbox_runtime::broker::{ContentMode, Publisher};

use super::delivering::{last_sequences, publish, sequence};
use super::{BrokerEnv, Member, event};
use crate::brokers::TestBroker;

/// The broker may drop or keep the duplicate.
pub async fn a_duplicate_counts_as_published<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let messages = [event("Happened", "1", 1), event("Happened", "1", 2)];
    publish(&broker, &messages).await;
    publish(&broker, &messages).await;
    publish(&broker, &[event("Happened", "1", 3)]).await;
    let sequences = member.take_distinct(3).await;
    assert_eq!(last_sequences(&sequences)["1"], 3);
}

/// The failure is permanent. Later messages of the aggregate are withheld, all others are
/// published.
pub async fn a_message_that_is_too_large_stops_only_its_aggregate<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let (broker, bytes) = B::open_limited(&env.url, env.options());
    let mut member = Member::join(&env.broker(), "group", &["Happened"]).await;
    let mut large = event("Happened", "large", 2);
    large.payload = format!("\"{}\"", "x".repeat(bytes));
    let messages = [
        event("Happened", "large", 1),
        event("Happened", "other", 1),
        large,
        event("Happened", "large", 3),
        event("Happened", "other", 2),
    ];
    let results = broker.publish(&messages).await;
    assert_eq!(results.len(), 5);
    for fine in [0, 1, 4] {
        assert!(results[fine].is_ok(), "{fine}: {:?}", results[fine]);
    }
    let refused = results[2].as_ref().unwrap_err();
    assert!(!refused.is_transient(), "{refused}");
    assert!(!refused.to_string().contains("xxx"), "{refused}");
    let behind = results[3].as_ref().unwrap_err();
    assert!(behind.is_withheld(), "{behind}");
    let arrived = member.take_distinct(3).await;
    assert!(arrived.iter().all(|message| sequence(message) < 3));
    assert_eq!(last_sequences(&arrived)["other"], 2);
}

/// The failure is permanent.
pub async fn an_invalid_cloud_event_fails_permanently<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let structured = env.options().content_mode(ContentMode::Structured);
    let broker = env.broker_with(structured);
    let _member = Member::join(&broker, "group", &["Happened"]).await;
    let mut broken = event("Happened", "1", 1);
    broken.payload = "{ secret".to_owned();
    let results = broker.publish(&[broken, event("Happened", "2", 1)]).await;
    let refused = results[0].as_ref().unwrap_err();
    assert!(!refused.is_transient(), "{refused}");
    assert!(!refused.to_string().contains("secret"), "{refused}");
    assert!(results[1].is_ok(), "{:?}", results[1]);
}

/// A relay drops a call after its timeout.
pub async fn a_call_that_is_dropped_leaves_the_broker_usable<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let mut messages: Vec<_> = (1..=200).map(|n| event("Happened", "1", n)).collect();
    let mut timeout = Duration::from_micros(100);
    while !messages.is_empty() {
        if let Ok(results) = tokio::time::timeout(timeout, broker.publish(&messages)).await {
            let taken = results.iter().take_while(|result| result.is_ok()).count();
            messages.drain(..taken);
        }
        timeout *= 2;
    }
    assert_eq!(last_sequences(&member.take_distinct(200).await)["1"], 200);
}

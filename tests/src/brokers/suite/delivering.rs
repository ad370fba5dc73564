//! Deliveries to consumer groups.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::broker::{Broker, ContentMode};

use super::{BrokerEnv, Delivers, Member, event};
use crate::brokers::TestBroker;

/// With the exact metadata and payload, and the publish time.
pub async fn a_message_arrives_unchanged_in_both_modes<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    for mode in [ContentMode::Binary, ContentMode::Structured] {
        let broker = env.broker_with(env.options().content_mode(mode));
        let mut member = Member::join(&broker, "group", &["order.placed", "Other"]).await;
        let mut full = event("order.placed", "ö/17 . *>", i64::MAX);
        let metadata = &mut full.metadata;
        metadata.schema_version = 7;
        metadata.occurred_at += Duration::from_nanos(123_456);
        metadata.correlation_id = "Größe \"1\" %20".to_owned();
        metadata.causation_id = Some("cause".to_owned());
        metadata.producer = "a service {1}".to_owned();
        metadata.traceparent =
            Some("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01".to_owned());
        metadata.tracestate = Some("a=1,b=2".to_owned());
        metadata.headers = BTreeMap::from([("X-Tenant: é".to_owned(), "\"t\"\n".to_owned())]);
        full.payload = "{ \"b\": 1.0, \"a\":\"\\u00fc👩‍👩‍👧\" }".to_owned();
        let mut bare = event("Other", "", 1);
        bare.metadata.aggregate = None;
        bare.payload = "null".to_owned();
        for message in [full, bare] {
            publish(&broker, std::slice::from_ref(&message)).await;
            let delivery = member.next().await;
            assert_eq!(delivery.message, message, "{mode:?}");
            assert_eq!(delivery.decode_error, None);
            if let Some(at) = delivery.published_at {
                let age = time::OffsetDateTime::now_utc() - at;
                assert!(age.abs() < time::Duration::MINUTE, "{age}");
            }
            delivery.ack().await.unwrap();
        }
        member.leave().await;
    }
}

/// With many aggregates per call and several calls at the same time.
pub async fn each_aggregate_arrives_in_its_order<B: Delivers>() {
    let env = B::env().await;
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let publishing = (0..4).map(|part| {
        let broker = Arc::clone(&broker);
        tokio::spawn(async move {
            for round in 0..5 {
                let messages: Vec<_> = (0..50)
                    .map(|n| {
                        event(
                            "Happened",
                            &format!("{part}-{}", n % 5),
                            round * 10 + n / 5 + 1,
                        )
                    })
                    .collect();
                publish(&broker, &messages).await;
            }
        })
    });
    for task in publishing.collect::<Vec<_>>() {
        task.await.unwrap();
    }
    let messages = member.take_distinct(1000).await;
    let of = last_sequences(&messages);
    assert_eq!(of.len(), 20);
    assert!(of.values().all(|&last| last == 50), "{of:?}");
}

/// Each group gets only the event types that it has subscribed to.
pub async fn each_group_gets_its_event_types<B: Delivers>() {
    let env = B::env().await;
    let broker = env.broker();
    // One name contains the other on purpose.
    let mut both = Member::join(&broker, "shop", &["A", "A.b"]).await;
    let mut one = Member::join(&broker, "shop.2", &["A"]).await;
    let messages = [event("A", "1", 1), event("A.b", "1", 2), event("A", "1", 3)];
    publish(&broker, &messages).await;
    assert_eq!(both.take_distinct(3).await, messages);
    let two = one.take_distinct(2).await;
    assert_eq!(two, [messages[0].clone(), messages[2].clone()]);
    let more = one.next_within(Duration::from_millis(500)).await;
    assert!(more.is_none(), "{more:?}");
    if B::KEEPS_FOR_NEW_GROUPS {
        let mut late = Member::join(&broker, "late", &["A.b"]).await;
        assert_eq!(late.take().await, messages[1]);
    }
}

/// A consumer crashes after it has acknowledged some of its messages.
pub async fn unacknowledged_messages_are_redelivered_in_order<B: Delivers>() {
    let env = B::env().await;
    let broker = env.broker();
    let mut first = Member::join(&broker, "group", &["Happened"]).await;
    let messages: Vec<_> = (1..=10).map(|n| event("Happened", "1", n)).collect();
    publish(&broker, &messages).await;
    let mut held = Vec::new();
    for (n, message) in messages.iter().take(8).enumerate() {
        let delivery = first.next().await;
        assert_eq!(delivery.message, *message);
        // Acknowledges one message out of order.
        if n < 3 || n == 5 {
            delivery.ack().await.unwrap();
        } else {
            held.push(delivery);
        }
    }
    first.leave().await;
    drop(held);
    let mut second = Member::join(&broker, "group", &["Happened"]).await;
    let mut again = Vec::new();
    while again.len() < 7 {
        let sequence = sequence(&second.take().await);
        // A broker that stores only an offset redelivers messages that were acknowledged out of
        // order.
        if sequence > 3 && !again.contains(&sequence) {
            again.push(sequence);
        }
        if again.len() == 6 && !again.contains(&6) {
            break;
        }
    }
    again.retain(|&sequence| sequence != 6);
    assert_eq!(again, [4, 5, 7, 8, 9, 10]);
    // Acknowledged messages are not redelivered.
    second.leave().await;
    let mut third = Member::join(&broker, "group", &["Happened"]).await;
    publish(&broker, &[event("Happened", "1", 11)]).await;
    assert_eq!(sequence(&third.take().await), 11);
}

/// A dropped delivery is redelivered.
pub async fn a_dropped_delivery_is_redelivered_before_later_messages<B: Delivers>() {
    let env = B::env().await;
    let broker = env.broker();
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let messages: Vec<_> = (1..=6).map(|n| event("Happened", "1", n)).collect();
    publish(&broker, &messages).await;
    let mut given_back = BTreeSet::new();
    let mut done = Vec::new();
    while done.len() < 6 {
        let delivery = member.next().await;
        let n = sequence(&delivery.message);
        let is_next = done.last().map_or(1, |last| last + 1);
        if n > is_next {
            // It was in flight when an earlier message was dropped. A consumer would let it wait.
            drop(delivery);
            continue;
        }
        if [2, 5].contains(&n) && given_back.insert(n) {
            drop(delivery);
            continue;
        }
        if delivery.ack().await.is_ok() && n == is_next {
            done.push(n);
        }
    }
    assert_eq!(done, [1, 2, 3, 4, 5, 6]);
    assert_eq!(given_back.len(), 2);
}

/// A second consumer joins, and later the first one leaves.
pub async fn members_of_a_group_share_its_messages_and_take_over<B: Delivers>() {
    let env = B::env().await;
    let broker = env.broker();
    let mut first = Member::join_without_retry(&broker, "group", &["Happened"]).await;
    let batch = |from: i64| -> Vec<Message> {
        (0..200)
            .map(|n| event("Happened", &format!("{}", n % 20), from + n / 20))
            .collect()
    };
    publish(&broker, &batch(1)).await;
    // Some messages are acknowledged and some are in flight when the second consumer joins.
    let mut distinct = BTreeSet::new();
    let mut order = BTreeMap::new();
    let mut in_work = Vec::new();
    for n in 0..60 {
        let delivery = first.next().await;
        if distinct.insert(delivery.message.metadata.message_id) {
            next_in_order(&mut order, &delivery.message);
        }
        match n < 40 {
            true => drop(delivery.ack().await),
            false => in_work.push(delivery),
        }
    }
    let (mut second, _) = Member::join_in_background(&env.broker(), "group", &["Happened"]);
    publish(&broker, &batch(11)).await;
    let mut alone = Some(first);
    let mut taken = 0;
    while distinct.len() < 400 {
        // Acknowledged after the `select!`, which drops the future that lost.
        let delivery = match &mut alone {
            Some(first) => tokio::select! {
                delivery = first.next() => delivery,
                delivery = second.next() => delivery,
            },
            None => second.next().await,
        };
        let message = delivery.message.clone();
        drop(delivery.ack().await);
        if distinct.insert(message.metadata.message_id) {
            next_in_order(&mut order, &message);
        }
        taken += 1;
        if taken == 50 {
            for delivery in in_work.drain(..) {
                // The second consumer may already have received them.
                drop(delivery.ack().await);
            }
        } else if taken == 100
            && let Some(first) = alone.take()
        {
            first.leave().await;
        }
    }
    assert!(order.values().all(|&last| last == 20), "{order:?}");
}

/// The broker delivers at most `prefetch` unacknowledged messages.
pub async fn a_slow_member_holds_no_more_than_its_prefetch<B: Delivers>() {
    let env = B::env().await;
    let broker = env.with_prefetch(5);
    let mut member = Member::join(&broker, "group", &["Happened"]).await;
    let messages: Vec<_> = (1..=40).map(|n| event("Happened", "1", n)).collect();
    publish(&broker, &messages).await;
    let mut held = vec![member.next().await];
    while let Some(delivery) = member.next_within(Duration::from_secs(2)).await {
        held.push(delivery);
    }
    assert!((1..=5).contains(&held.len()), "{}", held.len());
    for delivery in held.drain(..) {
        delivery.ack().await.unwrap();
    }
    let mut last = 0;
    while last < 40 {
        last = sequence(&member.take().await);
    }
}

/// Publishes messages. Retries those that were withheld, like a relay.
pub(super) async fn publish(broker: &Arc<dyn Broker>, messages: &[Message]) {
    let mut left = messages.to_vec();
    while !left.is_empty() {
        let mut results = broker.publish(&left).await.into_iter();
        left.retain(|_| match results.next().unwrap() {
            Ok(()) => false,
            Err(error) => {
                assert!(error.is_withheld(), "{error}");
                true
            }
        });
    }
}

pub(super) fn sequence(message: &Message) -> i64 {
    message.metadata.aggregate.as_ref().unwrap().sequence
}

/// Returns the last sequence of each aggregate. Panics if a sequence is missing or out of order.
pub fn last_sequences(messages: &[Message]) -> BTreeMap<String, i64> {
    let mut last = BTreeMap::new();
    for message in messages {
        next_in_order(&mut last, message);
    }
    last
}

fn next_in_order(last: &mut BTreeMap<String, i64>, message: &Message) {
    let id = &message.metadata.aggregate.as_ref().unwrap().aggregate_id;
    let last = last.entry(id.clone()).or_insert(0);
    assert_eq!(sequence(message), *last + 1, "of {id}");
    *last += 1;
}

//! Services whose events have several topics.

use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::broker::{Broker, Publisher};
use outbox_runtime::health::HealthHandle;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use sqlx::Sqlite;

use super::{Happened, Panicked, Refused, assert_exact, effects, start_with_health, with_effects};

#[domain_event(version = 1)]
pub struct Billed {
    pub sequence: i64,
}

#[idempotent_handler(consumer = "both", key = "happened:{aggregate_id}:{event.sequence}")]
async fn happened(
    event: Envelope<Happened>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), Refused> {
    add_effect("events", event.sequence, uow).await
}

#[idempotent_handler(consumer = "both", key = "billed:{aggregate_id}:{event.sequence}")]
async fn billed(event: Envelope<Billed>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Refused> {
    add_effect("billing", event.sequence, uow).await
}

async fn add_effect(
    topic: &str,
    sequence: i64,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), Refused> {
    sqlx::query("INSERT INTO effect (aggregate, sequence) VALUES (?, ?)")
        .bind(topic)
        .bind(sequence)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// One of two topics is deleted while publisher and consumer run, is missing when the next consumer
/// starts, and is there again later. The service must not declare it.
pub async fn a_missing_topic_blocks_only_its_own_events<B: TestBroker>() {
    let mut env = BrokerEnv::<B>::shared();
    env.has_outages = true;
    env.topics = env.topics.clone().topic("Billed", "billing").unwrap();
    let make = async || {
        let member = Member::join(&env.broker(), "test", &["Happened", "Billed"]).await;
        member.leave().await;
    };
    let fixture = with_effects().await;
    let handled = async |expected| {
        eventually!(effects(&fixture).await == expected, "events are handled");
    };
    make().await;
    let broker = env.broker_with(env.options().declare(false));
    let start = || start_with_health(&fixture, &broker, &Panicked::default(), "both");
    let (health, instance) = start();
    // The first call also connects, which can take longer than the confirm timeout.
    let first = [event("Happened", "1", 1), event("Billed", "2", 1)];
    eventually!(broker.publish(&first).await.iter().all(Result::is_ok));
    handled(2).await;

    B::delete(&env.url, &env.topics, "billing").await;
    let waiting = event("Billed", "2", 2);
    for sequence in 2..=10 {
        let both = [waiting.clone(), event("Happened", "1", sequence)];
        let results = broker.publish(&both).await;
        let error = results[0].as_ref().unwrap_err();
        assert!(error.is_transient(), "{error}");
        assert!(error.to_string().contains("billing"), "{error}");
        assert!(results[1].is_ok(), "{:?}", results[1]);
    }
    handled(11).await;
    wait_for(&health, |text| text.contains("billing")).await;
    // The other topic is still read after the deletion was noticed.
    publish_one(&broker, event("Happened", "1", 11)).await;
    handled(12).await;
    wait_for(&health, |text| text.contains("billing")).await;
    instance.abort();

    let (health, instance) = start();
    publish_one(&broker, event("Happened", "1", 12)).await;
    handled(13).await;
    wait_for(&health, |text| text.contains("billing")).await;

    make().await;
    eventually!(
        broker.publish(std::slice::from_ref(&waiting)).await[0].is_ok(),
        "the topic takes the event"
    );
    handled(14).await;
    wait_for(&health, |text| text == "healthy").await;
    assert_exact(&fixture, 14).await;
    instance.abort();
}

async fn publish_one(broker: &Arc<dyn Broker>, message: Message) {
    let results = broker.publish(&[message]).await;
    assert!(results[0].is_ok(), "{:?}", results[0]);
}

async fn wait_for(health: &HealthHandle, is_so: impl Fn(&str) -> bool) {
    let wanted = health.wait_for(|health| is_so(&health.to_string()));
    let wanted = tokio::time::timeout(Duration::from_secs(90), wanted).await;
    assert!(wanted.is_ok(), "{}", health.get());
}

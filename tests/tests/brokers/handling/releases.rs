//! Two releases of a service, side by side.

use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::broker::Broker;
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::Fixture;
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::BrokerEnv;
use sqlx::Sqlite;
use tokio::task::JoinHandle;

use super::{
    Happened, Refused, assert_exact, declare_group, effects, publish_of_each, with_effects,
};

#[domain_event(version = 1)]
pub struct Refunded {
    pub sequence: i64,
}

#[idempotent_handler(consumer = "ledger", key = "{message_id}")]
async fn book(event: Envelope<Happened>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Refused> {
    add_effect("ledger", &event.metadata, uow).await
}

#[idempotent_handler(consumer = "ledger", key = "{message_id}")]
async fn refund(
    event: Envelope<Refunded>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), Refused> {
    add_effect("ledger", &event.metadata, uow).await
}

#[idempotent_handler(consumer = "ledger-audit", key = "{message_id}")]
async fn audit(event: Envelope<Happened>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<(), Refused> {
    // The first event is older than this consumer. It gets the event only if the broker delivers it again.
    if event.sequence == 1 {
        return Ok(());
    }
    add_effect("ledger-audit", &event.metadata, uow).await
}

async fn add_effect(
    consumer: &str,
    metadata: &Metadata,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), Refused> {
    let aggregate = metadata.aggregate.as_ref().unwrap();
    sqlx::query("INSERT INTO effect (aggregate, sequence) VALUES (?, ?)")
        .bind(format!("{consumer} {}", aggregate.aggregate_id))
        .bind(aggregate.sequence)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

/// Starts a program with these handlers, and waits until `programs` of them know all handlers.
async fn start(
    fixture: &Fixture<Sqlite>,
    broker: &Arc<dyn Broker>,
    handlers: &'static [&'static str],
    programs: i64,
) -> JoinHandle<()> {
    let options = ConsumerOptions::new()
        .lease(Duration::from_millis(1500))
        .timers(Timers::STOPPED)
        .poll_interval(Duration::from_millis(50));
    let consumer = Consumer::new(fixture.outbox.clone(), Arc::clone(broker))
        .with_options(options)
        .as_release("test", move |path| {
            handlers.iter().any(|handler| path.ends_with(handler))
        });
    let running = tokio::spawn(async move {
        consumer.run_until(std::future::pending()).await.unwrap();
    });
    let ready = "SELECT count(*) FROM outbox_lease \
                 WHERE consumer_list = (SELECT consumer_list FROM inbox_group)";
    eventually!(
        fixture.number(ready).await == programs,
        "the programs know all handlers"
    );
    running
}

/// The old release receives events for a consumer and of a type that only the new one handles.
pub async fn a_new_consumer_and_a_new_event_type_miss_nothing<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let fixture = with_effects().await;
    let broker = env.broker();
    declare_group(&broker).await;
    let old = start(&fixture, &env.broker(), &["releases::book"], 1).await;
    publish_of_each(&broker, "Happened", 1).await;
    eventually!(
        effects(&fixture).await == 20,
        "the old release handles events"
    );
    let all = &["releases::book", "releases::refund", "releases::audit"];
    let new = start(&fixture, &env.broker(), all, 2).await;
    for sequence in 2..=11 {
        let event_type = match sequence % 2 {
            0 => "Happened",
            _ => "Refunded",
        };
        publish_of_each(&broker, event_type, sequence).await;
    }
    // The ledger has 11 events of each aggregate, the audit 5.
    eventually!(effects(&fixture).await >= 320, "all effects are there");
    assert_exact(&fixture, 320).await;
    old.abort();
    new.abort();
}

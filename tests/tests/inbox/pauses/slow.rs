//! Pauses between kills of two processes.

use std::env;
use std::process::Stdio;
use std::time::Duration;

use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::{Message, MessageId};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message, on_each_database};
use sqlx::Pool;
use tokio::process::{Child, Command};
use uuid::Uuid;

use super::{pause, resume};
use crate::support::{Noted, noted, options};

on_each_database!(each_message_has_one_effect_in_order_across_pauses_and_kills);

/// The database of the child process, and the number of messages of each aggregate that its broker has.
const DATABASE: &str = "OUTBOX_PAUSES_DATABASE";
const PUBLISHED: &str = "OUTBOX_PAUSES_PUBLISHED";
const COUNTER: &str = "pauses.counter";
const AGGREGATES: i64 = 4;
const PER_ROUND: i64 = 25;

#[domain_event(version = 1)]
struct Ticked {
    number: i64,
}

#[idempotent_handler(consumer = "pauses.counter", key = "{message_id}")]
async fn count<DB: Backend>(event: Envelope<Ticked>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    tokio::time::sleep(Duration::from_millis(5)).await;
    uow.raise(Noted {
        number: event.number,
    })
}

fn tick(number: i64) -> Message {
    let aggregate = (number % AGGREGATES).to_string();
    let mut message = message(&Ticked { number }, &aggregate, number / AGGREGATES + 1);
    let id = Uuid::from_u128(number.unsigned_abs().into());
    message.metadata.message_id = MessageId::from_uuid(id);
    message
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    let url = env::var(DATABASE).unwrap();
    #[cfg(feature = "mysql")]
    if url.starts_with("mysql") {
        let pool = sqlx::MySqlPool::connect(&url).await.unwrap();
        return serve(pool).await;
    }
    match url.starts_with("postgres") {
        true => serve(Pool::<sqlx::Postgres>::connect(&url).await.unwrap()).await,
        false => serve(Pool::<sqlx::Sqlite>::connect(&url).await.unwrap()).await,
    }
}

/// Receives the aggregates of one instance from their first message on, until it is killed.
async fn serve<DB: TestDatabase>(pool: Pool<DB>) {
    let published = env::var(PUBLISHED).unwrap();
    let (instance, messages) = published.split_once(' ').unwrap();
    let (instance, messages): (i64, i64) = (instance.parse().unwrap(), messages.parse().unwrap());
    let subscriber = MockSubscriber::new();
    for number in (0..messages * AGGREGATES).filter(|number| number % 2 == instance) {
        drop(subscriber.deliver(&tick(number)));
    }
    let consumer = Consumer::new(Outbox::new("test", pool), subscriber)
        .with_options(options().lease(Duration::from_secs(6)).batch_all(4))
        .select_consumers(|name| name == COUNTER);
    consumer.run_until(std::future::pending()).await.unwrap();
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>, messages: i64) -> [Child; 2] {
    let instances = [0, 1].map(|instance| {
        let mut command = Command::new(env::current_exe().unwrap());
        command.args(["--ignored", "--exact", "pauses::slow::child_process"]);
        command.env(DATABASE, &fixture.url);
        command.env(PUBLISHED, format!("{instance} {messages}"));
        command.stdout(Stdio::null()).kill_on_drop(true);
        command.spawn().unwrap()
    });
    fixture
        .wait_for("SELECT count(*) FROM outbox_lease", 2)
        .await;
    instances
}

async fn kill<DB: TestDatabase>(fixture: &Fixture<DB>, instances: [Child; 2]) {
    for mut instance in instances {
        instance.kill().await.unwrap();
    }
    fixture.end_leases().await;
}

async fn each_message_has_one_effect_in_order_across_pauses_and_kills<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let received = "SELECT (SELECT count(*) FROM inbox_message) + (SELECT count(*) FROM outbox_parked_message)";
    let mut published = 0;
    for _ in 0..2 {
        published += PER_ROUND;
        let before = fixture.events().await;
        let instances = start(&fixture, published).await;
        eventually!(fixture.events().await > before);
        assert_eq!(pause(&fixture, COUNTER).await.instances, 2);
        let effects = fixture.events().await;
        kill(&fixture, instances).await;

        published += PER_ROUND;
        let instances = start(&fixture, published).await;
        fixture.wait_for(received, published * AGGREGATES).await;
        assert_eq!(fixture.events().await, effects);
        resume(&fixture, COUNTER).await;
        eventually!(fixture.events().await > effects);
        kill(&fixture, instances).await;
    }
    let _instances = start(&fixture, published).await;
    eventually!(fixture.events().await >= published * AGGREGATES);
    fixture.wait_for(received, published * AGGREGATES).await;
    let mut effects = noted(&fixture).await;
    // The sort is stable, so it keeps the order of each aggregate.
    effects.sort_by_key(|number| number % AGGREGATES);
    let of = |aggregate| (0..published).map(move |n| n * AGGREGATES + aggregate);
    assert_eq!(effects, Vec::from_iter((0..AGGREGATES).flat_map(of)));
}

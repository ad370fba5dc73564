//! `relay` and `--broker` on real brokers.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

#[allow(dead_code, reason = "the other test program uses the rest")]
#[path = "../cli/command.rs"]
mod command;
mod log_tailing;

use std::process::Stdio;
use std::time::Duration;

use outbox_runtime::broker::{BrokerOptions, Subscription};
use outbox_servers::Kind;
use outbox_test_support::{eventually, postgres_url};
use outbox_tests::brokers::TestBroker;
use outbox_tests::brokers::suite::{BrokerEnv, Member, event};
use outbox_tests::{Fixture, TestDatabase, postgres_with_schema};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::process::{Child, Command};

use crate::command::{command, outbox, with_parameter};

const INSERT: &str = include_str!("../../../book/listings/sql/foreign_writer.sql");
const SQLITE_TRIGGER: &str = include_str!("../../../book/listings/sql/relay/sqlite.sql");
const POSTGRES_TRIGGER: &str = include_str!("../../../book/listings/sql/relay/postgres.sql");

macro_rules! on_broker {
    ($name:ident, $broker:ident, $scheme:literal) => {
        mod $name {
            use outbox_tests::brokers::$broker;

            use super::*;

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker and PostgreSQL"]
            async fn the_relay_publishes_rows_of_other_writers_on_postgres() {
                relay::<$broker, _>(postgres_with_schema(&postgres_url()).await).await;
            }

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs a broker"]
            async fn status_and_check_read_the_broker_and_change_nothing() {
                inspect::<$broker>().await;
            }

            #[tokio::test]
            async fn an_unreachable_broker_is_reported_without_the_password() {
                unreachable_broker($scheme).await;
            }

            mod slow {
                use super::*;

                #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
                #[ignore = "needs a broker"]
                async fn the_relay_publishes_rows_of_other_writers_on_sqlite() {
                    relay::<$broker, _>(outbox_tests::sqlite().await).await;
                }
            }
        }
    };
}

on_broker!(nats, Nats, "nats");
on_broker!(kafka, Kafka, "kafka");
on_broker!(rabbitmq, RabbitMq, "amqp");
on_broker!(redis, Redis, "redis");

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_missing_stream_and_a_short_retention_are_found_on_nats() {
    use outbox_runtime::broker::{NatsBroker, Publisher};
    let env = BrokerEnv::<outbox_tests::brokers::Nats>::shared();
    let (_fixture, database) = tracking().await;
    let check = format!("check {}", args(&env));
    outbox(&database, &check)
        .await
        .check(1, &["_events does not exist"]);
    let broker = NatsBroker::new(&env.url, options(&env))
        .unwrap()
        .keep(Duration::from_secs(600));
    broker
        .publish(&[event("ParcelMoved", "a", 1)])
        .await
        .remove(0)
        .unwrap();
    outbox(&database, &check).await.check(1, &["max_age: 600s"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS and PostgreSQL"]
async fn the_command_uses_the_routing_of_the_app_on_nats() {
    let env = BrokerEnv::<outbox_tests::brokers::Nats>::shared();
    let fixture = outbox_tests::postgres().await;
    let topics = env.topics.clone().topic("LampSwitched", "lamps").unwrap();
    let broker = env.broker_with(options(&env).topics(topics));
    let app = outbox_runtime::App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .publisher(std::sync::Arc::clone(&broker));
    let app = app.without_relay().without_consumers().start().await;
    app.unwrap().shutdown().await.unwrap();
    let stored = fixture.outbox.operations().stored_routing().await.unwrap();
    assert_eq!(stored.unwrap().topics["LampSwitched"], "lamps");

    let relay = format!("relay --broker {}", env.url);
    for flag in [
        "--namespace other",
        "--partitions 5",
        "--topic LampSwitched=events",
    ] {
        let refused = outbox(&fixture.url, &format!("{relay} {flag}")).await;
        refused.check(2, &["topic LampSwitched=lamps", "--change-routing"]);
    }
    let mut member = Member::join(&broker, "tracking", &["LampSwitched"]).await;
    fixture.run_sql(&insert_without_schema()).await;
    let running = command(&fixture.url, &relay).spawn().unwrap();
    assert_eq!(member.take().await.payload, r#"{"on":true}"#);
    terminate(running).await;
    let check = outbox(&fixture.url, &format!("check --broker {}", env.url)).await;
    let stream = format!("{}_lamps has one replica", env.topics.namespace());
    check.check(1, &[&stream]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn without_an_app_the_last_routing_of_the_command_counts_on_nats() {
    let env = BrokerEnv::<outbox_tests::brokers::Nats>::shared();
    let fixture = outbox_tests::sqlite().await;
    let partitions = async || {
        let stored = fixture.outbox.operations().stored_routing().await.unwrap();
        stored.map(|routing| routing.partitions.unwrap().get())
    };
    let first = command(&fixture.url, &format!("relay {}", args(&env))).spawn();
    eventually!(partitions().await == Some(4));
    drop(first);
    let relay = format!("relay --broker {} --partitions 5", env.url);
    let refused = outbox(&fixture.url, &relay).await;
    refused.check(2, &["4 partitions", "5 partitions"]);
    let _changed = command(&fixture.url, &format!("{relay} --change-routing")).spawn();
    eventually!(partitions().await == Some(5));
    let stored = fixture
        .outbox
        .operations()
        .stored_routing()
        .await
        .unwrap()
        .unwrap();
    assert_eq!(stored.namespace, env.topics.namespace());
}

fn insert_without_schema() -> String {
    INSERT.replace("messaging.", "")
}

fn args<B>(env: &BrokerEnv<B>) -> String {
    format!(
        "--broker {} --namespace {} --partitions 4",
        env.url,
        env.topics.namespace()
    )
}

/// Waits longer for a starved server.
fn options<B: TestBroker>(env: &BrokerEnv<B>) -> BrokerOptions {
    env.options().confirm_within(Duration::from_secs(30))
}

async fn terminate(mut relay: Child) {
    let kill = format!("kill -TERM {}", relay.id().unwrap());
    Command::new("sh")
        .args(["-c", &kill])
        .status()
        .await
        .unwrap();
    assert_eq!(relay.wait().await.unwrap().code(), Some(0));
}

async fn relay<B: TestBroker, DB: TestDatabase>(fixture: Fixture<DB>) {
    let env = BrokerEnv::<B>::shared();
    let broker = env.broker_with(options(&env));
    let mut member = Member::join(&broker, "tracking", &["LampSwitched", "ParcelMoved"]).await;
    let names = fixture.outbox.names();
    let (trigger, insert, url) = match DB::NAME {
        "SQLite" => (SQLITE_TRIGGER, insert_without_schema(), fixture.url.clone()),
        _ => (
            POSTGRES_TRIGGER,
            INSERT.to_owned(),
            with_parameter(&fixture.url, "outbox_schema=messaging"),
        ),
    };
    fixture.run_sql(trigger).await;
    fixture.run_sql(&insert).await;
    let relay = command(&url, &format!("relay {}", args(&env)))
        .spawn()
        .unwrap();
    let first = member.take().await;
    assert_eq!(first.metadata.event_type, "LampSwitched");
    assert_eq!(first.payload, r#"{"on":true}"#);

    fixture
        .run_sql("INSERT INTO parcels VALUES ('a', 'new'), ('b', 'new')")
        .await;
    for step in 0..10 {
        fixture
            .run_sql(&format!("UPDATE parcels SET status = '{step}'"))
            .await;
    }
    // The broker may deliver duplicates.
    let mut messages = vec![first];
    while messages.len() < 21 {
        let message = member.take().await;
        if !messages.contains(&message) {
            messages.push(message);
        }
    }
    let expected: Vec<_> = (0..10)
        .map(|step| json!({ "status": step.to_string() }))
        .collect();
    for parcel in ["a", "b"] {
        let own = messages
            .iter()
            .filter(|message| message.metadata.correlation_id == parcel);
        let payloads: Vec<Value> = own
            .map(|message| message.payload.parse().unwrap())
            .collect();
        assert_eq!(payloads, expected);
    }

    // The broker never sees this row, so the cause does not name it.
    let invalid = "INSERT INTO outbox_message (event_type, payload) VALUES ('', '{}')";
    fixture.run_sql(&names.render(invalid)).await;
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    fixture.wait_for(&names.render(dead), 1).await;
    assert_eq!(
        fixture
            .texts(&names.render("SELECT last_cause FROM outbox_parked"))
            .await,
        ["the event type is empty; set it in the row of the outbox"]
    );
    terminate(relay).await;
    assert_eq!(
        fixture
            .number(&names.render("SELECT count(owner) FROM outbox_shard"))
            .await,
        0
    );
}

/// A database with a consumer of `ParcelMoved`, and its `NAME=URL`.
async fn tracking() -> (Fixture<sqlx::Sqlite>, String) {
    let fixture = outbox_tests::sqlite().await;
    let consumer =
        "INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version)
         VALUES ('track', 'ParcelMoved', 1, 1);
         INSERT INTO inbox_group (only_row, consumer_group) VALUES (1, 'tracking')";
    fixture.run_sql(consumer).await;
    let database = format!("tracking={}", fixture.url);
    (fixture, database)
}

async fn inspect<B: TestBroker>() {
    let env = BrokerEnv::<B>::shared();
    let broker = env.broker_with(options(&env));
    let (_fixture, database) = tracking().await;
    let unread = async |group| {
        broker
            .unread(&Subscription::new(group, ["ParcelMoved"]))
            .await
            .unwrap()
    };
    let before = broker.check().await.unwrap();
    assert_eq!(unread("tracking").await, None);
    assert_eq!(broker.check().await.unwrap(), before);

    let status = format!("status --json {}", args(&env));
    let shows = async |count: u64| {
        outbox(&database, &status).await.json()["databases"][0]["unread"] == count
    };
    let publish = async |count| {
        let events: Vec<_> = (0..count)
            .map(|id| event("ParcelMoved", &format!("p{id}"), 1))
            .collect();
        broker
            .publish(&events)
            .await
            .into_iter()
            .for_each(Result::unwrap);
    };
    let mut member = Member::join(&broker, "tracking", &["ParcelMoved"]).await;
    // Some partitions stay without an acknowledgement.
    publish(2).await;
    member.take_distinct(2).await;
    eventually!(shows(0).await);
    publish(17).await;
    let unacknowledged = member.next().await;
    member.leave().await;
    drop(unacknowledged);
    eventually!(shows(17).await);
    outbox(&database, &format!("{status} --max-unread 16"))
        .await
        .check(1, &["consumer_behind"]);
    assert_eq!(unread("unknown").await, None);

    let found = broker.check().await.unwrap();
    let (limit, problem) = match B::KIND {
        Kind::Nats => (Some(1 << 20), "one replica"),
        Kind::Kafka => (Some(1_000_000), "one replica"),
        Kind::Redis => (Some(16 << 20), ""),
        _ => (None, ""),
    };
    assert_eq!(found.max_message_bytes, limit);
    let check = format!("check {}", args(&env));
    eventually!({
        let output = outbox(&database, &check).await;
        output.code < 2
            && output.stdout.contains(problem)
            && found
                .findings
                .iter()
                .all(|finding| output.stdout.contains(&finding.remedy))
    });
    assert_eq!(unread("tracking").await, Some(17));
}

async fn unreachable_broker(scheme: &str) {
    let (_fixture, database) = tracking().await;
    let [status, check, relay] = ["status", "check", "relay"]
        .map(|name| format!("{name} --broker {scheme}://ada:hunter2@127.0.0.1:1"));
    let mut relay = command(&database, &relay)
        .stderr(Stdio::piped())
        .spawn()
        .unwrap();
    let (status, check) = tokio::join!(outbox(&database, &status), outbox(&database, &check));
    for output in [status, check] {
        output.check(2, &["check the URL of `--broker`"]);
        assert!(!format!("{output:?}").contains("hunter2"));
    }
    // The relay warns, and waits for the broker.
    let mut log = BufReader::new(relay.stderr.take().unwrap()).lines();
    let mut missing = vec!["the relay starts", "can't connect to"];
    while !missing.is_empty() {
        let line = tokio::time::timeout(Duration::from_secs(120), log.next_line()).await;
        let line = line.unwrap_or_else(|_| panic!("the log lacks {missing:?}"));
        let line = line.unwrap().unwrap();
        assert!(!line.contains("hunter2"));
        missing.retain(|part| !line.contains(part));
    }
    terminate(relay).await;
}

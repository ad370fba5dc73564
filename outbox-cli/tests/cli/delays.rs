//! The delay of each consumer.

use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::{BrokerError, Deliveries, Subscriber, Subscription};
use outbox_runtime::inspect::Status;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{CONFIRMED, outbox};
use crate::parcels::*;

on_each_database!(
    #[slow]
    retries_count_but_dead_letters_and_pauses_do_not,
    an_early_message_of_a_saga_is_not_late,
    a_consumer_without_an_instance_is_late_if_events_wait,
    a_subscription_that_fails_counts_as_time_without_progress,
    #[slow]
    samples_are_kept_for_a_day,
);

const HOUR: Duration = Duration::from_hours(1);
const PARKED_TIMES: &str = "outbox_parked_message.parked_at outbox_parked_lane.failing_since";

/// Moves the times in these columns back by an hour.
async fn age<DB: TestDatabase>(fixture: &Fixture<DB>, columns: &str) {
    let hour = if DB::NAME == "SQLite" {
        "3600000"
    } else {
        "interval '1 hour'"
    };
    for (table, column) in columns.split(' ').filter_map(|it| it.split_once('.')) {
        fixture
            .run_sql(&format!("UPDATE {table} SET {column} = {column} - {hour}"))
            .await;
    }
}

/// The delay of each consumer, in rounded hours.
fn hours(status: &Status) -> Vec<u64> {
    Vec::from_iter(
        status
            .consumers
            .iter()
            .map(|it| (it.delay.as_secs() + 1800) / 3600),
    )
}

async fn late<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<u64> {
    hours(&fixture.outbox.status().await.unwrap())
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn the_consumer_behind_which_others_wait_is_named() {
    let (fixture, gate) = (outbox_tests::postgres().await, Gate::default());
    for plan in ["", "wait:"] {
        send(&fixture, "p-1", plan).await;
    }
    age(&fixture, "outbox_message.occurred_at").await;
    let broker = outbox_runtime::broker::DatabaseBroker::new(&fixture.outbox);
    let app = app(&fixture, "label mail", &gate).broker(broker);
    let app = app.start().await.unwrap();
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 1)
        .await;
    // Rates cover the last minute.
    fixture
        .run_sql("UPDATE inbox_message SET processed_at = now() + interval '1 hour'")
        .await;
    let parts = [
        "late, and other consumers can wait behind its backlog",
        "late, behind the backlog of parcel.mail",
        "recurring.md#many-items",
    ];
    eventually!(late(&fixture).await == [0, 1]);
    outbox(&fixture.url, "status").await.check(2, &parts[..1]);
    // A message of the other consumer, and the sample after it has arrived.
    let label = "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
                 VALUES ('LabelWanted', 'Parcel', 'p-1', 3, 'request', '{}')";
    fixture.run_sql(label).await;
    let sample = "INSERT INTO inbox_delay SELECT minute, 'parcel.label', instance, sampled_at, at_broker, longest FROM inbox_delay";
    fixture.run_sql(sample).await;
    outbox(&fixture.url, "status").await.check(2, &parts);
    gate.send_replace(true);
    app.shutdown().await.unwrap();
}

async fn retries_count_but_dead_letters_and_pauses_do_not<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, url) = (start(&fixture, "mail").await, &fixture.url);
    for (parcel, plan) in [
        ("p-1", "dead:no template"),
        ("p-1", ""),
        ("p-2", "retry:busy"),
        ("p-3", ""),
    ] {
        send(&fixture, parcel, plan).await;
    }
    fixture
        .wait_for(
            "SELECT count(*) + (SELECT count(*) FROM inbox_message) FROM outbox_parked",
            4,
        )
        .await;
    app.shutdown().await.unwrap();
    let past =
        fixture.outbox.operations().activity(HOUR, 1).await.unwrap()[0].consumers["parcel.mail"];
    assert_eq!(past.handled_per_second, 1.0 / 3600.0);
    age(&fixture, PARKED_TIMES).await;
    outbox(url, "status")
        .await
        .check(2, &["CRITICAL: parcel.mail is 1h "]);
    let change = async |args| assert!(outbox(url, &format!("{args} {CONFIRMED}")).await.code < 2);
    change("messages discard --state retrying").await;
    assert_eq!(late(&fixture).await, [0]);
    change("messages requeue --all").await;
    assert_eq!(late(&fixture).await, [0]);
    age(&fixture, "outbox_parked_lane.next_attempt_at").await;
    assert_eq!(late(&fixture).await, [1]);
    for action in [
        "consumers pause parcel.mail",
        "consumers resume parcel.mail",
    ] {
        change(action).await;
        assert_eq!(late(&fixture).await, [0], "{action}");
    }
    age(&fixture, "outbox_operator_note.noted_at").await;
    assert_eq!(late(&fixture).await, [1]);
    fixture
        .run_sql("UPDATE outbox_parked_lane SET waits_for = 'program', next_attempt_at = NULL")
        .await;
    assert_eq!(late(&fixture).await, [1]);
}

async fn an_early_message_of_a_saga_is_not_late<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "saga").await;
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(ParcelArrived {
        parcel: "p-1".into(),
    })
    .unwrap();
    uow.commit().await.unwrap();
    fixture.wait_for(RETRYING, 1).await;
    app.shutdown().await.unwrap();
    age(&fixture, PARKED_TIMES).await;
    assert_eq!(late(&fixture).await, [0]);
}

async fn a_consumer_without_an_instance_is_late_if_events_wait<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, "label mail").await;
    send(&fixture, "p-1", "").await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 1)
        .await;
    app.shutdown().await.unwrap();
    let times = "inbox_consumer.seen_at inbox_consumer.registered_at inbox_message.processed_at outbox_message.occurred_at";
    age(&fixture, times).await;
    let mut status = fixture.outbox.status().await.unwrap();
    for unread in [0, 1] {
        status.add_unread(unread);
        assert_eq!(hours(&status), [unread, unread]);
    }
    send(&fixture, "p-2", "").await;
    assert_eq!(late(&fixture).await, [0, 0]);
    age(&fixture, times).await;
    assert_eq!(late(&fixture).await, [0, 1]);
    outbox(&fixture.url, "status")
        .await
        .check(2, &["parcel.mail is 1h ", "start the program"]);

    // Neither many other events nor an instance that crashes after each start hide it.
    fixture
        .run_sql(&outbox_tests::insert_events("other", 1..=6_000))
        .await;
    fixture
        .run_sql(
            "UPDATE inbox_consumer SET seen_at = (SELECT max(occurred_at) FROM outbox_message)",
        )
        .await;
    let mut status = fixture.outbox.status().await.unwrap();
    assert_eq!(hours(&status), [0, 1]);
    status.add_unread(1);
    assert_eq!(hours(&status), [0, 1]);
    // Without an unread message, it was a duplicate.
    status.add_unread(0);
    assert_eq!(hours(&status), [0, 0]);
}

struct Refusing;

#[async_trait::async_trait]
impl Subscriber for Refusing {
    async fn subscribe(&self, _: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        Err(BrokerError::new("subscribing", "not allowed"))
    }
}

async fn start_without_subscription<DB: TestDatabase>(fixture: &Fixture<DB>) -> RunningApp {
    let app = app(fixture, "mail", &Gate::default()).without_relay();
    app.subscriber(Refusing).start().await.unwrap()
}

async fn a_subscription_that_fails_counts_as_time_without_progress<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start_without_subscription(&fixture).await;
    eventually!(
        outbox(&fixture.url, "status --max-age 3s")
            .await
            .stdout
            .contains("CRITICAL: parcel.mail is ")
    );
    app.shutdown().await.unwrap();
}

async fn samples_are_kept_for_a_day<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start_without_subscription(&fixture).await;
    eventually!(fixture.number("SELECT count(*) FROM inbox_delay").await > 0);
    for hours in [23, 25] {
        let copy = format!(
            "INSERT INTO inbox_delay SELECT minute - {hours} * 60, '{hours} hours', instance, sampled_at, 0, 0
             FROM inbox_delay WHERE consumer = 'parcel.mail' LIMIT 1"
        );
        fixture.run_sql(&copy).await;
    }
    let copies = "SELECT consumer FROM inbox_delay WHERE consumer LIKE '% hours'";
    eventually!(fixture.texts(copies).await == ["23 hours"]);
    app.shutdown().await.unwrap();
}

mod slow {
    use super::*;

    /// On SQLite, the waiting handler would hold the lock of the database.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs PostgreSQL"]
    async fn a_backlog_is_late_until_it_is_handled() {
        for (broker, can_store) in [
            ("database://", true),
            ("in-process://", true),
            ("database://", false),
        ] {
            let (fixture, gate) = (outbox_tests::postgres().await, Gate::default());
            if !can_store {
                let refuse = "ALTER TABLE inbox_delay ADD CHECK (false)";
                fixture.run_sql(refuse).await;
            }
            send(&fixture, "p-1", "wait:").await;
            age(&fixture, "outbox_message.occurred_at").await;
            let broker = outbox_runtime::broker::open(broker, Default::default()).unwrap();
            let app = app(&fixture, "label mail", &gate)
                .broker(broker)
                .start()
                .await
                .unwrap();
            if can_store {
                eventually!(late(&fixture).await == [0, 1]);
                outbox(&fixture.url, "status")
                    .await
                    .check(2, &["CRITICAL: parcel.mail is 1h ", "speed up"]);
            } else {
                eventually!(
                    outbox(&fixture.url, "status")
                        .await
                        .stdout
                        .contains("parcel.mail is more than 5 minutes late")
                );
            }
            gate.send_replace(true);
            eventually!(outbox(&fixture.url, "status").await.code == 0);
            let past = fixture.outbox.operations().activity(HOUR, 1).await.unwrap()[0].consumers["parcel.mail"];
            assert_eq!(
                (past.delay >= HOUR, past.handled_per_second),
                (can_store, 1.0 / 3600.0)
            );
            app.shutdown().await.unwrap();
        }
    }
}

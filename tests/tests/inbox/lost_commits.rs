//! A database that loses commits of handlers, whose messages are acknowledged.

use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::broker::InProcessBroker;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::incidents::{IncidentKind, Resolution};
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::Relay;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message, on_each_database,
};

use crate::support::{
    Behaviour, CREDIT, Running, Script, balance, consumer, inbox, open_accounts, options, paid,
    parked,
};

on_each_database!(
    a_lost_commit_is_reported_until_an_operator_accepts_it,
    #[slow]
    retention_operators_and_rollbacks_do_not_count_as_lost_commits,
);

const ACCEPT: &str = "outbox incidents accept lost_commits --service test";

/// A restore creates the table again.
const RESTORE: &str = "ALTER TABLE inbox_message RENAME TO before_restore;
    CREATE TABLE inbox_message (LIKE before_restore INCLUDING ALL);
    INSERT INTO inbox_message SELECT * FROM before_restore";

const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

/// A consumer that checks its commits ten times a second.
struct Service<DB: TestDatabase> {
    subscriber: MockSubscriber,
    script: Script,
    running: Running<DB>,
}

impl<DB: TestDatabase> Service<DB> {
    fn start(fixture: &Fixture<DB>) -> Self {
        let (subscriber, script) = (MockSubscriber::new(), Script::default());
        let options = options().lease(Duration::from_millis(300));
        let consumer = consumer(fixture, &subscriber, &script, &[CREDIT]).with_options(options);
        Self {
            subscriber,
            script,
            running: Running::start(consumer),
        }
    }

    /// Delivers a payment of one cent, and waits for its acknowledgement.
    async fn pay(&self, sequence: i64) -> Message {
        let message = message(&paid("a", 1), "a", sequence);
        let outcome = self.subscriber.deliver(&message).await.unwrap();
        assert_eq!(outcome, DeliveryOutcome::Acknowledged);
        message
    }

    async fn pay_and_fail(&self, sequence: i64) {
        self.script
            .set(CREDIT, [Behaviour::Fail(FailureKind::Permanent)]);
        self.pay(sequence).await;
    }

    fn health(&self) -> String {
        self.running.consumer.health().readiness().to_string()
    }

    async fn wait_for_report(&self) {
        eventually!(self.health().contains(ACCEPT), "{}", self.health());
    }
}

async fn incidents<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<IncidentKind> {
    let open = fixture.outbox.status().await.unwrap().incidents;
    open.iter().map(|incident| incident.kind).collect()
}

fn note() -> Note {
    Note::new("test", "repaired by a test").unwrap()
}

/// An idle consumer checks its commits in every sixth interval of its renewals.
async fn wait_for_a_check<DB: TestDatabase>(fixture: &Fixture<DB>) {
    fixture.wait_for_renewals(8).await;
}

async fn a_lost_commit_is_reported_until_an_operator_accepts_it<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    open_accounts(&fixture, &["a"]).await;
    let service = Service::start(&fixture);
    service.pay(1).await;
    let lost = service.pay(2).await.metadata.message_id;
    let lose = format!("DELETE FROM inbox_message WHERE idempotency_key = '{lost}'");
    fixture.run_sql(&lose).await;
    // A newer commit does not hide the loss. No failover is faster than this.
    tokio::time::sleep(Duration::from_millis(100)).await;
    service.pay(3).await;
    service.wait_for_report().await;

    let status = fixture.outbox.status().await.unwrap();
    let findings = status.findings(Duration::from_secs(3_600));
    let finding = findings.iter().find(|one| one.code == "lost_commits");
    let finding = finding.expect("the status reports the incident");
    assert!(finding.is_critical);
    for command in ["outbox reconcile", "outbox republish", ACCEPT] {
        assert!(finding.remedy.contains(command), "{finding:?}");
        assert!(service.health().contains(command), "{}", service.health());
    }

    // The incident outlasts a restart, and stops no handler.
    service.running.stop().await.unwrap();
    let service = Service::start(&fixture);
    service.wait_for_report().await;
    service.pay(4).await;
    assert_eq!(balance(&fixture, "a").await, 4);

    let operations = fixture.outbox.operations();
    let accept = operations.resolve_incident(
        IncidentKind::LostCommits,
        Resolution::Accept,
        Mode::Apply(note()),
    );
    accept.await.unwrap();
    eventually!(!service.health().contains(ACCEPT));
    assert_eq!(incidents(&fixture).await, []);
    service.running.stop().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_restore_that_loses_only_a_dead_letter_is_reported() {
    let fixture = outbox_tests::postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let service = Service::start(&fixture);
    service.pay(1).await;
    service.pay_and_fail(2).await;
    wait_for_a_check(&fixture).await;
    let lose = "DELETE FROM outbox_parked_message; DELETE FROM outbox_parked_lane";
    fixture.run_sql(&format!("{RESTORE}; {lose}")).await;
    service.wait_for_report().await;
    service.running.stop().await.unwrap();
}

async fn retention_operators_and_rollbacks_do_not_count_as_lost_commits<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    open_accounts(&fixture, &["a"]).await;
    let service = Service::start(&fixture);
    service.script.set(CREDIT, [Behaviour::Panic]);
    service.pay(1).await;
    service.running.wait_for_handled(1).await;
    service.pay_and_fail(2).await;
    fixture.wait_for(DEAD, 1).await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    service.running.wait_for_handled(2).await;
    service.pay_and_fail(3).await;
    fixture.wait_for(DEAD, 1).await;
    let dead_letters = fixture.outbox.dead_letters();
    let discarded = dead_letters
        .discard(ParkedFilter::new(), note())
        .finish()
        .await;
    assert_eq!(discarded.unwrap().done, 1);
    assert_eq!(parked(&fixture).await, 0);
    wait_for_a_check(&fixture).await;
    assert_eq!(incidents(&fixture).await, []);

    let at_once = Keep::for_age(Duration::ZERO);
    let cleaner = |retention| Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    let discarded = cleaner(Retention::new().dead_letters(at_once));
    eventually!(discarded.clean_once().await.unwrap().discarded == 1);
    wait_for_a_check(&fixture).await;
    assert_eq!(incidents(&fixture).await, []);

    service.pay(4).await;
    service.running.wait_for_handled(3).await;
    let keys = cleaner(Retention::new().inbox(at_once));
    eventually!({
        keys.clean_once().await.unwrap();
        inbox(&fixture).await == 0
    });
    wait_for_a_check(&fixture).await;
    service.running.stop().await.unwrap();
    assert_eq!(incidents(&fixture).await, []);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_restore_while_no_instance_runs_is_reported() {
    let fixture = outbox_tests::postgres().await;
    open_accounts(&fixture, &["a"]).await;
    let service = Service::start(&fixture);
    service.pay(1).await;
    let known = "SELECT count(*) FROM outbox_incident WHERE kind = 'lost_commits'";
    fixture.wait_for(known, 1).await;
    service.running.stop().await.unwrap();
    assert_eq!(incidents(&fixture).await, []);

    fixture.run_sql(RESTORE).await;
    let service = Service::start(&fixture);
    service.wait_for_report().await;
    service.running.stop().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn in_one_process_a_restore_is_reported_only_beside_another_database() {
    let (fixture, broker) = (outbox_tests::postgres().await, InProcessBroker::new());
    let moved = "INSERT INTO outbox_incident (kind, last_seen) VALUES ('lost_commits', 'other')";
    fixture.run_sql(moved).await;
    let _own = Relay::new(fixture.outbox.clone(), broker.clone());
    let consumer = consumer(&fixture, &broker, &Script::default(), &[CREDIT]);
    let running =
        Running::start(consumer.with_options(options().lease(Duration::from_millis(300))));
    let unchecked = "SELECT count(*) FROM outbox_incident WHERE last_seen = 'other'";
    fixture.wait_for(unchecked, 0).await;
    assert_eq!(incidents(&fixture).await, []);

    let _other = Relay::new(outbox_tests::postgres().await.outbox, broker);
    eventually!(incidents(&fixture).await == [IncidentKind::LostCommits]);
    running.stop().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn in_one_process_a_restore_of_one_module_is_reported_but_no_move_of_all() {
    let (fixture, broker) = (outbox_tests::postgres().await, InProcessBroker::new());
    let producer = Outbox::builder("shop", fixture.pool.clone()).prefix("shop_");
    let _relay = Relay::new(producer.build().unwrap(), broker.clone());
    let identity = "SELECT last_seen FROM outbox_incident WHERE kind = 'lost_commits'";
    let promoted =
        "UPDATE outbox_incident SET last_seen = last_seen || '0' WHERE kind = 'lost_commits'";
    let moved = "UPDATE outbox_incident SET last_seen = 'other'";
    for (change, open) in [("SELECT 1", 0), (promoted, 0), (moved, 0), (RESTORE, 1)] {
        fixture.run_sql(change).await;
        let before = fixture.texts(identity).await;
        let running = Running::start(consumer(&fixture, &broker, &Script::default(), &[CREDIT]));
        eventually!(fixture.texts(identity).await != before);
        running.stop().await.unwrap();
        assert_eq!(incidents(&fixture).await.len(), open, "{change}");
    }
}

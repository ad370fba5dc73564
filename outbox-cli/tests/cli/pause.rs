//! `consumers pause` and `consumers resume`.

use std::time::Duration;

use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, consumer_options, on_each_database};

use crate::command::{CONFIRMED, assert_fields, outbox, outbox_with_input};

on_each_database!(
    #[slow]
    a_pause_is_shown_until_the_consumer_is_resumed,
    #[slow]
    a_pause_that_an_instance_does_not_confirm_is_no_success
);

#[domain_event(version = 1)]
struct BadgeWanted {}

#[idempotent_handler(consumer = "badges", renamed_from = "stickers", key = "{message_id}")]
async fn print_label<DB: Backend>(
    _: Envelope<BadgeWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    Ok(())
}

async fn a_pause_is_shown_until_the_consumer_is_resumed<DB: TestDatabase>(fixture: Fixture<DB>) {
    let url = &format!("shop={}", fixture.url);
    let run = async |args: &str| outbox(url, args).await;
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "badges")
        // On SQLite, an instance notices the change when it renews its lease.
        .consumer_options(consumer_options().lease(Duration::from_secs(3)))
        .broker(InProcessBroker::new());
    let app = app.start().await.unwrap();
    app.started().await;
    run("consumers pause badge --dry-run")
        .await
        .check(2, &["unknown consumer `badge`; use one of badges"]);
    outbox_with_input(url, "consumers pause badges --reason test", "n\n")
        .await
        .check(2, &["Dry run: pause badges", "not confirmed"]);
    run("consumers resume badges --dry-run")
        .await
        .check(0, &["is not paused"]);
    let done = run(&format!("consumers pause badges --json {CONFIRMED}")).await;
    let done = done.json();
    assert_fields(
        &done,
        "changed consumer dry_run instances paused waiting warnings",
    );
    assert_fields(&done["paused"], "operator reason since unconfirmed");
    // The former name is the same consumer.
    eventually!({
        let again = run("consumers pause stickers --yes --reason again").await;
        let parts = ["badges is already paused", "has stopped in all 1 running"];
        again.code == 0 && parts.iter().all(|part| again.stdout.contains(part))
    });

    let context = MessageContext::new().correlation_id("order-1");
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    uow.raise(BadgeWanted {}).unwrap();
    uow.commit().await.unwrap();
    let parked = "SELECT count(*) FROM outbox_parked WHERE state = 'waiting'";
    fixture.wait_for(parked, 1).await;
    let problem = "badges is paused by ada (ticket-17), and 1 message(s) wait";
    let remedy = "outbox consumers resume badges --reason TEXT --service shop";
    run("status").await.check(1, &["paused since"]);
    let status = run("status --json").await.json();
    let finding = &status["databases"][0]["findings"][0];
    assert_eq!(finding["code"], "consumer_paused");
    assert_eq!(finding["problem"], problem);
    assert_eq!(finding["remedy"], remedy);
    run("consumers list").await.check(0, &["badges is paused"]);
    let health = app.health();
    assert!(!health.get().is_healthy());
    assert!(health.readiness().is_ready() && health.liveness().is_alive());
    eventually!({
        let report = run("reconcile --grace 0s --json").await.json();
        let totals = &report["events"][0]["consumers"][0];
        totals["parked"] == 1 && totals["missing"] == 0
    });
    run("audit").await.check(0, &["pause_consumer", "badges"]);

    // Retention removes neither the pause nor its messages.
    let retention = Retention::for_age(Duration::ZERO).dead_letters(Keep::for_age(Duration::ZERO));
    let purge = Mode::Apply(Note::new("ada", "disk").unwrap());
    let operations = fixture.outbox.operations();
    operations
        .purge(retention, purge, &mut |_| ())
        .await
        .unwrap();
    run(&format!("consumers resume badges {CONFIRMED}"))
        .await
        .check(0, &["by ada: ticket-17", "Done: badges is resumed"]);
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 1)
        .await;
    run("audit").await.check(0, &["resume_consumer"]);
    eventually!(run("status").await.code == 0);
    app.shutdown().await.unwrap();
}

async fn a_pause_that_an_instance_does_not_confirm_is_no_success<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    fixture
        .add_lease("consumer", Duration::from_secs(3600))
        .await;
    let handlers = match DB::NAME {
        "SQLite" | "MySQL" => "[1]",
        _ => "{1}",
    };
    let name = "it's".to_owned() + &"x".repeat(196);
    let register = format!(
        "INSERT INTO inbox_group (consumer_group) VALUES ('shop');
         INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version) VALUES ('{}', 'Paid', 1, 1);
         UPDATE outbox_lease SET process = 'stuck:7', handlers = '{handlers}'",
        name.replace('\'', "''")
    );
    fixture.run_sql(&register).await;
    // The longest texts, which can't be compressed, fit into the index of the table.
    let mut rng = outbox_test_support::rng();
    let mut text = |length| String::from_iter((0..length).map(|_| rng.alphanumeric()));
    let (operator, reason) = (text(200), text(2_000));
    let pause = format!("consumers pause {name} --yes --by {operator} --reason {reason}");
    let output = outbox(&fixture.url, &pause).await;
    output.check(1, &["WARNING: not confirmed by stuck:7"]);
    assert!(!output.stdout.contains("Done"), "{output:?}");
    let status = outbox(&fixture.url, "status --json").await.json();
    let status = &status["databases"][0];
    assert_eq!(status["consumers"][0]["paused"]["reason"], *reason);
    let text = |field: &str| status["findings"][0][field].as_str().unwrap();
    assert!(text("problem").contains("not confirmed by stuck:7"));
    assert!(text("remedy").contains(r"resume 'it'\''sxx"));
}

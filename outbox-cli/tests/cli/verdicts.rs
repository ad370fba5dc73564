//! What traces, dry runs and lists say about an aggregate.

use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{CONFIRMED, outbox};
use crate::parcels::*;

on_each_database!(
    #[slow]
    a_trace_covers_all_processes_of_an_aggregate,
    #[slow]
    a_saga_is_stuck_after_the_discard_of_its_request,
    a_dry_run_shows_each_error_and_each_call,
    #[slow]
    a_call_in_automatic_retry_needs_no_operator,
    #[slow]
    an_id_from_the_log_names_a_message_and_its_event,
);

async fn a_trace_covers_all_processes_of_an_aggregate<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "label mail").await;
    let url = &fixture.url;
    for dead in 1..=2 {
        send(&fixture, "p-1", "label:").await;
        fixture.wait_for(DEAD, dead).await;
    }
    for _ in 0..25 {
        send(&fixture, "p-1", "").await;
    }
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 27)
        .await;
    eventually!(fixture.outbox.status().await.unwrap().relay.pending == 0);
    app.shutdown().await.unwrap();
    let elsewhere = "In another process: LabelWanted at parcel.label in test is a dead letter.";
    outbox(url, "trace p-1").await.check(
        1,
        &[
            "Correlation id: request-2\n",
            "Stuck: 2",
            elsewhere,
            "--service default",
        ],
    );
    outbox(url, "trace request-9 --service test")
        .await
        .check(0, &["Nothing is stuck"]);
    fixture
        .run_sql("UPDATE outbox_message SET correlation_id = 'p-1' WHERE id = 9")
        .await;
    let trace = outbox(url, "trace p-1 --json").await.check(1, &[]).json();
    assert_eq!(
        [&trace["correlation_id"], &trace["problems"][1]["service"]],
        ["p-1", "default"]
    );
    outbox(url, &format!("messages discard --all {CONFIRMED}"))
        .await
        .check(0, &[]);
    outbox(url, "trace p-1")
        .await
        .check(0, &["not all events were checked", "20 of 26 other"]);
}

async fn a_saga_is_stuck_after_the_discard_of_its_request<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "label saga").await;
    let url = &fixture.url;
    send(&fixture, "p-1", "").await;
    fixture.wait_for(DEAD, 1).await;
    outbox(url, &format!("messages discard --all {CONFIRMED}"))
        .await
        .check(0, &[]);
    outbox(url, "trace p-1").await.check(
        1,
        &[
            "parcel.saga p-1 may wait for ever",
            "LabelWanted was discarded",
        ],
    );
    outbox(
        url,
        &format!("sagas compensate parcel.saga p-1 {CONFIRMED}"),
    )
    .await
    .check(0, &[]);
    eventually!(
        outbox(url, "trace p-1")
            .await
            .stdout
            .contains("Nothing is stuck")
    );
}

async fn a_dry_run_shows_each_error_and_each_call<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "mail pay").await;
    let url = &fixture.url;
    for parcel in 1..=25 {
        let status = if parcel == 25 { 410 } else { 401 };
        send(
            &fixture,
            &format!("p-{parcel}"),
            &format!("dead:p-{parcel} got status {status}"),
        )
        .await;
    }
    fixture.wait_for(DEAD, 50).await;
    app.shutdown().await.unwrap();
    let mails = outbox(
        url,
        "messages discard --consumer parcel.mail --dry-run --json",
    )
    .await
    .json();
    assert_eq!(mails["errors"][0]["messages"], 24);
    assert_eq!(mails["errors"][1]["error"], "p-25 got status 410");
    assert!(!mails["warnings"].to_string().contains("call"), "{mails}");
    let charged = "parcel.postage has already happened for 25 message(s)";
    outbox(url, "messages discard --all --dry-run").await.check(
        0,
        &[
            "status 410",
            "3 different errors",
            charged,
            "does not undo it",
        ],
    );
    let id = fixture
        .number("SELECT max(id) FROM outbox_parked WHERE consumer = 'parcel.pay'")
        .await;
    outbox(url, &format!("messages requeue {id} --dry-run"))
        .await
        .check(0, &["is frozen", "is not sent again"]);
    for cause in fixture
        .outbox
        .operations()
        .message_causes(10)
        .await
        .unwrap()
        .causes
    {
        assert!(
            cause.first_at.unwrap() < cause.last_at.unwrap(),
            "{cause:?}"
        );
    }
}

async fn a_call_in_automatic_retry_needs_no_operator<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "pay").await;
    let url = &fixture.url;
    send(&fixture, "p-1", "unknown").await;
    fixture.wait_for(RETRYING, 1).await;
    app.shutdown().await.unwrap();
    outbox(url, "calls list").await.check(0, &["retrying"]);
    for is_dead in [false, true] {
        assert_eq!(
            outbox(url, "trace p-1")
                .await
                .stdout
                .contains("calls settle"),
            is_dead
        );
        assert_eq!(
            outbox(url, "status --json")
                .await
                .stdout
                .contains("unknown_calls"),
            is_dead
        );
        fixture
            .run_sql("UPDATE outbox_parked_lane SET waits_for = 'operator', next_attempt_at = NULL")
            .await;
    }
}

async fn an_id_from_the_log_names_a_message_and_its_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, "mail pay").await;
    let url = &fixture.url;
    send(
        &fixture,
        "p-1",
        "retry:https://sms.example?password=hunter refused ada@example.org",
    )
    .await;
    fixture.wait_for(DEAD, 1).await;
    fixture.wait_for(RETRYING, 1).await;
    app.shutdown().await.unwrap();
    let stored = fixture
        .texts("SELECT last_cause FROM outbox_parked WHERE state = 'retrying'")
        .await;
    assert_eq!(stored, ["https://sms.example"]);
    outbox(url, "messages list")
        .await
        .check(0, &[" p-1 ", &stored[0]]);

    let event = outbox(url, "events show 1 --json").await.json();
    assert!(event["payload"].is_null(), "{event}");
    let id = event["message_id"].as_str().unwrap();
    for typed in [
        id.to_uppercase(),
        format!("message_id={id}"),
        format!(r#""message_id":"{id}","#),
    ] {
        let hidden = outbox(url, &format!("events show {typed}")).await;
        assert!(!hidden.check(0, &["Parcel p-1"]).stdout.contains("sms"));
        outbox(url, &format!("messages show {typed}"))
            .await
            .check(0, &["parcel.pay"]);
        outbox(url, &format!("trace {typed}"))
            .await
            .check(1, &["request-0"]);
    }
    outbox(url, "events show 1 --show-payload")
        .await
        .check(0, &["hunter"]);
    outbox(url, "events show 2").await.check(2, &["not found"]);
    outbox(url, &format!("messages discard {id} {CONFIRMED}"))
        .await
        .check(0, &["Done: 1 message(s)"]);
    // A repeated command must not take the message from the other consumer.
    outbox(url, &format!("messages discard {id} {CONFIRMED}"))
        .await
        .check(1, &["Done: 0 message(s)"]);
    assert_eq!(fixture.number(RETRYING).await, 1);
}

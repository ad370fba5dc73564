//! The next steps that the command suggests are true.

use outbox_runtime::dead_letters::{NextStep, ParkedFilter};
use outbox_runtime::external_calls::Settlement;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};
use serde_json::json;

use crate::command::{CONFIRMED, add_call, outbox};

on_each_database!(
    an_invalid_row_names_its_column_and_can_be_corrected,
    #[ci(all)]
    an_answer_is_compared_with_the_shape_of_earlier_ones,
    a_reason_of_the_health_keeps_its_own_remedy
);

async fn an_invalid_row_names_its_column_and_can_be_corrected<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (invalid, valid) = match DB::NAME {
        "SQLite" => ("CURRENT_TIMESTAMP", "0"),
        "MySQL" => ("'0000-00-00'", "now()"),
        _ => ("'infinity'", "now()"),
    };
    // Otherwise, the default mode of MySQL refuses the zero date.
    let ignore = if DB::NAME == "MySQL" { "IGNORE" } else { "" };
    let insert = format!("INSERT {ignore} INTO outbox_message (event_type, payload, occurred_at)");
    fixture
        .run_sql(&format!("{insert} VALUES ('E', '{{}}', {invalid})"))
        .await;
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked WHERE state = 'dead'", 1)
        .await;
    for arguments in ["messages show 1", "messages causes --json"] {
        let output = outbox(&fixture.url, arguments).await;
        assert!(
            !output
                .check(0, &["`occurred_at`"])
                .stdout
                .contains("rejected")
        );
    }
    let causes = outbox(&fixture.url, "messages causes").await;
    causes.check(
        0,
        &[
            "Correct the copy in outbox_parked_message",
            "messages discard",
        ],
    );
    fixture
        .run_sql(&format!(
            "UPDATE outbox_parked_message SET occurred_at = {valid}"
        ))
        .await;
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    publisher.wait_for(1).await;
    relay.stop().await;
}

async fn an_answer_is_compared_with_the_shape_of_earlier_ones<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let id = add_call(&fixture, None).await;
    let calls = fixture.outbox.external_calls();
    let check = async |answer| {
        let settlement = Settlement::happened(&answer).unwrap();
        calls.dry_run(id, &settlement).await.unwrap()
    };
    assert_eq!(check(json!(1)).await.answer_fits, None);
    for answer in [
        r#"{"receipt": "secret", "cents": 5, "fees": [0.5], "by": {"secret@x.org": 1}}"#,
        r#"{"receipt": "secret", "cents": 7, "fees": [], "by": {}, "note": null}"#,
    ] {
        add_call(&fixture, Some(answer)).await;
    }
    for (answer, fits) in [
        (
            json!({"receipt": "r", "cents": 1, "fees": [2], "by": {"a@b": 1}, "note": "n"}),
            true,
        ),
        (
            json!({"receipt": "r", "cents": 1, "fees": [], "by": {}}),
            true,
        ),
        (
            json!({"receipt": "r", "cents": 1.5, "fees": [], "by": {}}),
            false,
        ),
        (
            json!({"receipt": "r", "cents": 1, "fees": ["2"], "by": {}}),
            false,
        ),
        (
            json!({"receipt": "r", "cents": 1, "fees": [], "by": {}, "notes": "n"}),
            false,
        ),
        (json!({"cents": 1, "fees": [], "by": {}}), false),
    ] {
        assert_eq!(
            check(answer.clone()).await.answer_fits,
            Some(fits),
            "{answer}"
        );
    }
    let shape =
        r#"{"by": {..}, "cents": integer, "fees": [number], "note"?: null, "receipt": string}"#;
    let settle = format!("calls settle {id} --happened \"r-1\" {CONFIRMED}");
    let output = outbox(&fixture.url, &settle).await;
    output.check(1, &["another shape", shape]);
    assert!(!format!("{output:?}").contains("secret"));
    let settled = format!("call {id} card.charge for order-0");
    outbox(&fixture.url, "audit").await.check(0, &[&settled]);
}

async fn a_reason_of_the_health_keeps_its_own_remedy<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture
        .add_lease("relay", std::time::Duration::from_secs(3600))
        .await;
    // Version 0.1.28 stores only the lines.
    let lines = "process = 'app:1', health = 'the relay has stopped: CACHE 20; use 1\nno broker'";
    let fields = r#"health_reasons = '[{"critical_code": "relay_stopped", "problem": "CACHE 20", "remedy": "use 1"},
        {"problem": "no broker"}]'"#;
    let log = "read the log of app:1";
    for (change, remedy) in [(lines, log), (fields, "use 1")] {
        fixture
            .run_sql(&format!("UPDATE outbox_lease SET {change}"))
            .await;
        let status = fixture.outbox.status().await.unwrap();
        let findings = status.findings(std::time::Duration::MAX);
        let remedies = Vec::from_iter(findings.iter().map(|one| (&*one.code, &*one.remedy)));
        assert_eq!(remedies, [("relay_stopped", remedy), ("degraded", log)]);
    }
}

/// Waits until the first dead letter has this next step, which the command must show instead of a requeue.
pub async fn expect_step<DB: TestDatabase>(fixture: &Fixture<DB>, step: NextStep, hint: &str) {
    let dead_letters = fixture.outbox.dead_letters();
    let dead = ParkedFilter::new();
    let mut first;
    eventually!({
        first = dead_letters
            .list(&dead, None, 1)
            .await
            .unwrap()
            .messages
            .pop();
        first
            .as_ref()
            .is_some_and(|first| first.next_step() == step)
    });
    for arguments in [
        &format!("messages show {}", first.unwrap().id),
        "messages causes",
    ] {
        let output = outbox(&fixture.url, arguments).await;
        assert!(!output.check(0, &[hint]).stdout.contains("requeue"));
    }
}

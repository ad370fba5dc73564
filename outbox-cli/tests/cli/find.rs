//! `trace` with other ids than a correlation id, and `events`.

use std::time::Duration;

use outbox_runtime::Error;
use outbox_runtime::inspect::{
    ActivityPoint, EventFilter, FoundBy, ProblemKind, PublishState, Services, Trace,
};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::json;

use crate::command::{assert_fields, command, outbox};
use crate::parcels;
use crate::rows::{ago, numbers, park, uuid};

on_each_database!(
    #[slow]
    a_process_is_found_by_each_of_its_ids,
    an_event_without_a_correlation_id_is_traced,
    suggested_commands_work_for_any_id,
    events_are_listed_by_state_in_pages,
    activity_shows_an_outage_of_the_relay,
);
outbox_tests::behind_pooler!(
    a_process_is_found_by_each_of_its_ids,
    events_are_listed_by_state_in_pages
);

const PLACED: &str = "01a2ae7f-17da-779f-8a4f-7ea8640c34b3";
const REMINDED: &str = "01a2ae7f-17da-779f-8a4f-7ea8640c34b4";
const HOUR: Duration = Duration::from_secs(3_600);

pub async fn trace<DB: TestDatabase>(fixture: &Fixture<DB>, id: &str) -> Trace {
    let mut services = Services::new();
    services.add("shop", fixture.outbox.operations());
    let trace = services.trace(id).await;
    assert_eq!(trace.unreachable, []);
    trace
}

fn events(trace: &Trace) -> Vec<String> {
    let steps = trace.steps.iter();
    steps.map(|step| step.input.to_string()).collect()
}

async fn a_process_is_found_by_each_of_its_ids<DB: TestDatabase>(fixture: Fixture<DB>) {
    let placed = uuid::<DB>(PLACED);
    let reminded = uuid::<DB>(REMINDED);
    let [first, second, third] = ["30", "20", "10"].map(ago::<DB>);
    let columns = "event_type, aggregate_type, aggregate_id, correlation_id, occurred_at, payload";
    let rows = format!(
        "INSERT INTO outbox_message (message_id, {columns})
         VALUES ({placed}, 'Placed', 'Order', 'order-1', 'request-1', {first}, '{{}}');
         INSERT INTO outbox_message ({columns}) VALUES
             ('Paid', 'Order', 'order-1', 'request-2', {second}, '{{}}'),
             ('Shipped', 'Order', 'order-1', 'request-3', {third}, '{{}}');
         INSERT INTO outbox_scheduled (due_at, message_id, {columns})
         VALUES ({}, {reminded}, 'Reminded', 'Order', 'order-2', 'request-4', {third}, '{{}}')",
        ago::<DB>("-3600")
    );
    fixture.run_sql(&rows).await;
    let shouted = format!("\u{feff}{}\r\n", PLACED.to_uppercase());
    for (id, found_by, event) in [
        (" request-1\n", FoundBy::CorrelationId, "Placed"),
        (PLACED, FoundBy::MessageId, "Placed"),
        (&shouted, FoundBy::MessageId, "Placed"),
        (&REMINDED.replace('-', ""), FoundBy::MessageId, "Reminded"),
        ("order-1\u{a0}", FoundBy::AggregateId, "Shipped"),
        ("order-2", FoundBy::AggregateId, "Reminded"),
    ] {
        let trace = trace(&fixture, id).await;
        assert_eq!(trace.found_by, Some(found_by), "{id}");
        assert_eq!(events(&trace), [event], "{id}");
        assert_eq!(trace.search_limits, []);
    }
    for unknown in ["order-3", "order\0", " ", &PLACED.replace("b3", "b5")] {
        let trace = trace(&fixture, unknown).await;
        assert_eq!((trace.found_by, trace.steps.len()), (None, 0));
    }
    let newest = trace(&fixture, "order-1").await;
    assert_eq!(newest.other_processes, ["request-2", "request-1"]);
    assert!(newest.is_in_progress());

    // The process that blocks the aggregate comes first.
    park(&fixture, "mail", "id = 1").await;
    let stuck = trace(&fixture, "order-1").await;
    assert_eq!(stuck.correlation_id, "request-1");
    assert_eq!(stuck.other_processes, ["request-3", "request-2"]);
    let problem = stuck.problems().pop().unwrap();
    assert_eq!((problem.step, problem.delivery), (Some(0), Some(0)));
    assert_eq!(problem.summary, "Placed at mail in shop is a dead letter.");
    assert!(matches!(problem.kind, ProblemKind::Parked(_)));
    let step = &stuck.steps[0];
    assert_eq!(step.deliveries[0].describe(step), "dead, message 1");

    fixture.run_sql("DELETE FROM outbox_message").await;
    let parked = trace(&fixture, PLACED).await;
    assert_eq!(parked.found_by, Some(FoundBy::MessageId));
    assert_eq!(parked.correlation_id, "request-1");
}

async fn an_event_without_a_correlation_id_is_traced<DB: TestDatabase>(fixture: Fixture<DB>) {
    let switch = format!(
        "INSERT INTO outbox_message (message_id, event_type, aggregate_type, aggregate_id, payload)
         VALUES ({}, 'Switched', 'Lamp', 'kitchen', '{{}}')",
        uuid::<DB>(PLACED)
    );
    fixture.run_sql(&switch).await;
    for id in [PLACED, "kitchen"] {
        let trace = trace(&fixture, id).await;
        assert_eq!(trace.correlation_id, PLACED);
        assert_eq!(trace.steps[0].state, Some(PublishState::Pending));
    }
    park(&fixture, "@relay", "id = 1").await;
    let effect = format!(
        "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, causation_id, payload)
         VALUES ('Billed', 'Meter', 'm-1', '{PLACED}', '{PLACED}', '{{}}')"
    );
    fixture.run_sql(&effect).await;
    for id in [PLACED, "kitchen", "m-1"] {
        let trace = trace(&fixture, id).await;
        assert_eq!(events(&trace), ["Switched", "Billed"], "{id}");
        assert_eq!(trace.steps[0].state, Some(PublishState::Parked));
        let summary = "Switched at the relay of shop is a dead letter.";
        assert_eq!(trace.problems()[0].summary, summary);
    }
}

async fn suggested_commands_work_for_any_id<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rows = "INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, correlation_id, payload)
        VALUES ('Placed', 'Order', 'o', '-it''s $1', '{}'), ('Paid', 'Order', 'o', 'second', '{}')";
    fixture.run_sql(rows).await;
    park(&fixture, "mail", "id = 2").await;
    let databases = format!("-shop={}", fixture.url);
    let traced = outbox(&databases, "trace o --grace 1h").await;
    traced.check(1, &["Found by aggregate id. Correlation id: second"]);
    assert!(traced.stdout.lines().all(|line| line.len() <= 80));
    for (start, expected) in [
        ("outbox trace", "Placed (-shop"),
        ("outbox messages show", "Paid"),
    ] {
        let mut lines = traced.stdout.lines();
        let line = lines.find_map(|line| line.get(line.find(start)?..));
        let script = line.unwrap().replacen("outbox", "\"$0\"", 1);
        let own = command(&databases, "");
        let mut shell = tokio::process::Command::new("sh");
        shell.env("OUTBOX_DATABASE", &databases);
        shell.arg("-c").arg(&script).arg(own.as_std().get_program());
        let output = shell.output().await.unwrap();
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.contains(expected), "{script}: {output:?}");
    }
}

/// The positions of all pages.
pub async fn listed<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    filter: EventFilter,
    limit: u32,
) -> Vec<i64> {
    let mut positions = Vec::new();
    let mut after = None;
    let operations = fixture.outbox.operations();
    loop {
        let page = operations.list_events(&filter, after.as_ref(), limit);
        let page = page.await.unwrap();
        positions.extend(page.events.iter().map(|event| event.position.unwrap_or(0)));
        let Some(next) = page.next else {
            return positions;
        };
        assert!(page.events.len() == limit as usize || page.search_limit.is_some());
        after = Some(next.to_string().parse().unwrap());
    }
}

async fn events_are_listed_by_state_in_pages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let rows = format!(
        "INSERT INTO outbox_message (shard, event_type, aggregate_type, aggregate_id, correlation_id, payload)
         SELECT n % 2, 'Type' || (n % 3), 'Order', 'order-' || (n % 4), 'request-' || (n % 5), '{{\"card\": \"secret\"}}'
         FROM {};
         UPDATE outbox_shard SET position = CASE shard WHEN 0 THEN 4 ELSE 9 END;
         INSERT INTO outbox_scheduled (due_at, event_type, payload) VALUES ({}, 'Reminded', '{{}}')",
        numbers::<DB>(12),
        ago::<DB>("-3600")
    );
    fixture.run_sql(&rows).await;
    park(&fixture, "@relay", "id = 3").await;
    let all = EventFilter::new;
    let state = |state| EventFilter::new().state(state);
    let cases: [(_, &[i64]); 10] = [
        (all(), &[12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1]),
        (state(PublishState::Pending), &[12, 11, 10, 8, 6]),
        (state(PublishState::Published), &[9, 7, 5, 4, 2, 1]),
        (state(PublishState::Parked), &[3]),
        (state(PublishState::Discarded), &[]),
        (state(PublishState::Scheduled), &[0]),
        (all().event_type("Type0"), &[12, 9, 6, 3]),
        (all().aggregate_id("order-1").event_type("Type0"), &[9]),
        (all().correlation_id("request-2"), &[12, 7, 2]),
        (all().aggregate_id("order\0"), &[]),
    ];
    for (filter, expected) in cases {
        for limit in [1, 3, 50] {
            let found = listed(&fixture, filter.clone(), limit).await;
            assert_eq!(found, expected, "{filter:?} by {limit}");
        }
    }

    let url = &fixture.url;
    let text = outbox(url, "events list --state pending --limit 2").await;
    text.check(0, &["order-3", "--after 11", "outbox trace request-2"]);
    let json = outbox(url, "events list --after 11 --json").await.json();
    assert!(!format!("{text:?}{json}").contains("secret"));
    let first = &json["databases"][0]["events"][0];
    assert_eq!(first["position"], json!(10));
    assert_fields(
        first,
        "aggregate_id aggregate_type causation_id correlation_id due_at event_type message_id occurred_at position republished_for state",
    );
    let refused = outbox(url, "events list --limit 0").await;
    refused.check(2, &["limit must be between 1 and 1000, got 0"]);
}

/// The published events, the backlog, and the delay in hours of each of six intervals of ten days.
async fn activity<DB: TestDatabase>(fixture: &Fixture<DB>) -> Vec<(u64, u64, Option<u64>)> {
    let points = fixture
        .outbox
        .operations()
        .activity(1_440 * HOUR, 6)
        .await
        .unwrap();
    assert!(points.is_sorted_by_key(|point| point.at));
    let summary = |point: &ActivityPoint| {
        let published = (point.published_per_second * 864_000.0).round() as u64;
        let hours = point.delay.map(|delay| delay.as_secs() / 3_600);
        (published, point.backlog, hours)
    };
    points.iter().map(summary).collect()
}

async fn activity_shows_an_outage_of_the_relay<DB: TestDatabase>(fixture: Fixture<DB>) {
    assert_eq!(activity(&fixture).await, [(0, 0, None); 6]);
    // One event in each hour of 60 days, and a relay that stops after half of them.
    let age = "(1440 - n) * 3600 + 1800";
    let journal =
        "INSERT INTO outbox_journal (instance, from_position, to_position, messages, published_at)";
    let instance = uuid::<DB>(PLACED);
    let published_at = ago::<DB>(&format!("{age} - 60"));
    let rows = format!(
        "INSERT INTO outbox_message (shard, event_type, occurred_at, payload)
         SELECT n % 64, 'Ticked', {}, '{{}}' FROM {};
         {journal} SELECT {instance}, CASE WHEN n > 480 THEN n - 3 ELSE n END, n,
             CASE WHEN n > 480 THEN 4 ELSE 1 END, {published_at}
         FROM {} WHERE n <= 480 OR n % 4 = 0;
         UPDATE outbox_shard SET position = 720",
        ago::<DB>(age),
        numbers::<DB>(1_440),
        numbers::<DB>(720),
    );
    fixture.run_sql(&rows).await;
    let mut expected = [
        (240, 0, Some(0)),
        (240, 0, Some(0)),
        (240, 0, Some(3)),
        (0, 240, Some(239)),
        (0, 480, Some(479)),
        (0, 720, Some(719)),
    ];
    assert_eq!(activity(&fixture).await, expected);
    let text = outbox(&fixture.url, "events activity --window 60d --points 6").await;
    text.check(0, &["480", "19d 23h"]);

    // The outage stays visible after the relay has caught up.
    let recovery = format!(
        "{journal} VALUES ({instance}, 721, 1440, 720, {}); UPDATE outbox_shard SET position = 1440",
        ago::<DB>("60")
    );
    fixture.run_sql(&recovery).await;
    expected[5] = (720, 0, Some(719));
    assert_eq!(activity(&fixture).await, expected);

    // One shard has been stuck since the event 64.
    let stuck = "UPDATE outbox_shard SET position = 63 WHERE shard = 0";
    fixture.run_sql(stuck).await;
    let points = activity(&fixture).await;
    assert_eq!(points[1], (240, 7, Some(416)));
    assert_eq!(points[5], (720, 22, Some(1_376)));

    for (window, points) in [
        (HOUR, 0),
        (HOUR, 1_001),
        (Duration::ZERO, 1),
        (Duration::MAX, 1),
    ] {
        let refused = fixture.outbox.operations().activity(window, points).await;
        assert!(matches!(refused, Err(Error::OutOfRange { .. })));
    }
}

#[tokio::test]
async fn a_trace_names_its_aggregate_and_a_rejected_call_has_no_effect() {
    let fixture = outbox_tests::sqlite().await;
    let app = parcels::start(&fixture, "pay").await;
    parcels::send(&fixture, "p-1", "rejected").await;
    fixture.wait_for(parcels::DEAD, 1).await;
    app.shutdown().await.unwrap();
    let traced = outbox(&fixture.url, "trace p-1").await;
    let text = &traced.check(1, &["no effect", "status 422"]).stdout;
    assert!(text.starts_with("Parcel p-1\n"), "{text}");
    assert!(!text.contains("not_sent"), "{text}");
}

//! Sagas and external calls are repaired by a program that does not have their code.

use std::time::Duration;

use outbox_runtime::dead_letters::NextStep;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{CONFIRMED, outbox, outbox_with_input};
use crate::hints::expect_step;

on_each_database!(
    #[slow]
    a_saga_changes_only_with_a_reason_and_a_confirmation,
    a_saga_shows_its_dead_compensation_in_any_database_and_its_pivot,
    #[slow]
    an_unknown_call_is_settled
);

#[domain_event(version = 1)]
struct TripBooked {
    trip: String,
}

#[domain_event(version = 1)]
struct TripCancelled {
    trip: String,
}

#[domain_event(version = 1)]
struct TripBegun {
    trip: String,
}

#[idempotent_handler(consumer = "refunds", key = "{message_id}")]
async fn refund<DB: Backend>(
    _: Envelope<TripCancelled>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("the card has expired"))
}

#[saga(id = String, events(TripCancelled))]
struct Trip {
    card: String,
}

#[saga(consumer = "trip", correlate = trip)]
impl Trip {
    fn booked(_: &TripBooked, saga: &mut SagaContext<Self>) -> Self {
        saga.on_compensate(TripCancelled { trip: saga.id() });
        saga.schedule(Self::OVER, Duration::from_secs(3600));
        Self {
            card: "secret".to_owned(),
        }
    }

    fn begun(&mut self, _: &TripBegun, saga: &mut SagaContext<Self>) -> Next {
        saga.pivot();
        Next::Wait
    }

    #[timeout]
    fn over(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

#[external_call(name = "hotel.book", on_unknown = operator)]
async fn book_hotel(_: &TripBooked, _: &Call) -> Result<String, CallError> {
    Err(CallError::unknown("connection reset"))
}

#[idempotent_handler(consumer = "hotel", key = "{event.trip}", after = book_hotel)]
async fn hotel_booked<DB: Backend>(
    _: Envelope<TripBooked>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(trip): Answer<String>,
) -> Result<()> {
    uow.raise(TripCancelled { trip })
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
    trips: &[&str],
) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(move |name| name == consumer))
        .await
        .unwrap();
    for &trip in trips {
        app.deliver(&envelope(TripBooked {
            trip: trip.to_owned(),
        }))
        .await
        .unwrap();
    }
    app
}

async fn a_saga_shows_its_dead_compensation_in_any_database_and_its_pivot<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, url) = (start(&fixture, "trip", &["a", "b"]).await, &fixture.url);
    let begun = envelope(TripBegun {
        trip: "b".to_owned(),
    });
    app.deliver(&begun).await.unwrap();
    let refused = outbox(url, &format!("sagas compensate trip b {CONFIRMED}")).await;
    refused.check(2, &["has passed its pivot"]);
    let shown = outbox(url, "sagas show trip b --json").await;
    assert_eq!(shown.check(0, &[]).json()["is_past_pivot"], true);

    let done = outbox(url, &format!("sagas compensate trip a {CONFIRMED}")).await;
    done.check(0, &["TripCancelled"]);
    app.handle_all().await.unwrap();
    let bank = outbox_tests::sqlite().await;
    let refunds = start(&bank, "refunds", &[]).await;
    let cancelled = app.published::<TripCancelled>().unwrap();
    refunds.deliver(&cancelled[0]).await.unwrap();
    let both = format!("travel={url} bank={}", bank.url);
    let dead = "TripCancelled is a dead letter: outbox messages show 1 --service bank";
    let shown = outbox(&both, "sagas show trip a").await;
    shown.check(1, &["compensated", "the card has expired", dead]);
    let shown = outbox(&both, "sagas show trip c").await;
    shown.check(2, &["unknown saga"]);
}

async fn a_saga_changes_only_with_a_reason_and_a_confirmation<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let hostile = "\u{1b}[2J\u{9b}\n";
    let (app, url) = (
        start(&fixture, "trip", &["a", "b", "c", hostile]).await,
        &fixture.url,
    );
    outbox(url, "sagas list --limit 3").await.check(
        0,
        &[r"\u001b[2J\u009b\u000a", "over due at", "There are more"],
    );
    for (flags, is_shown) in [("", false), ("--json", false), ("--show-payload", true)] {
        let shown = outbox(url, &format!("sagas show trip a {flags}")).await;
        assert_eq!(
            shown.check(0, &["TripBooked"]).stdout.contains("secret"),
            is_shown
        );
    }
    outbox(url, "sagas compensate trip a --yes")
        .await
        .check(2, &["--reason"]);
    outbox(url, "sagas compensate trip a --dry-run")
        .await
        .check(0, &["TripCancelled"]);
    let compensate = "sagas compensate trip a --reason storm --by ada";
    for answer in ["", "n\n"] {
        outbox_with_input(url, compensate, answer)
            .await
            .check(2, &["Dry run", "nothing was changed"]);
    }
    assert_eq!(fixture.events().await, 0);
    outbox_with_input(url, compensate, "y\n")
        .await
        .check(0, &["Done"]);
    outbox(url, "sagas show trip a")
        .await
        .check(0, &["compensate by ada: storm"]);
    for action in ["complete trip b", "fire trip c over"] {
        let done = outbox(url, &format!("sagas {action} --json {CONFIRMED}")).await;
        assert_eq!(done.check(0, &[]).json()["dry_run"], false);
    }
    app.handle_all().await.unwrap();
    assert_eq!(app.published::<TripCancelled>().unwrap().len(), 1);
    let json = outbox(url, "sagas list --json").await.check(0, &[]).json();
    let running = json["databases"][0]["sagas"].as_array().unwrap();
    assert_eq!(
        (running.len(), running[0]["id"].as_str()),
        (1, Some(hostile))
    );
}

async fn an_unknown_call_is_settled<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (app, url) = (start(&fixture, "hotel", &["a"]).await, &fixture.url);
    let failed = "SELECT count(*) FROM outbox_parked_attempt";
    eventually!(fixture.number(failed).await > 0);
    app.advance(Duration::from_secs(3600)).await.unwrap();
    let dead = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
    eventually!(fixture.number(dead).await == 1);
    outbox(url, "calls list")
        .await
        .check(0, &["hotel.book", "unknown", "connection reset"]);
    let id = fixture.number("SELECT id FROM inbox_call").await;
    let settle = async |flags: &str| outbox(url, &format!("calls settle {id} {flags}")).await;
    expect_step(
        &fixture,
        NextStep::SettleCall(id),
        &format!("outbox calls settle {id} "),
    )
    .await;
    outbox(url, "messages requeue --all --dry-run")
        .await
        .check(0, &["A requeue does not settle it"]);
    settle("--did-not-happen --attempts 0 --dry-run")
        .await
        .check(2, &["has changed"]);
    settle("--did-not-happen --attempts 1 --dry-run")
        .await
        .check(0, &["sent again"]);
    settle(&format!("--happened room {CONFIRMED}"))
        .await
        .check(2, &["must be JSON"]);
    settle(&format!("--happened 17 {CONFIRMED}"))
        .await
        .check(0, &["is not checked"]);
    app.handle_all().await.unwrap_err();
    expect_step(&fixture, NextStep::ReplaceAnswer(id), "Replace it").await;
    settle(&format!("--happened \"room\" {CONFIRMED}"))
        .await
        .check(0, &["Done"]);
    app.handle_all().await.unwrap();
    assert_eq!(app.published::<TripCancelled>().unwrap()[0].trip, "room");
}

//! What an operator finds, and what the numbers of the pages count.

use std::time::Duration;

use outbox_console::Console;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::scene::Scene;
use crate::site::Site;

on_each_database!(
    an_id_with_several_meanings_offers_each,
    #[ci(all)]
    an_error_is_found_in_any_letter_case,
    #[ci(all)]
    the_audit_names_the_aggregate_and_its_page_shows_the_repair,
    a_pause_does_not_count_dead_letters_as_waiting,
    shards_with_an_expired_lease_have_no_relay,
    unsettled_calls_lead_to_the_calls,
);

/// Commits a trip of the order 17, which becomes a dead letter.
async fn book_order<DB: TestDatabase>(scene: &Scene<DB>, trips: i64) {
    let insert = r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
        VALUES ('TripBooked', 'Order', '17', 1, 'checkout', '{"trip": "oslo", "card": ""}')"#;
    scene.fixture.run_sql(insert).await;
    scene.fixture.outbox.wake();
    scene.wait_for_trips(trips).await;
}

async fn an_id_with_several_meanings_offers_each<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    scene.book("17").await;
    let site = &scene.site;
    assert!(!site.get("process?id=17").await.html.contains("names:"));
    book_order(&scene, 2).await;
    let choice = [
        "This id also names:",
        "href=\"process?id=checkout\">Order 17<",
    ];
    site.get("process?id=17").await.check(200, &choice);

    let page = site.get("process?id=2").await;
    assert!(
        !page
            .check(200, &["This id names:", ">message 2 of"])
            .html
            .contains("No event")
    );
    site.get(&page.link("message?"))
        .await
        .check(200, &["no paper for oslo"]);
}

async fn an_error_is_found_in_any_letter_case<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    for trip in ["Oslo", "Rome"] {
        scene.book(trip).await;
    }
    let page = scene.site.get("messages?error=PAPER+for+oslo").await;
    assert!(
        !page
            .check(200, &["no paper for Oslo"])
            .html
            .contains("Rome")
    );
}

async fn the_audit_names_the_aggregate_and_its_page_shows_the_repair<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    book_order(&scene, 1).await;
    let site = &scene.site;
    for action in ["requeue", "discard"] {
        scene.wait_for_trips(1).await;
        site.confirm(&scene.change(&format!("action={action}&id=1")))
            .await;
    }
    // The audit outlasts the message.
    scene
        .fixture
        .run_sql("UPDATE outbox_parked_message SET aggregate_id = NULL")
        .await;
    let audit = site.get("audit").await;
    assert_eq!(
        audit
            .html
            .matches("Order <a href=\"process?id=17\">")
            .count(),
        2
    );
    let repairs = ["requeue by ada at", "discard by ada at", "ticket 17"];
    site.get("process?id=17").await.check(200, &repairs);
}

async fn a_pause_does_not_count_dead_letters_as_waiting<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    for trip in ["oslo", "rome"] {
        scene.book(trip).await;
    }
    scene
        .site
        .confirm(&scene.change("action=pause&consumer=trip.tickets"))
        .await;
    scene.commit("bern").await;
    scene
        .fixture
        .wait_for("SELECT count(*) FROM outbox_parked", 3)
        .await;
    let parts = ["and 1 message(s) wait", "2 message(s) are dead"];
    scene.site.get("overview").await.check(200, &parts);
}

async fn shards_with_an_expired_lease_have_no_relay<DB: TestDatabase>(fixture: Fixture<DB>) {
    let site = Site::start(Console::new(&fixture.outbox)).await;
    fixture.take_shards(Duration::from_hours(1)).await;
    site.get("relays").await.check(200, &[">0</dd></div></dl>"]);
    fixture.expire("outbox_lease", "ends_at").await;
    site.get("relays")
        .await
        .check(200, &[">64</dd></div></dl>"]);
}

async fn unsettled_calls_lead_to_the_calls<DB: TestDatabase>(fixture: Fixture<DB>) {
    let site = Site::start(Console::new(&fixture.outbox)).await;
    fixture.add_lease("consumer", Duration::from_hours(1)).await;
    let report = r#"UPDATE outbox_lease SET health = 'late calls',
        health_reasons = '[{"warning_code": "unknown_calls", "problem": "late calls"}]'"#;
    fixture.run_sql(report).await;
    let page = site.get("overview").await;
    assert!(
        !page
            .check(200, &["See the calls"])
            .html
            .contains("See the instances")
    );
}

//! A confirmation that is sent twice makes one change.

use outbox_console::Console;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::scene::Scene;
use crate::site::Site;

on_each_database!(
    #[ci(all)]
    a_repeated_confirmation_raises_one_tick_in_any_instance,
    both_clicks_on_a_discard_get_its_result,
);

const REASON: [(&str, &str); 1] = [("reason", "ticket 17")];

async fn a_repeated_confirmation_raises_one_tick_in_any_instance<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    scene.schedule().await;
    let site = &scene.site;
    let instance = async || Site::start(Console::new(&scene.fixture.outbox)).await;
    let link = site.get("schedules").await.link("action=raise");
    let target = site.get(&link).await.form_target();
    let other = instance().await;
    tokio::join!(
        site.post(&target, &REASON),
        site.post(&target, &REASON),
        other.post(&target, &REASON)
    );
    site.post(&target, &REASON).await.check(200, &["Result"]);
    instance()
        .await
        .post(&target, &REASON)
        .await
        .check(200, &["was not repeated"]);
    assert_eq!(scene.fixture.events().await, 1);
    assert_eq!(scene.notes().await, 1);

    // A new dry run is a new change.
    site.confirm(&link).await;
    assert_eq!(scene.fixture.events().await, 2);
}

async fn both_clicks_on_a_discard_get_its_result<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    for trip in ["oslo", "rome"] {
        scene.book(trip).await;
    }
    let site = &scene.site;
    let target = site
        .get(&scene.change("action=discard"))
        .await
        .form_target();
    let pages = tokio::join!(site.post(&target, &REASON), site.post(&target, &REASON));
    for page in <[_; 2]>::from(pages) {
        assert!(
            !page
                .check(200, &["2 message(s) discarded"])
                .html
                .contains("refused")
        );
    }
    assert_eq!(scene.notes().await, 2);
}

//! Dry runs, reasons and progress.

use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Connection;

use crate::scene::{Scene, TripCancelled};

on_each_database!(
    all_means_the_filter_at_the_time_of_the_dry_run,
    only_ticked_rows_change,
    sagas_calls_and_consumers_change_with_a_note
);

async fn all_means_the_filter_at_the_time_of_the_dry_run<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    let site = &scene.site;
    for trip in ["oslo-1", "rome-1", "oslo-2"] {
        scene.book(trip).await;
    }
    let list = site.get("messages?consumer=&error=+oslo+").await;
    let link = list.link("action=discard");
    let dry_run = site.get(&link).await;
    let target = dry_run.check(200, &["Discard 2 message(s)"]).form_target();
    // SQLite's times have milliseconds.
    tokio::time::sleep(std::time::Duration::from_millis(2)).await;
    scene.book("oslo-3").await;

    let reason = [("reason", "ticket 17")];
    site.post(&link, &reason)
        .await
        .check(400, &["open the dry run"]);
    let empty = site.post(&target, &[("reason", " ")]).await;
    empty.check(400, &["must not be empty", "Discard 3 message(s)"]);
    assert_eq!(scene.notes().await, 0);

    site.post(&target, &reason)
        .await
        .check(200, &["2 message(s) discarded"]);
    let sql = "SELECT correlation_id FROM outbox_parked WHERE state = 'dead' ORDER BY id";
    assert_eq!(scene.fixture.texts(sql).await, ["rome-1", "oslo-3"]);
    site.get("audit")
        .await
        .check(200, &["ada", "ticket 17", "2 × TripBooked"]);
}

async fn sagas_calls_and_consumers_change_with_a_note<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.").await;
    let site = &scene.site;
    scene.book("a").await;
    let process = site.get("process?id=a").await;
    assert_eq!(process.html.matches("Stuck here").count(), 2);
    assert_eq!(process.html.matches("action=requeue").count(), 1);

    let saga = scene.change("action=compensate&saga=trip.saga&id=a");
    site.confirm(&saga)
        .await
        .check(200, &["It raises TripCancelled"]);
    site.get(&saga).await.check(422, &["only a running saga"]);

    let call = site.get("calls").await.link("action=happened");
    let typed = site.post(&call, &[("answer", "room 7")]).await;
    typed.check(200, &["must be JSON", ">room 7</textarea>"]);
    let typed = site.post(&call, &[("answer", "7")]).await;
    typed.check(200, &["Invalid answer"]);
    let dry_run = site
        .post(&call, &[("answer", "\"room\u{200b} 7\"\r\n")])
        .await;
    let checked = dry_run.values("name=\"checked\" value=\"").next().unwrap();
    let done = site
        .post(&call, &[("checked", &checked), ("reason", "found")])
        .await;
    done.check(200, &["1 message(s) continue"]);
    eventually!(scene.app.published::<TripCancelled>().unwrap().len() == 2);
    let events = scene.app.published::<TripCancelled>().unwrap();
    let trips = Vec::from_iter(events.iter().map(|event| event.trip.as_str()));
    assert_eq!(trips, ["a", "room\u{200b} 7"]);

    for (action, state) in [("pause", ">paused<"), ("resume", ">running<")] {
        let link = scene.change(&format!("action={action}&consumer=trip.hotel"));
        site.confirm(&link).await.check(200, &["Result"]);
        site.get("consumers").await.check(200, &[state]);
        if action == "pause" {
            scene.commit("b").await;
            eventually!(
                site.get("process?id=b")
                    .await
                    .html
                    .contains("an operator has paused")
            );
        }
        assert!(!site.get(&link).await.html.contains("method=\"post\""));
    }
    let sql = "SELECT count(*) FROM outbox_operator_note WHERE operator = 'ada'";
    assert_eq!(scene.fixture.number(sql).await, 4);
}

#[tokio::test]
async fn a_schedule_is_ended_with_a_note() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.schedule().await;
    let site = &scene.site;
    let link = site.get("schedules").await.link("action=end");
    site.post_as("viewer", &link, &[("reason", "none")])
        .await
        .check(403, &[]);
    site.confirm(&link).await.check(200, &["has ended"]);
    site.get("schedules")
        .await
        .check(200, &["No recurring events"]);
    assert_eq!(scene.notes().await, 1);
}

#[tokio::test]
async fn tenants_are_shown_without_payloads_and_select_messages() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    for trip in ["emu", "wombat"] {
        scene.book(trip).await;
    }
    let tenants = "INSERT INTO outbox_tenancy VALUES (1, 'club', NULL);
        UPDATE outbox_parked_message SET headers = json_object('club', '<' || correlation_id, 'other', 'private')";
    scene.fixture.run_sql(tenants).await;
    let site = &scene.site;
    for link in ["failures", "messages", "message?id=2"] {
        let page = site.get_as("support", link).await;
        assert!(!page.check(200, &["&lt;wombat"]).html.contains("private"));
    }
    let list = site.get("failures").await.link("tenant=%3Cwombat");
    site.confirm(&site.get(&list).await.link("action=discard"))
        .await;
    let dead = "SELECT correlation_id FROM outbox_parked WHERE state = 'dead'";
    assert_eq!(scene.fixture.texts(dead).await, ["emu"]);
}

#[tokio::test]
async fn a_tick_is_raised_with_a_note() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.schedule().await;
    let page = scene.site.get("schedules").await;
    let link = page
        .check(200, &["OffersDue/1", "0 8 29 2 *", ">active<"])
        .link("action=raise");
    scene
        .site
        .get(&link)
        .await
        .check(200, &["raises one more OffersDue"]);
    assert_eq!(scene.fixture.events().await, 0);
    scene.site.confirm(&link).await;
    assert_eq!((scene.fixture.events().await, scene.notes().await), (1, 1));
}

#[tokio::test]
async fn a_stopped_reader_is_shown() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.commit("a").await;
    let reader = "INSERT INTO outbox_start (only_row, position) VALUES (1, 0);
        INSERT INTO outbox_subscription (consumer_group, consumer, partition, position)
        SELECT DISTINCT '<billing>', '', shard / 4, 0 FROM outbox_shard";
    scene.fixture.run_sql(reader).await;
    let page = scene.site.get("consumers").await;
    page.check(200, &["&lt;billing&gt;", ">stopped<", "up to "]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_slow_change_shows_progress_and_outlives_its_page() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    for (id, closes) in [(1, false), (2, true)] {
        scene.book(&id.to_string()).await;
        let mut other = scene.fixture.pool.acquire().await.unwrap();
        let lock = other.begin_with("BEGIN IMMEDIATE").await.unwrap();
        let link = scene.change(&format!("action=discard&id={id}"));
        let form = scene.site.form("operator", &link, &[("reason", "test")]);
        let mut response = form
            .header("origin", &scene.site.origin)
            .send()
            .await
            .unwrap();
        let mut text = Vec::new();
        while !String::from_utf8_lossy(&text).contains("<progress") {
            text.extend(response.chunk().await.unwrap().unwrap());
        }
        let response = (!closes).then_some(response);
        lock.rollback().await.unwrap();
        if let Some(response) = response {
            let rest = response.text().await.unwrap();
            assert!(rest.contains("1 message(s) discarded") && rest.ends_with("</html>"));
        }
        eventually!(scene.notes().await == id);
    }
}

async fn only_ticked_rows_change<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::start(fixture, "trip.tickets").await;
    let site = &scene.site;
    for trip in ["oslo", "rome", "bern"] {
        scene.book(trip).await;
    }
    assert!(
        !site
            .get_as("viewer", "messages")
            .await
            .html
            .contains("checkbox")
    );
    let none = scene.change("action=discard&ticked=yes");
    site.get(&none).await.check(400, &["No message is ticked"]);
    let id = scene
        .fixture
        .outbox
        .dead_letters()
        .show(outbox_runtime::dead_letters::ParkedId::new(3))
        .await
        .unwrap()
        .unwrap()
        .message
        .message_id;
    site.get(&format!("message?id={id}"))
        .await
        .check(200, &["no paper for bern"]);
    let two = format!("{none}&id=1&id={id}");
    site.get(&two).await.check(
        200,
        &[
            "2 different errors",
            "no paper for oslo",
            "no paper for bern",
        ],
    );
    site.confirm(&two)
        .await
        .check(200, &["2 message(s) discarded"]);
    let sql = "SELECT correlation_id FROM outbox_parked WHERE state = 'dead'";
    assert_eq!(scene.fixture.texts(sql).await, ["rome"]);
}

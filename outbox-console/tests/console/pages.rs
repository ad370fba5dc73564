//! What the pages show.

use std::collections::BTreeSet;

use outbox_console::Console;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::scene::{ESCAPED, Scene};
use crate::site::{Site, client, send};

on_each_database!(
    each_link_works_and_each_stored_text_stays_text,
    bad_parameters_name_their_cause
);

pub const PAGES: &str = "audit calls change consumers event events failures icon.svg message messages overview process relays saga sagas schedules style.css";

async fn each_link_works_and_each_stored_text_stays_text<DB: TestDatabase>(fixture: Fixture<DB>) {
    let scene = Scene::with_markup(fixture).await;
    let (mut all, mut with_text) = (BTreeSet::new(), BTreeSet::new());
    for (link, page) in &scene.site.crawl().await {
        let path = link.split('?').next().unwrap().to_owned();
        assert_eq!(page.status, 200, "{link}: {}", page.html);
        assert!(!link.starts_with('/') && !path.contains(':'), "{link}");
        assert!(!page.html.contains("<i class"), "{link}: {}", page.html);
        assert!(!page.html.contains('\u{202e}'), "{link}");
        let policy = page.headers["content-security-policy"].to_str().unwrap();
        assert!(policy.starts_with("default-src 'none'") && !policy.contains("unsafe"));
        let main = page.html.split_once("<main").unwrap_or_default().1;
        if main.contains(ESCAPED) {
            with_text.insert(path.clone());
        }
        all.insert(path);
    }
    assert_eq!(Vec::from_iter(all).join(" "), PAGES);
    assert_eq!(
        Vec::from_iter(with_text).join(" "),
        "audit calls change consumers event events failures message messages overview process relays saga sagas schedules"
    );
}

async fn bad_parameters_name_their_cause<DB: TestDatabase>(fixture: Fixture<DB>) {
    let site = Site::start(Console::new(&fixture.outbox)).await;
    for (link, status, text) in [
        ("nothing", 404, "no such page"),
        (
            "overview?service=%3Cx%3E",
            404,
            "&lt;x&gt;</code>; use one of",
        ),
        ("overview?window=3y", 400, "must be one of 15m, 1h"),
        ("message", 400, "is missing"),
        ("message?id=99999999999999999999", 400, "is invalid"),
        ("message?id=7", 404, "no parked message with this id"),
        ("messages?cause=%FF", 400, "is invalid"),
        ("messages?error=%25%27--", 200, "No message was found"),
        ("process?id=+", 400, "Type an id"),
        ("process?id=a%00", 400, "NUL character"),
        ("process?id=unknown", 200, "No event was found"),
        ("events?after=x", 400, "is invalid"),
        ("saga?saga=a&id=b", 422, "Unknown saga"),
        ("change?action=discard", 400, "is missing"),
        ("change?action=discard&consumr=a", 400, "Unknown parameter"),
        ("change?action=drop", 400, "Unknown action"),
    ] {
        site.get(link).await.check(status, &[text]);
    }
}

#[tokio::test]
async fn a_database_that_fails_is_a_problem_and_hides_no_other() {
    let (fixture, broken) = (outbox_tests::sqlite().await, outbox_tests::sqlite().await);
    broken.pool.close().await;
    let closed = broken.outbox.operations();
    let console = Console::new(&fixture.outbox)
        .service_with("closed", move || std::future::ready(Ok(closed.clone())))
        .service_with("away", || async { Err("connection refused".to_owned()) });
    let site = Site::start(console).await;
    let overview = site.get("overview").await;
    overview.check(200, &["connection refused", "closed pool", "Throughput"]);
    assert_eq!(overview.html.matches(">Critical<").count(), 2);
    assert!(!overview.html.contains("No problems"));
    let process = site.get("process?id=a").await;
    process.check(
        200,
        &["Incomplete without away", "Incomplete without closed"],
    );
    site.get("messages?service=closed").await.check(503, &[]);
}

#[tokio::test]
async fn the_prefix_leads_to_the_overview_with_and_without_a_slash() {
    let site = Site::start(Console::default()).await;
    let folder = site.url("viewer", "");
    for url in [&folder, folder.trim_end_matches('/')] {
        let page = send(client().get(url)).await;
        let location = page.check(303, &[]).headers["location"].to_str().unwrap();
        let target = reqwest::Url::parse(url).unwrap().join(location).unwrap();
        assert_eq!(target.as_str(), site.url("viewer", "overview"));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_consumer_is_shown_under_the_stored_name_and_without_secrets() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.book("oslo").await;
    scene.app.shutdown().await.unwrap();
    let late = "UPDATE outbox_parked_lane SET waits_for = 'retry', next_attempt_at = failing_since - 3600000;
        UPDATE outbox_parked_attempt SET cause = 'https://sms.example?password=hunter is down'";
    scene.fixture.run_sql(late).await;
    let unnamed = outbox_runtime::Outbox::new("default", scene.fixture.pool.clone());
    let pages = Site::start(Console::new(&unnamed)).await.crawl().await;
    pages["overview"].check(
        200,
        &[
            "<strong>test</strong> · trip.tickets is 1h ",
            "Delay of consumers, highest 1h ",
        ],
    );
    pages["consumers"].check(
        200,
        &[
            "Delay, highest 1h ",
            "outbox consumers forget trip.tickets --service default",
        ],
    );
    for (link, page) in pages {
        let arguments = ["service=default", "--service default", "value=\"default\""];
        let text = arguments
            .iter()
            .fold(page.html, |text, it| text.replace(it, ""));
        assert!(
            !text.contains("default") && !text.contains("hunter"),
            "{link}: {text}"
        );
    }
}

#[tokio::test]
async fn the_search_for_an_aggregate_has_its_title() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.book("request-1").await;
    let aggregate = "UPDATE outbox_message SET aggregate_type = 'Trip', aggregate_id = 't-7'";
    scene.fixture.run_sql(aggregate).await;
    let page = scene.site.get("process?id=t-7").await;
    page.check(200, &["<title>Trip t-7", "Correlation id: ", "request-1"]);
}

mod slow {
    use super::*;

    #[tokio::test]
    async fn pages_of_a_list_have_each_row_once() {
        let scene = Scene::start(outbox_tests::sqlite().await, "trip.").await;
        for trip in 0..51 {
            scene.commit(&format!("trip {trip}")).await;
        }
        scene.wait_for_trips(51).await;
        for (list, row, rows) in [
            ("messages", "message?", 102),
            ("sagas", "saga?", 51),
            ("calls", "change?service=test&action=happened", 51),
            ("events", "process?id=trip", 51),
        ] {
            let row = row.replace("test", scene.fixture.outbox.service());
            let (mut next, mut links) = (Some(list.to_owned()), Vec::new());
            while let Some(link) = next {
                let page = scene.site.get(&link).await;
                links.extend(page.links().filter(|link| link.starts_with(&row)));
                next = (page.html.contains("rel=\"next\"")).then(|| {
                    let mut links = page.links().filter(|link| link.contains("after="));
                    links.next().unwrap()
                });
            }
            let different = BTreeSet::from_iter(&links).len();
            assert_eq!((links.len(), different), (rows, rows), "{list}");
        }
    }
}

//! The console in headless Chromium.

mod browser;

use self::browser::{Browser, ENTER};
use crate::scene::{SECRET, Scene};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_shows_each_route_for_each_role_as_text_and_on_a_phone() {
    let scene = Scene::with_markup(outbox_tests::sqlite().await).await;
    let site = &scene.site;
    let browser = Browser::start().await;
    let mut routes = std::collections::BTreeMap::new();
    for (link, page) in site.crawl().await {
        let action = link.split('&').find(|part| part.starts_with("action="));
        let name = link.split('?').next().unwrap().to_owned() + action.unwrap_or_default();
        let longest = routes.entry(name).or_insert((0, String::new()));
        *longest = longest.clone().max((page.html.len(), link));
    }
    routes.retain(|name, _| !name.contains('.'));
    assert_eq!(routes.len(), 25);

    let mut backgrounds = Vec::new();
    for (width, scheme) in [(1200, "light"), (360, "dark")] {
        browser.emulate(width, scheme).await;
        for (name, (_, link)) in &routes {
            browser.open(&site.url("markup", link)).await;
            let facts = "[document.querySelectorAll('.injected').length, document.querySelectorAll('h1').length, \
                         document.documentElement.scrollWidth]";
            assert_eq!(
                browser.eval(facts).await,
                serde_json::json!([0, 1, width]),
                "{link}"
            );
            browser.screenshot(&format!("{scheme}-{name}")).await;
        }
        backgrounds.push(
            browser
                .eval("getComputedStyle(document.body).backgroundColor")
                .await,
        );
    }
    assert_eq!(backgrounds, ["rgb(244, 245, 248)", "rgb(16, 19, 25)"]);
    assert_eq!(browser.warnings().await, serde_json::json!([]));

    for (name, (_, link)) in &routes {
        for role in ["nobody", "support", "viewer"] {
            browser.open(&site.url(role, link)).await;
            let text = browser.eval("document.body.textContent").await.to_string();
            let may_view = role != "nobody";
            let has_payload =
                role == "viewer" && matches!(name.as_str(), "event" | "message" | "saga");
            assert_eq!(text.contains("no access"), !may_view, "{role} {link}");
            assert_eq!(
                text.contains("not make changes"),
                may_view && name.starts_with("change")
            );
            assert_eq!(text.contains(SECRET), has_payload, "{role} {link}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_cannot_send_a_form_from_another_origin() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.book("a").await;
    let target = scene
        .site
        .url("operator", &scene.change("action=discard&id=1"));
    let form = format!("<form method=post action='{target}'><input name=reason value=x></form>");
    let other = axum::Router::new().fallback(axum::response::Html(form));
    let url = crate::site::serve(other).await;
    let browser = Browser::start().await;
    browser.open(&url).await;
    browser.tab_to("reason").await;
    browser.press(ENTER).await;
    browser.wait_for("does not come from this console").await;
    assert_eq!(scene.notes().await, 0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_keeps_names_whole_and_typed_text_and_discards_ticked_rows() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.").await;
    let trip = "019b7a3c-5d10-7c3e-9f41-2a6c8e0d4b57";
    scene.book(trip).await;
    scene
        .fixture
        .run_sql("UPDATE outbox_parked_message SET event_type = 'TripConfirmationRequested'")
        .await;
    let site = &scene.site;
    let browser = Browser::start().await;
    browser.emulate(1200, "light").await;
    for page in ["failures", "consumers", "calls", "events", "messages"] {
        browser.open(&site.url("operator", page)).await;
        browser.screenshot(&format!("names-{page}")).await;
        let broken = "[...document.querySelectorAll('.list a:not(.error), .list strong, .list code')]\
                      .filter(name => name.getClientRects().length > 1).length";
        assert_eq!(browser.eval(broken).await, 0, "{page}");
        let cut = "[...document.querySelectorAll('.card')].some(card => card.scrollWidth > card.clientWidth)";
        assert_eq!(browser.eval(cut).await, false, "{page}");
    }
    browser
        .eval("document.querySelector('[type=checkbox]').click()")
        .await;
    browser
        .eval("document.querySelector('[value=discard]').click()")
        .await;
    browser.wait_for("Discard 1 message(s)").await;
    browser.screenshot("ticked").await;

    browser
        .open(&site.url("operator", "overview?refresh=on"))
        .await;
    assert_eq!(
        browser
            .eval("document.querySelectorAll('input').length")
            .await,
        0
    );
    browser
        .eval("document.querySelector('.search').click()")
        .await;
    browser.wait_for("Keep refreshing").await;
    outbox_test_support::eventually!(browser.eval("document.activeElement.id").await == "search");
    browser.press(&format!("{trip}{ENTER}")).await;
    browser.wait_for("is a dead letter").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_shows_final_failures_and_waiting_jobs_as_text_and_on_a_phone() {
    let fixture = outbox_tests::sqlite().await;
    let (_app, site) = crate::jobs::start_exports(&fixture).await;
    let browser = Browser::start().await;
    for width in [1200, 360] {
        browser.emulate(width, "light").await;
        for page in ["overview", "failures", "consumers"] {
            browser.open(&site.url("operator", page)).await;
            browser.screenshot(&format!("jobs-{width}-{page}")).await;
            let facts = "[document.querySelectorAll('.injected').length, document.documentElement.scrollWidth]";
            let facts = browser.eval(facts).await;
            assert_eq!(facts, serde_json::json!([0, width]), "{page}");
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_shows_the_history_of_an_aggregate_on_a_phone() {
    let fixture = outbox_tests::sqlite().await;
    let (_app, site) = crate::history::stage(&fixture).await;
    let browser = Browser::start().await;
    for (width, scheme) in [(1200, "light"), (360, "dark")] {
        browser.emulate(width, scheme).await;
        for video in [7, 8] {
            let link = format!("process?id={video}&refresh=off");
            browser.open(&site.url("viewer", &link)).await;
            browser.wait_for(&format!("History of Video {video}")).await;
            let shown = browser.eval("document.documentElement.scrollWidth").await;
            assert_eq!(shown, width);
            browser.screenshot(&format!("{scheme}-video-{video}")).await;
        }
    }
}

/// Follows the link or presses the button whose text begins with `label`.
async fn click(browser: &Browser, label: &str) {
    browser.wait_for(label).await;
    let found = format!(
        "[...document.querySelectorAll('main a, main button')].find(it => it.innerText.startsWith('{label}'))"
    );
    browser.eval(&format!("{found}.click()")).await;
}

async fn confirm(browser: &Browser) {
    browser.wait_for("Reason.").await;
    browser.tab_to("reason").await;
    browser.press(&format!("ticket 17{ENTER}")).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_discards_only_waiting_jobs_and_stops_a_running_one_where_it_is_shown() {
    let fixture = outbox_tests::sqlite().await;
    let (_app, site, _) = crate::stops::start_films(&fixture).await;
    let browser = Browser::start().await;
    browser
        .open(&site.url("operator", "messages?state=waiting"))
        .await;
    browser.screenshot("running-and-waiting").await;
    click(&browser, "Discard all that match").await;
    confirm(&browser).await;
    browser.wait_for("3 message(s) discarded").await;
    assert_eq!(fixture.number(crate::stops::PARKED).await, 2);

    browser
        .open(&site.url("operator", "process?id=film-1&refresh=off"))
        .await;
    browser.screenshot("stop").await;
    click(&browser, "Stop").await;
    confirm(&browser).await;
    browser.wait_for("1 message(s) discarded").await;
    browser
        .open(&site.url("operator", "process?id=film-1&refresh=off"))
        .await;
    browser.wait_for("discard by ada").await;
    assert_eq!(fixture.number(crate::stops::PARKED).await, 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_raises_one_tick_after_a_double_click_and_a_reload() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.schedule().await;
    let browser = Browser::start().await;
    browser.open(&scene.site.url("operator", "schedules")).await;
    click(&browser, "Raise now").await;
    browser.wait_for("Reason.").await;
    let twice = "(form => { form.reason.value = 'ticket 17'; form.requestSubmit(); setTimeout(() => form.requestSubmit()) })\
                 (document.querySelector('.confirm'))";
    browser.eval(twice).await;
    browser.wait_for("Result").await;
    browser.reload().await;
    browser.wait_for("Result").await;
    assert_eq!(scene.fixture.events().await, 1);
    assert_eq!(scene.notes().await, 1);
}

//! The console in headless Chromium.

mod browser;

use order_fulfilment::incident::Incident;
use outbox_console::{Access, Console, LocalServer};

use self::browser::{Browser, ENTER};
use crate::scene::{SECRET, Scene};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_finds_a_stuck_order_and_repairs_it_by_keyboard() {
    let folder = tempfile::tempdir().unwrap();
    let incident = Incident::stage(folder.path()).await.unwrap();
    let console = Console::new(&incident.ordering)
        .service(&incident.inventory)
        .service(&incident.payment);
    let server = LocalServer::bind(0, console, Access::operate("ada"))
        .await
        .unwrap();
    let (browser, url) = (Browser::start().await, server.url().to_owned());
    tokio::spawn(server.run_until(std::future::pending()));
    let status = async || {
        let query =
            sqlx::query_scalar::<_, String>("SELECT status FROM ordering_orders WHERE id = ?");
        (query
            .bind(Incident::STUCK_ORDER)
            .fetch_one(incident.ordering.pool())
            .await)
            .unwrap()
    };

    browser.open(&url).await;
    browser
        .wait_for("payment.account: 1 message(s) are dead")
        .await;
    browser.tab_to("id").await;
    browser
        .press(&format!(" {} {ENTER}", Incident::STUCK_ORDER))
        .await;
    browser.wait_for("the account of C-056 is frozen").await;
    // The place is in the column of its service.
    let column = "(cell => cell.closest('table').rows[0].cells[cell.cellIndex].innerText)\
                  (document.querySelector('.stuck').closest('td'))";
    assert_eq!(browser.eval(column).await, "payment");
    assert_eq!(status().await, "placed");
    browser.screenshot("stuck").await;

    browser.tab_to("Requeue…").await;
    browser.press(ENTER).await;
    browser.wait_for("Requeue 1 message(s)").await;
    browser.screenshot("dry-run").await;
    browser.tab_to("reason").await;
    browser
        .press(&format!("the account is open again{ENTER}"))
        .await;
    browser.wait_for("1 message(s) requeued").await;
    browser.screenshot("done").await;
    browser.tab_to("See the effect").await;
    browser.press(ENTER).await;
    // The page refreshes itself while the order continues.
    browser.wait_for("Nothing is stuck").await;
    let text = browser.text().await;
    assert!(
        text.contains("OrderConfirmed") && text.contains("completed"),
        "{text}"
    );
    assert_eq!(status().await, "confirmed");
    browser.screenshot("complete").await;

    browser.open(&format!("{url}audit")).await;
    browser.wait_for("the account is open again").await;
    assert_eq!(browser.warnings().await, serde_json::json!([]));
    incident.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Chromium"]
async fn chromium_shows_each_route_for_each_role_as_text_and_on_a_phone() {
    let scene = Scene::with_markup(outbox_tests::sqlite().await).await;
    let (site, browser) = (&scene.site, Browser::start().await);
    let mut routes = std::collections::BTreeMap::new();
    for (link, page) in site.crawl().await {
        let action = link.split('&').find(|part| part.starts_with("action="));
        let name = link.split('?').next().unwrap().to_owned() + action.unwrap_or_default();
        let longest = routes.entry(name).or_insert((0, String::new()));
        *longest = longest.clone().max((page.html.len(), link));
    }
    routes.retain(|name, _| !name.contains('.'));
    assert_eq!(routes.len(), 21);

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
            let has_payload = role == "viewer" && matches!(name.as_str(), "message" | "saga");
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

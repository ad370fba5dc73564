//! Roles, and forged forms.

use crate::scene::{SECRET, Scene};
use crate::site::{client, send};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_role_is_enforced_on_each_route() {
    let scene = Scene::with_markup(outbox_tests::sqlite().await).await;
    let (site, notes) = (&scene.site, scene.notes().await);
    let fields = [("reason", "test"), ("answer", "\"a\"")];
    let (mut with_payload, mut changes) = (Vec::new(), Vec::new());
    for (link, as_operator) in site.crawl().await {
        let is_change = link.starts_with("change?");
        if as_operator.html.contains("method=\"post\"") {
            let target = as_operator.form_target();
            for role in ["nobody", "support", "viewer"] {
                site.post_as(role, &target, &fields).await.check(403, &[]);
            }
            changes.extend(
                link.split('&')
                    .find_map(|it| it.strip_prefix("action=").map(str::to_owned)),
            );
        }
        let refused = site.get_as("nobody", &link).await;
        assert_eq!((refused.status, refused.html.len()), (403, 36), "{link}");
        for role in ["support", "viewer"] {
            let page = site.get_as(role, &link).await;
            assert_eq!(page.status, if is_change { 403 } else { 200 }, "{link}");
            assert!(page.links().all(|it| !it.starts_with("change")), "{link}");
            if page.html.contains(SECRET) {
                with_payload.push(format!("{role} {}", link.split('?').next().unwrap()));
            }
        }
    }
    for list in [&mut with_payload, &mut changes] {
        list.sort();
        list.dedup();
    }
    assert_eq!(
        with_payload,
        ["viewer event", "viewer message", "viewer saga"]
    );
    assert_eq!(
        changes.join(" "),
        "compensate complete did_not_happen discard end fire happened pause raise requeue resume"
    );
    assert_eq!(scene.notes().await, notes);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_a_form_of_the_console_makes_a_change() {
    let scene = Scene::start(outbox_tests::sqlite().await, "trip.tickets").await;
    scene.book("a").await;
    let (site, link) = (&scene.site, scene.change("action=discard&id=1"));
    let form = |headers: &[(&str, &str)]| {
        let form = site.form("operator", &link, &[("reason", "test")]);
        send(
            headers
                .iter()
                .fold(form, |form, (name, value)| form.header(*name, *value)),
        )
    };
    let other_port = format!("{}0", site.origin);
    for headers in [
        &[][..],
        &[("sec-fetch-site", "cross-site")],
        &[("sec-fetch-site", "same-site"), ("origin", &site.origin)],
        &[("origin", "http://other.example")],
        &[("origin", &other_port)],
        &[("origin", "null")],
    ] {
        form(headers).await.check(403, &["nothing was changed"]);
    }
    let by_link = site.get(&format!("{link}&reason=test")).await;
    by_link.check(400, &["Unknown parameter"]);
    let by_put = client()
        .put(site.url("operator", &link))
        .body("reason=test");
    send(by_put).await.check(405, &[]);
    let large = site.post(&link, &[("reason", &"a".repeat(1 << 20))]).await;
    large.check(400, &["1 MiB"]);
    assert_eq!(scene.notes().await, 0);

    let behind_a_proxy = [
        ("origin", "http://tools.example"),
        ("x-forwarded-host", "tools.example"),
    ];
    form(&behind_a_proxy)
        .await
        .check(200, &["1 message(s) discarded"]);
    let again = form(&[("origin", &site.origin)]).await;
    again.check(200, &["discarded before"]);
    assert_eq!(scene.notes().await, 1);
}

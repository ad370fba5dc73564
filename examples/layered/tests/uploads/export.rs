//! Members watch and cancel their exports through the endpoints.

use std::time::Duration;

use actix_web::test::{TestRequest, call_service, init_service, read_body};
use actix_web::web::Data;
use anyhow::Result;
use layered::export::{ExportRequested, export, exports_of};
use outbox_runtime::jobs::{JobId, JobState};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};

use crate::fake::{FakeStore, club, start};

/// Returns the response's status and body.
async fn send(outbox: &Outbox<Postgres>, member: i64, request: TestRequest) -> (u16, String) {
    let web = actix_web::App::new().app_data(Data::new(outbox.clone()));
    let web = init_service(web.configure(layered::web::routes)).await;
    let request = request.insert_header(("X-User", member)).to_request();
    let response = call_service(&web, request).await;
    let status = response.status().as_u16();
    (
        status,
        String::from_utf8_lossy(&read_body(response).await).into(),
    )
}

fn get(path: &str) -> TestRequest {
    TestRequest::get().uri(path)
}

fn new_export(title: &str) -> TestRequest {
    TestRequest::post()
        .uri("/exports")
        .set_form([("title", title)])
}

fn status(id: JobId<export>) -> TestRequest {
    get(&format!("/exports/{id}"))
}

fn cancel(id: JobId<export>) -> TestRequest {
    TestRequest::post().uri(&format!("/exports/{id}/cancel"))
}

/// Starts an export of the first member through its endpoint.
async fn start_export(outbox: &Outbox<Postgres>, title: &str) -> Result<JobId<export>> {
    assert_eq!(send(outbox, 1, new_export(title)).await.0, 303);
    let newest = exports_of(outbox, 1)?.list(&[], None, 1).await?;
    Ok(newest[0].id)
}

/// The state and the failed attempts of the first member's exports, newest first.
async fn states(outbox: &Outbox<Postgres>) -> Result<Vec<(JobState, u32)>> {
    let jobs = exports_of(outbox, 1)?.list(&[], None, 50).await?;
    Ok(jobs.iter().map(|job| (job.state, job.attempts)).collect())
}

#[sqlx::test]
async fn an_export_waits_runs_and_is_done(pool: PgPool) -> Result<()> {
    let (outbox, store) = (club(pool).await?, FakeStore::new());
    let id = start_export(&outbox, "May").await?;
    let waiting = send(&outbox, 1, status(id)).await.1;
    assert!(waiting.contains(r#""state":"waiting""#), "{waiting}");

    let app = start(&outbox, &store).await?;
    store.fail(1);
    store.wait_for_start(2).await;
    assert_eq!(states(&outbox).await?, [(JobState::Running, 1)]);
    store.open();
    app.handle_all().await?;
    app.deliver(&app.published::<ExportRequested>()?[0]).await?;
    app.handle_all().await?;
    let file = format!("export-{id}.csv");
    assert_eq!(store.uploads(), [format!("{file}: points\n0\n")]);

    let done = send(&outbox, 1, status(id)).await.1;
    assert!(done.contains(&format!(r#""result":"{file}""#)), "{done}");
    let page = send(&outbox, 1, get("/exports")).await.1;
    assert!(page.contains(&file) && !page.contains("Cancel"), "{page}");
    let too_late = (409, "It is too late to cancel this export.".into());
    assert_eq!(send(&outbox, 1, cancel(id)).await, too_late);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_failed_export_shows_its_attempts_but_not_its_error(pool: PgPool) -> Result<()> {
    let (outbox, store) = (club(pool).await?, FakeStore::new());
    let app = start(&outbox, &store).await?;
    store.fail(2);
    let id = start_export(&outbox, "May").await?;
    assert!(app.handle_all().await.is_err());
    let json = send(&outbox, 1, status(id)).await.1;
    assert!(json.contains(r#""state":"failed","attempts":2"#), "{json}");
    assert!(!json.contains("the store is down"), "{json}");
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_cancelled_export_never_runs_and_the_next_one_does(pool: PgPool) -> Result<()> {
    let (outbox, store) = (club(pool).await?, FakeStore::new());
    let may = start_export(&outbox, "May").await?;
    let june = start_export(&outbox, "June").await?;
    let button = format!(r#"action="/exports/{may}/cancel""#);
    assert!(send(&outbox, 1, get("/exports")).await.1.contains(&button));
    for _ in 0..2 {
        assert_eq!(send(&outbox, 1, cancel(may)).await.0, 303);
    }
    assert!(!send(&outbox, 1, get("/exports")).await.1.contains(&button));

    store.open();
    let app = start(&outbox, &store).await?;
    app.handle_all().await?;
    app.advance(Duration::from_secs(24 * 3600)).await?;
    app.deliver(&app.published::<ExportRequested>()?[0]).await?;
    app.handle_all().await?;
    assert_eq!(store.uploads(), [format!("export-{june}.csv: points\n0\n")]);
    assert_eq!(
        states(&outbox).await?,
        [(JobState::Done, 0), (JobState::Cancelled, 0)]
    );
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_running_export_is_cancelled_and_stores_no_result(pool: PgPool) -> Result<()> {
    let (outbox, store) = (club(pool).await?, FakeStore::new());
    let app = start(&outbox, &store).await?;
    let id = start_export(&outbox, "May").await?;
    store.wait_for_start(1).await;
    eventually!(states(&outbox).await? == [(JobState::Running, 0)]);
    assert_eq!(send(&outbox, 1, cancel(id)).await.0, 303);
    // The upload ends before the worker notices the cancellation.
    store.open();
    app.handle_all().await?;
    app.shutdown().await?;
    assert_eq!(states(&outbox).await?, [(JobState::Cancelled, 0)]);
    assert_eq!(store.started(), 1);
    Ok(())
}

#[sqlx::test]
async fn a_member_sees_and_cancels_only_their_own_exports(pool: PgPool) -> Result<()> {
    let outbox = club(pool).await?;
    let id = start_export(&outbox, "Private").await?;
    assert!(
        !send(&outbox, 2, get("/exports"))
            .await
            .1
            .contains("Private")
    );
    assert_eq!(send(&outbox, 2, status(id)).await.0, 404);
    assert_eq!(send(&outbox, 2, cancel(id)).await.0, 404);
    assert_eq!(send(&outbox, 1, get("/exports/1")).await.0, 404);
    for form in [cancel(id), new_export("May")] {
        let from_another_site = form.insert_header(("Sec-Fetch-Site", "cross-site"));
        assert_eq!(send(&outbox, 1, from_another_site).await.0, 403);
    }
    assert_eq!(states(&outbox).await?, [(JobState::Waiting, 0)]);
    Ok(())
}

#[sqlx::test]
async fn a_title_stays_text(pool: PgPool) -> Result<()> {
    let outbox = club(pool).await?;
    for invalid in ["", "a\0b", &"a".repeat(101)] {
        assert_eq!(send(&outbox, 1, new_export(invalid)).await.0, 400);
    }
    assert_eq!(
        send(&outbox, 1, new_export("<b>Tom's & Ann's")).await.0,
        303
    );
    let page = send(&outbox, 1, get("/exports")).await.1;
    assert!(page.contains("<td>&lt;b&gt;Tom's &amp; Ann's<td><a "));
    Ok(())
}

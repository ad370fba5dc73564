use std::sync::Arc;
use std::time::Duration;

use actix_web::test::{TestRequest, call_service, init_service};
use actix_web::web::Data;
use anyhow::Result;
use layered::application::Members;
use layered::domain::{Member, PointsAwarded};
use layered::jobs::{Mailer, SignedUp, TrialEnded, move_jobs, sign_up};
use layered::storage::{Folder, Storage};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use sqlx::{ConnectOptions, PgPool, Postgres};

const DAY: Duration = Duration::from_secs(24 * 3600);

async fn start(pool: &PgPool) -> Result<TestApp<Postgres>> {
    let app = App::new(Outbox::new("club", pool.clone())).state(Mailer);
    let app = app.state::<Storage>(Arc::new(Folder("unused".into())));
    Ok(TestApp::start(app.state(pool.clone())).await?)
}

/// The points of each member after some days, and whether they are on trial.
async fn after(app: &TestApp<Postgres>, days: u32) -> Result<Vec<(i64, bool)>> {
    app.advance(days * DAY).await?;
    app.handle_all().await?;
    let query = sqlx::query_as("SELECT points, trial_ends IS NOT NULL FROM members ORDER BY id");
    Ok(query.fetch_all(app.outbox().pool()).await?)
}

#[sqlx::test]
async fn each_member_gets_one_bonus_and_a_trial(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    sign_up(app.outbox(), MessageContext::new()).await?;
    assert_eq!(after(&app, 10).await?, [(10, true)]);
    sign_up(app.outbox(), MessageContext::new()).await?;
    app.deliver(&app.published::<SignedUp>()?[0]).await?;
    assert_eq!(after(&app, 5).await?, [(10, false), (10, true)]);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn waiting_jobs_are_moved_once_and_keep_their_times(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    let old = "INSERT INTO members (id) VALUES (1), (2);
        INSERT INTO jobs (kind, member, status, run_at) VALUES
            ('welcome', 1, 'done', now()), ('welcome', 2, 'waiting', now()),
            ('end_trial', 1, 'waiting', now() + interval '3 days')";
    sqlx::raw_sql(old).execute(&pool).await?;
    tokio::try_join!(move_jobs(app.outbox()), move_jobs(app.outbox()))?;
    assert_eq!(after(&app, 2).await?, [(0, true), (10, true)]);
    assert_eq!(after(&app, 2).await?, [(0, false), (10, true)]);
    assert_eq!(app.published::<SignedUp>()?.len(), 1);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_repeated_request_awards_once(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    let mut uow = app.outbox().begin(MessageContext::new()).await?;
    uow.store(&mut Member::new(1, 0)).await?;
    uow.commit().await?;
    let web = actix_web::App::new().app_data(Data::new(app.outbox().clone()));
    let web = init_service(web.configure(layered::web::routes)).await;
    for (user, id, key, status) in [
        ("a", 1, "k", 200),
        ("a", 1, "k", 200),
        ("b", 1, "k", 200),
        ("a", 2, "k", 422),
        ("a", 2, "l", 404),
    ] {
        let request = TestRequest::post()
            .uri(&format!("/members/{id}/bonus"))
            .insert_header(("X-User", user))
            .insert_header(("X-Request-Id", "request-1"))
            .insert_header(("Idempotency-Key", key));
        assert_eq!(
            call_service(&web, request.to_request()).await.status(),
            status
        );
    }
    assert_eq!(after(&app, 0).await?, [(20, true)]);
    assert_eq!(
        app.published::<PointsAwarded>()?[0].metadata.correlation_id,
        "request-1"
    );
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_transaction_of_sqlx_0_8_raises_and_schedules(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    let (outbox, url) = (app.outbox(), pool.connect_options().to_url_lossy());
    {
        use sqlx08 as sqlx;
        let pool = sqlx::PgPool::connect(url.as_str()).await?;
        let mut tx = pool.begin().await?;
        let insert = sqlx::query_scalar("INSERT INTO members DEFAULT VALUES RETURNING id");
        let member = insert.fetch_one(&mut *tx).await?;
        let trial_ends = chrono::Utc::now() + 14 * DAY;
        let events = outbox
            .statement(MessageContext::new())
            .raise(SignedUp { member })
            .raise_at(TrialEnded { member }, trial_ends)
            .build()?;
        let insert = sqlx::query(events.sql()).bind(events.parameter());
        insert.execute(&mut *tx).await?;
        tx.commit().await?;
        outbox.wake();
        pool.close().await;
    }
    assert_eq!(after(&app, 13).await?, [(10, true)]);
    assert_eq!(after(&app, 2).await?, [(10, false)]);
    Ok(app.shutdown().await?)
}

use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;

use anyhow::Result;
use layered::import::{ImportWanted, start_import};
use layered::jobs::Mailer;
use layered::recipes::*;
use layered::storage::{Folder, Storage};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, envelope};
use sqlx::{AssertSqlSafe, ConnectOptions, PgPool, Postgres};

const DAY: Duration = Duration::from_secs(24 * 3600);

#[domain_event(version = 1)]
struct BonusDue {
    member: i64,
}

/// An effect once with a pool of sqlx 0.8. With Diesel, run the same two statements in one transaction.
// ANCHOR: add_bonus
async fn add_bonus(pool: &sqlx08::PgPool, call: &Call, member: i64) -> sqlx08::Result<()> {
    let mut tx = pool.begin().await?;
    let claim = sqlx08::query("INSERT INTO finished_calls VALUES ($1) ON CONFLICT DO NOTHING");
    if claim
        .bind(call.key())
        .execute(&mut *tx)
        .await?
        .rows_affected()
        == 1
    {
        let update = sqlx08::query("UPDATE members SET points = points + 5 WHERE id = $1");
        update.bind(member).execute(&mut *tx).await?;
    }
    tx.commit().await
}
// ANCHOR_END: add_bonus

#[external_call(name = "bonus", on_unknown = repeat, handler(key = "{message_id}"))]
async fn bonus(
    event: &BonusDue,
    call: &Call,
    State(pool): State<sqlx08::PgPool>,
    State(requests): State<Arc<AtomicU32>>,
) -> Result<(), CallError> {
    add_bonus(&pool, call, event.member)
        .await
        .map_err(CallError::unknown)?;
    // The test loses the result of each second request.
    match requests.fetch_add(1, Ordering::SeqCst) % 2 {
        0 => Err(CallError::unknown("the connection was lost")),
        _ => Ok(()),
    }
}

async fn start(pool: &PgPool) -> Result<TestApp<Postgres>> {
    let old_pool = sqlx08::postgres::PgPoolOptions::new().idle_timeout(Duration::from_millis(100));
    let app = App::new(Outbox::new("club", pool.clone()))
        .consumer_options(ConsumerOptions::new().retry(RetryPolicy::new().max_attempts(3)))
        .state(Mailer)
        .state::<Storage>(Arc::new(Folder("unused".into())))
        .state(pool.clone())
        .state(old_pool.connect_lazy(pool.connect_options().to_url_lossy().as_str())?)
        .state(Arc::new(AtomicU32::new(0)));
    sqlx::raw_sql("INSERT INTO members (id) SELECT generate_series(1, 2500)")
        .execute(pool)
        .await?;
    Ok(TestApp::start(app).await?)
}

/// Runs a query of one column after all jobs have ended.
async fn read(app: &TestApp<Postgres>, query: &str) -> Result<Vec<String>> {
    app.handle_all().await?;
    let query = format!("SELECT value::text FROM ({query}) AS found (value)");
    Ok(sqlx::query_scalar(AssertSqlSafe(query))
        .fetch_all(app.outbox().pool())
        .await?)
}

#[sqlx::test]
async fn an_import_ends_as_done_or_failed(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    for club in ["north", "", "offline", "south"] {
        start_import(app.outbox(), club.to_owned()).await?;
    }
    let statuses = "SELECT status FROM imports ORDER BY id";
    assert_eq!(
        read(&app, statuses).await?,
        ["done", "failed", "failed", "done"]
    );
    app.advance(DAY).await?;
    for event in app.published::<ImportWanted>()? {
        app.deliver(&event).await?;
    }
    start_import(app.outbox(), "north".to_owned()).await?;
    assert_eq!(
        read(&app, statuses).await?,
        ["done", "failed", "failed", "done", "done"]
    );
    let counts =
        "SELECT import || ':' || count(*) FROM imported_members GROUP BY import ORDER BY import";
    assert_eq!(read(&app, counts).await?, ["1:3", "4:3", "5:3"]);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_debounced_job_is_replaced_and_one_that_has_run_is_enqueued_again(
    pool: PgPool,
) -> Result<()> {
    let app = start(&pool).await?;
    let rankings = "SELECT points FROM rankings ORDER BY member";
    for day in 1..=2 {
        let outbox = app.outbox();
        tokio::try_join!(set_points(outbox, 1, 0), set_points(outbox, 1, 0))?;
        set_points(outbox, 1, day).await?;
        set_points(outbox, 2, 10 * day).await?;
        app.advance(DAY).await?;
        assert_eq!(
            read(&app, rankings).await?,
            [day.to_string(), (10 * day).to_string()]
        );
    }
    assert_eq!(app.published::<RankingOutdated>()?.len(), 4);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn an_export_in_steps_has_each_member_once(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    for _ in 0..2 {
        start_export(app.outbox()).await?;
        app.advance(DAY).await?;
        app.handle_all().await?;
        app.deliver(&app.published::<ExportStepDue>()?[1]).await?;
    }
    let counts = "SELECT count(*) FROM exported_points JOIN exports ON id = export WHERE is_done GROUP BY id";
    assert_eq!(read(&app, counts).await?, ["2500", "2500"]);
    assert_eq!(app.published::<ExportStepDue>()?.len(), 8);
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_campaign_finishes_once_when_all_jobs_are_done_or_failed(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    for members in [Vec::from_iter(-2..40), vec![], vec![1]] {
        start_campaign(app.outbox(), &members).await?;
        app.handle_all().await?;
        app.advance(DAY).await?;
    }
    for event in app.published::<InvitationDue>()? {
        app.deliver(&event).await?;
    }
    assert_eq!(
        read(&app, "SELECT remaining FROM campaigns").await?,
        ["0", "0", "0"]
    );
    let finished = app.published::<CampaignFinished>()?;
    assert_eq!(
        Vec::from_iter(finished.iter().map(|one| one.campaign)),
        [1, 2, 3]
    );
    Ok(app.shutdown().await?)
}

#[sqlx::test]
async fn a_repeated_call_has_its_effect_once(pool: PgPool) -> Result<()> {
    let app = start(&pool).await?;
    for member in [1, 2, 1] {
        let event = envelope(BonusDue { member });
        for _ in 0..2 {
            app.deliver(&event).await?;
            app.handle_all().await?;
        }
        app.advance(DAY).await?;
    }
    let points = "SELECT points FROM members WHERE points > 0 ORDER BY id";
    assert_eq!(read(&app, points).await?, ["10", "5"]);
    Ok(app.shutdown().await?)
}

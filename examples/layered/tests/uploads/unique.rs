//! The recipe for unique jobs, with an external call and with handlers.

use anyhow::Result;
use layered::storage::Storage;
use layered::unique::{CardOutdated, add_points, enqueue_unique, mark_started};
use outbox_runtime::AggregateRef;
use outbox_runtime::dead_letters::{Note, ParkedFilter, Selection};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, crashes, envelope};
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};

use crate::fake::{FakeStore, club, start};

#[domain_event(version = 1)]
struct ForHandler {
    member: i64,
}

#[domain_event(version = 1)]
struct ForFinalFailure {
    member: i64,
}

#[domain_event(version = 1)]
struct CardFailed {}

type Uow<'a> = UnitOfWork<'a, Postgres>;

/// The fake store serves only to hold and to record the handler's runs.
async fn write_card(uow: &mut Uow<'_>, storage: &Storage, member: i64) -> Result<()> {
    let query = sqlx::query_scalar("SELECT points FROM members WHERE id = $1").bind(member);
    let points: i64 = query.fetch_one(uow.connection().await?).await?;
    let name = format!("card-{member}.txt");
    let put = storage.put(&name, format!("{points} points")).await;
    put.map_err(|_| anyhow::anyhow!("the store is down"))
}

#[idempotent_handler(consumer = "card.handler", key = "{message_id}")]
async fn handler(
    event: Envelope<ForHandler>,
    uow: &mut Uow<'_>,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> Result<()> {
    mark_started(&pool, &event.metadata).await?;
    write_card(uow, &storage, event.member).await
}

#[idempotent_handler(consumer = "card.final", key = "{message_id}", final_failure = failed)]
async fn handler_with_final_failure(
    event: Envelope<ForFinalFailure>,
    uow: &mut Uow<'_>,
    State(pool): State<PgPool>,
    State(storage): State<Storage>,
) -> Result<()> {
    mark_started(&pool, &event.metadata).await?;
    write_card(uow, &storage, event.member).await
}

fn failed(_: Envelope<ForFinalFailure>) -> CardFailed {
    CardFailed {}
}

/// The event of a kind of job.
trait Job: DomainEvent + Sized {
    fn of(member: i64) -> Self;

    /// Gives the member a point.
    async fn change(outbox: &Outbox<Postgres>, member: i64) -> Result<()> {
        let mut tx = outbox.pool().begin().await?;
        change_in::<Self>(outbox, &mut tx, member).await?;
        Ok(outbox.commit(tx).await?)
    }
}

async fn change_in<J: Job>(
    outbox: &Outbox<Postgres>,
    tx: &mut sqlx::PgConnection,
    member: i64,
) -> Result<()> {
    let update = sqlx::query("UPDATE members SET points = points + 1 WHERE id = $1");
    update.bind(member).execute(&mut *tx).await?;
    enqueue_unique(outbox, tx, &format!("card:{member}"), J::of(member)).await
}

impl Job for CardOutdated {
    fn of(member: i64) -> Self {
        Self { member }
    }

    async fn change(outbox: &Outbox<Postgres>, member: i64) -> Result<()> {
        add_points(outbox, member, 1).await
    }
}

impl Job for ForHandler {
    fn of(member: i64) -> Self {
        Self { member }
    }
}

impl Job for ForFinalFailure {
    fn of(member: i64) -> Self {
        Self { member }
    }
}

fn cards_of_first_member(points: &[i64]) -> Vec<String> {
    Vec::from_iter(points.iter().map(|n| format!("card-1.txt: {n} points")))
}

async fn enqueued(outbox: &Outbox<Postgres>) -> Result<i64> {
    let query = sqlx::query_scalar("SELECT count(*) FROM outbox_message");
    Ok(query.fetch_one(outbox.pool()).await?)
}

async fn finish(app: TestApp<Postgres>, store: &FakeStore) -> Result<Vec<String>> {
    store.open();
    app.handle_all().await?;
    app.shutdown().await?;
    Ok(store.uploads())
}

macro_rules! with_call_and_handler {
    ($($test:ident,)*) => {$(
        mod $test {
            use super::*;

            #[sqlx::test]
            async fn call(pool: PgPool) -> Result<()> {
                $test::<CardOutdated>(&club(pool).await?).await
            }

            #[sqlx::test]
            async fn handler(pool: PgPool) -> Result<()> {
                $test::<ForHandler>(&club(pool).await?).await
            }
        }
    )*};
}

with_call_and_handler!(
    a_backlog_has_one_job_for_each_member,
    changes_during_a_run_and_its_retry_cause_one_more_job,
    a_job_waits_for_an_open_change_that_has_enqueued_nothing,
    a_dead_letter_is_reported_and_later_changes_wait_behind_it,
    a_crash_at_any_step_leaves_no_mark,
    the_mark_of_a_job_that_never_starts_expires,
);

async fn a_backlog_has_one_job_for_each_member<J: Job>(outbox: &Outbox<Postgres>) -> Result<()> {
    let mut rolled_back = outbox.pool().begin().await?;
    change_in::<J>(outbox, &mut rolled_back, 1).await?;
    rolled_back.rollback().await?;
    for _ in 0..3 {
        let change = |member| J::change(outbox, member);
        tokio::try_join!(change(1), change(1), change(2))?;
    }
    let store = FakeStore::new();
    store.open();
    let app = start(outbox, &store).await?;
    app.handle_all().await?;
    for event in app.published::<J>()? {
        app.deliver(&event).await?;
    }
    J::change(outbox, 1).await?;
    let mut uploads = finish(app, &store).await?;
    uploads.sort();
    let (first, second) = uploads.split_at(2);
    assert_eq!(first, cards_of_first_member(&[6, 7]));
    assert_eq!(second, ["card-2.txt: 3 points"]);
    Ok(())
}

async fn changes_during_a_run_and_its_retry_cause_one_more_job<J: Job>(
    outbox: &Outbox<Postgres>,
) -> Result<()> {
    let store = FakeStore::new();
    let app = start(outbox, &store).await?;
    J::change(outbox, 1).await?;
    store.wait_for_start(1).await;
    tokio::try_join!(J::change(outbox, 1), J::change(outbox, 1))?;
    store.fail(1);
    store.wait_for_start(2).await;
    tokio::try_join!(J::change(outbox, 1), J::change(outbox, 1))?;
    assert_eq!(enqueued(outbox).await?, 2);
    // The second job has not started beside the first, or it would have read 3 points too.
    assert_eq!(finish(app, &store).await?, cards_of_first_member(&[3, 5]));
    Ok(())
}

async fn a_job_waits_for_an_open_change_that_has_enqueued_nothing<J: Job>(
    outbox: &Outbox<Postgres>,
) -> Result<()> {
    J::change(outbox, 1).await?;
    let mut open = outbox.pool().begin().await?;
    change_in::<J>(outbox, &mut open, 1).await?;
    let store = FakeStore::new();
    let app = start(outbox, &store).await?;
    let blocked = "SELECT count(*) = 1 FROM pg_stat_activity WHERE datname = current_database()
                   AND wait_event_type = 'Lock' AND query LIKE 'UPDATE unique_jobs%'";
    eventually!(sqlx::query_scalar(blocked).fetch_one(outbox.pool()).await?);
    outbox.commit(open).await?;
    assert_eq!(finish(app, &store).await?, cards_of_first_member(&[2]));
    Ok(())
}

async fn a_dead_letter_is_reported_and_later_changes_wait_behind_it<J: Job>(
    outbox: &Outbox<Postgres>,
) -> Result<()> {
    let store = FakeStore::new();
    let app = start(outbox, &store).await?;
    store.fail(2);
    J::change(outbox, 1).await?;
    assert!(app.handle_all().await.is_err());
    store.open();
    for member in [1, 1, 2] {
        J::change(outbox, member).await?;
    }
    assert!(app.handle_all().await.is_err());
    assert_eq!(store.uploads(), ["card-2.txt: 1 points"]);
    let (parked, note) = (outbox.dead_letters(), Note::new("ada", "outdated")?);
    let dead = parked.list(&ParkedFilter::new(), None, 10).await?.messages;
    assert_eq!(dead.len(), 1);
    let mut run = parked.discard(Selection::from_iter([dead[0].id]), note);
    while run.next_chunk().await?.is_some() {}
    assert_eq!(finish(app, &store).await?[1..], cards_of_first_member(&[3]));
    Ok(())
}

#[sqlx::test]
async fn a_change_after_a_final_failure_is_enqueued(pool: PgPool) -> Result<()> {
    let (outbox, store) = (club(pool).await?, FakeStore::new());
    let app = start(&outbox, &store).await?;
    store.fail(2);
    ForFinalFailure::change(&outbox, 1).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<CardFailed>()?.len(), 1);
    ForFinalFailure::change(&outbox, 1).await?;
    assert_eq!(finish(app, &store).await?, cards_of_first_member(&[2]));
    Ok(())
}

/// Stores the mark of a waiting job without its event.
async fn mark(outbox: &Outbox<Postgres>, key: &str) -> Result<()> {
    let insert = sqlx::query("INSERT INTO unique_jobs (key) VALUES ($1)");
    insert.bind(key).execute(outbox.pool()).await?;
    Ok(())
}

async fn a_crash_at_any_step_leaves_no_mark<J: Job>(outbox: &Outbox<Postgres>) -> Result<()> {
    let store = FakeStore::new();
    store.open();
    let app = start(outbox, &store).await?;
    for crash in crashes() {
        let (key, uploads) = (format!("step:{}", crash.step()), store.uploads().len());
        mark(outbox, &key).await?;
        let mut event = envelope(J::of(1));
        event.metadata.aggregate = Some(AggregateRef {
            aggregate_type: "UniqueJob".into(),
            aggregate_id: key,
            sequence: 1,
        });
        app.deliver_with_crash(&event, &crash).await?;
        assert!(store.uploads().len() > uploads);
    }
    let marks = sqlx::query_scalar("SELECT count(queued_at) FROM unique_jobs");
    let marks: i64 = marks.fetch_one(outbox.pool()).await?;
    assert_eq!(marks, 0);
    Ok(app.shutdown().await?)
}

async fn the_mark_of_a_job_that_never_starts_expires<J: Job>(
    outbox: &Outbox<Postgres>,
) -> Result<()> {
    mark(outbox, "card:1").await?;
    for jobs in [0, 1] {
        let age = "UPDATE unique_jobs SET queued_at = queued_at - interval '31 minutes'";
        sqlx::raw_sql(age).execute(outbox.pool()).await?;
        tokio::try_join!(J::change(outbox, 1), J::change(outbox, 1))?;
        assert_eq!(enqueued(outbox).await?, jobs);
    }
    let store = FakeStore::new();
    let app = start(outbox, &store).await?;
    assert_eq!(finish(app, &store).await?, cards_of_first_member(&[4]));
    Ok(())
}

//! Listings of the pages on long jobs and on recipes. The modules stand for files of the tutorial's shop.

extern crate self as shop;

use std::time::Duration;

use outbox_runtime::prelude::*;

const TABLES: &str = include_str!("../sql/imports.sql");

pub mod db {
    pub type Outbox = outbox_runtime::Outbox<sqlx::Postgres>;

    pub fn outbox(pool: sqlx::PgPool) -> outbox_runtime::Result<Outbox> {
        Outbox::builder("shop", pool).schema("messaging").build()
    }
}

pub mod import {
    // ANCHOR: enqueue
    use std::io::ErrorKind;
    use std::path::PathBuf;

    use anyhow::Result;
    use outbox_runtime::jobs::{JobHandle, JobState};
    use outbox_runtime::prelude::*;
    use sqlx::Postgres;

    #[domain_event(version = 1, name = "shop.import-requested")]
    pub struct ImportRequested {
        pub import_id: i64,
        pub supplier_id: i64,
    }

    /// Returns the id under which the user finds the state.
    pub async fn start_import(outbox: &Outbox<Postgres>, supplier_id: i64) -> Result<i64> {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let insert = sqlx::query_scalar("INSERT INTO imports DEFAULT VALUES RETURNING id");
        let import_id = insert.fetch_one(uow.connection().await?).await?;
        uow.raise(ImportRequested {
            import_id,
            supplier_id,
        })?;
        let job = uow.job_for("import")?.to_string();
        let update = sqlx::query("UPDATE imports SET job = $2 WHERE id = $1");
        let update = update.bind(import_id).bind(job);
        update.execute(uow.connection().await?).await?;
        uow.commit().await?;
        Ok(import_id)
    }

    pub async fn import_state(outbox: &Outbox<Postgres>, import_id: i64) -> Result<JobState> {
        let query = sqlx::query_scalar("SELECT job FROM imports WHERE id = $1");
        let job: String = query.bind(import_id).fetch_one(outbox.pool()).await?;
        let job: JobHandle = job.parse()?;
        Ok(outbox.job_statuses([&job]).await?[0].state)
    }
    // ANCHOR_END: enqueue

    // ANCHOR: call
    #[external_call(
        name = "import.download",
        on_unknown = repeat,
        timeout = "30m",
        concurrency = 4
    )]
    async fn download(
        event: &ImportRequested,
        State(catalogs): State<Catalogs>,
    ) -> Result<Vec<String>, CallError> {
        catalogs.fetch(event.supplier_id).await // takes minutes
    }

    /// Stands for your client of the suppliers' API. It reads files in this folder.
    #[derive(Clone)]
    pub struct Catalogs(pub PathBuf);

    impl Catalogs {
        async fn fetch(&self, supplier_id: i64) -> Result<Vec<String>, CallError> {
            let file = self.0.join(format!("{supplier_id}.txt"));
            match tokio::fs::read_to_string(file).await {
                Ok(text) => Ok(text.lines().map(String::from).collect()),
                Err(error) if error.kind() == ErrorKind::InvalidData => {
                    Err(CallError::permanent(error)) // not retried
                }
                Err(error) => Err(CallError::unknown(error)), // retried
            }
        }
    }
    // ANCHOR_END: call

    // ANCHOR: store
    #[idempotent_handler(
        consumer = "import",
        key = "{message_id}",
        after = download,
        final_failure = import_failed
    )]
    async fn store(
        event: &ImportRequested,
        uow: &mut UnitOfWork<'_, Postgres>,
        Answer(names): Answer<Vec<String>>,
    ) -> Result<()> {
        sqlx::query("INSERT INTO imported_products SELECT $1, unnest($2::text[])")
            .bind(event.import_id)
            .bind(names)
            .execute(uow.connection().await?)
            .await?;
        Ok(())
    }
    // ANCHOR_END: store

    // ANCHOR: failure
    #[domain_event(version = 1, name = "shop.import-failed")]
    pub struct ImportFailed {
        pub import_id: i64,
    }

    fn import_failed(event: Envelope<ImportRequested>) -> ImportFailed {
        let import_id = event.import_id;
        ImportFailed { import_id }
    }
    // ANCHOR_END: failure
}

// ANCHOR: app
use outbox_runtime::backoff::Backoff;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::retry::RetryPolicy;

fn with_imports(app: App<sqlx::Postgres>) -> App<sqlx::Postgres> {
    let backoff = Backoff::new(Duration::from_secs(60), Duration::from_secs(600));
    let three_attempts = RetryPolicy::new().max_attempts(3).backoff(backoff);
    let options = ConsumerOptions::default().retry_of("import", three_attempts);
    app.consumer_options(options)
        .state(import::Catalogs("catalogs".into()))
}
// ANCHOR_END: app

// ANCHOR: use_it
pub fn app(outbox: &db::Outbox) -> anyhow::Result<App<sqlx::Postgres>> {
    let app = App::new(outbox.clone()); // keep your states and your schedule here
    Ok(with_imports(app))
}
// ANCHOR_END: use_it

/// Lines with the word ANCHOR are not copied to the page. The reader's `#[sqlx::test]` runs the migration.
mod test_of_the_page {
    // ANCHOR: test
    use outbox_runtime::jobs::JobState;
    use outbox_runtime::testing::TestApp;
    use shop::import::{Catalogs, ImportRequested, import_state, start_import};
    use sqlx::PgPool;

    #[ignore = "needs PostgreSQL"] // outside of the ANCHOR
    #[sqlx::test]
    async fn an_import_is_done_or_fails(pool: PgPool) -> anyhow::Result<()> {
        sqlx::raw_sql(shop::TABLES).execute(&pool).await?; // outside of the ANCHOR
        let folder = tempfile::tempdir()?;
        std::fs::write(folder.path().join("1.txt"), "lamp\ntable")?;
        let outbox = shop::db::outbox(pool.clone())?;
        let app = shop::app(&outbox)?.state(Catalogs(folder.path().into()));
        let app = TestApp::start(app).await?;

        let first = start_import(&outbox, 1).await?;
        let second = start_import(&outbox, 2).await?; // has no file, so each attempt fails
        app.handle_all().await?;
        app.deliver(&app.published::<ImportRequested>()?[0]).await?; // a duplicate
        app.handle_all().await?;

        assert_eq!(import_state(&outbox, first).await?, JobState::Done);
        assert_eq!(import_state(&outbox, second).await?, JobState::Failed);
        let query = sqlx::query_scalar("SELECT name FROM imported_products ORDER BY name");
        let names: Vec<String> = query.fetch_all(&pool).await?;
        assert_eq!(names, ["lamp", "table"]);
        Ok(())
    }
    // ANCHOR_END: test
}

mod claims_of_the_page {
    use anyhow::Result;
    use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
    use outbox_runtime::testing::TestApp;
    use sqlx::{PgPool, Postgres};
    use tempfile::TempDir;

    use super::import::{Catalogs, ImportFailed, ImportRequested, import_state, start_import};
    use super::*;

    /// Supplier 1 has a catalog, 2 has none, and 3 has one that is not text.
    async fn prepare(pool: PgPool) -> Result<(db::Outbox, App<Postgres>, TempDir)> {
        sqlx::raw_sql(TABLES).execute(&pool).await?;
        let folder = tempfile::tempdir()?;
        std::fs::write(folder.path().join("1.txt"), "lamp")?;
        std::fs::write(folder.path().join("3.txt"), [0xff])?;
        let outbox = db::outbox(pool)?;
        let app = app(&outbox)?.state(Catalogs(folder.path().into()));
        Ok((outbox, app, folder))
    }

    async fn statuses(outbox: &db::Outbox) -> Result<Vec<String>> {
        let query = sqlx::query_scalar("SELECT id FROM imports ORDER BY id");
        let mut states = Vec::new();
        for id in query.fetch_all(outbox.pool()).await? {
            states.push(import_state(outbox, id).await?.to_string());
        }
        Ok(states)
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_failed_import_has_had_its_attempts_and_can_be_started_again(
        pool: PgPool,
    ) -> Result<()> {
        let (outbox, app, folder) = prepare(pool).await?;
        let app = TestApp::start(app).await?;
        for supplier in [2, 3] {
            start_import(&outbox, supplier).await?;
            app.handle_all().await?;
        }
        let (parked, filter) = (outbox.dead_letters(), ParkedFilter::new());
        assert_eq!(parked.count(&filter).await?, 0);
        let discarded = filter.states([ParkedState::Discarded]);
        let discarded = parked.list(&discarded, None, 10).await?.messages;
        let mut attempts = Vec::from_iter(discarded.iter().map(|one| one.attempts));
        attempts.sort_unstable();
        assert_eq!(attempts, [1, 3]);

        std::fs::write(folder.path().join("2.txt"), "chair")?;
        app.advance(Duration::from_secs(24 * 3600)).await?;
        for event in app.published::<ImportRequested>()? {
            app.deliver(&event).await?;
        }
        start_import(&outbox, 2).await?;
        app.handle_all().await?;
        assert_eq!(statuses(&outbox).await?, ["failed", "failed", "done"]);
        assert_eq!(app.published::<ImportFailed>()?.len(), 2);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_failing_handler_leaves_a_dead_letter(pool: PgPool) -> Result<()> {
        let (outbox, app, _folder) = prepare(pool).await?;
        let app = TestApp::start(app).await?;
        let refuse = sqlx::raw_sql("ALTER TABLE imported_products ADD CHECK (false)");
        refuse.execute(outbox.pool()).await?;
        start_import(&outbox, 1).await?;
        assert!(app.handle_all().await.is_err());
        assert_eq!(outbox.dead_letters().count(&ParkedFilter::new()).await?, 1);
        assert_eq!(statuses(&outbox).await?, ["failed"]);
        assert_eq!(app.published::<ImportFailed>()?.len(), 0);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn handle_all_does_not_reach_a_high_limit(pool: PgPool) -> Result<()> {
        let (outbox, app, _folder) = prepare(pool).await?;
        let options = ConsumerOptions::default().retry(RetryPolicy::new().max_attempts(50));
        let app = TestApp::start(app.consumer_options(options)).await?;
        start_import(&outbox, 2).await?;
        assert!(app.handle_all().await.is_err());
        let state = &statuses(&outbox).await?[0];
        assert!(state == "retrying" || state == "running", "{state}");
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_test_can_lower_the_limit(pool: PgPool) -> Result<()> {
        let (outbox, app, _folder) = prepare(pool).await?;
        // ANCHOR: lower_limit
        use outbox_runtime::{inbox::ConsumerOptions, retry::RetryPolicy};

        let options = ConsumerOptions::default().retry(RetryPolicy::new().max_attempts(2));
        let app = TestApp::start(app.consumer_options(options)).await?;
        // ANCHOR_END: lower_limit
        start_import(&outbox, 2).await?;
        app.handle_all().await?;
        assert_eq!(statuses(&outbox).await?, ["failed"]);
        Ok(())
    }

    async fn end_of_main(outbox: db::Outbox) -> Result<()> {
        // ANCHOR: main
        let app = shop::app(&outbox)?.database_broker();
        app.run().await?; // until Ctrl-C or SIGTERM
        // ANCHOR_END: main
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[tokio::test]
    async fn main_runs_the_job() -> Result<()> {
        let pool = book_listings::postgres_database().await;
        let (outbox, ..) = prepare(pool).await?;
        outbox.migrate().await?;
        start_import(&outbox, 1).await?;
        let started = async {
            while statuses(&outbox).await? == ["waiting"] {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            Ok(())
        };
        tokio::select! {
            ended = end_of_main(outbox.clone()) => panic!("the app has ended: {ended:?}"),
            started = tokio::time::timeout(Duration::from_secs(60), started) => started?,
        }
    }

    #[test]
    fn the_threshold_for_loops_can_be_raised() {
        // ANCHOR: steps
        use outbox_runtime::inbox::ConsumerOptions;

        let options = ConsumerOptions::default().loop_threshold(10_000);
        // ANCHOR_END: steps
        assert!(format!("{options:?}").contains("loop_threshold: 10000"));
    }
}

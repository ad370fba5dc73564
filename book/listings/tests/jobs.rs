//! Listings of the pages on jobs. The modules stand for files of the tutorial's shop.

extern crate self as shop;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use anyhow::{Context, Result, bail};

/// Stands for the client of the suppliers' API.
#[derive(Clone)]
pub struct Catalogs(Arc<Mutex<Record>>);

#[derive(Default)]
struct Record {
    /// The number of pages of each supplier.
    pages: BTreeMap<i64, u32>,
    /// The first request for this page fails.
    failing_page: Option<u32>,
    imported: Vec<u32>,
}

impl Catalogs {
    fn fake(pages: &[(i64, u32)]) -> Self {
        Self(Arc::new(Mutex::new(Record {
            pages: pages.iter().copied().collect(),
            ..Record::default()
        })))
    }

    async fn count_pages(&self, supplier: i64) -> Result<u32> {
        let pages = self.0.lock().unwrap().pages.get(&supplier).copied();
        pages.context("the supplier does not answer")
    }

    async fn import_page(&self, _supplier: i64, page: u32) -> Result<()> {
        let mut record = self.0.lock().unwrap();
        if record.failing_page == Some(page) {
            record.failing_page = None;
            bail!("the connection was lost");
        }
        record.imported.push(page);
        Ok(())
    }

    async fn sync(&self, supplier: i64) -> Result<()> {
        self.import_page(supplier, 0).await
    }

    async fn clean_up(&self) -> Result<()> {
        Ok(())
    }

    fn imported(&self) -> Vec<u32> {
        self.0.lock().unwrap().imported.clone()
    }
}

pub mod imports {
    use crate::Catalogs;

    // ANCHOR: job
    use anyhow::Result;
    use outbox_runtime::prelude::*;

    #[domain_event(version = 1, name = "shop.import-requested")]
    pub struct ImportRequested {
        pub supplier: i64,
    }

    #[job(name = "import", timeout = "30m", attempts = 3)]
    pub async fn import(event: &ImportRequested, job: &Job, api: State<Catalogs>) -> Result<u32> {
        let pages = api.count_pages(event.supplier).await?;
        for page in job.progress().unwrap_or(0)..pages {
            api.import_page(event.supplier, page).await?;
            job.set_progress(&(page + 1))?;
        }
        Ok(pages)
    }
    // ANCHOR_END: job
}

pub mod checks {
    use anyhow::Result;
    use outbox_runtime::prelude::*;

    use crate::Catalogs;

    #[domain_event(version = 1, name = "shop.check-requested")]
    pub struct CheckRequested {
        pub supplier: i64,
    }

    // ANCHOR: failure
    #[job(name = "check", attempts = 3, final_failure = check_failed)]
    pub async fn check(event: &CheckRequested, api: State<Catalogs>) -> Result<()> {
        if api.count_pages(event.supplier).await? == 0 {
            anyhow::bail!(HandlerError::permanent("the catalog is empty")); // not retried
        }
        Ok(())
    }

    #[domain_event(version = 1, name = "shop.check-failed")]
    pub struct CheckFailed {
        pub supplier: i64,
    }

    fn check_failed(event: &CheckRequested) -> CheckFailed {
        let supplier = event.supplier;
        CheckFailed { supplier }
    }
    // ANCHOR_END: failure
}

pub mod suppliers {
    use anyhow::Result;
    use outbox_runtime::prelude::*;
    use sqlx::Postgres;

    use crate::Catalogs;

    #[domain_event(version = 1, name = "shop.supplier-added")]
    pub struct SupplierAdded {
        pub supplier: i64,
    }

    // ANCHOR: own_handler
    #[job(name = "pages.count", own_handler)]
    async fn count_pages(event: &SupplierAdded, api: State<Catalogs>) -> Result<u32> {
        api.count_pages(event.supplier).await
    }

    #[idempotent_handler(consumer = "pages", key = "{message_id}", after = count_pages)]
    async fn store_pages(
        event: &SupplierAdded,
        uow: &mut UnitOfWork<'_, Postgres>,
        Answer(pages): Answer<u32>,
    ) -> Result<()> {
        let update = sqlx::query("UPDATE suppliers SET pages = $2 WHERE id = $1");
        let update = update.bind(event.supplier).bind(i64::from(pages));
        update.execute(uow.connection().await?).await?;
        Ok(())
    }
    // ANCHOR_END: own_handler
}

pub mod queues {
    use anyhow::Result;
    use outbox_runtime::prelude::*;

    use crate::Catalogs;

    // ANCHOR: turns
    #[domain_event(version = 1, name = "shop.sync-requested")]
    pub struct SyncRequested {
        pub customer: i64,
        pub supplier: i64,
    }

    #[job(name = "sync", queue(per = "{event.customer}", each = 2, total = 10))]
    pub async fn sync(event: &SyncRequested, api: State<Catalogs>) -> Result<()> {
        api.sync(event.supplier).await
    }
    // ANCHOR_END: turns

    // ANCHOR: priority
    #[domain_event(version = 1, name = "shop.task-requested")]
    pub enum TaskRequested {
        Sync { supplier: i64 },
        CleanUp,
    }

    #[job(name = "task", timeout = "30m", queue(total = 4, priority = urgency))]
    pub async fn task(event: &TaskRequested, api: State<Catalogs>) -> Result<()> {
        match event {
            TaskRequested::Sync { supplier } => api.sync(*supplier).await,
            TaskRequested::CleanUp => api.clean_up().await,
        }
    }

    fn urgency(event: &TaskRequested) -> u8 {
        match event {
            TaskRequested::Sync { .. } => 10,
            TaskRequested::CleanUp => 0,
        }
    }
    // ANCHOR_END: priority
}

pub mod endpoints {
    use anyhow::Result;
    use outbox_runtime::prelude::*;
    use sqlx::Postgres;

    use crate::imports::import;

    // ANCHOR: show
    use outbox_runtime::jobs::{JobId, JobState, Jobs};

    pub async fn show(outbox: &Outbox<Postgres>, user: i64, id: JobId<import>) -> Result<String> {
        let imports = outbox.jobs::<import>(MessageContext::new(), user)?;
        let Some(job) = imports.get(id).await? else {
            return Ok("You have no such import.".to_owned());
        };
        Ok(match job.state {
            JobState::Running => format!("{} pages so far", job.progress::<u32>().unwrap_or(0)),
            JobState::Done => format!("{} pages", job.result.unwrap_or(0)),
            state => state.to_string(),
        })
    }
    // ANCHOR_END: show

    // ANCHOR: retry
    /// Returns `false` if the job is running, or can't run again.
    pub async fn retry(imports: &Jobs<'_, import, Postgres>, id: JobId<import>) -> Result<bool> {
        Ok(imports.run_now(id).await? || imports.requeue(id).await?)
    }
    // ANCHOR_END: retry
}

/// Lines with the word ANCHOR are not copied to the page.
mod test_of_the_page {
    // ANCHOR: test
    use outbox_runtime::jobs::JobState;
    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::TestApp;
    use shop::Catalogs;
    use shop::imports::{ImportRequested, import};

    #[ignore = "needs PostgreSQL"] // outside of the ANCHOR
    #[sqlx::test]
    async fn an_import_is_done_or_fails(pool: sqlx::PgPool) -> anyhow::Result<()> {
        let outbox = Outbox::builder("shop", pool).schema("messaging").build()?;
        let api = Catalogs::fake(&[(1, 7)]); // only supplier 1 answers, and has 7 pages
        let app = TestApp::start(App::new(outbox.clone()).state(api)).await?;
        let imports = outbox.jobs::<import>(MessageContext::new(), "ada")?;

        let id = imports.enqueue(ImportRequested { supplier: 1 }).await?;
        app.handle_all().await?;
        let job = imports.get(id).await?.unwrap();
        assert_eq!((job.state, job.result), (JobState::Done, Some(7)));

        let id = imports.enqueue(ImportRequested { supplier: 2 }).await?;
        assert!(app.handle_all().await.is_err()); // it reports the dead letter
        let job = imports.get(id).await?.unwrap();
        assert_eq!((job.state, job.attempts), (JobState::Failed, 3));
        Ok(())
    }
    // ANCHOR_END: test
}

mod claims_of_the_pages {
    use std::time::Duration;

    use anyhow::Result;
    use outbox_runtime::dead_letters::ParkedFilter;
    use outbox_runtime::jobs::{CancelOutcome, JobHandle, JobState};
    use outbox_runtime::prelude::*;
    use outbox_runtime::testing::{TestApp, envelope};
    use sqlx::{PgPool, Postgres};

    use crate::Catalogs;
    use crate::checks::{CheckFailed, CheckRequested, check};
    use crate::endpoints::{retry, show};
    use crate::imports::{ImportRequested, import};
    use crate::queues::{SyncRequested, TaskRequested, sync, task};
    use crate::suppliers::SupplierAdded;

    /// No worker runs yet. Supplier 1 has three pages, 2 does not answer, and 3 has no pages.
    async fn prepare(pool: PgPool) -> Result<(Outbox<Postgres>, Catalogs)> {
        let outbox = Outbox::builder("shop", pool).schema("messaging").build()?;
        outbox.migrate().await?;
        Ok((outbox, Catalogs::fake(&[(1, 3), (3, 0)])))
    }

    async fn start(outbox: &Outbox<Postgres>, api: &Catalogs) -> Result<TestApp<Postgres>> {
        Ok(TestApp::start(App::new(outbox.clone()).state(api.clone())).await?)
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_cancelled_import_does_not_run(pool: PgPool) -> Result<()> {
        let (outbox, api) = prepare(pool).await?;
        let user = 7;
        // ANCHOR: use_it
        let imports = outbox.jobs::<import>(MessageContext::new(), user)?;
        let id = imports.enqueue(ImportRequested { supplier: 1 }).await?;
        let job = imports.get(id).await?; // its state, progress and result
        let outcome = imports.cancel(id).await?;
        // ANCHOR_END: use_it
        assert_eq!(job.unwrap().state, JobState::Waiting);
        assert_eq!(outcome, Some(CancelOutcome::Cancelled));
        let app = start(&outbox, &api).await?;
        app.handle_all().await?;
        assert!(api.imported().is_empty());
        assert_eq!(show(&outbox, user, id).await?, "cancelled");
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_retry_continues_from_the_progress(pool: PgPool) -> Result<()> {
        let (outbox, api) = prepare(pool).await?;
        api.0.lock().unwrap().failing_page = Some(2);
        let app = start(&outbox, &api).await?;
        let user = 7;
        let context = MessageContext::new();
        let event = ImportRequested { supplier: 1 };
        // ANCHOR: enqueue_in
        let mut tx = outbox.pool().begin().await?;
        // Run your own statements on `tx` here.
        let id = outbox
            .enqueue_in::<import>(&mut tx, context, user, event)
            .await?;
        outbox.commit(tx).await?;
        // ANCHOR_END: enqueue_in
        app.handle_all().await?;
        assert_eq!(api.imported(), [0, 1, 2]);
        assert_eq!(show(&outbox, user, id).await?, "3 pages");
        assert_eq!(show(&outbox, 8, id).await?, "You have no such import.");
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_scheduled_and_a_failed_import_run_on_demand(pool: PgPool) -> Result<()> {
        let (outbox, api) = prepare(pool).await?;
        let app = start(&outbox, &api).await?;
        let user = 7;
        let event = ImportRequested { supplier: 2 };
        // ANCHOR: enqueue_after
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let delay = Duration::from_hours(1);
        let id = uow.enqueue_after::<import>(user, event, delay).await?;
        uow.commit().await?;
        // ANCHOR_END: enqueue_after
        assert_eq!(show(&outbox, user, id).await?, "scheduled");

        let imports = outbox.jobs::<import>(MessageContext::new(), user)?;
        assert!(retry(&imports, id).await?);
        assert!(app.handle_all().await.is_err());
        assert_eq!(show(&outbox, user, id).await?, "failed");

        api.0.lock().unwrap().pages.insert(2, 1);
        assert!(retry(&imports, id).await?);
        app.handle_all().await?;
        assert_eq!(show(&outbox, user, id).await?, "1 pages");
        assert!(!retry(&imports, id).await?);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn imports_are_listed_counted_and_cancelled(pool: PgPool) -> Result<()> {
        let (outbox, _) = prepare(pool).await?;
        let imports = outbox.jobs::<import>(MessageContext::new(), 7)?;
        for supplier in 0..52 {
            imports.enqueue(ImportRequested { supplier }).await?;
        }
        // ANCHOR: list
        let active = imports.list(JobState::ACTIVE, None, 50).await?;
        let failed = imports.list(&[JobState::Failed], None, 50).await?;

        let first_page = imports.list(&[], None, 50).await?; // in all states
        let last_id = first_page.last().map(|job| job.id);
        let second_page = imports.list(&[], last_id, 50).await?;

        let counts = imports.count().await?;
        let waiting = counts.get(&JobState::Waiting).copied().unwrap_or(0);
        // ANCHOR_END: list
        assert_eq!([active.len(), failed.len(), second_page.len()], [50, 0, 2]);
        assert_eq!(waiting, 52);

        let id = active[0].id;
        // ANCHOR: cancel
        let outcome = imports.cancel(id).await?; // `None` if the user has no such job
        let count = imports.cancel_all().await?; // all active jobs of this user
        // ANCHOR_END: cancel
        assert_eq!((outcome, count), (Some(CancelOutcome::Cancelled), 51));
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_final_failure_leaves_no_dead_letter(pool: PgPool) -> Result<()> {
        let (outbox, api) = prepare(pool).await?;
        let app = start(&outbox, &api).await?;
        let checks = outbox.jobs::<check>(MessageContext::new(), 7)?;
        for (supplier, attempts) in [(2, 3), (3, 1)] {
            let id = checks.enqueue(CheckRequested { supplier }).await?;
            app.handle_all().await?;
            let job = checks.get(id).await?.unwrap();
            assert_eq!((job.state, job.attempts), (JobState::Failed, attempts));
        }
        assert_eq!(outbox.dead_letters().count(&ParkedFilter::new()).await?, 0);
        assert_eq!(app.published::<CheckFailed>()?.len(), 2);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_handler_stores_the_result(pool: PgPool) -> Result<()> {
        let table = "CREATE TABLE suppliers AS SELECT 1::bigint AS id, 0::bigint AS pages";
        sqlx::raw_sql(table).execute(&pool).await?;
        let (outbox, api) = prepare(pool).await?;
        let app = start(&outbox, &api).await?;
        let added = envelope(SupplierAdded { supplier: 1 });
        app.deliver(&added).await?;
        app.handle_all().await?;
        let query = sqlx::query_scalar("SELECT pages FROM suppliers");
        let pages: i64 = query.fetch_one(outbox.pool()).await?;
        assert_eq!(pages, 3);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_test_app_runs_more_jobs_than_the_limits_of_a_queue(pool: PgPool) -> Result<()> {
        let (outbox, api) = prepare(pool).await?;
        let app = start(&outbox, &api).await?;
        let syncs = outbox.jobs::<sync>(MessageContext::new(), "all")?;
        let tasks = outbox.jobs::<task>(MessageContext::new(), "all")?;
        for supplier in 0..6 {
            let customer = supplier % 2;
            syncs.enqueue(SyncRequested { customer, supplier }).await?;
            tasks.enqueue(TaskRequested::CleanUp).await?;
            tasks.enqueue(TaskRequested::Sync { supplier }).await?;
        }
        app.handle_all().await?;
        assert_eq!(syncs.count().await?[&JobState::Done], 6);
        assert_eq!(tasks.count().await?[&JobState::Done], 12);
        Ok(())
    }

    #[ignore = "needs PostgreSQL"]
    #[sqlx::test]
    async fn a_handle_shows_and_cancels_a_job(pool: PgPool) -> Result<()> {
        let (outbox, _) = prepare(pool).await?;
        // ANCHOR: handle
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(ImportRequested { supplier: 1 })?;
        let text = uow.job_for("import")?.to_string(); // store it in your row
        uow.commit().await?;

        let handle: JobHandle = text.parse()?;
        let statuses = outbox.job_statuses([&handle]).await?; // one for each handle

        let mut uow = outbox.begin(MessageContext::new()).await?;
        let outcome = uow.cancel_job(&handle).await?;
        uow.commit().await?;
        // ANCHOR_END: handle
        assert_eq!(statuses[0].state, JobState::Waiting);
        assert_eq!(outcome, CancelOutcome::Cancelled);
        Ok(())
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

use std::sync::{Arc, Mutex};

use anyhow::Result;
use async_trait::async_trait;
use layered::jobs::Mailer;
use layered::storage::{FileStore, Storage};
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::retry::RetryPolicy;
use outbox_runtime::testing::{TestApp, crash_point};
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};
use tokio::sync::Semaphore;

/// Each upload waits until the test lets it end.
pub struct FakeStore {
    permits: Semaphore,
    record: Mutex<Record>,
}

#[derive(Default)]
struct Record {
    started: usize,
    failures: usize,
    uploads: Vec<String>,
}

impl FakeStore {
    pub fn new() -> Arc<Self> {
        let (permits, record) = (Semaphore::new(0), Mutex::default());
        Arc::new(Self { permits, record })
    }

    /// Lets the next `count` uploads fail.
    pub fn fail(&self, count: usize) {
        self.record.lock().unwrap().failures += count;
        self.permits.add_permits(count);
    }

    /// Lets all further uploads succeed.
    pub fn open(&self) {
        self.permits.add_permits(1_000);
    }

    pub fn started(&self) -> usize {
        self.record.lock().unwrap().started
    }

    pub async fn wait_for_start(&self, number: usize) {
        eventually!(self.started() == number);
    }

    /// The name and the content of each successful upload.
    pub fn uploads(&self) -> Vec<String> {
        self.record.lock().unwrap().uploads.clone()
    }
}

#[async_trait]
impl FileStore for FakeStore {
    async fn put(&self, name: &str, content: String) -> Result<(), CallError> {
        crash_point();
        self.record.lock().unwrap().started += 1;
        self.permits.acquire().await.unwrap().forget();
        let mut record = self.record.lock().unwrap();
        if record.failures > 0 {
            record.failures -= 1;
            return Err(CallError::not_sent("the store is down"));
        }
        record.uploads.push(format!("{name}: {content}"));
        Ok(())
    }
}

/// The outbox of a club with the members 1 and 2. No worker runs yet.
pub async fn club(pool: PgPool) -> Result<Outbox<Postgres>> {
    let members = sqlx::raw_sql("INSERT INTO members (id) VALUES (1), (2)");
    members.execute(&pool).await?;
    let outbox = Outbox::new("club", pool);
    outbox.migrate().await?;
    Ok(outbox)
}

/// Starts a worker that gives up after two attempts.
pub async fn start(outbox: &Outbox<Postgres>, store: &Arc<FakeStore>) -> Result<TestApp<Postgres>> {
    let app = App::new(outbox.clone())
        .consumer_options(ConsumerOptions::new().retry(RetryPolicy::new().max_attempts(2)))
        .state(Mailer)
        .state(outbox.pool().clone())
        .state::<Storage>(store.clone());
    Ok(TestApp::start(app).await?)
}

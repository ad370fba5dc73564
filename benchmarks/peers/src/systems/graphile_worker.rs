//! graphile_worker: an UPDATE locks a batch of jobs, a DELETE completes it.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use async_trait::async_trait;
use graphile_worker::runner::WorkerRuntimeError;
use graphile_worker::{
    IntoTaskHandlerResult, JobSpec, LocalQueueConfig, RawJobSpec, TaskHandler, Worker,
    WorkerContext, WorkerOptions, WorkerUtils,
};
use serde::{Deserialize, Serialize};
use tokio::task::JoinHandle;

use outbox_bench_harness::{About, Database, Done, Drain, Message, Seen, System};

const SCHEMA: &str = "graphile_worker";
const CONNECTIONS: u32 = 20;

/// Jobs in parallel, and the size of the local queue, as in its own benchmark. `AT_A_TIME` replaces both.
const WORKERS: usize = 500;
const BATCH: usize = 5_000;

pub(super) struct GraphileWorker;

#[async_trait(?Send)]
impl System for GraphileWorker {
    fn about(&self) -> About {
        About {
            name: "graphile_worker",
            filled: "SELECT count(*) FROM graphile_worker._private_jobs",
            done: Done::NothingLeft(
                "SELECT id FROM graphile_worker._private_jobs ORDER BY id LIMIT 1",
            ),
        }
    }

    async fn install(&self, database: &Database) -> Result<()> {
        Ok(utils(database).await?.migrate().await?)
    }

    async fn fill(&self, database: &Database, rows: u64) -> Result<()> {
        let utils = utils(database).await?;
        for messages in Message::chunks(rows) {
            let jobs = messages
                .iter()
                .map(|message| {
                    Ok(RawJobSpec {
                        identifier: Bench::IDENTIFIER.to_owned(),
                        payload: serde_json::to_value(message)?,
                        spec: JobSpec::default(),
                    })
                })
                .collect::<Result<Vec<_>>>()?;
            utils.add_raw_jobs(&jobs).await?;
        }
        Ok(())
    }

    async fn drain(&self, database: &Database, seen: Arc<Seen>) -> Result<Box<dyn Drain>> {
        let limit = std::env::var("AT_A_TIME").ok().map(|text| text.parse());
        let limit = limit.transpose().context("AT_A_TIME must be a number")?;
        let mut options = WorkerOptions::default()
            .pg_pool(database.pool(CONNECTIONS).await?)
            .schema(SCHEMA)
            .concurrency(limit.unwrap_or(WORKERS))
            .poll_interval(Duration::from_millis(5))
            .local_queue(LocalQueueConfig::default().with_size(limit.unwrap_or(BATCH)))
            .add_extension(Publish(seen))
            .define_job::<Bench>();
        // Its documentation recommends to delete completed jobs together. A crash then repeats those too.
        if std::env::var_os("COMPLETE_AT_ONCE").is_none() {
            options = options.complete_job_batch_delay(Duration::from_millis(5));
        }
        let worker = options.init().await?;
        Ok(Box::new(Running {
            worker: Arc::new(worker),
            running: None,
        }))
    }
}

async fn utils(database: &Database) -> Result<WorkerUtils> {
    Ok(WorkerUtils::new(database.pool(1).await?, SCHEMA))
}

/// A local type, since the system's trait can't be implemented for a foreign one.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(transparent)]
struct Bench(Message);

impl TaskHandler for Bench {
    const IDENTIFIER: &'static str = "bench_message";

    async fn run(self, context: WorkerContext) -> impl IntoTaskHandlerResult {
        let publish = context
            .get_ext::<Publish>()
            .ok_or("the worker was set up without its handler")?;
        publish.0.handle(&[self.0]).await;
        Ok::<(), &'static str>(())
    }
}

#[derive(Debug, Clone)]
struct Publish(Arc<Seen>);

struct Running {
    worker: Arc<Worker>,
    running: Option<JoinHandle<Result<(), WorkerRuntimeError>>>,
}

#[async_trait(?Send)]
impl Drain for Running {
    async fn start(&mut self) -> Result<()> {
        let worker = Arc::clone(&self.worker);
        self.running = Some(tokio::spawn(async move { worker.run().await }));
        Ok(())
    }

    async fn stop(self: Box<Self>) -> Result<()> {
        self.worker.request_shutdown();
        let running = self.running.context("it was never started")?;
        Ok(running.await??)
    }
}

//! The worker and the writer of the section `delay`, with graphile_worker and its default options.
//! `benchmarks/src/sections/delay.rs` starts both, and describes what they print.

use std::io::stdin;
use std::sync::Arc;
use std::time::SystemTime;

use anyhow::Result;
use graphile_worker::{
    IntoTaskHandlerResult, JobSpec, TaskHandler, WorkerContext, WorkerOptions, WorkerUtils,
};
use serde::{Deserialize, Serialize};
use sqlx::PgPool;
use tokio::task::block_in_place;

const SCHEMA: &str = "graphile_worker";

#[derive(Debug, Serialize, Deserialize)]
struct SignedUp {
    member: i64,
}

impl TaskHandler for SignedUp {
    const IDENTIFIER: &'static str = "signed_up";

    async fn run(self, _: WorkerContext) -> impl IntoTaskHandlerResult {
        let printed = now().map(|time| println!("{} {time}", self.member));
        printed.map_err(|error| error.to_string())
    }
}

pub(crate) async fn worker(url: &str) -> Result<()> {
    let options = WorkerOptions::default()
        .pg_pool(PgPool::connect(url).await?)
        .schema(SCHEMA)
        .define_job::<SignedUp>();
    let worker = Arc::new(options.init().await?);
    let running = Arc::clone(&worker);
    let running = tokio::spawn(async move { running.run().await });
    println!("ready");
    block_in_place(|| stdin().read_line(&mut String::new()))?;
    worker.request_shutdown();
    Ok(running.await??)
}

pub(crate) async fn writer(url: &str) -> Result<()> {
    let pool = PgPool::connect(url).await?;
    let utils = WorkerUtils::new(pool.clone(), SCHEMA);
    while let Some(line) = block_in_place(|| stdin().lines().next()) {
        let (member, mut tx) = (line?.parse::<i64>()?, pool.begin().await?);
        let insert = sqlx::query("INSERT INTO members VALUES ($1)").bind(member);
        insert.execute(&mut *tx).await?;
        let mut jobs = utils.clone().with_executor(&mut tx);
        jobs.add_job(SignedUp { member }, JobSpec::default())
            .await?;
        let started = now()?;
        tx.commit().await?;
        println!("{member} {started}");
    }
    Ok(())
}

fn now() -> Result<u128> {
    Ok(SystemTime::UNIX_EPOCH.elapsed()?.as_micros())
}

//! All orders of a stream's events, while the process is killed at each step of an attempt.

use std::collections::HashSet;
use std::io::Write;
use std::os::unix::process::ExitStatusExt;
use std::path::Path;
use std::process::Stdio;
use std::{env, fs};

use futures_util::StreamExt;
use futures_util::stream::FuturesUnordered;
use outbox_runtime::Message;
use outbox_runtime::fault::{self, Point};
use outbox_runtime::prelude::*;
use outbox_test_support::{PATIENCE, next_rng};
use outbox_tests::{DeliveryOutcome, Fixture, TestDatabase, on_each_database};
use sqlx::{PgPool, SqlitePool};
use tokio::process::Command;

use crate::orders::Orders;
use crate::support::*;

on_each_database!(
    #[slow]
    four_entries_survive_a_kill_at_each_step
);

/// The variable of [`child_process`]: the consumer, the last number, the file of acknowledgements, and the
/// URL, each in a line.
const PLAN: &str = "OUTBOX_SEQUENCES_PLAN";

/// The consumer that the test starts. It runs until its fault kills it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "another test starts it as a process"]
async fn child_process() {
    fault::install_from_env().unwrap();
    let plan = env::var(PLAN).unwrap();
    let plan: Vec<_> = plan.lines().collect();
    match plan[3] {
        #[cfg(feature = "mysql")]
        url if url.starts_with("mysql") => {
            let pool = sqlx::MySqlPool::connect_lazy(url).unwrap();
            consume(Outbox::new("test", pool), &plan).await;
        }
        url if url.starts_with("postgres") => {
            consume(
                Outbox::new("test", PgPool::connect_lazy(url).unwrap()),
                &plan,
            )
            .await;
        }
        url => {
            consume(
                Outbox::new("test", SqlitePool::connect_lazy(url).unwrap()),
                &plan,
            )
            .await
        }
    }
}

async fn consume<DB: Backend>(outbox: Outbox<DB>, plan: &[&str]) {
    let instance = Instance::start(&outbox, plan[0], without_retries());
    let path = Path::new(plan[2]);
    let messages = unacknowledged(&Orders::of(plan[1].parse().unwrap()), path);
    let deliveries = messages.iter().map(|(index, message)| {
        let outcome = instance.subscriber.deliver(message);
        async move { (index, outcome.await.unwrap()) }
    });
    let mut deliveries: FuturesUnordered<_> = deliveries.collect();
    let mut file = fs::File::options().append(true).open(path).unwrap();
    while let Some((index, outcome)) = deliveries.next().await {
        assert_eq!(outcome, DeliveryOutcome::Acknowledged);
        file.write_all(format!("{index}\n").as_bytes()).unwrap();
    }
    tokio::time::sleep(PATIENCE).await;
}

/// The deliveries that a broker repeats, each with its index.
fn unacknowledged(orders: &Orders, path: &Path) -> Vec<(usize, Message)> {
    let text = fs::read_to_string(path).unwrap();
    let acknowledged: HashSet<usize> = text.lines().map(|line| line.parse().unwrap()).collect();
    let deliveries = orders.twice().into_iter().enumerate();
    deliveries
        .filter(|(index, _)| !acknowledged.contains(index))
        .collect()
}

/// Each round kills a process at each point, at one of its first `arrivals`.
async fn survives_kills<DB: TestDatabase>(
    fixture: Fixture<DB>,
    consumer: &str,
    last: i64,
    rounds: usize,
    arrivals: u64,
) {
    let orders = Orders::of(last);
    let mut rng = next_rng();
    let file = tempfile::NamedTempFile::new().unwrap();
    for _ in 0..rounds {
        for point in [
            Point::BeforeHandle,
            Point::BeforeCommit,
            Point::AfterCommit,
            Point::BeforeAck,
        ] {
            let path = file.path().display();
            let url = &fixture.url;
            let status = Command::new(env::current_exe().unwrap())
                .args(["--ignored", "--exact", "kills::child_process"])
                .env(PLAN, format!("{consumer}\n{last}\n{path}\n{url}"))
                .env(
                    fault::VARIABLE,
                    format!("{point}:kill:{}", rng.u64(arrivals / 2..=arrivals)),
                )
                .stdout(Stdio::null())
                .kill_on_drop(true)
                .status();
            assert!(
                status.await.unwrap().signal().is_some(),
                "not killed at {point}"
            );
            fixture.end_leases().await;
        }
    }
    let instance = Instance::start(&fixture.outbox, consumer, without_retries());
    let left = unacknowledged(&orders, file.path());
    assert!(left.len() < orders.twice().len());
    instance
        .deliver(left.into_iter().map(|(_, message)| message))
        .await;
    orders.check(&fixture, consumer, true).await;
    instance.stop().await;
}

async fn four_entries_survive_a_kill_at_each_step<DB: TestDatabase>(fixture: Fixture<DB>) {
    survives_kills(fixture, "ledger", 4, 1, 16).await;
}

mod slow {
    use super::*;

    on_each_database!(
        states_of_720_orders_survive_kills,
        entries_of_720_orders_survive_kills
    );

    async fn states_of_720_orders_survive_kills<DB: TestDatabase>(fixture: Fixture<DB>) {
        survives_kills(fixture, "board", 6, 8, 60).await;
    }

    async fn entries_of_720_orders_survive_kills<DB: TestDatabase>(fixture: Fixture<DB>) {
        survives_kills(fixture, "ledger", 6, 8, 60).await;
    }
}

//! A rolling deployment from the previous release, and a rollback to it. Each instance commits and handles events.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use outbox_test_support::{eventually, required};
use outbox_tests::{TestDatabase, build_old_program};
use serde::Deserialize;
use sqlx::{MySql, Pool, Postgres, Sqlite};

const OLD: &str = "old";
const NEW: &str = "new";

/// As in `service.rs`.
const COUNTERS: i64 = 32;
const CONSUMERS: [&str; 4] = ["batch", "flaky", "mail", "reminder"];

/// The number of effects that ends a phase.
const PHASE: usize = 100;

#[derive(Deserialize)]
struct Effect {
    consumer: String,
    counter: i64,
    number: i64,
    writer: String,
    handler: String,
}

struct Service<DB: TestDatabase> {
    old_program: PathBuf,
    pool: Pool<DB>,
    /// The URLs of database and broker, and the namespace at the broker.
    arguments: [String; 3],
    /// Dropping an instance ends its standard input, which shuts it down. Oldest first.
    instances: Vec<Child>,
    /// The commits that the stopped instances have reported.
    commits: i64,
}

impl<DB: TestDatabase> Service<DB> {
    /// The database has no tables of the runtime yet, so that the old release creates them.
    async fn new(broker: &str) -> Self {
        let old_program = build_old_program(env!("CARGO_TARGET_TMPDIR"), "service", &[]);
        let (pool, url) = DB::create().await;
        let table = "CREATE TABLE counter (id BIGINT PRIMARY KEY, number BIGINT NOT NULL, version BIGINT NOT NULL)";
        DB::run_sql(&pool, table).await;
        for id in 0..COUNTERS {
            DB::run_sql(&pool, &format!("INSERT INTO counter VALUES ({id}, 0, 0)")).await;
        }
        let namespace = format!("rolling{}", uuid::Uuid::now_v7().simple());
        Self {
            old_program,
            pool,
            arguments: [url, broker.to_owned(), namespace],
            instances: Vec::new(),
            commits: 0,
        }
    }

    fn start(&mut self, release: &str, mode: &str) {
        println!("an instance of the {release} release starts");
        let mut command = match release {
            OLD => Command::new(&self.old_program),
            _ => Command::new(env!("CARGO_BIN_EXE_service")),
        };
        command.args([release, mode]).args(&self.arguments);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        self.instances.push(command.spawn().unwrap());
    }

    fn stop_oldest(&mut self) {
        println!("the oldest instance stops");
        let output = self.instances.remove(0).wait_with_output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let commits = String::from_utf8(output.stdout).unwrap();
        self.commits += commits.trim().parse::<i64>().unwrap();
    }

    async fn effects(&mut self) -> Vec<Effect> {
        for instance in &mut self.instances {
            assert_eq!(instance.try_wait().unwrap(), None, "an instance has ended");
        }
        let sql = "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'Effect' ORDER BY id";
        let payloads = DB::texts(&self.pool, sql).await;
        Vec::from_iter(
            payloads
                .iter()
                .map(|one| serde_json::from_str(one).unwrap()),
        )
    }

    /// Waits until each of these releases has handled further events of each of them.
    async fn run(&mut self, releases: &[&str]) {
        let before = self.effects().await.len();
        for writer in releases {
            for handler in releases {
                let fits = |one: &&Effect| one.writer == *writer && one.handler == *handler;
                eventually!(
                    self.effects().await[before..].iter().filter(fits).count() >= PHASE,
                    "the {handler} release handles too few events of the {writer} release"
                );
            }
        }
    }

    /// Checks that each consumer has handled each commit once, and in the order of its counter.
    async fn check(&mut self) {
        let mut expected = BTreeMap::new();
        for id in 0..COUNTERS {
            let sql = format!("SELECT number FROM counter WHERE id = {id}");
            let numbers = Vec::from_iter(1..=DB::number(&self.pool, &sql).await);
            expected.extend(CONSUMERS.map(|name| ((name.to_owned(), id), numbers.clone())));
        }
        let mut found = BTreeMap::<_, Vec<_>>::new();
        let effects = self.effects().await;
        for one in &effects {
            let numbers = found
                .entry((one.consumer.clone(), one.counter))
                .or_default();
            numbers.push(one.number);
            // Scheduled events have no order.
            if one.consumer == "reminder" {
                numbers.sort_unstable();
            }
        }
        assert_eq!(found, expected);
        assert_eq!(effects.len(), self.commits as usize * CONSUMERS.len());
        let parked = "SELECT count(*) FROM outbox_parked";
        assert_eq!(DB::number(&self.pool, parked).await, 0);
    }
}

async fn deploy_and_roll_back<DB: TestDatabase>(broker: &str) {
    let mut service = Service::<DB>::new(broker).await;
    service.start(OLD, "load");
    // The first commit shows that the tables exist.
    let changed = "SELECT count(*) FROM counter WHERE number > 0";
    eventually!(DB::number(&service.pool, changed).await > 0);
    service.run(&[OLD]).await;
    // The new release migrates the database while the old one works. Then the old one starts on the migrated tables.
    for release in [NEW, OLD] {
        service.start(release, "load");
        service.run(&[OLD, NEW]).await;
        service.stop_oldest();
        service.run(&[release]).await;
    }
    service.start(OLD, "idle");
    service.stop_oldest();
    let expected = service.commits as usize * CONSUMERS.len();
    eventually!(
        service.effects().await.len() >= expected,
        "only {} of {expected} effects exist",
        service.effects().await.len()
    );
    service.stop_oldest();
    service.check().await;
}

#[tokio::test]
#[ignore = "slow"]
async fn from_0_1_28_and_back_on_sqlite() {
    deploy_and_roll_back::<Sqlite>("database://").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn from_0_1_28_and_back_on_postgres() {
    deploy_and_roll_back::<Postgres>("database://").await;
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn from_0_1_28_and_back_on_mysql() {
    deploy_and_roll_back::<MySql>("database://").await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL and NATS"]
async fn from_0_1_28_and_back_on_nats() {
    deploy_and_roll_back::<Postgres>(&required("OUTBOX_TEST_NATS_URL")).await;
}

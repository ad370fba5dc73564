//! Processes are killed while they call a provider that has no idempotency keys: each request is a charge.

use std::collections::HashMap;
use std::env;
use std::path::PathBuf;
use std::process::Stdio;
use std::sync::{Arc, Mutex};

use outbox_runtime::fault;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpListener;
use tokio::process::{Child, Command};

use super::transfers::{self, ABORT, BANK, TransferWanted, URL};

on_each_database!(
    #[mysql]
    a_crash_between_any_two_steps_charges_once,
    #[slow]
    the_books_agree_after_lost_answers_duplicates_and_kills,
);

const VALID_LEASES: &str = "SELECT count(*) FROM outbox_lease WHERE ends_at > now()";
const BOOKED: &str = "SELECT count(*) FROM inbox_message";

#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    async fn run<DB: Backend>() {
        let app = transfers::app::<DB>().await;
        let app = app.without_table_check::<outbox_tests::bank::Account>();
        app.run().await.unwrap();
    }
    let url = env::var(URL).unwrap();
    fault::install_from_env().unwrap();
    match url.starts_with("sqlite") {
        true => run::<sqlx::Sqlite>().await,
        #[cfg(feature = "mysql")]
        false if url.starts_with("mysql") => run::<sqlx::MySql>().await,
        false => run::<sqlx::Postgres>().await,
    }
}

struct Bank {
    address: String,
    charges: Arc<Mutex<Vec<i64>>>,
    /// The program that continues after a crash, if it is another one.
    survivor: Option<PathBuf>,
}

impl Bank {
    /// It loses every tenth answer. It serves requests in their order, so a lookup sees all earlier charges.
    async fn start(survivor: Option<PathBuf>) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let bank = Self {
            address: listener.local_addr().unwrap().to_string(),
            charges: Arc::default(),
            survivor,
        };
        let charges = Arc::clone(&bank.charges);
        tokio::spawn(async move {
            let mut by_key = HashMap::new();
            for number in 1..=u64::MAX {
                let (mut stream, _) = listener.accept().await.unwrap();
                let (Ok(key), Ok(cents)) = (stream.read_u128().await, stream.read_i64().await)
                else {
                    continue;
                };
                if cents > 0 {
                    charges.lock().unwrap().push(cents);
                    by_key.insert(key, cents);
                }
                if number % 10 != 0 {
                    let _ = stream
                        .write_i64(by_key.get(&key).copied().unwrap_or(0))
                        .await;
                }
            }
        });
        bank
    }

    fn worker(&self, url: &str, crash: Option<(&str, &str)>) -> Child {
        let mut command = Command::new(env::current_exe().unwrap());
        let test = "kills::child_process";
        command
            .args(["--ignored", "--nocapture", "--exact", test])
            .envs(crash);
        self.spawn(command, url)
    }

    fn survivor(&self, url: &str) -> Child {
        match &self.survivor {
            Some(program) => self.spawn(Command::new(program), url),
            None => self.worker(url, None),
        }
    }

    fn spawn(&self, mut command: Command, url: &str) -> Child {
        command
            .envs([(URL, url), (BANK, &self.address)])
            .stdout(Stdio::null())
            .kill_on_drop(true)
            .spawn()
            .unwrap()
    }

    /// Waits for the end, and checks that both books have each payment once.
    async fn reconcile<DB: TestDatabase>(&self, fixture: &Fixture<DB>, payments: i64) {
        let open = "SELECT (SELECT count(*) FROM outbox_parked_message) + count(*) FROM outbox_message AS event \
                    JOIN outbox_shard AS shard ON shard.shard = event.shard WHERE event.id > shard.position";
        eventually!(fixture.number(BOOKED).await == payments && fixture.number(open).await == 0);
        let ours = "SELECT CAST(payload ->> 'cents' AS TEXT) FROM outbox_message WHERE event_type = 'Transferred'";
        let ours = fixture.texts(ours).await;
        let ours = ours.iter().map(|cents| cents.parse().unwrap()).collect();
        for mut book in [ours, self.charges.lock().unwrap().clone()] {
            book.sort_unstable();
            assert_eq!(book, (1..=payments).collect::<Vec<_>>());
        }
    }
}

async fn raise<DB: Backend>(outbox: &Outbox<DB>, amounts: impl IntoIterator<Item = i64>) {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for cents in amounts {
        uow.raise(TransferWanted { cents }).unwrap();
    }
    uow.commit().await.unwrap();
}

async fn a_crash_between_any_two_steps_charges_once<DB: TestDatabase>(fixture: Fixture<DB>) {
    crash_at_each_step(fixture, Bank::start(None).await).await;
}

async fn crash_at_each_step<DB: TestDatabase>(fixture: Fixture<DB>, bank: Bank) {
    let crashes = [
        (fault::VARIABLE, "before-park:kill:1"),
        (fault::VARIABLE, "before-ack:kill:1"),
        (ABORT, "before-request"),
        (ABORT, "after-request"),
        (fault::VARIABLE, "before-handle:kill:1"),
        (fault::VARIABLE, "before-commit:kill:1"),
        (fault::VARIABLE, "after-commit:kill:1"),
    ];
    // On PostgreSQL, a message is parked only after a crash, which the leases show.
    let direct = match DB::NAME {
        "PostgreSQL" => &crashes[1..],
        _ => &[],
    };
    for (cents, &crash) in (1..).zip(direct.iter().chain(&crashes)) {
        if cents as usize <= direct.len() {
            fixture.end_leases().await;
        } else if !direct.is_empty() {
            fixture.wait_for(VALID_LEASES, 0).await;
        }
        raise(&fixture.outbox, [cents]).await;
        let status = bank.worker(&fixture.url, Some(crash)).wait().await.unwrap();
        assert_eq!(
            status.code(),
            None,
            "{crash:?} ends the worker with a signal"
        );
        let mut next = bank.survivor(&fixture.url);
        bank.reconcile(&fixture, cents).await;
        next.kill().await.unwrap();
    }
}

async fn the_books_agree_after_lost_answers_duplicates_and_kills<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    kill_under_load(fixture, Bank::start(None).await).await;
}

/// `OUTBOX_TEST_PAYMENTS` sets the number of payments. Every fifth is raised twice.
async fn kill_under_load<DB: TestDatabase>(fixture: Fixture<DB>, bank: Bank) {
    let payments = env::var("OUTBOX_TEST_PAYMENTS").map_or(400, |text| text.parse().unwrap());
    let amounts = (1..=payments).flat_map(|cents| vec![cents; 1 + usize::from(cents % 5 == 0)]);
    raise(&fixture.outbox, amounts).await;
    let start = |number| match number {
        0 => bank.worker(&fixture.url, None),
        _ => bank.survivor(&fixture.url),
    };
    let mut workers = [0, 1].map(start);
    for kill in 1..20 {
        eventually!(bank.charges.lock().unwrap().len() as i64 >= payments * kill / 20);
        // Dropping a worker kills it.
        workers[kill as usize % 2] = start(kill % 2);
    }
    bank.reconcile(&fixture, payments).await;
}

/// The previous release continues the calls of this one.
#[cfg(feature = "all-tests")]
mod slow {
    use super::*;

    async fn bank_with_old_survivor() -> Bank {
        let module = "tests/external_calls/transfers.rs";
        let old = outbox_tests::build_old_program(env!("CARGO_TARGET_TMPDIR"), "payer", &[module]);
        Bank::start(Some(old)).await
    }

    #[ignore = "needs PostgreSQL"]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn version_0_1_28_charges_once_after_a_crash_at_each_step_on_postgres() {
        let bank = bank_with_old_survivor().await;
        crash_at_each_step(outbox_tests::postgres().await, bank).await;
    }

    #[ignore = "needs PostgreSQL"]
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn the_books_agree_after_kills_beside_version_0_1_28_on_postgres() {
        let bank = bank_with_old_survivor().await;
        kill_under_load(outbox_tests::postgres().await, bank).await;
    }
}

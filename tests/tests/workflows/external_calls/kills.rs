//! Processes are killed while they call a provider that has no idempotency keys: each request is a charge.

use std::collections::HashMap;
use std::env;
use std::process::Stdio;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::fault;
use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Pool;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};
use tokio::process::{Child, Command};
use uuid::Uuid;

on_each_database!(
    a_crash_between_any_two_steps_charges_once,
    #[slow]
    the_books_agree_after_lost_answers_duplicates_and_kills,
);

/// The variables with the URL of the database, the address of the bank, and where the worker aborts in its call.
const URL: &str = "OUTBOX_TEST_WORKER_URL";
const BANK: &str = "OUTBOX_TEST_WORKER_BANK";
const ABORT: &str = "OUTBOX_TEST_WORKER_ABORT";
const VALID_LEASES: &str = "SELECT count(*) FROM outbox_lease WHERE ends_at > now()";
const BOOKED: &str = "SELECT count(*) FROM inbox_message";

/// Each payment has another amount.
#[domain_event(version = 1)]
struct TransferWanted {
    cents: i64,
}

#[domain_event(version = 1)]
struct Transferred {
    cents: i64,
}

/// Charges an amount; 0 only asks. Returns the amount that is booked under the key.
async fn request(call: &Call, cents: i64) -> std::io::Result<i64> {
    let mut stream = TcpStream::connect(env::var(BANK).unwrap()).await?;
    let key: Uuid = call.key().parse().unwrap();
    stream
        .write_all(&[&key.as_bytes()[..], &cents.to_be_bytes()].concat())
        .await?;
    stream.read_i64().await
}

fn abort_at(point: &str) {
    if env::var(ABORT).is_ok_and(|wanted| wanted == point) {
        std::process::abort();
    }
}

#[external_call(name = "transfer", on_unknown = ask(find), timeout = "1s")]
async fn transfer(event: &TransferWanted, call: &Call) -> Result<i64, CallError> {
    abort_at("before-request");
    let answer = request(call, event.cents).await;
    abort_at("after-request");
    answer.map_err(CallError::unknown)
}

async fn find(_: &TransferWanted, call: &Call) -> Result<Lookup<i64>, CallError> {
    // A request that has timed out did not reach this point in `transfer`.
    abort_at("after-request");
    Ok(match request(call, 0).await.map_err(CallError::unknown)? {
        0 => Lookup::NotFound,
        cents => Lookup::Found(cents),
    })
}

#[idempotent_handler(consumer = "transfer", key = "{event.cents}", after = transfer)]
async fn book<DB: Backend>(
    _: Envelope<TransferWanted>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(cents): Answer<i64>,
) -> Result<()> {
    uow.raise(Transferred { cents })
}

#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    async fn run<DB: Backend>(url: &str) {
        let (lease, poll) = (Duration::from_secs(1), Duration::from_millis(200));
        App::new(Outbox::new("test", Pool::<DB>::connect(url).await.unwrap()))
            .without_table_check::<outbox_tests::bank::Account>()
            .select_consumers(|name| name == "transfer")
            .broker(InProcessBroker::new())
            .relay_options(RelayOptions::new().lease(lease).poll_interval(poll, poll))
            .consumer_options(ConsumerOptions::new().lease(lease).poll_interval(poll))
            .run()
            .await
            .unwrap();
    }
    let url = env::var(URL).unwrap();
    fault::install_from_env().unwrap();
    match url.starts_with("sqlite") {
        true => run::<sqlx::Sqlite>(&url).await,
        #[cfg(feature = "mysql")]
        false if url.starts_with("mysql") => run::<sqlx::MySql>(&url).await,
        false => run::<sqlx::Postgres>(&url).await,
    }
}

struct Bank {
    address: String,
    charges: Arc<Mutex<Vec<i64>>>,
}

impl Bank {
    /// It loses every tenth answer. It serves requests in their order, so a lookup sees all earlier charges.
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let bank = Self {
            address: listener.local_addr().unwrap().to_string(),
            charges: Arc::default(),
        };
        let charges = Arc::clone(&bank.charges);
        tokio::spawn(async move {
            let mut by_key = HashMap::new();
            for number in 1_u64.. {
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
        Command::new(env::current_exe().unwrap())
            .args([
                "--ignored",
                "--nocapture",
                "external_calls::kills::child_process",
            ])
            .envs([(URL, url), (BANK, &self.address)])
            .envs(crash)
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
    let bank = Bank::start().await;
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
        let mut next = bank.worker(&fixture.url, None);
        bank.reconcile(&fixture, cents).await;
        next.kill().await.unwrap();
    }
}

/// `OUTBOX_TEST_PAYMENTS` sets the number of payments. Every fifth is raised twice.
async fn the_books_agree_after_lost_answers_duplicates_and_kills<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let payments = env::var("OUTBOX_TEST_PAYMENTS").map_or(400, |text| text.parse().unwrap());
    let bank = Bank::start().await;
    let amounts = (1..=payments).flat_map(|cents| vec![cents; 1 + usize::from(cents % 5 == 0)]);
    raise(&fixture.outbox, amounts).await;
    let mut workers = [(); 2].map(|()| bank.worker(&fixture.url, None));
    for kill in 1..20 {
        eventually!(bank.charges.lock().unwrap().len() as i64 >= payments * kill / 20);
        // Dropping a worker kills it.
        workers[kill as usize % 2] = bank.worker(&fixture.url, None);
    }
    bank.reconcile(&fixture, payments).await;
}

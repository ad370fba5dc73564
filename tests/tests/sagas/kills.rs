//! Processes are killed while they run sagas.

use std::collections::{BTreeMap, HashSet};
use std::env;
use std::process::Stdio;
use std::time::Duration;

use outbox_runtime::fault;
use outbox_runtime::fault::Timers;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use outbox_test_support::next_rng;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use sqlx::Pool;
use tokio::process::{Child, Command};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[mysql]
    a_crash_in_the_last_step_stores_all_or_nothing,
    #[slow]
    the_books_agree_after_duplicates_random_order_lost_answers_and_kills,
);

const URL: &str = "OUTBOX_TEST_WORKER_URL";
const OPEN: &str = "SELECT (SELECT count(*) FROM outbox_parked_message) + count(*) FROM outbox_message AS event \
                    JOIN outbox_shard AS shard ON shard.shard = event.shard WHERE event.id > shard.position";

/// An entry in the book of the bank.
#[domain_event(version = 1)]
struct Booked {
    order: i64,
    cents: i64,
}

/// It charges for each request, and loses every tenth answer.
#[idempotent_handler(consumer = "bank", key = "{message_id}")]
async fn charge<DB: Backend>(
    event: Envelope<PaymentWanted>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let PaymentWanted { order, cents } = event.event;
    if order % 10 != 0 {
        uow.raise(Paid { order })?;
    }
    uow.raise(Booked { order, cents })
}

#[idempotent_handler(consumer = "bank", key = "{message_id}")]
async fn refund<DB: Backend>(
    event: Envelope<RefundWanted>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.raise(Booked {
        order: event.order,
        cents: -event.cents,
    })
}

#[tokio::test]
#[ignore = "the other tests start it as a process"]
async fn child_process() {
    async fn run<DB: Backend>(url: &str) {
        let (lease, poll) = (Duration::from_secs(1), Duration::from_millis(200));
        App::new(Outbox::new("test", Pool::<DB>::connect(url).await.unwrap()))
            .without_table_check::<outbox_tests::bank::Account>()
            .select_consumers(|name| name == "order" || name == "bank")
            .broker(InProcessBroker::new())
            .relay_options(RelayOptions::new().lease(lease).poll_interval(poll, poll))
            .consumer_options(options().lease(lease).timers(Timers::default()))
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

/// Dropping the worker kills it.
fn start_worker(url: &str, crash: Option<&str>) -> Child {
    Command::new(env::current_exe().unwrap())
        .args(["--ignored", "--nocapture", "kills::child_process"])
        .env(URL, url)
        .envs(crash.map(|point| (fault::VARIABLE, format!("{point}:kill:1"))))
        .stdout(Stdio::null())
        .kill_on_drop(true)
        .spawn()
        .unwrap()
}

async fn a_crash_in_the_last_step_stores_all_or_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    let points = [
        ("before-handle", false),
        ("before-commit", false),
        ("after-commit", true),
        ("before-ack", true),
    ];
    let service = Service::start(&fixture.outbox);
    service
        .deliver_all((1..=4).map(|order| unordered(placed(order))))
        .await;
    service.stop().await;
    let (before, after) = ("StockWanted", "StockWanted StockReturnWanted Cancelled");
    for (order, (point, is_stored)) in (1..).zip(points) {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(Withdrawn { order }).unwrap();
        uow.commit().await.unwrap();
        let exit = start_worker(&fixture.url, Some(point))
            .wait()
            .await
            .unwrap();
        assert_eq!(exit.code(), None, "{point} ends the worker with a signal");
        assert_eq!(
            status(&fixture, "order", order).await.has_ended(),
            is_stored,
            "{point}"
        );
        assert_eq!(
            raised(&fixture, order).await,
            if is_stored { after } else { before }
        );
        let mut next = start_worker(&fixture.url, None);
        fixture.wait_for(OPEN, 0).await;
        next.kill().await.unwrap();
        assert_eq!(raised(&fixture, order).await, after);
    }
}

/// `OUTBOX_TEST_SAGAS` sets the number of sagas.
async fn the_books_agree_after_duplicates_random_order_lost_answers_and_kills<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let sagas: i64 = env::var("OUTBOX_TEST_SAGAS").map_or(300, |text| text.parse().unwrap());
    raise_in_random_order(&fixture.outbox, sagas).await;
    let mut copied = duplicate(&fixture, 0).await;
    let mut workers = [(); 2].map(|()| start_worker(&fixture.url, None));
    // Most sagas have four messages or more.
    for kill in 1..=12 {
        let reached = format!(
            "SELECT count(*) WHERE (SELECT count(*) FROM inbox_message) >= {}",
            sagas * kill * 3 / 10
        );
        fixture.wait_for(&reached, 1).await;
        copied = duplicate(&fixture, copied).await;
        workers[kill as usize % 2] = start_worker(&fixture.url, None);
    }
    fixture.wait_for(ENDED, sagas).await;
    fixture.wait_for(OPEN, 0).await;
    drop(workers);
    check_books(&fixture, sagas).await;
}

/// Every fifth saga has a short deadline, and every seventh is withdrawn.
async fn raise_in_random_order<DB: Backend>(outbox: &Outbox<DB>, sagas: i64) {
    let mut inputs: Vec<_> = (0..sagas * 3).collect();
    inputs
        .chunks_mut(300)
        .for_each(|chunk| next_rng().shuffle(chunk));
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    for (order, kind) in inputs.into_iter().map(|input| (input / 3, input % 3)) {
        let deadline = Duration::from_millis(next_rng().u64(..4_000));
        let raised = match kind {
            0 if order % 5 == 0 => uow.raise(Placed { order, deadline }),
            0 => uow.raise(placed(order)),
            1 => uow.raise(Reserved { order }),
            _ if order % 7 == 0 => uow.raise(Withdrawn { order }),
            _ => Ok(()),
        };
        raised.unwrap();
    }
    uow.commit().await.unwrap();
}

/// Publishes every fifth event after an id once more. Returns the last id.
async fn duplicate<DB: TestDatabase>(fixture: &Fixture<DB>, after: i64) -> i64 {
    let last = fixture.number("SELECT max(id) FROM outbox_message").await;
    let columns = "shard, message_id, event_type, aggregate_type, aggregate_id, sequence, payload";
    let sql = format!(
        "INSERT INTO outbox_message ({columns}) SELECT {columns} FROM outbox_message \
         WHERE id > {after} AND id <= {last} AND id % 5 = 0 ORDER BY id"
    );
    // On SQLite, the workers can hold the write lock for longer than the busy timeout.
    while let Err(error) = DB::run(
        &mut fixture.pool.acquire().await.unwrap(),
        DB::translate(&sql),
    )
    .await
    {
        assert!(error.to_string().contains("locked"), "{error}");
    }
    last
}

async fn check_books<DB: TestDatabase>(fixture: &Fixture<DB>, sagas: i64) {
    let id = if DB::NAME != "PostgreSQL" {
        "hex(message_id)"
    } else {
        "message_id"
    };
    let sql = format!(
        "SELECT {id} || ' ' || event_type || ' ' || (payload ->> 'order') || ' ' || coalesce(payload ->> 'cents', '0') \
         FROM outbox_message WHERE event_type IN ('Booked', 'Confirmed', 'Cancelled') ORDER BY id"
    );
    let (lines, mut seen) = (fixture.texts(&sql).await, HashSet::new());
    let mut books: BTreeMap<i64, (Vec<&str>, Vec<i64>)> = BTreeMap::new();
    for line in lines.iter().filter(|&line| seen.insert(line)) {
        let words: Vec<_> = line.split(' ').collect();
        let (ends, amounts) = books.entry(words[2].parse().unwrap()).or_default();
        match words[1] {
            "Booked" => amounts.push(words[3].parse().unwrap()),
            end => ends.push(end),
        }
    }
    assert_eq!(books.len() as i64, sagas);
    for (order, (ends, amounts)) in books {
        let is_right = match ends[..] {
            ["Confirmed"] => amounts == [price(order)],
            ["Cancelled"] => amounts.is_empty() || amounts == [price(order), -price(order)],
            _ => false,
        };
        assert!(is_right, "order {order}: {ends:?}, {amounts:?}");
    }
}

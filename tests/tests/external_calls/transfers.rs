//! The program that `kills.rs` kills. Version 0.1.28 compiles it too.

use std::env;
use std::time::Duration;

use outbox_runtime::inbox::ConsumerOptions;
use outbox_runtime::prelude::*;
use outbox_runtime::relay::RelayOptions;
use sqlx::Pool;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use uuid::Uuid;

/// The variables with the URL of the database, the address of the bank, and where the worker aborts in its call.
pub const URL: &str = "OUTBOX_TEST_WORKER_URL";
pub const BANK: &str = "OUTBOX_TEST_WORKER_BANK";
pub const ABORT: &str = "OUTBOX_TEST_WORKER_ABORT";

/// Each payment has another amount.
#[domain_event(version = 1)]
pub struct TransferWanted {
    pub cents: i64,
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

pub async fn app<DB: Backend>() -> App<DB> {
    let pool = Pool::<DB>::connect(&env::var(URL).unwrap()).await.unwrap();
    let (lease, poll) = (Duration::from_secs(1), Duration::from_millis(200));
    App::new(Outbox::new("test", pool))
        .select_consumers(|name| name == "transfer")
        .broker(InProcessBroker::new())
        .relay_options(RelayOptions::new().lease(lease).poll_interval(poll, poll))
        .consumer_options(ConsumerOptions::new().lease(lease).poll_interval(poll))
}

//! A service with up to 30 consumers. The effect of each handler is an event.

use std::collections::HashMap;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering::SeqCst};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::MessageId;
use outbox_runtime::prelude::*;
use tokio::sync::RwLock;

use crate::program::Effect;

pub const QUICK: &str = "crowd.quick";
/// A release adds it, for the events of [`QUICK`].
pub const ADDED: &str = "crowd.added";
pub const IMPORT: &str = "crowd.import";
/// Fast consumers of the events of [`IMPORT`].
pub const COPIES: [&str; 4] = [
    "crowd.copy.0",
    "crowd.copy.1",
    "crowd.copy.2",
    "crowd.copy.3",
];
pub const MAIL: &str = "crowd.mail";
/// A long external call.
pub const EXPORT: &str = "crowd.export";
/// A long handler.
pub const REPORT: &str = "crowd.report";

/// What the handlers of all instances share.
#[derive(Default)]
pub struct Controls {
    /// The milliseconds that [`IMPORT`] takes for each event.
    pub import_millis: AtomicU64,
    /// The long jobs run while it is locked for writing.
    pub gate: Arc<RwLock<()>>,
    /// How often the long jobs have begun.
    pub exports: AtomicUsize,
    pub reports: AtomicUsize,
    requests: Mutex<HashMap<MessageId, u32>>,
}

fn effect<E>(consumer: &str, event: &Envelope<E>) -> Effect {
    let aggregate = event.metadata.aggregate.as_ref().unwrap();
    Effect {
        consumer: consumer.to_owned(),
        order: aggregate.aggregate_id.parse().unwrap(),
        sequence: aggregate.sequence,
    }
}

async fn pause(millis: u64) {
    if millis > 0 {
        tokio::time::sleep(Duration::from_millis(millis)).await;
    }
}

#[domain_event(version = 1)]
struct Ordered {}

#[domain_event(version = 1)]
struct RowImported {}

#[domain_event(version = 1)]
struct SignedUp {}

#[domain_event(version = 1)]
struct ExportWanted {}

#[domain_event(version = 1)]
struct ReportWanted {}

macro_rules! handlers {
    ($millis:literal; $($function:ident $event:ident $consumer:literal)*) => {$(
        #[idempotent_handler(consumer = $consumer, key = "{message_id}")]
        async fn $function<DB: Backend>(event: Envelope<$event>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
            pause($millis).await;
            uow.raise(effect($consumer, &event))
        }
    )*};
}

handlers!(0;
    quick Ordered "crowd.quick"
    added Ordered "crowd.added"
    copy0 RowImported "crowd.copy.0"
    copy1 RowImported "crowd.copy.1"
    copy2 RowImported "crowd.copy.2"
    copy3 RowImported "crowd.copy.3"
);

/// Consumers with an event type each, which comes in short bursts.
macro_rules! bursts {
    ($($function:ident $event:ident $consumer:literal)*) => {
        $(
            #[domain_event(version = 1)]
            struct $event {}
        )*

        handlers!(1; $($function $event $consumer)*);

        pub const BURSTS: [&str; 20] = [$($consumer),*];

        /// Raises the event that a consumer handles.
        pub fn raise<DB: Backend>(uow: &mut UnitOfWork<'_, DB>, consumer: &str, id: u32, sequence: i64) -> Result<()> {
            match consumer {
                QUICK => uow.raise_for("Account", id, sequence, Ordered {}),
                IMPORT => uow.raise_for("Account", id, sequence, RowImported {}),
                MAIL => uow.raise_for("Account", id, sequence, SignedUp {}),
                EXPORT => uow.raise_for("Export", id, sequence, ExportWanted {}),
                REPORT => uow.raise_for("Report", id, sequence, ReportWanted {}),
                $($consumer => uow.raise_for("Account", id, sequence, $event {}),)*
                _ => panic!("{consumer} has no event of its own"),
            }
        }
    };
}

bursts!(
    b00 B00 "crowd.00"  b01 B01 "crowd.01"  b02 B02 "crowd.02"  b03 B03 "crowd.03"  b04 B04 "crowd.04"
    b05 B05 "crowd.05"  b06 B06 "crowd.06"  b07 B07 "crowd.07"  b08 B08 "crowd.08"  b09 B09 "crowd.09"
    b10 B10 "crowd.10"  b11 B11 "crowd.11"  b12 B12 "crowd.12"  b13 B13 "crowd.13"  b14 B14 "crowd.14"
    b15 B15 "crowd.15"  b16 B16 "crowd.16"  b17 B17 "crowd.17"  b18 B18 "crowd.18"  b19 B19 "crowd.19"
);

#[idempotent_handler(consumer = "crowd.import", key = "{message_id}")]
async fn import<DB: Backend>(
    event: Envelope<RowImported>,
    uow: &mut UnitOfWork<'_, DB>,
    controls: State<Arc<Controls>>,
) -> Result<()> {
    pause(controls.import_millis.load(SeqCst)).await;
    uow.raise(effect(IMPORT, &event))
}

/// The provider refuses a third of the mails twice, and a seventh for good.
#[external_call(name = "crowd.mail", on_unknown = repeat, timeout = "2s")]
async fn send(_: &SignedUp, call: &Call, controls: State<Arc<Controls>>) -> Result<(), CallError> {
    let metadata = call.metadata();
    let sequence = metadata.aggregate.as_ref().unwrap().sequence;
    let mut requests = controls.requests.lock().unwrap();
    let requests = requests.entry(metadata.message_id).or_default();
    *requests += 1;
    match (sequence % 7, sequence % 3, *requests) {
        (0, ..) => Err(CallError::permanent("no such mailbox")),
        (_, 0, ..=2) => Err(CallError::not_sent("status 429")),
        _ => Ok(()),
    }
}

/// So each mail has exactly one effect, whether it is sent or not.
fn mail_failed(event: Envelope<SignedUp>) -> Effect {
    effect(MAIL, &event)
}

#[idempotent_handler(consumer = "crowd.mail", key = "{message_id}", after = send, final_failure = mail_failed)]
async fn mail<DB: Backend>(event: Envelope<SignedUp>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.raise(effect(MAIL, &event))
}

#[external_call(name = "crowd.export", on_unknown = repeat, timeout = "1h")]
async fn upload(
    _: &ExportWanted,
    _: &Call,
    controls: State<Arc<Controls>>,
) -> Result<(), CallError> {
    controls.exports.fetch_add(1, SeqCst);
    drop(controls.gate.read().await);
    Ok(())
}

#[idempotent_handler(consumer = "crowd.export", key = "{message_id}", after = upload)]
async fn export<DB: Backend>(
    event: Envelope<ExportWanted>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.raise(effect(EXPORT, &event))
}

#[idempotent_handler(consumer = "crowd.report", key = "{message_id}", timeout = "1h")]
async fn report<DB: Backend>(
    event: Envelope<ReportWanted>,
    uow: &mut UnitOfWork<'_, DB>,
    controls: State<Arc<Controls>>,
) -> Result<()> {
    controls.reports.fetch_add(1, SeqCst);
    drop(controls.gate.read().await);
    uow.raise(effect(REPORT, &event))
}

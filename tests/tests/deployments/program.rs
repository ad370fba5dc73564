//! A program with two modules and three releases. The effect of each handler is an event. Version 0.1.28 compiles it too.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::prelude::*;
use tokio::sync::RwLock;

pub const SHOP: usize = 0;
pub const BILLING: usize = 1;
pub const MODULES: [&str; 2] = ["shop", "billing"];

/// The name of each consumer, its module, and the release that adds it with its event type.
pub const CONSUMERS: [(&str, usize, u8); 8] = [
    ("orders", SHOP, 0),
    ("sums", SHOP, 0),
    ("mail", SHOP, 0),
    ("publish", SHOP, 0),
    ("board", BILLING, 0),
    ("invoices", BILLING, 0),
    ("refunds", SHOP, 1),
    ("ratings", BILLING, 2),
];

/// Selects the consumers of a module in a release.
pub fn selection(module: usize, release: u8) -> impl Fn(&str) -> bool + Send + Sync + 'static {
    move |name| {
        CONSUMERS
            .iter()
            .any(|one| one.0 == name && one.1 == module && one.2 <= release)
    }
}

/// What a test does to the consumer `orders`, unless it names another one.
#[derive(Default)]
pub struct Trouble {
    /// The events of the order 0 fail permanently.
    pub has_bug: AtomicBool,
    /// The next event fails once.
    pub fails_once: AtomicBool,
    /// The handler waits while it is locked for writing.
    pub gate: RwLock<()>,
    /// `orders` or `sums`, if it takes long for each event.
    pub slow: Mutex<&'static str>,
}

impl Trouble {
    async fn delay(&self, consumer: &str) {
        if *self.slow.lock().unwrap() == consumer {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
}

#[domain_event(version = 1)]
struct Placed {}

#[domain_event(version = 1)]
struct Refunded {}

#[domain_event(version = 1)]
struct Rated {}

#[domain_event(version = 1)]
struct Published {}

#[domain_event(version = 1)]
pub struct Effect {
    pub consumer: String,
    pub order: u32,
    pub sequence: i64,
}

/// Raises the event that a release has added.
pub fn raise<DB: Backend>(
    uow: &mut UnitOfWork<'_, DB>,
    release: u8,
    order: u32,
    sequence: i64,
) -> Result<()> {
    match release {
        0 => uow.raise_for("Order", order, sequence, Placed {}),
        1 => uow.raise_for("Order", order, sequence, Refunded {}),
        _ => uow.raise_for("Order", order, sequence, Rated {}),
    }
}

fn effect<E>(consumer: &str, event: &Envelope<E>) -> Effect {
    let aggregate = event.metadata.aggregate.as_ref().unwrap();
    Effect {
        consumer: consumer.to_owned(),
        order: aggregate.aggregate_id.parse().unwrap(),
        sequence: aggregate.sequence,
    }
}

macro_rules! handlers {
    ($($name:ident($event:ident, $($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(event: Envelope<$event>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
            uow.raise(effect(stringify!($name), &event))
        }
    )*};
}

handlers! {
    mail(Placed, key = "{message_id}", after = send);
    board(Published, key = "{message_id}", sequence(of = "{aggregate_id}", late = dead_letter));
    invoices(Placed, key = "{aggregate_id}:{sequence}", grouped);
    refunds(Refunded, key = "{message_id}", after = pay_back);
    ratings(Rated, key = "{message_id}");
}

#[external_call(name = "mail.send", on_unknown = repeat, timeout = "2s")]
async fn send(_: &Placed, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "bank.pay-back", on_unknown = repeat, timeout = "2s", rate_limit = "30/s")]
async fn pay_back(_: &Refunded, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn orders<DB: Backend>(
    event: Envelope<Placed>,
    uow: &mut UnitOfWork<'_, DB>,
    trouble: State<Arc<Trouble>>,
) -> Result<(), HandlerError> {
    drop(trouble.gate.read().await);
    trouble.delay("orders").await;
    let effect = effect("orders", &event);
    if effect.order == 0 && trouble.has_bug.load(Ordering::SeqCst) {
        return Err(HandlerError::permanent("a bug"));
    }
    if trouble.fails_once.swap(false, Ordering::SeqCst) {
        return Err(HandlerError::transient("a dependency is down"));
    }
    uow.raise(effect).map_err(HandlerError::transient)
}

#[idempotent_handler(key = "{message_id}")]
async fn sums<DB: Backend>(
    events: &[Envelope<Placed>],
    uow: &mut UnitOfWork<'_, DB>,
    trouble: State<Arc<Trouble>>,
) -> Result<()> {
    for event in events {
        trouble.delay("sums").await;
        uow.raise(effect("sums", event))?;
    }
    Ok(())
}

#[idempotent_handler(key = "{message_id}", grouped)]
async fn publish<DB: Backend>(event: Envelope<Placed>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.raise(effect("publish", &event))?;
    uow.forward(&event, Published {})
}

//! Consumers that move from a shop to a mailer, each with its own database.

use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::operations::OperationError;
use outbox_runtime::operations::{Mode, MoveReport};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, consumer_options, quick};

use crate::site::{note, start};

pub const KEYS: &str = "SELECT count(*) FROM inbox_message";
pub const PARKED: &str = "SELECT count(*) FROM outbox_parked_message WHERE lane IS NOT NULL";

/// The orders for which a consumer has had its effect.
#[derive(Default)]
pub struct Mails {
    sent: Mutex<Vec<u32>>,
    pub is_broken: AtomicBool,
}

impl Mails {
    fn send(&self, order: u32) {
        self.sent.lock().unwrap().push(order);
    }

    /// Returns those since the last call, in ascending order.
    pub fn take(&self) -> Vec<u32> {
        let mut sent = std::mem::take(&mut *self.sent.lock().unwrap());
        sent.sort_unstable();
        sent
    }
}

#[domain_event(version = 1)]
pub struct Bought {
    pub order: u32,
}

#[domain_event(version = 1)]
pub struct Delivered {
    pub order: u32,
}

#[domain_event(version = 1)]
pub struct Thanked {}

#[domain_event(version = 1)]
struct Browsed {}

#[external_call(name = "move.receipt", on_unknown = repeat, handler(key = "{event.order}"))]
async fn receipt(event: &Bought, mails: State<Arc<Mails>>) -> Result<(), CallError> {
    mails.send(event.order);
    Ok(())
}

#[external_call(name = "move.charge", on_unknown = repeat)]
async fn charge(event: &Bought, mails: State<Arc<Mails>>) -> Result<String, CallError> {
    mails.send(event.order);
    Ok("a \"receipt\" for 5 €".to_owned())
}

#[idempotent_handler(consumer = "move.book", key = "{event.order}", after = charge)]
async fn book<DB: Backend>(
    _: &Bought,
    _: &mut UnitOfWork<'_, DB>,
    answer: Answer<String>,
) -> Result<()> {
    assert_eq!(answer.0, "a \"receipt\" for 5 €");
    Ok(())
}

macro_rules! handlers {
    ($($name:ident($event:ident, $($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(
            event: &$event,
            _: &mut UnitOfWork<'_, DB>,
            mails: State<Arc<Mails>>,
        ) -> Result<(), HandlerError> {
            if mails.is_broken.load(Ordering::SeqCst) {
                return Err(HandlerError::permanent("a bug"));
            }
            mails.send(event.order);
            Ok(())
        }
    )*};
}

handlers! {
    letter(Bought, consumer = "move.letter", key = "{event.order}");
    parcel(Bought, consumer = "move.parcel", key = "{message_id}");
    post(Bought, consumer = "move.post", renamed_from = "move.mail", key = "{event.order}");
    list(Bought, consumer = "move.list", key = "{message_id}", sequence(of = "{aggregate_id}", late = skip));
}

#[idempotent_handler(consumer = "move.visits", key = "{message_id}")]
async fn visit<DB: Backend>(_: &Browsed, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[saga(id = u32, events(Thanked))]
struct Thanks {}

#[saga(consumer = "move.thanks", correlate = order, after_end = ignore)]
impl Thanks {
    fn bought(_: &Bought, saga: &mut SagaContext<Self>) -> Self {
        saga.raise(Thanked {});
        Self {}
    }

    fn delivered(&mut self, _: &Delivered, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

pub struct Services<DB: TestDatabase> {
    pub shop: Fixture<DB>,
    pub mailer: Fixture<DB>,
    pub mails: Arc<Mails>,
}

impl<DB: TestDatabase> Services<DB> {
    pub async fn new(shop: Fixture<DB>) -> Self {
        let (pool, url) = DB::create().await;
        // Both services run this consumer, where a test needs any.
        let outbox =
            Outbox::builder("mailer", pool.clone()).accept_change("consumer move.visits of test");
        let outbox = outbox.build().unwrap();
        outbox.migrate().await.unwrap();
        Self {
            shop,
            mailer: Fixture { pool, outbox, url },
            mails: Arc::default(),
        }
    }

    fn app(&self, outbox: &Outbox<DB>, consumer: &'static str) -> App<DB> {
        App::new(outbox.clone())
            .broker(DatabaseBroker::new(outbox).reading(&self.shop.outbox))
            .without_table_check::<crate::site::Journal>()
            .without_table_check::<outbox_tests::bank::Account>()
            .relay_options(quick())
            .consumer_options(consumer_options().lease(Duration::from_secs(60)))
            .select_consumers(move |name| name == consumer)
            .state(Arc::clone(&self.mails))
    }

    pub fn old(&self, consumer: &'static str) -> App<DB> {
        self.app(&self.shop.outbox, consumer)
    }

    pub fn moved(&self, consumer: &'static str) -> App<DB> {
        self.app(&self.mailer.outbox, consumer)
    }

    /// The mailer with a consumer that it takes for its own, without a move.
    pub fn unmoved(&self, consumer: &'static str) -> App<DB> {
        let outbox = Outbox::builder("mailer", self.mailer.pool.clone());
        let outbox = outbox.accept_change(format!("consumer {consumer} of test"));
        self.app(&outbox.build().unwrap(), consumer)
    }

    /// Runs an app until it has passed all events of the shop, and no message waits for an attempt.
    pub async fn run(&self, app: App<DB>, of: &Fixture<DB>) -> Vec<u32> {
        let app = start(app).await;
        eventually!({
            let readers = self.shop.outbox.status().await.unwrap().readers;
            let mut readers = readers.iter();
            readers.any(|one| one.group == of.outbox.service() && one.behind == 0)
        });
        let due = "SELECT count(*) FROM outbox_parked_lane WHERE waits_for = 'retry'";
        of.wait_for(due, 0).await;
        app.shutdown().await.unwrap();
        self.mails.take()
    }

    pub async fn run_old(&self, consumer: &'static str) -> Vec<u32> {
        self.run(self.old(consumer), &self.shop).await
    }

    pub async fn run_moved(&self, consumer: &'static str) -> Vec<u32> {
        self.run(self.moved(consumer), &self.mailer).await
    }

    pub async fn raise<E: DomainEvent>(
        &self,
        orders: Range<u32>,
        sequence: i64,
        event: fn(u32) -> E,
    ) {
        let context = MessageContext::new().header("tenant", "acme");
        let mut uow = self.shop.outbox.begin(context).await.unwrap();
        for order in orders {
            uow.raise_for("Order", order, sequence, event(order))
                .unwrap();
        }
        uow.commit().await.unwrap();
    }

    pub async fn buy(&self, orders: Range<u32>) {
        self.raise(orders, 1, |order| Bought { order }).await;
    }

    pub async fn step(&self, consumer: &str) -> Result<MoveReport, OperationError> {
        let shop = &self.shop.outbox;
        let mailer = &self.mailer.outbox;
        shop.move_consumer(consumer, mailer, Mode::Apply(note()))
            .await
    }

    /// The text of the error of a move that has copied nothing.
    pub async fn refusal(&self, consumer: &str) -> String {
        let keys = self.mailer.number(KEYS).await;
        let error = self.step(consumer).await.unwrap_err();
        assert_eq!(self.mailer.number(KEYS).await, keys);
        error.to_string()
    }
}

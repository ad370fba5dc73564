//! PostgreSQL fails over while three instances run sagas with external calls.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use outbox_runtime::app::RunningApp;
use outbox_runtime::fault::Timers;
use outbox_runtime::prelude::*;
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::faults::{Replication, Standby, promote};
use outbox_tests::{Fixture, consumer_options, postgres_on, short_lease};
use sqlx::{PgPool, Postgres};
use tokio::sync::watch;

/// The number of orders before the failover, and also after it.
const ORDERS: i64 = 60;
const OPEN: &str = "SELECT (SELECT count(*) FROM outbox_parked_message) + count(*) FROM outbox_message AS event \
                    JOIN outbox_shard AS shard ON shard.shard = event.shard WHERE event.id > shard.position";

macro_rules! events {
    ($($name:ident)*) => {$(
        #[domain_event(version = 1)]
        struct $name { order: i64 }
    )*};
}

events!(CheckedOut InvoiceDue InvoiceSettled Shipped);

#[saga(id = i64, events(InvoiceDue, Shipped))]
struct Checkout {}

#[saga(consumer = "checkout", correlate = order, after_end = ignore)]
impl Checkout {
    fn checked_out(_: &CheckedOut, saga: &mut SagaContext<Self>) -> Self {
        saga.raise(InvoiceDue { order: saga.id() });
        Self {}
    }

    fn settled(&mut self, _: &InvoiceSettled, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(Shipped { order: saga.id() });
        Next::Complete
    }
}

#[derive(Default)]
struct Book {
    /// The order of each key.
    charges: BTreeMap<String, i64>,
    /// The number of requests with a key that was already charged.
    repeats: usize,
    /// Requests for other orders get no answer.
    accepted: Range<i64>,
}

/// Charges once for each key.
#[derive(Clone, Default)]
struct Provider(watch::Sender<Book>);

impl Provider {
    fn accept(&self, orders: Range<i64>) {
        self.0.send_modify(|book| book.accepted = orders);
    }
}

#[external_call(name = "invoice", on_unknown = retry(within = "2h"), timeout = "1s", concurrency = 2)]
async fn charge(due: &InvoiceDue, call: &Call, provider: State<Provider>) -> Result<(), CallError> {
    let State(Provider(book)) = provider;
    let mut changes = book.subscribe();
    while !changes.borrow_and_update().accepted.contains(&due.order) {
        changes.changed().await.unwrap();
    }
    book.send_modify(|book| {
        let earlier = book.charges.insert(call.key().to_owned(), due.order);
        book.repeats += usize::from(earlier.is_some());
    });
    Ok(())
}

#[idempotent_handler(consumer = "invoice", key = "{event.order}", after = charge)]
async fn settle(due: Envelope<InvoiceDue>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.raise(InvoiceSettled { order: due.order })
}

async fn start_instance(url: &str, provider: &Provider) -> RunningApp {
    let options = consumer_options().timers(Timers::default());
    App::new(Outbox::new("test", PgPool::connect(url).await.unwrap()))
        .state(provider.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|name| name == "checkout" || name == "invoice")
        .broker(InProcessBroker::new())
        .relay_options(short_lease())
        .consumer_options(options.lease(Duration::from_millis(1500)))
        .start()
        .await
        .unwrap()
}

async fn check_out(fixture: &Fixture<Postgres>, orders: Range<i64>) {
    for order in orders {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(CheckedOut { order }).unwrap();
        uow.commit().await.unwrap();
    }
}

/// The orders of all events of a type, sorted.
async fn orders_of<E: DomainEvent>(fixture: &Fixture<Postgres>) -> Vec<i64> {
    let sql =
        "SELECT (payload ->> 'order')::bigint FROM outbox_message WHERE event_type = $1 ORDER BY 1";
    let orders = sqlx::query_scalar(sql).bind(E::NAME);
    orders.fetch_all(&fixture.pool).await.unwrap()
}

/// Returns the number of requests that repeated a charge.
async fn each_order_is_charged_once(replication: Replication) -> usize {
    let mut server = Server::start(Kind::Postgres).unwrap();
    let (fixture, provider) = (postgres_on(server.url()).await, Provider::default());
    let mut instances = Vec::new();
    for _ in 0..3 {
        instances.push(start_instance(&fixture.url, &provider).await);
    }
    let standby = Standby::start(&server, replication).await;
    check_out(&fixture, 0..ORDERS).await;
    if replication == Replication::Asynchronous {
        // The key is derived from the id of `InvoiceDue`. A saga that repeats its step raises it with another id.
        eventually!(orders_of::<InvoiceDue>(&fixture).await.len() as i64 == ORDERS);
        standby.fall_behind(&server).await;
    }
    // The last order keeps a call open during the failover.
    provider.accept(0..ORDERS - 1);
    eventually!(orders_of::<Shipped>(&fixture).await.len() as i64 >= ORDERS / 3);
    drop(standby.replace(&mut server).await);
    provider.accept(0..2 * ORDERS);
    promote(&server).await;
    check_out(&fixture, ORDERS..2 * ORDERS).await;

    let ended = "SELECT count(*) FROM inbox_saga WHERE ended_at IS NOT NULL";
    fixture.wait_for(ended, 2 * ORDERS).await;
    fixture.wait_for(OPEN, 0).await;
    for instance in instances {
        instance.shutdown().await.unwrap();
    }
    let all = Vec::from_iter(0..2 * ORDERS);
    assert_eq!(orders_of::<InvoiceSettled>(&fixture).await, all);
    assert_eq!(orders_of::<Shipped>(&fixture).await, all);
    let book = provider.0.borrow();
    let mut charged = Vec::from_iter(book.charges.values().copied());
    charged.sort_unstable();
    assert_eq!(charged, all);
    book.repeats
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn each_order_is_charged_once_with_a_synchronous_standby() {
    each_order_is_charged_once(Replication::Synchronous).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn each_order_is_charged_once_although_the_standby_lacks_its_call() {
    let repeats = each_order_is_charged_once(Replication::Asynchronous).await;
    assert!(repeats > 0, "the failover has lost no call");
}

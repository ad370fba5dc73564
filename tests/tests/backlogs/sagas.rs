//! A timeout waits for the events of its own saga, and for no others.

use outbox_tests::on_each_database;

use super::*;

on_each_database!(
    #[slow(mysql)]
    a_timeout_passes_the_backlog_of_another_consumer,
    #[slow]
    a_timeout_waits_for_the_backlog_of_its_saga,
    #[slow]
    a_timeout_waits_for_its_backlog_in_another_outbox,
);

const CONSUMERS: [&str; 4] = [IMPORTS, TOTALS, INVOICES, "backlog.checkout"];
const ENDS: &str =
    "SELECT CAST(payload AS text) FROM outbox_message WHERE event_type = 'CheckoutEnded'";

#[domain_event(version = 1)]
struct CheckoutBegun {
    order: i64,
    millis: u64,
}

#[domain_event(version = 1)]
struct CheckoutPaid {
    order: i64,
}

#[domain_event(version = 1)]
struct CheckoutEnded {
    order: i64,
    is_paid: bool,
}

#[saga(id = i64, events(CheckoutEnded))]
struct Checkout {}

#[saga(consumer = "backlog.checkout", correlate = order, after_end = ignore)]
impl Checkout {
    /// Orders above 2 have an hour.
    fn begun(event: &CheckoutBegun, saga: &mut SagaContext<Self>) -> Self {
        std::thread::sleep(Duration::from_millis(event.millis));
        let millis = if event.order <= 2 { 200 } else { 3_600_000 };
        saga.schedule(Self::NOT_PAID, Duration::from_millis(millis));
        Self {}
    }

    fn paid(&mut self, _: &CheckoutPaid, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(CheckoutEnded {
            order: saga.id(),
            is_paid: true,
        });
        Next::Complete
    }

    #[timeout]
    fn not_paid(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(CheckoutEnded {
            order: saga.id(),
            is_paid: false,
        });
        Next::Complete
    }
}

/// Two orders begin. After a backlog, the first one is paid. All of that precedes their deadlines.
async fn check_out<DB: TestDatabase>(
    shop: &mut Shop<DB>,
    rows: i64,
    slow_orders: i64,
) -> RunningConsumer<DB> {
    let mut uow = shop.source.begin(MessageContext::new()).await.unwrap();
    for order in 1..=2 + slow_orders {
        let millis = if order > 2 { 15 } else { 0 };
        uow.raise(CheckoutBegun { order, millis }).unwrap();
    }
    uow.commit().await.unwrap();
    shop.commit(rows, 1).await;
    outbox_tests::raise(&shop.source, CheckoutPaid { order: 1 }).await;
    let instance = shop.start(&CONSUMERS);
    eventually!(shop.fixture.texts(ENDS).await.len() == 2);
    for payload in shop.fixture.texts(ENDS).await {
        let end = CheckoutEnded::decode(1, &payload).unwrap();
        assert_eq!(end.is_paid, end.order == 1);
    }
    instance
}

async fn a_timeout_passes_the_backlog_of_another_consumer<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    // On SQLite, the handler holds the write lock, so it must not wait for the test.
    let rows = if DB::NAME == "SQLite" { 3 * ROWS } else { ROWS };
    shop.paces.imports.add_permits((rows - ROWS) as usize);
    let instance = check_out(&mut shop, rows, 0).await;
    shop.wait_for_others().await;
    shop.finish().await;
    instance.stop().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn timeouts_that_are_due_together_are_parked_together() {
    let shop = Shop::new(outbox_tests::postgres().await);
    let mut uow = shop.source.begin(MessageContext::new()).await.unwrap();
    for order in 3..53 {
        uow.raise(CheckoutBegun { order, millis: 0 }).unwrap();
    }
    uow.commit().await.unwrap();
    let instance = shop.start(&CONSUMERS);
    instance.wait_for_handled(50).await;
    instance.stop().await.unwrap();
    let record = "CREATE TABLE commits (id bigint);
        CREATE FUNCTION record() RETURNS trigger LANGUAGE plpgsql
            AS $$ BEGIN INSERT INTO commits VALUES (txid_current()); RETURN NULL; END $$;
        CREATE TRIGGER recorded AFTER INSERT ON outbox_parked_message FOR EACH ROW EXECUTE FUNCTION record();
        UPDATE inbox_saga SET started_at = started_at - interval '2 hours', due_at = due_at - interval '2 hours'";
    shop.fixture.run_sql(record).await;
    let instance = shop.start(&CONSUMERS);
    eventually!(shop.fixture.texts(ENDS).await.len() == 50);
    assert_eq!(
        shop.fixture
            .number("SELECT count(DISTINCT id) FROM commits")
            .await,
        2
    );
    instance.stop().await.unwrap();
}

async fn a_timeout_waits_for_the_backlog_of_its_saga<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut shop = Shop::new(fixture);
    let instance = check_out(&mut shop, 0, ROWS).await;
    let renewed = "SELECT count(*) FROM outbox_subscription WHERE ahead <> ''";
    assert!(shop.fixture.number(renewed).await > 0);
    instance.stop().await.unwrap();
}

async fn a_timeout_waits_for_its_backlog_in_another_outbox<DB: TestDatabase>(fixture: Fixture<DB>) {
    let other = Outbox::builder("other", fixture.pool.clone()).prefix("other_");
    let mut shop = Shop::new(fixture);
    shop.source = other.build().unwrap();
    shop.source.migrate().await.unwrap();
    let instance = check_out(&mut shop, 0, ROWS).await;
    let renewed = "SELECT count(*) FROM other_outbox_subscription WHERE ahead <> ''";
    assert!(shop.fixture.number(renewed).await > 0);
    instance.stop().await.unwrap();
}

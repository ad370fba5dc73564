//! The last attempt of `retry` locks the aggregates of the attempt that has conflicted.

use std::sync::atomic::{AtomicUsize, Ordering};

use outbox_runtime::inbox::{Consumer, States};
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest, entity};
use outbox_test_support::eventually;
use outbox_tests::{
    DeliveryOutcome, Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options,
    message, on_database_servers, on_each_database,
};
use sqlx::Postgres;
use sqlx::pool::PoolOptions;

on_each_database!(
    #[slow(mysql)]
    an_attempt_that_waits_for_its_own_lock_ends_with_a_conflict,
    an_aggregate_can_be_saved_by_another_unit_of_work,
);

mod servers {
    use super::*;

    on_database_servers!(
        #[ci(all)]
        each_load_locks_only_the_conflicting_row_in_the_last_attempt,
        #[ci(all)]
        the_last_attempt_waits_for_a_writer_and_sees_its_children,
        #[slow(mysql)]
        the_wait_ends_with_a_conflict,
        all_saved_aggregates_are_locked_in_the_order_of_commits,
        a_request_with_a_key_is_locked_too,
        a_joined_transaction_takes_no_lock,
    );
}

#[aggregate(table = "stock", unique(sku))]
struct Stock {
    id: i64,
    sku: String,
    sold: i64,
    #[aggregate(children = "stock_lot", unordered)]
    lots: Vec<Lot>,
    root: AggregateRoot,
}

#[entity]
struct Lot {
    #[entity(id)]
    number: i64,
}

trait StockDb: TestDatabase + Stores<Stock> {}

impl<DB: TestDatabase + Stores<Stock>> StockDb for DB {}

const SCHEMA: &str = "
    CREATE TABLE stock (id bigint PRIMARY KEY, sku text NOT NULL UNIQUE, sold bigint NOT NULL, version bigint NOT NULL);
    CREATE TABLE stock_lot (stock_id bigint NOT NULL, number bigint NOT NULL, PRIMARY KEY (stock_id, number));
    INSERT INTO stock VALUES (1, 'rug', 0, 1), (2, 'lamp', 0, 1)";
const SOLD: &str = "SELECT sold FROM stock WHERE id = 1";
const OVERTAKE: &str = "UPDATE stock SET version = version + 1 WHERE id = 1";

/// Changes the first row during the first nine attempts.
struct Rival<DB: TestDatabase> {
    pool: sqlx::Pool<DB>,
    attempts: AtomicUsize,
}

impl<DB: StockDb> Rival<DB> {
    fn new(fixture: &Fixture<DB>) -> Self {
        Self {
            pool: fixture.pool.clone(),
            attempts: AtomicUsize::new(0),
        }
    }

    /// Counts an attempt, and waits for the rollback of the one before. Returns whether it is the last one.
    async fn begin_attempt(&self) -> bool {
        DB::run_sql(&self.pool, "UPDATE stock SET sold = sold").await;
        self.attempts.fetch_add(1, Ordering::SeqCst) == 9
    }

    fn attempts(&self) -> usize {
        self.attempts.load(Ordering::SeqCst)
    }

    async fn unlocked(&self) -> Vec<String> {
        let sql = "SELECT sku FROM stock ORDER BY id FOR UPDATE SKIP LOCKED";
        DB::texts(&self.pool, sql).await
    }

    /// Causes a conflict, or in the last attempt checks which rows have no lock.
    async fn after_load(&self, unlocked_at_last: &[&str]) {
        if self.attempts() < 10 {
            if DB::NAME != "SQLite" {
                assert_eq!(self.unlocked().await, ["rug", "lamp"]);
            }
            DB::run_sql(&self.pool, OVERTAKE).await;
        } else if DB::NAME != "SQLite" {
            assert_eq!(self.unlocked().await, unlocked_at_last);
        }
    }
}

async fn sell<DB: StockDb>(mut uow: UnitOfWork<'_, DB>, mut stock: Stock) -> Result<()> {
    stock.sold += 1;
    uow.save(&mut stock).await?;
    uow.commit().await
}

/// An outbox with one connection, whose settings are not the server's defaults.
async fn with_one_connection<DB: StockDb>(fixture: &Fixture<DB>) -> Outbox<DB> {
    let pool = PoolOptions::<DB>::new().max_connections(1);
    let pool = pool.connect(&fixture.url).await.unwrap();
    let settings = match DB::NAME {
        "MySQL" => "SET innodb_lock_wait_timeout = 77, wait_timeout = 88",
        _ => "SET statement_timeout = '77s'; SET idle_in_transaction_session_timeout = '88s'",
    };
    DB::run_sql(&pool, settings).await;
    Outbox::new("test", pool)
}

/// The queries for the limits of a wait and of an idle transaction, in seconds.
fn limits<DB: StockDb>() -> [String; 2] {
    match DB::NAME {
        "MySQL" => ["innodb_lock_wait_timeout", "wait_timeout"]
            .map(|name| format!("SELECT CAST(@@{name} AS bigint)")),
        _ => ["statement_timeout", "idle_in_transaction_session_timeout"].map(|name| {
            format!("SELECT setting::bigint / 1000 FROM pg_settings WHERE name = '{name}'")
        }),
    }
}

async fn assert_settings_are_restored<DB: StockDb>(outbox: &Outbox<DB>) {
    let [wait, idle] = limits::<DB>();
    assert_eq!(DB::number(outbox.pool(), &wait).await, 77);
    assert_eq!(DB::number(outbox.pool(), &idle).await, 88);
}

async fn each_load_locks_only_the_conflicting_row_in_the_last_attempt<DB: StockDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let outbox = with_one_connection(&fixture).await;
    for way in 1..=4 {
        let rival = Rival::new(&fixture);
        let sold = outbox.retry(|| async {
            let is_last = rival.begin_attempt().await;
            let mut uow = outbox.begin(MessageContext::new()).await?;
            let stock = match way {
                1 => uow.get::<Stock>(&1).await?,
                2 => uow.get_many::<Stock>(&[2, 1]).await?.remove(1),
                3 => uow.find_by(Stock::by_sku("rug")).await?.unwrap(),
                _ => {
                    let all = sqlx::query("SELECT id FROM stock ORDER BY id");
                    uow.find_all::<Stock>(all).await?.remove(0)
                }
            };
            rival.after_load(&["lamp"]).await;
            if is_last {
                let [wait, _] = limits::<DB>();
                assert_eq!(DB::number_in(uow.connection().await?, &wait).await, 77);
            }
            sell(uow, stock).await
        });
        sold.await.unwrap();
        assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, way));
        assert_settings_are_restored(&outbox).await;
    }
}

async fn wait_for_a_waiter<DB: StockDb>(fixture: &Fixture<DB>) {
    let waiting = match DB::NAME {
        "MySQL" => {
            "SELECT count(*) FROM information_schema.processlist \
             WHERE db = database() AND id <> connection_id() AND info LIKE '%FOR UPDATE%'"
        }
        _ => {
            "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
        }
    };
    eventually!(fixture.number(waiting).await == 1);
}

/// The attempt loads and saves the second row first. While it waits for the first row, it must not hold the second.
async fn all_saved_aggregates_are_locked_in_the_order_of_commits<DB: StockDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        let is_last = rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut other = outbox.begin(MessageContext::new()).await?;
        if is_last {
            other.get_for_update::<Stock>(&1).await?;
        }
        let (lamp, ()) = tokio::join!(uow.get::<Stock>(&2), async {
            if is_last {
                wait_for_a_waiter(&fixture).await;
                other.get_for_update::<Stock>(&2).await.unwrap();
            }
            other.rollback().await.unwrap();
        });
        let (mut lamp, rug) = (lamp?, uow.get::<Stock>(&1).await?);
        rival.after_load(&[]).await;
        uow.save(&mut lamp).await?;
        sell(uow, rug).await
    });
    sold.await.unwrap();
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 1));
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_wait_at_repeatable_read_fails_with_that_limit() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (with_one_connection(&fixture).await, Rival::new(&fixture));
    let level = "SET default_transaction_isolation = 'repeatable read'";
    Postgres::run_sql(outbox.pool(), level).await;
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut writer = fixture.pool.begin().await?;
        sqlx::query(OVERTAKE).execute(&mut *writer).await?;
        let selling = async {
            let stock = uow.get::<Stock>(&1).await?;
            sell(uow, stock).await
        };
        let (sold, ()) = tokio::join!(selling, async {
            wait_for_a_waiter(&fixture).await;
            writer.commit().await.unwrap();
        });
        sold
    });
    let error = sold.await.unwrap_err();
    assert!(error.to_string().contains("REPEATABLE READ"), "{error:?}");
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 0));
}

async fn the_last_attempt_waits_for_a_writer_and_sees_its_children<DB: StockDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        let is_last = rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        if !is_last {
            let stock = uow.get::<Stock>(&1).await?;
            rival.after_load(&[]).await;
            return sell(uow, stock).await;
        }
        let mut writer = outbox.begin(MessageContext::new()).await?;
        let mut newer = writer.get_for_update::<Stock>(&1).await?;
        newer.lots.push(Lot { number: 7 });
        let (stock, written) = tokio::join!(uow.get::<Stock>(&1), async {
            wait_for_a_waiter(&fixture).await;
            sell(writer, newer).await
        });
        written.unwrap();
        let stock = stock?;
        assert_eq!((stock.sold, stock.lots.len()), (1, 1));
        sell(uow, stock).await
    });
    sold.await.unwrap();
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 2));
}

async fn the_wait_ends_with_a_conflict<DB: StockDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (with_one_connection(&fixture).await, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        let is_last = rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let mut holder = fixture.outbox.begin(MessageContext::new()).await?;
        if is_last {
            holder.get_for_update::<Stock>(&1).await?;
        }
        let stock = uow.get::<Stock>(&1).await?;
        assert!(!is_last, "the load has not waited");
        rival.after_load(&[]).await;
        sell(uow, stock).await
    });
    let error = sold.await.unwrap_err();
    assert!(
        matches!(&error, Error::VersionConflict { aggregate_id, .. } if aggregate_id == "1"),
        "{error:?}"
    );
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 0));
    assert_settings_are_restored(&outbox).await;
}

/// The database sees no deadlock, because the transaction with the lock is idle.
async fn an_attempt_that_waits_for_its_own_lock_ends_with_a_conflict<DB: StockDb>(
    fixture: Fixture<DB>,
) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let stock = uow.get::<Stock>(&1).await?;
        fixture.run_sql(OVERTAKE).await;
        sell(uow, stock).await
    });
    let error = sold.await.unwrap_err();
    assert!(matches!(error, Error::VersionConflict { .. }), "{error:?}");
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 0));
    let version = "SELECT version FROM stock WHERE id = 1";
    assert_eq!(fixture.number(version).await, 11);
}

async fn an_aggregate_can_be_saved_by_another_unit_of_work<DB: StockDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let mut reader = outbox.begin(MessageContext::new()).await?;
        let stock = reader.get::<Stock>(&1).await?;
        rival.after_load(&["rug", "lamp"]).await;
        sell(outbox.begin(MessageContext::new()).await?, stock).await
    });
    sold.await.unwrap();
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 1));
}

async fn a_request_with_a_key_is_locked_too<DB: StockDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let key = IdempotencyKey::new("first").unwrap();
    let request = OnceRequest::new("stock.sell", "ada", &key, &1).unwrap();
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let Once::New(mut uow) = outbox.begin_once(MessageContext::new(), &request).await? else {
            panic!("no attempt has committed");
        };
        uow.update(&1, |stock: &mut Stock| stock.sold += 1).await?;
        rival.after_load(&["lamp"]).await;
        uow.commit(()).await
    });
    sold.await.unwrap();
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 1));
}

async fn a_joined_transaction_takes_no_lock<DB: StockDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (outbox, rival) = (&fixture.outbox, Rival::new(&fixture));
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let mut transaction = fixture.pool.begin().await?;
        let mut uow = outbox.join(&mut transaction, MessageContext::new()).await?;
        let stock = uow.get::<Stock>(&1).await?;
        rival.after_load(&["rug", "lamp"]).await;
        sell(uow, stock).await?;
        outbox.commit(transaction).await
    });
    sold.await.unwrap();
    assert_eq!((rival.attempts(), fixture.number(SOLD).await), (10, 1));
}

#[domain_event(version = 1, name = "stock.ordered")]
struct Ordered {
    stock: i64,
}

#[idempotent_handler(consumer = "stock.sell", key = "{message_id}")]
async fn sell_ordered(
    event: &Ordered,
    _: &mut UnitOfWork<'_, Postgres>,
    State(outbox): State<Outbox<Postgres>>,
) -> Result<()> {
    let rival = Rival {
        pool: outbox.pool().clone(),
        attempts: AtomicUsize::new(0),
    };
    let sold = outbox.retry(|| async {
        rival.begin_attempt().await;
        let mut uow = outbox.begin(MessageContext::new()).await?;
        let stock = uow.get::<Stock>(&event.stock).await?;
        rival.after_load(&["rug", "lamp"]).await;
        sell(uow, stock).await
    });
    outbox.independently(sold).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_handler_takes_no_lock() {
    let fixture = outbox_tests::postgres().await;
    fixture.run_sql(SCHEMA).await;
    let (subscriber, mut states) = (MockSubscriber::new(), States::default());
    states.insert(fixture.outbox.clone());
    let consumer = Consumer::new(fixture.outbox.clone(), subscriber.clone())
        .with_states(states)
        .with_options(consumer_options())
        .select_consumers(|name| name == "stock.sell");
    let running = RunningConsumer::start(consumer);
    let outcome = subscriber.deliver(&message(&Ordered { stock: 1 }, "order", 1));
    assert_eq!(outcome.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.stop().await.unwrap();
    assert_eq!(fixture.number(SOLD).await, 1);
}

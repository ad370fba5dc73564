//! Transactions of the user at REPEATABLE READ, whose snapshot is older than the commits of others.

use std::collections::HashSet;
use std::time::Duration;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;
use outbox_tests::Fixture;
use sqlx::mysql::MySqlPoolOptions;
use sqlx::{Executor, MySql, MySqlConnection, MySqlPool, Transaction};

use crate::defaults::{Cart, Expired, cart, shop};
use crate::{begin, connect_options};

const HOUR: Duration = Duration::from_secs(3_600);

async fn snapshot(pool: &MySqlPool) -> Transaction<'static, MySql> {
    let begin = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; START TRANSACTION WITH CONSISTENT SNAPSHOT";
    pool.begin_with(begin).await.unwrap()
}

async fn join<'a>(
    fixture: &Fixture<MySql>,
    transaction: &'a mut MySqlConnection,
) -> UnitOfWork<'a, MySql> {
    fixture
        .outbox
        .join(transaction, MessageContext::new())
        .await
        .unwrap()
}

fn expired(key: &str) -> Expired {
    Expired {
        key: key.to_owned(),
    }
}

const WAYS_TO_LOAD: std::ops::Range<usize> = 0..5;

async fn load(uow: &mut UnitOfWork<'_, MySql>, way: usize) -> Cart {
    let query = sqlx::query("SELECT id FROM cart WHERE id = 1");
    match way {
        0 => uow.get(&1).await.unwrap(),
        1 => uow.find(&1).await.unwrap().unwrap(),
        2 => uow.get_many(&[1]).await.unwrap().remove(0),
        3 => uow.find_by(Cart::by_status("open")).await.unwrap().unwrap(),
        _ => uow.find_all(query).await.unwrap().remove(0),
    }
}

/// Another transaction changes the cart after the snapshot.
async fn old_snapshot(fixture: &Fixture<MySql>) -> Transaction<'static, MySql> {
    let transaction = snapshot(&fixture.pool).await;
    let change = "UPDATE cart SET version = version + 1; UPDATE item SET quantity = quantity + 10";
    fixture.run_sql(change).await;
    transaction
}

/// It reads the newest row of the cart, and the items of its snapshot.
async fn mixed_snapshot(fixture: &Fixture<MySql>) -> Transaction<'static, MySql> {
    let mut transaction = old_snapshot(fixture).await;
    let change = "UPDATE cart SET version = version + 1";
    transaction.execute(change).await.unwrap();
    transaction
}

async fn is_locked(fixture: &Fixture<MySql>, rows: &str) -> bool {
    let sql = sqlx::AssertSqlSafe(format!("SELECT 1 FROM {rows} FOR UPDATE SKIP LOCKED"));
    fixture.pool.fetch_all(sql).await.unwrap().is_empty()
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn only_a_load_for_update_locks() {
    let fixture = shop().await;
    fixture
        .run_sql("INSERT INTO cart VALUES (2, 'paid', 1)")
        .await;
    for level in ["REPEATABLE READ", "READ COMMITTED"] {
        let begin = sqlx::AssertSqlSafe(format!("SET TRANSACTION ISOLATION LEVEL {level}; BEGIN"));
        let mut transaction = fixture.pool.begin_with(begin).await.unwrap();
        let mut uow = join(&fixture, &mut transaction).await;
        for way in WAYS_TO_LOAD {
            load(&mut uow, way).await;
            for rows in ["cart WHERE id = 1", "item"] {
                assert!(!is_locked(&fixture, rows).await, "{level}, {way}: {rows}");
            }
        }
        uow.update(&2, |_: &mut Cart| ()).await.unwrap();
        uow.get_many::<Cart>(&[1, 2]).await.unwrap();
        assert!(!is_locked(&fixture, "cart WHERE id = 1").await, "{level}");
        uow.get_for_update::<Cart>(&1).await.unwrap();
        assert!(is_locked(&fixture, "cart WHERE id = 1").await, "{level}");
        uow.commit().await.unwrap();
        fixture.outbox.commit(transaction).await.unwrap();
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_save_with_older_children_is_a_conflict() {
    let fixture = shop().await;
    for (way, removes) in WAYS_TO_LOAD.flat_map(|way| [(way, false), (way, true)]) {
        let mut transaction = mixed_snapshot(&fixture).await;
        let mut uow = join(&fixture, &mut transaction).await;
        let mut cart = load(&mut uow, way).await;
        cart.items[0].quantity += 1;
        match removes {
            true => uow.remove(&mut cart).await.unwrap(),
            false => uow.save(&mut cart).await.unwrap(),
        }
        assert!(uow.commit().await.unwrap_err().is_version_conflict());
        fixture.outbox.commit(transaction).await.unwrap();
    }
    assert_eq!(fixture.number("SELECT quantity FROM item").await, 101);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn older_children_are_a_conflict_in_a_later_unit_of_work() {
    let fixture = shop().await;
    for is_same_transaction in [true, false] {
        let mut transaction = mixed_snapshot(&fixture).await;
        let mut uow = join(&fixture, &mut transaction).await;
        let mut cart = load(&mut uow, 0).await;
        uow.commit().await.unwrap();
        let mut later = if is_same_transaction {
            join(&fixture, &mut transaction).await
        } else {
            fixture.outbox.commit(transaction).await.unwrap();
            begin(&fixture.outbox).await
        };
        cart.items[0].quantity += 1;
        later.save(&mut cart).await.unwrap();
        assert!(later.commit().await.unwrap_err().is_version_conflict());
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn own_writes_are_no_conflict() {
    let fixture = shop().await;
    let mut transaction = snapshot(&fixture.pool).await;
    let own = "UPDATE cart SET version = version + 1; UPDATE item SET quantity = quantity + 10";
    for way in WAYS_TO_LOAD {
        transaction.execute(own).await.unwrap();
        let mut uow = join(&fixture, &mut transaction).await;
        let mut cart = load(&mut uow, way).await;
        let insert = "INSERT INTO item VALUES (NULL, 1, 0)";
        uow.connection()
            .await
            .unwrap()
            .execute(insert)
            .await
            .unwrap();
        for _ in 0..2 {
            cart.items[0].quantity += 1;
            uow.save(&mut cart).await.unwrap();
        }
        uow.commit().await.unwrap();
    }
    fixture.outbox.commit(transaction).await.unwrap();
    let first = "SELECT quantity FROM item WHERE id = 1";
    assert_eq!(fixture.number(first).await, 61);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_locked_and_saved_aggregate_is_newer_than_the_snapshot() {
    let fixture = shop().await;
    for way in WAYS_TO_LOAD {
        let mut transaction = old_snapshot(&fixture).await;
        let mut uow = join(&fixture, &mut transaction).await;
        let mut locked: Cart = uow.get_for_update(&1).await.unwrap();
        uow.save(&mut locked).await.unwrap();
        let mut cart = load(&mut uow, way).await;
        cart.items[0].quantity += 1;
        uow.save(&mut cart).await.unwrap();
        uow.commit().await.unwrap();
        fixture.outbox.commit(transaction).await.unwrap();
    }
    assert_eq!(fixture.number("SELECT quantity FROM item").await, 56);
}

#[aggregate]
pub struct Tour {
    id: i64,
    #[aggregate(children = "stop", position = "place")]
    stops: Vec<Stop>,
    root: AggregateRoot,
}

#[entity]
pub struct Stop {
    id: i64,
    note: Option<String>,
    /// Each load encodes it in another order.
    #[entity(json)]
    doors: HashSet<i32>,
    #[entity(children = "parcel", column = "label", unordered)]
    parcels: Vec<String>,
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_change_of_children_is_a_conflict_for_its_aggregate_only() {
    let fixture = outbox_tests::mysql().await;
    let tables = sqlx::AssertSqlSafe(fixture.outbox.table_sql::<Tour>());
    fixture.pool.execute(tables).await.unwrap();
    let mut uow = begin(&fixture.outbox).await;
    for id in [1, 2] {
        let stop = |id| Stop {
            id,
            note: None,
            doors: (0..20).collect(),
            parcels: vec![format!("a{id}"), format!("b{id}")],
        };
        let (stops, root) = (vec![stop(10 * id), stop(10 * id + 1)], AggregateRoot::new());
        uow.add(&mut Tour { id, stops, root }).await.unwrap();
    }
    uow.commit().await.unwrap();
    for change in [
        "UPDATE stop SET note = '' WHERE id = 10",
        "UPDATE stop SET place = 5 WHERE id = 10",
        "UPDATE parcel SET stop_id = 11 WHERE label = 'a10'",
        "UPDATE parcel SET label = 'c' WHERE label = 'b10'",
        "DELETE FROM parcel WHERE label = 'c'",
    ] {
        let mut transaction = snapshot(&fixture.pool).await;
        fixture.run_sql(change).await;
        let touch = "UPDATE tour SET version = version + 1";
        fixture.run_sql(touch).await;
        transaction.execute(touch).await.unwrap();
        let mut uow = join(&fixture, &mut transaction).await;
        let mut tours: Vec<Tour> = uow.get_many(&[1, 2]).await.unwrap();
        uow.commit().await.unwrap();
        fixture.outbox.commit(transaction).await.unwrap();
        for tour in &mut tours {
            let mut uow = begin(&fixture.outbox).await;
            uow.save(tour).await.unwrap();
            let result = uow
                .commit()
                .await
                .map_err(|error| error.is_version_conflict());
            let expected = if tour.id == 1 { Err(true) } else { Ok(()) };
            assert_eq!(result, expected, "{change}");
        }
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_read_only_transaction_loads_children() {
    let fixture = shop().await;
    let read_only = fixture.pool.begin_with("START TRANSACTION READ ONLY");
    let mut transaction = read_only.await.unwrap();
    let cart = load(&mut join(&fixture, &mut transaction).await, 0).await;
    assert_eq!(cart.items.len(), 1);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_query_loads_the_version_that_it_has_selected() {
    let fixture = shop().await;
    let mut transaction = snapshot(&fixture.pool).await;
    fixture
        .run_sql(
            "UPDATE cart SET status = 'paid', version = 2; INSERT INTO cart VALUES (2, 'paid', 1)",
        )
        .await;
    let mut uow = join(&fixture, &mut transaction).await;
    let locking = sqlx::query("SELECT id FROM cart WHERE status = 'paid' FOR UPDATE SKIP LOCKED");
    let paid: Vec<Cart> = uow.find_all(locking).await.unwrap();
    assert_eq!(
        Vec::from_iter(paid.iter().map(|one| &*one.status)),
        ["paid", "paid"]
    );
    let mut open: Vec<Cart> = uow
        .find_all(sqlx::query("SELECT id FROM cart WHERE status = 'open'"))
        .await
        .unwrap();
    assert_eq!(open[0].status, "open");
    uow.save(&mut open[0]).await.unwrap();
    assert!(uow.commit().await.unwrap_err().is_version_conflict());
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn business_keys_and_cancellations_see_later_commits() {
    let (fixture, context) = (shop().await, MessageContext::new);
    let mut other = begin(&fixture.outbox).await;
    other.raise_after(expired("gone"), HOUR).unwrap();
    other.commit().await.unwrap();
    let pool = MySqlPoolOptions::new()
        .max_connections(1)
        .connect_lazy_with(connect_options(&fixture));
    let (mut transaction, outbox) = (snapshot(&pool).await, Outbox::new("test", pool));
    let mut other = begin(&fixture.outbox).await;
    other
        .cancel_scheduled_event(&expired("gone"))
        .await
        .unwrap();
    other.raise_after(expired("später"), HOUR).unwrap();
    other.raise(expired("stored")).unwrap();
    other.commit().await.unwrap();

    for result in [
        outbox
            .raise_in(&mut transaction, context(), expired("später"))
            .await,
        outbox
            .raise_after_in(&mut transaction, context(), expired("stored"), HOUR)
            .await,
    ] {
        assert!(
            matches!(result, Err(Error::DuplicateEvent { .. })),
            "{result:?}"
        );
    }
    for events in [
        outbox.statement(context()).raise(expired("später")),
        outbox
            .statement(context())
            .raise_after(expired("stored"), HOUR),
    ] {
        let events = events.build().unwrap();
        let query = sqlx::query(sqlx::AssertSqlSafe(events.sql())).bind(events.parameter());
        let error = transaction.execute(query).await.unwrap_err();
        assert!(error.to_string().contains("message_id"), "{error}");
    }
    let mut uow = join(&fixture, &mut transaction).await;
    for (key, is_scheduled) in [("gone", false), ("später", true)] {
        assert_eq!(
            uow.cancel_scheduled_event(&expired(key)).await.unwrap(),
            is_scheduled
        );
        uow.raise(expired(key)).unwrap();
    }
    uow.commit().await.unwrap();
    fixture.outbox.commit(transaction).await.unwrap();
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_scheduled")
            .await,
        0
    );
    assert_eq!(fixture.events().await, 3);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn missing_ids_and_keys_block_no_other_transaction() {
    let (fixture, mut open) = (shop().await, Vec::new());
    for id in [2, 3] {
        let mut transaction = snapshot(&fixture.pool).await;
        let mut uow = join(&fixture, &mut transaction).await;
        assert!(uow.find::<Cart>(&id).await.unwrap().is_none());
        uow.add(&mut cart(id, "new")).await.unwrap();
        uow.raise(expired(&format!("now{id}"))).unwrap();
        uow.reschedule_after(expired(&format!("later{id}")), HOUR)
            .await
            .unwrap();
        uow.commit().await.unwrap();
        open.push(transaction);
    }
}

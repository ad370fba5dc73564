//! Transactions of the user at REPEATABLE READ, whose snapshot is older than the commits of others.

use std::time::Duration;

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

#[tokio::test]
#[ignore = "needs MySQL"]
async fn each_load_has_the_children_of_its_version() {
    let fixture = shop().await;
    for way in 1..=4 {
        let mut transaction = snapshot(&fixture.pool).await;
        fixture
            .run_sql(
                "UPDATE cart SET version = version + 1; UPDATE item SET quantity = quantity + 10",
            )
            .await;
        transaction
            .execute("UPDATE cart SET version = version + 1")
            .await
            .unwrap();
        let mut uow = join(&fixture, &mut transaction).await;
        let mut cart: Cart = match way {
            1 => uow.get(&1).await.unwrap(),
            2 => uow.get_many(&[1]).await.unwrap().remove(0),
            3 => uow.find_by(Cart::by_status("open")).await.unwrap().unwrap(),
            _ => uow
                .find_all(sqlx::query("SELECT id FROM cart WHERE id = ?").bind(1))
                .await
                .unwrap()
                .remove(0),
        };
        cart.items[0].quantity += 1;
        uow.save(&mut cart).await.unwrap();
        uow.commit().await.unwrap();
        fixture.outbox.commit(transaction).await.unwrap();
        assert_eq!(
            fixture.number("SELECT quantity FROM item").await,
            1 + 11 * way
        );
    }
    let mut read_only = fixture
        .pool
        .begin_with("START TRANSACTION READ ONLY")
        .await
        .unwrap();
    join(&fixture, &mut read_only)
        .await
        .get::<Cart>(&1)
        .await
        .unwrap();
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

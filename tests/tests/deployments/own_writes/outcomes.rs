//! Which events count, and their outcomes.

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::WaitOutcome::{Failed, Handled, NoEvents, Pending};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_runtime::{IdempotencyKey, OnceRequest, Tenants};
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::{Fixture, Log, on_each_database, sqlite};

use super::list::*;
use super::{SHORT, is_pending, wait};
use crate::program::SHOP;
use crate::settings::{DAY, age, app};
use crate::site::{Site, SiteDb, note, start};

on_each_database!(
    #[mysql]
    each_waiter_gets_the_outcome_of_its_own_events,
    written_events_count_unless_they_are_rolled_back,
    a_repeated_request_waits_for_the_events_of_the_first,
);

async fn each_waiter_gets_the_outcome_of_its_own_events<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let web = &site.operator[SHOP];
    let _worker = start(app(&site.process(0).outboxes[SHOP], &[LIST])).await;
    let pack = async |lane: &str, sequence: i64, order: i64| {
        commit(web, LIST, &|uow| {
            uow.raise_for("Order", lane, sequence, OrderPacked { order })
        })
        .await
    };
    let place_and_pack = async |placed: i64, order: i64| {
        commit(web, LIST, &|uow| {
            uow.raise(OrderPlaced { order: placed })?;
            uow.raise(OrderListed {})?;
            uow.raise_for("Order", placed, 1, OrderPacked { order })
        })
        .await
    };
    let cases = [
        ("new", place(web, 1).await, Handled),
        ("dead", pack("a", 1, BROKEN).await, Failed),
        ("duplicate", place(web, 1).await, Handled),
        ("behind a dead letter", pack("a", 2, 2).await, Failed),
        ("two handlers", place_and_pack(3, 4).await, Handled),
        (
            "one of two is dead",
            place_and_pack(5, BROKEN).await,
            Failed,
        ),
        ("another lane", pack("b", 1, 6).await, Handled),
        ("reused sequence", pack("b", 1, 7).await, Failed),
    ];
    let waits = cases.iter().map(|(case, events, expected)| async move {
        assert_eq!(wait(web, events).await, *expected, "{case}");
    });
    futures_util::future::join_all(waits).await;
    for (order, expected) in [(1, 1), (2, 0), (3, 1), (4, 1), (6, 1), (7, 0)] {
        assert_eq!(lines(web, order).await, expected, "order {order}");
    }

    let discard = web
        .dead_letters()
        .discard(ParkedFilter::new().consumer(LIST), note());
    assert_eq!(discard.finish().await.unwrap().done, 3);
    assert_eq!(wait(web, &cases[1].1).await, Failed);
    read_own_write(web.clone(), cases[3].1.clone(), 2).await;

    let retried = place_and_pack(8, RETRIED).await;
    let retries = "SELECT count(*) FROM outbox_parked_lane WHERE attempts > 0";
    site.fixture.wait_for(retries, 1).await;
    eventually!(lines(web, 8).await == 1);
    assert!(is_pending(web, &retried).await);
}

async fn written_events_count_unless_they_are_rolled_back<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let web = &site.operator[SHOP];
    let change = async |mut uow: UnitOfWork<'_, DB>, order: i64| {
        let events = uow.track_events_for(LIST).unwrap();
        uow.raise(OrderPlaced { order }).unwrap();
        let savepoint = uow.savepoint().await.unwrap();
        uow.raise(OrderPlaced { order: BROKEN }).unwrap();
        uow.connection().await.unwrap();
        uow.rollback_to(savepoint).await.unwrap();
        uow.commit().await.unwrap();
        events
    };
    let _worker = start(app(web, &[LIST])).await;
    let own = change(web.begin(MessageContext::new()).await.unwrap(), 1).await;
    read_own_write(web.clone(), own, 1).await;

    let begin = if DB::NAME == "SQLite" {
        "BEGIN IMMEDIATE"
    } else {
        "BEGIN"
    };
    let mut transaction = web.pool().begin_with(begin).await.unwrap();
    let joined = change(
        web.join(&mut transaction, MessageContext::new())
            .await
            .unwrap(),
        2,
    )
    .await;
    assert!(is_pending(web, &joined).await);
    web.commit(transaction).await.unwrap();
    read_own_write(web.clone(), joined, 2).await;
}

async fn a_repeated_request_waits_for_the_events_of_the_first<DB: SiteDb>(fixture: Fixture<DB>) {
    let site = Site::new(fixture).await;
    let outbox = &site.operator[SHOP];
    let post = async |order, timeout| {
        let request =
            OnceRequest::new("place", "ada", &IdempotencyKey::new("k").unwrap(), &()).unwrap();
        post_once(&site.process(0).outboxes[SHOP], request, order, timeout)
            .await
            .unwrap()
    };
    start(app(outbox, &[LIST])).await.shutdown().await.unwrap();
    assert_eq!(post(1, SHORT).await, (1, Pending));
    assert_eq!(post(2, SHORT).await, (1, Pending));
    let _worker = start(app(outbox, &[LIST])).await;
    assert_eq!(post(3, PATIENCE).await, (1, Handled));
    assert_eq!(lines(outbox, 1).await, 1);

    // Stored answers stay readable, and an invalid one delays no other request.
    let stored = |consumer: &str, key: &str| {
        let json = serde_json::json!({ "consumer": consumer, "events": [{ "id": uuid::Uuid::nil(), "key": key }] });
        serde_json::from_value(json).unwrap()
    };
    let (no_consumer, no_key, valid) = (stored("\0", "1"), stored(LIST, "\0"), stored(LIST, "1"));
    tokio::select! {
        biased;
        outcome = wait(outbox, &no_consumer) => panic!("{outcome:?}"),
        outcome = wait(outbox, &no_key) => panic!("{outcome:?}"),
        outcome = wait(outbox, &valid) => assert_eq!(outcome, Handled),
    }
}

#[tokio::test]
async fn no_mistake_counts_as_handled() {
    let (log, _guard) = Log::record();
    let site = Site::new(sqlite().await).await;
    let web = &site.operator[SHOP];
    let _worker = start(app(web, &[LIST])).await;
    let mut uow = web.begin(MessageContext::new()).await.unwrap();
    let typo = uow.track_events_for("orders-list").unwrap_err().to_string();
    assert!(
        typo.contains("no handler of the consumer \"orders-list\""),
        "{typo}"
    );
    let rolled_back = uow.track_events_for(LIST).unwrap();
    uow.raise(OrderPlaced { order: 1 }).unwrap();
    let late = uow.track_events_for(LIST).unwrap_err().to_string();
    assert!(late.contains("after an event"), "{late}");
    uow.rollback().await.unwrap();
    assert!(is_pending(web, &rolled_back).await);

    let without_events: [Raise<'_, sqlx::Sqlite>; 3] =
        [&|_| Ok(()), &|uow| uow.raise(OrderListed {}), &|uow| {
            uow.raise_after(OrderPlaced { order: 2 }, DAY)
        }];
    for raise in without_events {
        assert_eq!(wait(web, &commit(web, LIST, raise).await).await, NoEvents);
    }

    let foreign = commit(web, "order-label", &|uow| {
        uow.raise(OrderPlaced { order: 3 })
    })
    .await;
    eventually!(is_pending(web, &foreign).await && log.text().contains("has never run"));
    assert_eq!(log.text().matches("has never run").count(), 1);
}

#[tokio::test]
async fn a_row_with_a_former_name_and_a_former_key_counts() {
    let site = Site::new(sqlite().await).await;
    let web = &site.operator[SHOP];
    let _worker = start(app(web, &["order-table"])).await;
    let events = commit(web, "order-table", &|uow| {
        uow.raise(OrderPlaced { order: 1 })
    })
    .await;
    read_own_write(web.clone(), events.clone(), 1).await;
    let former = "UPDATE inbox_message SET idempotency_key = 'former' RETURNING consumer";
    assert_eq!(site.fixture.texts(former).await, ["order-rows"]);
    assert_eq!(wait(web, &events).await, Handled);
}

#[tokio::test]
async fn expired_and_late_events_count_as_handled() {
    let site = Site::new(sqlite().await).await;
    let web = &site.operator[SHOP];
    let raise = async |order: i64| {
        commit(web, "order-news", &|uow| {
            uow.raise_for("Order", "a", order, OrderPlaced { order })
        })
        .await
    };
    start(app(web, &["order-news"]))
        .await
        .shutdown()
        .await
        .unwrap();
    let expired = raise(1).await;
    age(&site.fixture, "outbox_message", "occurred_at", DAY).await;
    let (newest, late) = (raise(3).await, raise(2).await);
    let earlier = "UPDATE outbox_message SET occurred_at = occurred_at - 180000 WHERE sequence = 2";
    site.fixture.run_sql(earlier).await;
    let _worker = start(app(web, &["order-news"])).await;
    for (events, order, expected) in [(expired, 1, 0), (newest, 3, 1), (late, 2, 0)] {
        assert_eq!(
            (wait(web, &events).await, lines(web, order).await),
            (Handled, expected)
        );
    }
}

#[tokio::test]
async fn a_test_app_handles_calls_and_sagas_while_a_request_waits() {
    let site = Site::new(sqlite().await).await;
    let web = &site.operator[SHOP];
    let app = TestApp::start(app(web, &["order-label", "order-packing"]));
    let _app = app.await.unwrap();
    let early = commit(web, "order-packing", &|uow| {
        uow.raise(OrderPacked { order: 1 })
    })
    .await;
    site.fixture
        .wait_for("SELECT count(*) FROM outbox_parked_message", 1)
        .await;
    assert!(is_pending(web, &early).await);
    let called = commit(web, "order-label", &|uow| {
        uow.raise(OrderPlaced { order: 1 })
    })
    .await;
    read_own_write(web.clone(), called, 1).await;
    assert_eq!(wait(web, &early).await, Handled);
    assert_eq!(site.fixture.events().await, 4);
}

#[tokio::test]
async fn the_key_of_another_tenant_does_not_count() {
    let site = Site::new(sqlite().await).await;
    let tenants = Tenants::header("tenant")
        .default_tenant("blue")
        .separate_keys();
    let web = &Outbox::builder("shop", site.fixture.pool.clone())
        .tenants(tenants)
        .build()
        .unwrap();
    let worker = TestApp::start(app(web, &[LIST])).await.unwrap();
    read_own_write(web.clone(), place(web, 1).await, 1).await;
    worker.shutdown().await.unwrap();

    read_own_write(web.clone(), place(web, 1).await, 1).await;
    let green = commit(web, LIST, &|uow| {
        uow.raise_for_tenant("green", OrderPlaced { order: 1 })
    })
    .await;
    assert!(is_pending(web, &green).await);
    let _worker = TestApp::start(app(web, &[LIST])).await.unwrap();
    assert_eq!((wait(web, &green).await, lines(web, 1).await), (Handled, 2));
}

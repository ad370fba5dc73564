//! Messages and timeouts that arrive at the same time, at several instances.

use std::time::Duration;

use outbox_runtime::saga::{SagaAction, SagaStatus};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[mysql]
    two_hundred_replies_at_once_are_all_applied,
    #[mysql]
    no_early_message_misses_the_start,
    #[slow]
    a_thousand_payments_one_second_after_the_deadline_are_refunded,
    a_timeout_of_a_former_run_has_no_effect_on_the_next,
);

/// One of the replies completes the saga while the others update it.
async fn two_hundred_replies_at_once_are_all_applied<DB: TestDatabase>(fixture: Fixture<DB>) {
    let [one, other] = [(); 2].map(|()| Service::start_only(&fixture.outbox, "poll", options()));
    one.deliver(Opened { order: 1 }).await;
    let mut replies: Vec<_> = (0..200).map(|_| unordered(Voted { order: 1 })).collect();
    replies.insert(50, unordered(Closed { order: 1 }));
    tokio::join!(
        one.deliver_all(replies.clone()),
        other.deliver_all(replies.into_iter().rev())
    );
    assert_eq!(
        fixture.number(PARKED).await,
        0,
        "{}",
        causes(&fixture).await
    );
    let votes = "SELECT sequence || ' ' || (payload ->> 'votes') FROM outbox_message ORDER BY id";
    assert_eq!(
        fixture.texts(votes).await,
        (1..=200).map(|n| format!("{n} {n}")).collect::<Vec<_>>()
    );
    assert_eq!(status(&fixture, "poll", 1).await, SagaStatus::Completed);
}

async fn no_early_message_misses_the_start<DB: TestDatabase>(fixture: Fixture<DB>) {
    let [one, other] = [(); 2].map(|()| Service::start(&fixture.outbox));
    for order in 0..100 {
        tokio::join!(
            one.deliver(Voted { order }),
            other.deliver(Opened { order })
        );
    }
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(fixture.events().await, 100);
}

async fn a_thousand_payments_one_second_after_the_deadline_are_refunded<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start_only(&fixture.outbox, "order", options());
    let orders = 0..1_000;
    service
        .deliver_all(orders.clone().map(|order| unordered(placed(order))))
        .await;
    service
        .deliver_all(orders.clone().map(|order| unordered(Reserved { order })))
        .await;
    advance(&fixture, HOUR + Duration::from_secs(1)).await;
    // The consumer begins with the oldest timeouts, so many payments come first.
    service
        .deliver_all(orders.clone().rev().map(|order| unordered(Paid { order })))
        .await;
    fixture
        .wait_for("SELECT count(*) FROM outbox_message", 5_000)
        .await;
    fixture.wait_for(PARKED, 0).await;
    let sql = "SELECT event_type || ' ' || count(*) || ' ' || count(DISTINCT aggregate_id) FROM outbox_message \
               GROUP BY event_type ORDER BY min(id)";
    let all = [
        "StockWanted",
        "PaymentWanted",
        "RefundWanted",
        "StockReturnWanted",
        "Cancelled",
    ];
    assert_eq!(
        fixture.texts(sql).await,
        all.map(|name| format!("{name} 1000 1000"))
    );
}

async fn a_timeout_of_a_former_run_has_no_effect_on_the_next<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(Opened { order: 1 }).await;
    service.deliver(Voted { order: 1 }).await;
    service.stop().await;
    for action in [
        SagaAction::FireTimeout("over".to_owned()),
        SagaAction::Complete,
    ] {
        fixture
            .outbox
            .sagas()
            .apply("poll", "1", &action, note())
            .await
            .unwrap();
    }
    // The timeout's message is a dead letter that blocks nothing, as with `OnDead::Continue`.
    let set_aside = "INSERT INTO outbox_parked_lane (consumer, lane, waits_for, failed_id) \
                     SELECT 'poll', 'own', 'operator', id FROM outbox_parked_message; \
                     UPDATE outbox_parked_message SET lane = 'own'";
    fixture.run_sql(set_aside).await;

    let service = Service::start(&fixture.outbox);
    service.deliver(Closed { order: 1 }).await;
    service.deliver(Opened { order: 1 }).await;
    assert_eq!(fixture.requeue(Default::default()).await, 1);
    fixture.wait_for(PARKED, 0).await;
    service.deliver(Voted { order: 1 }).await;
    assert_eq!(status(&fixture, "poll", 1).await, SagaStatus::Running);
    let runs = "SELECT count(DISTINCT payload ->> 'run') FROM outbox_message WHERE CAST(payload ->> 'votes' AS TEXT) = '1'";
    assert_eq!(fixture.number(runs).await, 2);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_locked_saga_does_not_delay_the_timeouts_of_others() {
    let fixture = outbox_tests::postgres().await;
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(placed(2)).await;
    service.stop().await;
    advance(&fixture, HOUR).await;
    let mut frozen = fixture.pool.begin().await.unwrap();
    let lock = sqlx::query("SELECT FROM inbox_saga WHERE id = '1' FOR UPDATE");
    lock.execute(&mut *frozen).await.unwrap();
    let _service = Service::start(&fixture.outbox);
    fixture.wait_for(ENDED, 1).await;
    frozen.rollback().await.unwrap();
    fixture.wait_for(ENDED, 2).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_timeout_fires_while_the_count_of_the_sagas_hangs() {
    let fixture = outbox_tests::postgres().await;
    let count = outbox_tests::HangingCount::start(&fixture, "RECURSIVE known (name)").await;
    let service = Service::start(&count.outbox);
    service.deliver(placed(1)).await;
    fixture.wait_until_blocked().await;
    advance(&fixture, HOUR).await;
    fixture.wait_for(ENDED, 1).await;
}

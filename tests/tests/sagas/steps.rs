//! The life of a saga, one message after another.

use outbox_runtime::Outbox;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::saga::SagaStatus;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    redelivery_moves_a_saga_once,
    a_timeout_compensates_in_reverse_order_unless_it_was_moved_or_cancelled,
    early_messages_wait_in_order_and_do_not_block_their_sender,
    an_early_message_is_dead_after_a_day_and_the_start_still_continues_it,
    a_second_start_and_late_messages_are_dead_letters_that_block_nothing,
    a_panic_stores_nothing_and_blocks_only_its_saga,
    a_schema_and_a_prefix_apply_to_sagas,
);

async fn redelivery_moves_a_saga_once<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(Reserved { order: 1 }).await;
    service.deliver(Paid { order: 1 }).await;
    let sql = "SELECT aggregate_type || ' ' || sequence || ' ' || event_type FROM outbox_message ORDER BY id";
    assert_eq!(
        fixture.texts(sql).await,
        [
            "order 1 StockWanted",
            "order 2 PaymentWanted",
            "order 3 Confirmed"
        ]
    );
    assert_eq!(status(&fixture, "order", 1).await, SagaStatus::Completed);
    assert_eq!(
        fixture.number("SELECT count(due_at) FROM inbox_saga").await,
        0
    );
}

async fn a_timeout_compensates_in_reverse_order_unless_it_was_moved_or_cancelled<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    for order in 1..=3 {
        service.deliver(placed(order)).await;
    }
    service.deliver(Reserved { order: 1 }).await;
    service.deliver(Extended { order: 2 }).await;
    service.deliver(Exempted { order: 3 }).await;
    advance(&fixture, HOUR).await;
    fixture.wait_for(ENDED, 1).await;
    assert_eq!(
        raised(&fixture, 1).await,
        "StockWanted PaymentWanted RefundWanted StockReturnWanted Cancelled"
    );
    service.deliver(Reserved { order: 2 }).await;
    advance(&fixture, 4 * HOUR).await;
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(raised(&fixture, 2).await, raised(&fixture, 1).await);
    service.deliver(Paid { order: 3 }).await;
    assert_eq!(raised(&fixture, 3).await, "StockWanted Confirmed");
    assert_eq!(
        fixture
            .texts("SELECT DISTINCT correlation_id FROM outbox_message")
            .await,
        ["correlation-sender"]
    );
}

async fn early_messages_wait_in_order_and_do_not_block_their_sender<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(Reserved { order: 1 }).await;
    service.deliver(Extended { order: 1 }).await;
    service.deliver(placed(2)).await;
    assert_eq!(raised(&fixture, 2).await, "StockWanted");
    assert_eq!(fixture.number(PARKED).await, 2);
    assert_eq!(status(&fixture, "order", 1).await, SagaStatus::NotStarted);
    service.deliver(placed(1)).await;
    service.deliver(Paid { order: 1 }).await;
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(
        raised(&fixture, 1).await,
        "StockWanted PaymentWanted Confirmed"
    );
}

async fn an_early_message_is_dead_after_a_day_and_the_start_still_continues_it<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(Reserved { order: 1 }).await;
    fixture.age_parked(25 * HOUR).await;
    advance(&fixture, 24 * HOUR).await;
    fixture.wait_for(DEAD, 1).await;
    assert!(causes(&fixture).await.contains("has not started"));
    service.deliver(placed(1)).await;
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(raised(&fixture, 1).await, "StockWanted PaymentWanted");
}

async fn a_second_start_and_late_messages_are_dead_letters_that_block_nothing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(placed(1)).await;
    service.deliver(Withdrawn { order: 1 }).await;
    service.deliver(placed(1)).await;
    service.deliver(Extended { order: 1 }).await;
    service.deliver(Paid { order: 1 }).await;
    fixture.wait_for(DEAD, 3).await;
    fixture.wait_for(PARKED, 3).await;
    assert_eq!(
        raised(&fixture, 1).await,
        "StockWanted StockReturnWanted Cancelled"
    );
    let causes = causes(&fixture).await;
    assert!(
        causes.contains("has already started") && causes.contains("#[after_end]"),
        "{causes}"
    );
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 3);
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_attempt", 6)
        .await;
}

async fn a_panic_stores_nothing_and_blocks_only_its_saga<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(Poisoned { order: 1 }).await;
    service.deliver(Paid { order: 1 }).await;
    service.deliver(placed(2)).await;
    fixture
        .wait_for(
            "SELECT count(*) FROM outbox_parked WHERE last_cause LIKE '%a bug in the saga%'",
            1,
        )
        .await;
    assert_eq!(raised(&fixture, 1).await, "StockWanted");
    assert_eq!(raised(&fixture, 2).await, "StockWanted");
}

async fn a_schema_and_a_prefix_apply_to_sagas<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut builder = Outbox::builder("other", fixture.pool.clone()).prefix("other_");
    if DB::NAME != "SQLite" {
        builder = builder.schema(DB::schema_name(&fixture.pool, "Elsewhere"));
    }
    let outbox = builder.build().unwrap();
    outbox.migrate().await.unwrap();
    let service = Service::start(&outbox);
    service.deliver(Reserved { order: 1 }).await;
    service
        .deliver(Placed {
            order: 1,
            deadline: HOUR / 100_000,
        })
        .await;
    fixture.wait_for(&outbox.names().render(ENDED), 1).await;
    assert_eq!(fixture.number("SELECT count(*) FROM inbox_saga").await, 0);
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn a_step_has_the_round_trips_of_a_handler_with_one_aggregate() {
        let fixture = outbox_tests::postgres().await;
        let trips = outbox_tests::RoundTrips::count(&fixture).await;
        let outbox = Outbox::builder("test", trips.pool.clone()).notify(false);
        let options = outbox_tests::without_periodic_statements(options());
        let service = Service::start_with(&outbox.build().unwrap(), "shop", options);
        service.deliver(Opened { order: 1 }).await;
        trips.take();
        for _ in 0..200 {
            service.deliver_all([unordered(Voted { order: 1 })]).await;
        }
        // BEGIN, claim, lock, the write with its event, COMMIT. Each connection also prepares the statements.
        assert_eq!(trips.take() / 200, 5);
    }
}

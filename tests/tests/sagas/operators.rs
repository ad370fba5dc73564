//! What operators see and do.

use std::time::Duration;

use outbox_runtime::operations::OperationError;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_runtime::saga::{SagaAction, SagaFilter, SagaStatus};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[ci(all)]
    a_dead_timeout_does_not_block_an_action,
    #[ci(all)]
    sagas_are_filtered_and_overdue_ones_degrade_the_health,
    #[ci(all)]
    two_operators_compensate_once_and_a_dry_run_not_at_all,
    #[ci(all)]
    a_timeout_is_fired_and_the_history_shows_it,
    #[ci(all)]
    retention_keeps_a_saga_while_anything_needs_it,
);

async fn sagas_are_filtered_and_overdue_ones_degrade_the_health<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(Exempted { order: 1 }).await;
    service.deliver(placed(2)).await;
    service.deliver(Paid { order: 2 }).await;
    advance(&fixture, 3 * HOUR).await;
    service.deliver(placed(3)).await;
    service.deliver(Voted { order: 4 }).await;
    let sagas = fixture.outbox.sagas();
    let all = SagaFilter::new;
    for (filter, wanted) in [
        (all(), "1234"),
        (all().saga("poll"), "4"),
        (all().status(SagaStatus::Running), "13"),
        (all().overdue(), "1"),
        (all().older_than(HOUR), "12"),
    ] {
        let mut ids = String::new();
        let mut last = None;
        while let Some(next) = sagas.list(&filter, last.as_ref(), 1).await.unwrap().pop() {
            ids += &next.id;
            last = Some(next);
        }
        assert_eq!(ids, wanted, "{filter:?}");
    }
    let counts = fixture.outbox.status().await.unwrap().sagas;
    assert_eq!(
        (counts.len(), counts[0].running, counts[0].overdue),
        (1, 2, 1)
    );
    let health = service.consumer.health();
    health
        .wait_for(|health| health.to_string().contains("saga order: 1 overdue"))
        .await;
    sagas
        .apply("order", "1", &SagaAction::Complete, note())
        .await
        .unwrap();
    health.wait_for(|health| health.is_healthy()).await;
    assert_eq!(raised(&fixture, 1).await, "StockWanted");
}

async fn two_operators_compensate_once_and_a_dry_run_not_at_all<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(Reserved { order: 1 }).await;
    let sagas = fixture.outbox.sagas();
    let action = SagaAction::Compensate;
    let report = sagas.dry_run("order", "1", &action).await.unwrap();
    assert_eq!(report.raised, ["RefundWanted", "StockReturnWanted"]);
    assert_eq!(fixture.events().await, 2);
    let apply = || sagas.apply("order", "1", &action, note());
    let (one, other) = tokio::join!(apply(), apply());
    assert!(matches!(one.and(other), Err(OperationError::Refused(_))));
    assert_eq!(
        raised(&fixture, 1).await,
        "StockWanted PaymentWanted RefundWanted StockReturnWanted"
    );
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_operator_note")
            .await,
        1
    );
    assert!(matches!(
        sagas.show("order", "2").await,
        Err(OperationError::NotFound(_))
    ));
}

async fn a_timeout_is_fired_and_the_history_shows_it<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(placed(10)).await;
    // SQLite's times have milliseconds.
    tokio::time::sleep(Duration::from_millis(2)).await;
    let sagas = fixture.outbox.sagas();
    let fire = async |name: &str| {
        sagas
            .apply(
                "order",
                "1",
                &SagaAction::FireTimeout(name.to_owned()),
                note(),
            )
            .await
    };
    assert!(matches!(
        fire("other").await,
        Err(OperationError::NotFound(_))
    ));
    fire("not_paid").await.unwrap();
    fixture.wait_for(ENDED, 1).await;
    let details = sagas.show("order", "1").await.unwrap();
    let history: Vec<_> = details
        .history
        .iter()
        .map(|entry| entry.input.to_string())
        .collect();
    assert_eq!(
        history,
        [
            "Placed",
            "fire_timeout by ada: ticket 17",
            "timeout not_paid"
        ]
    );
    assert_eq!(details.state, r#"{"cents":4718}"#);
    assert!(!format!("{details:?}").contains("cents"));
}

async fn retention_keeps_a_saga_while_anything_needs_it<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    for order in 1..=4 {
        service.deliver(placed(order)).await;
        service.deliver(Exempted { order }).await;
    }
    for order in 2..=4 {
        service.deliver(Paid { order }).await;
    }
    service.deliver(Extended { order: 3 }).await;
    service.stop().await;
    advance(&fixture, 100 * HOUR).await;
    // The first runs, the second has inbox rows, and the third has a parked message.
    fixture
        .run_sql("DELETE FROM inbox_message WHERE idempotency_key NOT LIKE 'order/2:%'")
        .await;
    let cleaner = Cleaner::new(
        fixture.outbox.clone(),
        Retention::new().inbox(Keep::for_age(48 * HOUR)),
    )
    .unwrap();
    assert_eq!(cleaner.clean_once().await.unwrap().sagas, 1);
    assert_eq!(
        fixture.texts("SELECT id FROM inbox_saga ORDER BY id").await,
        ["1", "2", "3"]
    );
}

async fn a_dead_timeout_does_not_block_an_action<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.stop().await;
    let sagas = fixture.outbox.sagas();
    let fire = SagaAction::FireTimeout("not_paid".to_owned());
    sagas.apply("order", "1", &fire, note()).await.unwrap();
    fixture
        .run_sql("UPDATE outbox_parked_lane SET waits_for = 'operator', next_attempt_at = NULL")
        .await;
    sagas.apply("order", "1", &fire, note()).await.unwrap();
    let _service = Service::start(&fixture.outbox);
    fixture.wait_for(PARKED, 0).await;
    assert_eq!(
        raised(&fixture, 1).await,
        "StockWanted StockReturnWanted Cancelled"
    );
}

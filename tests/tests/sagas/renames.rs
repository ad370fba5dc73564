//! Sagas, compensations and replies whose names have changed.

use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaAction;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[slow]
    a_renamed_compensation_or_reply_is_reported,
    running_sagas_of_an_ended_name_degrade_the_health,
);

async fn a_renamed_compensation_or_reply_is_reported<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_only(&fixture.outbox, "order", options());
    service.deliver(placed(1)).await;
    service.stop().await;
    // A former release had other names for the compensation and for a reply.
    let former = "UPDATE inbox_saga SET progress = replace(progress, 'StockReturnWanted', 'Unreserve'); \
                  INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version) \
                  VALUES ('stock', 'Unreserve', 1, 1), ('order', 'Settled', 1, 1); \
                  UPDATE inbox_consumer SET ended_at = seen_at WHERE event_type IN ('Unreserve', 'Settled')";
    fixture.run_sql(former).await;
    let (log, _guard) = outbox_tests::Log::record();
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(|name| name == "order"))
        .await
        .unwrap();
    let text = log.text();
    for part in ["has no such event", "may wait for an event"] {
        assert_eq!(text.matches(part).count(), 1, "{part}: {text}");
    }
    app.advance(HOUR).await.unwrap();
    fixture.wait_for(DEAD, 1).await;
    assert!(
        causes(&fixture)
            .await
            .contains("unknown event type Unreserve")
    );
    assert_eq!(raised(&fixture, 1).await, "StockWanted");
    let sagas = fixture.outbox.sagas();
    let report = sagas
        .apply("order", "1", &SagaAction::Compensate, note())
        .await;
    assert_eq!(report.unwrap().unhandled, ["Unreserve"]);
    assert_eq!(raised(&fixture, 1).await, "StockWanted Unreserve");
}

async fn running_sagas_of_an_ended_name_degrade_the_health<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_only(&fixture.outbox, "order", options());
    service.deliver(placed(1)).await;
    service.stop().await;
    let forgotten = fixture.outbox.forget_consumer("order", note()).await;
    assert!(forgotten.unwrap());
    let service = Service::start_only(&fixture.outbox, "poll", options());
    let health = service.consumer.health();
    health
        .wait_for(|health| health.to_string().contains("wait: order (1)"))
        .await;
    let sagas = fixture.outbox.sagas();
    sagas
        .apply("order", "1", &SagaAction::Compensate, note())
        .await
        .unwrap();
    health.wait_for(|health| health.is_healthy()).await;
}

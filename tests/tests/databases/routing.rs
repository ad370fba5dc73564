//! The stored routing, with which `outbox relay` publishes.

use outbox_runtime::broker::Routing;
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::json;

on_each_database!(
    #[ci(all)]
    the_last_routing_of_a_relay_applies_unless_an_app_has_one
);

fn routing(namespace: &str) -> Routing {
    let routing =
        json!({ "namespace": namespace, "topics": { "Geändert": "changes" }, "partitions": 4 });
    serde_json::from_value(routing).unwrap()
}

async fn the_last_routing_of_a_relay_applies_unless_an_app_has_one<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let outbox = fixture.outbox.operations();
    let stored = async || outbox.stored_routing().await.unwrap();
    assert_eq!(stored().await, None);
    for namespace in ["first", "second"] {
        outbox
            .store_relay_routing(&routing(namespace))
            .await
            .unwrap();
        assert_eq!(stored().await, Some(routing(namespace)));
    }
    fixture
        .run_sql("UPDATE outbox_routing SET source = 'app'")
        .await;
    outbox.store_relay_routing(&routing("third")).await.unwrap();
    assert_eq!(stored().await, Some(routing("second")));
}

//! Topics and consumers with which an event can overtake another one.

use std::convert::identity;

use outbox_runtime::Message;
use outbox_runtime::broker::{PublishError, Publisher, Routing};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde_json::{Value, json};
use sqlx::Sqlite;

use super::{app, assert_problems, handled, handlers};

on_each_database!(a_new_compensation_keeps_the_keys_and_the_running_sagas);

macro_rules! events {
    ($($name:ident),*) => {$(
        #[domain_event(version = 1)]
        struct $name {
            id: i64,
        }
    )*};
}

events!(Planted, Picked, Watered, Dried);
events!(
    TourBooked,
    TourCancelled,
    BusWanted,
    BusReturned,
    BusReleased
);
events!(BoatWanted, BoatReturned, GuideWanted, GuideReturned);

#[aggregate(persistence = custom, events(Planted, Picked))]
struct Tree {
    id: i64,
    root: AggregateRoot,
}

#[aggregate(persistence = custom, events(Watered, Dried), unordered)]
struct Lawn {
    id: i64,
    root: AggregateRoot,
}

#[saga(id = i64, events(BoatWanted, BoatReturned))]
struct Cruise {}

#[saga(consumer = "order.cruise", correlate = id)]
impl Cruise {
    fn booked(_: &TourBooked, saga: &mut SagaContext<Self>) -> Self {
        let id = saga.id();
        saga.raise_with_undo(BoatWanted { id }, BoatReturned { id });
        Self {}
    }
}

#[saga(id = i64, events(GuideWanted, GuideReturned))]
struct Walk {}

#[saga(consumer = "order.walk", correlate = id, unordered)]
impl Walk {
    fn booked(_: &TourBooked, saga: &mut SagaContext<Self>) -> Self {
        let id = saga.id();
        saga.raise_with_undo(GuideWanted { id }, GuideReturned { id });
        Self {}
    }
}

#[derive(Clone)]
struct IsOldRelease(bool);

#[saga(id = i64, events(BusWanted, BusReturned, BusReleased))]
struct Tour {}

#[saga(consumer = "order.tour", correlate = id)]
impl Tour {
    fn booked(_: &TourBooked, saga: &mut SagaContext<Self>, is_old: State<IsOldRelease>) -> Self {
        let (id, State(IsOldRelease(is_old))) = (saga.id(), is_old);
        if is_old {
            book_as_the_old_release(saga);
        } else {
            saga.raise_with_undo(BusWanted { id }, BusReleased { id });
        }
        Self {}
    }

    fn cancelled(&mut self, _: &TourCancelled, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

/// The start does not see it, because it is outside of the saga's methods.
fn book_as_the_old_release(saga: &mut SagaContext<Tour>) {
    let id = saga.id();
    saga.raise_with_undo(BusWanted { id }, BusReturned { id });
}

/// Events of another service, whose Rust types have the names of those of `Cruise`.
mod twins {
    use super::*;

    #[domain_event(version = 1, name = "twin.wanted")]
    struct BoatWanted {}

    #[domain_event(version = 1, name = "twin.returned")]
    struct BoatReturned {}

    handlers! {
        take(BoatWanted, consumer = "order.twins", key = "{message_id}");
        give(BoatReturned, consumer = "order.twins", key = "{message_id}");
    }
}

handlers! {
    take_boat(BoatWanted, consumer = "order.boat", key = "{message_id}");
    return_boat(BoatReturned, consumer = "order.boat-return", key = "{message_id}");
    take_guide(GuideWanted, consumer = "order.guide", key = "{message_id}");
    return_guide(GuideReturned, consumer = "order.guide-return", key = "{message_id}");
    take_bus(BusWanted, consumer = "order.bus", key = "{event.id}:take");
    release_bus(BusReleased, consumer = "order.bus", key = "{event.id}:release");
    report_bus(BusReleased, consumer = "order.report", key = "{message_id}");
    return_bus(BusReturned, consumer = "order.bus-return", key = "{event.id}");
}

/// A publisher with these topics.
struct Routed(Value);

#[async_trait::async_trait]
impl Publisher for Routed {
    async fn publish(&self, messages: &[Message]) -> Vec<Result<(), PublishError>> {
        messages.iter().map(|_| Ok(())).collect()
    }

    fn routing(&self) -> Option<Routing> {
        serde_json::from_value(json!({ "namespace": "farm", "topics": self.0 })).unwrap()
    }
}

fn routed(topics: Value) -> impl Fn(App<Sqlite>) -> App<Sqlite> {
    move |app| app.publisher(Routed(topics.clone())).without_consumers()
}

#[tokio::test]
async fn topics_that_lose_an_order_stop_the_app() {
    let expected = ["Planted and Picked of the aggregate `Tree` are in different topics"];
    assert_problems(&[], routed(json!({ "Planted": "trees" })), &expected).await;
    let seasons = routed(json!({ "Planted": "spring", "Picked": "autumn" }));
    assert_problems(&[], |app| seasons(app).without_relay(), &expected).await;

    let expected = ["BoatWanted`, because they are in different topics"];
    let boats = routed(json!({ "BoatWanted": "boats" }));
    assert_problems(&["order.cruise"], boats, &expected).await;
}

#[tokio::test]
async fn topics_of_unordered_events_and_of_other_services_are_valid() {
    let topics = routed(json!({
        "Planted": "trees", "Picked": "trees", "Watered": "lawns", "GuideWanted": "guides", "BoatWanted": "boats",
    }));
    assert_problems(&["order.walk"], topics, &[]).await;
    let split = routed(json!({ "Planted": "trees" }));
    assert_problems(&[], |app| split(app).without_table_check::<Tree>(), &[]).await;
}

#[tokio::test]
async fn a_compensation_in_another_consumer_stops_the_app_that_handles_it() {
    let expected = ["the different consumers `order.boat-return` and `order.boat`"];
    assert_problems(&["order.boat-return"], identity, &expected).await;
    let others = &[
        "order.cruise",
        "order.boat",
        "order.twins",
        "order.walk",
        "order.guide",
        "order.guide-return",
        "order.report",
    ];
    assert_problems(others, identity, &[]).await;
}

async fn a_new_compensation_keeps_the_keys_and_the_running_sagas<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let consumers = &["order.tour", "order.bus", "order.bus-return"];
    let start = |is_old| TestApp::start(app(&fixture, consumers).state(IsOldRelease(is_old)));
    let old = start(true).await.unwrap();
    for id in [1, 2] {
        old.deliver(&envelope(TourBooked { id })).await.unwrap();
    }
    old.deliver(&envelope(TourCancelled { id: 1 }))
        .await
        .unwrap();
    old.handle_all().await.unwrap();
    let first_return = old.published::<BusReturned>().unwrap().remove(0);
    old.shutdown().await.unwrap();

    let new = start(false).await.unwrap();
    new.deliver(&first_return).await.unwrap();
    new.deliver(&envelope(TourBooked { id: 3 })).await.unwrap();
    for id in [2, 3] {
        new.deliver(&envelope(TourCancelled { id })).await.unwrap();
    }
    new.handle_all().await.unwrap();
    for (event_type, count) in [("BusWanted", 3), ("BusReturned", 2), ("BusReleased", 1)] {
        assert_eq!(handled(&fixture, event_type).await, count, "{event_type}");
    }
}

//! Replies that occurred before the deadline, and wait somewhere in the service.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::Message;
use outbox_runtime::broker::{BrokerError, Deliveries, Subscriber, Subscription};
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{SagaTest, TestApp, envelope, event};
use outbox_test_support::{eventually, next_rng};
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    a_reply_in_the_outbox_wins_after_an_outage,
    a_timeout_waits_for_the_outbox_up_to_the_limit,
    a_reply_at_the_broker_wins_right_after_a_start,
    a_reply_that_another_instance_has_not_received_wins,
    a_received_reply_behind_a_slow_handler_wins,
    a_parked_reply_wins_and_delays_only_its_saga,
    steady_traffic_does_not_delay_a_timeout,
    #[slow(mysql)]
    events_and_timeouts_follow_their_times_in_any_order_of_arrival,
    a_test_app_handles_committed_replies_before_time_passes,
);

const PAID: &str = "StockWanted Confirmed";
const CANCELLED: &str = "StockWanted StockReturnWanted Cancelled";
const MINUTE: Duration = Duration::from_secs(60);

/// A message from `age` ago.
fn aged(mut message: Message, age: Duration) -> Message {
    message.metadata.occurred_at -= age;
    message
}

pub fn paid_in_time(order: i64) -> Message {
    aged(unordered(Paid { order }), MINUTE)
}

/// Starts sagas and stops the service.
pub async fn place<DB: TestDatabase>(fixture: &Fixture<DB>, orders: i64) {
    let service = Service::start(&fixture.outbox);
    let placed = (1..=orders).map(|order| unordered(placed(order)));
    service.deliver_all(placed).await;
    service.stop().await;
}

/// Commits payments that occurred a minute ago.
async fn commit_payments<DB: TestDatabase>(fixture: &Fixture<DB>, orders: i64) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    (1..=orders).for_each(|order| uow.raise(Paid { order }).unwrap());
    uow.commit().await.unwrap();
    let minute = match DB::NAME {
        "SQLite" => "60000",
        _ => "interval '1 minute'",
    };
    let sql = format!("UPDATE outbox_message SET occurred_at = occurred_at - {minute}");
    fixture.run_sql(&sql).await;
}

/// Gives a timeout the time to fire too early. On a slow machine, the test only proves less.
async fn pause() {
    tokio::time::sleep(Duration::from_millis(1_200)).await;
}

async fn a_reply_in_the_outbox_wins_after_an_outage<DB: TestDatabase>(fixture: Fixture<DB>) {
    place(&fixture, 21).await;
    commit_payments(&fixture, 20).await;
    advance(&fixture, HOUR).await;
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = app.select_consumers(|name| name == "order" || name == "poll");
    let _app = app.broker(InProcessBroker::new()).start().await.unwrap();
    fixture.wait_for(ENDED, 21).await;
    let compensated = "SELECT id FROM inbox_saga WHERE status = 'compensated'";
    assert_eq!(fixture.texts(compensated).await, ["21"]);
}

async fn a_timeout_waits_for_the_outbox_up_to_the_limit<DB: TestDatabase>(fixture: Fixture<DB>) {
    place(&fixture, 1).await;
    commit_payments(&fixture, 1).await;
    // The outage is longer than the limit, and no relay runs.
    advance(&fixture, HOUR + MINUTE / 2).await;
    let (limit, start) = (Duration::from_millis(1_500), std::time::Instant::now());
    let _service =
        Service::start_only(&fixture.outbox, "order", options().max_timeout_delay(limit));
    fixture.wait_for(ENDED, 1).await;
    assert!(start.elapsed() >= limit);
    assert_eq!(raised(&fixture, 1).await, CANCELLED);
}

/// A broker that counts unread messages.
#[derive(Clone)]
struct CountingBroker {
    broker: MockSubscriber,
    unread: Arc<AtomicU64>,
    queries: Arc<AtomicUsize>,
}

#[async_trait]
impl Subscriber for CountingBroker {
    async fn subscribe(&self, to: Subscription) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.broker.subscribe(to).await
    }

    async fn unread(&self, _: &Subscription) -> Result<Option<u64>, BrokerError> {
        self.queries.fetch_add(1, Ordering::SeqCst);
        Ok(Some(self.unread.load(Ordering::SeqCst)))
    }
}

async fn a_reply_at_the_broker_wins_right_after_a_start<DB: TestDatabase>(fixture: Fixture<DB>) {
    place(&fixture, 2).await;
    advance(&fixture, HOUR).await;
    let counting = CountingBroker {
        broker: MockSubscriber::new(),
        unread: Arc::new(1.into()),
        queries: Arc::default(),
    };
    let consumer = Consumer::new(fixture.outbox.clone(), counting.clone()).with_options(options());
    let service = Service::spawn(
        consumer.select_consumers(|name| name == "order"),
        counting.broker,
    );
    eventually!(counting.queries.load(Ordering::SeqCst) >= 3);
    service.deliver_all([paid_in_time(1)]).await;
    counting.unread.store(0, Ordering::SeqCst);
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(raised(&fixture, 1).await, PAID);
    assert_eq!(raised(&fixture, 2).await, CANCELLED);
}

async fn a_reply_that_another_instance_has_not_received_wins<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    place(&fixture, 2).await;
    let _one = Service::start(&fixture.outbox);
    // This program has no method for the reply, and parks it for the other one.
    let other = Service::start_only(&fixture.outbox, "poll", options());
    other.broker.set_unresponsive(true);
    let reports = "SELECT count(published_at) FROM outbox_lease WHERE role = 'consumer'";
    fixture.wait_for(reports, 2).await;
    advance(&fixture, HOUR).await;
    pause().await;
    let outcome = other.broker.deliver(&paid_in_time(1));
    other.broker.set_unresponsive(false);
    outcome.await.unwrap();
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(raised(&fixture, 1).await, PAID);
    assert_eq!(raised(&fixture, 2).await, CANCELLED);
}

#[domain_event(version = 1)]
pub struct Printed {
    pub millis: u64,
}

#[idempotent_handler(consumer = "printer", key = "{message_id}")]
async fn print<DB: Backend>(event: Envelope<Printed>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    tokio::time::sleep(Duration::from_millis(event.millis)).await;
    Ok(())
}

async fn a_received_reply_behind_a_slow_handler_wins<DB: TestDatabase>(fixture: Fixture<DB>) {
    place(&fixture, 2).await;
    advance(&fixture, HOUR).await;
    let broker = MockSubscriber::new();
    let _slow = broker.deliver(&message(&Printed { millis: 1_500 }, "bank", 1));
    let _reply = broker.deliver(&aged(message(&Paid { order: 1 }, "bank", 2), MINUTE));
    let consumer = Consumer::new(fixture.outbox.clone(), broker.clone()).with_options(options());
    let consumer = consumer.select_consumers(|name| name == "order" || name == "printer");
    let _service = Service::spawn(consumer, broker);
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(raised(&fixture, 1).await, PAID);
    assert_eq!(raised(&fixture, 2).await, CANCELLED);
}

async fn a_parked_reply_wins_and_delays_only_its_saga<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start(&fixture.outbox);
    service.deliver(placed(1)).await;
    service.deliver(placed(2)).await;
    // The reply waits behind a dead letter of its sender.
    let mut invalid = message(&Paid { order: 3 }, "bank", 1);
    invalid.payload = "{}".to_owned();
    let reply = aged(message(&Paid { order: 1 }, "bank", 2), MINUTE);
    service.deliver_all([invalid, reply]).await;
    advance(&fixture, HOUR).await;
    eventually!(raised(&fixture, 2).await == CANCELLED);
    assert_eq!(raised(&fixture, 1).await, "StockWanted");
    let dead_letters = fixture.outbox.dead_letters();
    let dead = outbox_runtime::dead_letters::ParkedFilter::new();
    dead_letters.discard(dead, note()).finish().await.unwrap();
    fixture.wait_for(ENDED, 2).await;
    assert_eq!(raised(&fixture, 1).await, PAID);
}

async fn steady_traffic_does_not_delay_a_timeout<DB: TestDatabase>(fixture: Fixture<DB>) {
    let options = || options().max_timeout_delay(HOUR);
    let services = [(); 2].map(|()| Service::start_with(&fixture.outbox, "shop", options()));
    services[0]
        .deliver(Placed {
            order: 0,
            deadline: Duration::from_millis(300),
        })
        .await;
    let traffic = async {
        for order in 1..=i64::MAX {
            services[order as usize % 2]
                .deliver_all([unordered(placed(order))])
                .await;
            tokio::time::sleep(Duration::from_millis(40)).await;
        }
    };
    tokio::select! {
        () = traffic => unreachable!(),
        () = fixture.wait_for(ENDED, 1) => {}
    }
    assert_eq!(raised(&fixture, 0).await, CANCELLED);
}

#[domain_event(version = 1)]
struct Noted {
    order: i64,
    minute: u32,
}

/// It records the minutes of its events, and has timeouts in the minutes 20 and 40.
#[saga(id = i64)]
struct Diary {
    minutes: Vec<u32>,
}

#[saga(consumer = "diary", correlate = order)]
impl Diary {
    fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::FIRST, 20 * MINUTE);
        saga.schedule(Self::SECOND, 40 * MINUTE);
        Self {
            minutes: Vec::new(),
        }
    }

    fn noted(&mut self, event: &Noted, _: &mut SagaContext<Self>) -> Next {
        self.minutes.push(event.minute);
        Next::Wait
    }

    #[timeout]
    fn first(&mut self, _: &mut SagaContext<Self>) -> Next {
        self.minutes.push(20);
        Next::Wait
    }

    #[timeout]
    fn second(&mut self, _: &mut SagaContext<Self>) -> Next {
        self.minutes.push(40);
        Next::Wait
    }
}

async fn events_and_timeouts_follow_their_times_in_any_order_of_arrival<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::start_only(&fixture.outbox, "diary", options());
    service
        .deliver_all((0..3).map(|order| unordered(Opened { order })))
        .await;
    // The timeouts wait for this event, which no relay publishes.
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise(Opened { order: 99 }).unwrap();
    uow.commit().await.unwrap();
    let epoch = if DB::NAME == "SQLite" { "0" } else { "'epoch'" };
    fixture
        .run_sql(&format!("UPDATE outbox_message SET occurred_at = {epoch}"))
        .await;
    advance(&fixture, HOUR).await;
    for order in 0..3 {
        // The minutes 51 and 12 have one sender, whose clock has jumped back.
        let mut minutes = vec![10, 11, 30, 31, 50];
        next_rng().shuffle(&mut minutes);
        minutes.insert(next_rng().usize(..=5), 51);
        minutes.push(12);
        for minute in minutes {
            let sender = if minute == 12 { 51 } else { minute };
            let noted = message(&Noted { order, minute }, &sender.to_string(), 1);
            service
                .deliver_all([aged(noted, HOUR - minute * MINUTE)])
                .await;
        }
    }
    fixture
        .run_sql("UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)")
        .await;
    fixture
        .wait_for("SELECT count(*) FROM inbox_message", 3 * 10)
        .await;
    assert_eq!(fixture.number(PARKED).await, 0);
    for state in fixture.texts("SELECT state FROM inbox_saga").await {
        let mut minutes = serde_json::from_str::<Diary>(&state).unwrap().minutes;
        let place = |minute| minutes.iter().position(|&other| other == minute);
        assert!(place(51) < place(12), "{state}");
        for range in [0..2, 3..5, 6..9] {
            minutes[range].sort_unstable();
        }
        assert_eq!(minutes, [10, 11, 20, 30, 31, 40, 12, 50, 51], "{state}");
    }
}

async fn a_test_app_handles_committed_replies_before_time_passes<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(|name| name == "order"))
        .await
        .unwrap();
    app.deliver(&envelope(placed(1))).await.unwrap();
    let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
    uow.raise(Paid { order: 1 }).unwrap();
    uow.commit().await.unwrap();
    app.advance(2 * HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(raised(&fixture, 1).await, PAID);
}

#[test]
fn a_delayed_event_precedes_the_timeouts_in_a_saga_test() {
    let (mut test, order) = (SagaTest::<Order>::new(), 1);
    test.deliver(placed(order));
    let raised = test.clone().deliver_delayed(Paid { order }, 2 * HOUR);
    assert_eq!(raised, [event(Confirmed { order })]);
    let raised = test.deliver_delayed(Reserved { order }, 2 * HOUR);
    assert!(raised.len() == 4 && raised[0].is::<PaymentWanted>() && raised[3].is::<Cancelled>());
}

//! Sagas in the test kit.

use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaStatus;
use outbox_runtime::testing::{SagaTest, TestApp, arrives, envelope, event, passes};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(the_clock_of_a_test_app_fires_timeouts,);

async fn the_clock_of_a_test_app_fires_timeouts<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = TestApp::start(app.select_consumers(|name| name == "order"))
        .await
        .unwrap();
    app.deliver(&envelope(placed(1))).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(status(&fixture, "order", 1).await, SagaStatus::Running);
    app.advance(HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(app.published::<Cancelled>().unwrap().len(), 1);
}

#[test]
fn early_events_wait_and_timeouts_are_due_on_time() {
    let (mut test, order) = (SagaTest::<Order>::new(), 1);
    assert_eq!(test.deliver(Extended { order }), []);
    assert!(test.state().is_none());
    assert_eq!(test.deliver(placed(order)), [event(StockWanted { order })]);
    assert_eq!(test.advance(4 * HOUR), []);
    assert_eq!(
        test.advance(HOUR),
        [
            event(StockReturnWanted { order }),
            event(Cancelled { order })
        ]
    );
    assert!(test.raised()[2].is::<Cancelled>() && !test.raised()[1].is::<Cancelled>());
    assert_eq!(test.state().unwrap().cents, price(order));
}

#[test]
fn every_order_is_tried() {
    let ends = SagaTest::<Order>::new().in_any_order([
        arrives(placed(1)),
        arrives(Paid { order: 1 }),
        passes(HOUR),
    ]);
    let compensated = ends
        .iter()
        .filter(|end| end.status() == SagaStatus::Compensated);
    assert_eq!((ends.len(), compensated.count()), (6, 1));
}

#[test]
#[should_panic(expected = "order of arrival: Placed, 3600s pass, Extended")]
fn a_dead_letter_fails_the_test_with_its_order() {
    SagaTest::<Order>::new().in_any_order([
        arrives(placed(1)),
        arrives(Extended { order: 1 }),
        passes(HOUR),
    ]);
}

#[saga(id = i64)]
struct Faulty {
    share: f64,
}

#[saga(consumer = "faulty", correlate = order)]
impl Faulty {
    fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::OVER, HOUR);
        Self { share: 0.0 }
    }

    fn voted(&mut self, _: &Voted, _: &mut SagaContext<Self>) -> Next {
        self.share = f64::NAN;
        Next::Wait
    }

    #[timeout]
    fn over(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[after_end]
    fn voted_late(&mut self, _: &Voted, saga: &mut SagaContext<Self>) {
        saga.schedule(Self::OVER, HOUR);
    }
}

#[test]
#[should_panic(expected = "can't be stored as JSON")]
fn a_state_that_could_not_be_read_again_fails_the_step() {
    let mut test = SagaTest::<Faulty>::new();
    test.deliver(Opened { order: 1 });
    test.deliver(Voted { order: 1 });
}

#[test]
#[should_panic(expected = "can't schedule a timeout")]
fn a_timeout_after_the_end_fails_the_step() {
    let mut test = SagaTest::<Faulty>::new();
    test.deliver(Opened { order: 1 });
    test.advance(HOUR);
    test.deliver(Voted { order: 1 });
}

//! Events that belong to no saga.

use outbox_runtime::prelude::*;
use outbox_runtime::saga::SagaStatus;
use outbox_runtime::testing::SagaTest;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    an_event_waits_for_the_start_and_is_then_ignored,
    without_a_wait_an_event_leaves_no_saga,
);

#[saga(id = i64)]
struct Patient;

#[saga(consumer = "patient", correlate = order, without_start = ignore, wait_for_start = "1h")]
impl Patient {
    fn opened(_: &Opened, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    fn closed(&mut self, _: &Closed, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

#[saga(id = i64)]
struct Hasty;

#[saga(consumer = "hasty", correlate = order, without_start = ignore, wait_for_start = none)]
impl Hasty {
    fn opened(_: &Opened, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    fn closed(&mut self, _: &Closed, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

async fn an_event_waits_for_the_start_and_is_then_ignored<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_only(&fixture.outbox, "patient", options());
    for order in [1, 2, 2] {
        service.deliver(Closed { order }).await;
    }
    service.deliver(Opened { order: 1 }).await;
    fixture.wait_for(ENDED, 1).await;
    assert_eq!(fixture.number(PARKED).await, 2);
    advance(&fixture, HOUR).await;
    fixture.wait_for(PARKED, 0).await;
    service.deliver(Opened { order: 2 }).await;
    assert_eq!(status(&fixture, "patient", 2).await, SagaStatus::Running);
}

async fn without_a_wait_an_event_leaves_no_saga<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::start_only(&fixture.outbox, "hasty", options());
    service.deliver(Closed { order: 1 }).await;
    service.deliver(Opened { order: 2 }).await;
    service.deliver(Closed { order: 2 }).await;
    assert_eq!(fixture.number(PARKED).await, 0);
    let sagas = "SELECT id || ' ' || status FROM inbox_saga";
    assert_eq!(fixture.texts(sagas).await, ["2 completed"]);
}

#[test]
fn a_saga_test_ignores_an_event_after_the_wait() {
    for (wait, status) in [
        (HOUR / 2, SagaStatus::Completed),
        (HOUR, SagaStatus::Running),
    ] {
        let mut test = SagaTest::<Patient>::new();
        test.advance(HOUR);
        test.deliver(Closed { order: 1 });
        test.advance(wait);
        test.deliver(Opened { order: 1 });
        assert_eq!(test.status(), status);
    }
}

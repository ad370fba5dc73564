//! Compensations that exist already, fail, or follow the pivot.

use outbox_runtime::dead_letters::ParkedState;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_runtime::saga::{SagaAction, SagaStatus};
use outbox_runtime::testing::{SagaTest, TestApp, envelope, event};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::*;
use crate::shop::*;

on_each_database!(
    #[slow(mysql)]
    an_existing_business_key_blocks_no_step_timeout_or_operator,
    #[slow]
    a_request_whose_key_exists_stores_no_compensation,
    #[slow]
    a_saga_shows_its_dead_compensation,
    nothing_undoes_what_came_before_the_pivot,
);

#[domain_event(version = 1, key = "{order}")]
struct Voided {
    order: i64,
}

#[domain_event(version = 1)]
struct Repaid {
    order: i64,
}

#[domain_event(version = 1, name = "booking.extended")]
struct Extended {
    order: i64,
}

#[domain_event(version = 1, name = "booking.debited", key = "{order}")]
struct Debited {
    order: i64,
}

#[saga(id = i64, events(Debited, Voided, Repaid, Confirmed, StockReturnWanted))]
struct Booking;

#[saga(consumer = "booking", correlate = order)]
impl Booking {
    fn opened(_: &Opened, saga: &mut SagaContext<Self>) -> Self {
        saga.on_compensate(Repaid { order: saga.id() });
        saga.on_compensate(Voided { order: saga.id() });
        saga.schedule(Self::OVER, HOUR);
        Self
    }

    fn paid(&mut self, _: &Paid, saga: &mut SagaContext<Self>) -> Next {
        saga.pivot();
        Next::Wait
    }

    fn reserved(&mut self, _: &Reserved, saga: &mut SagaContext<Self>) -> Next {
        saga.on_compensate(StockReturnWanted { order: saga.id() });
        Next::Wait
    }

    fn extended(&mut self, event: &Extended, saga: &mut SagaContext<Self>) -> Next {
        let order = event.order;
        saga.raise_with_undo(Debited { order }, StockReturnWanted { order });
        Next::Wait
    }

    fn closed(&mut self, _: &Closed, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(Voided { order: saga.id() });
        saga.raise(Confirmed { order: saga.id() });
        Next::Complete
    }

    fn withdrawn(&mut self, _: &Withdrawn, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        if !saga.is_past_pivot() {
            saga.raise(Voided { order: saga.id() });
        }
        Next::Complete
    }

    #[timeout]
    fn over(&mut self, saga: &mut SagaContext<Self>) -> Next {
        saga.compensate();
        Next::Complete
    }
}

#[idempotent_handler(consumer = "repayments", key = "{message_id}")]
async fn repay<DB: Backend>(
    event: Envelope<Repaid>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    match event.order {
        1 => Err(HandlerError::permanent("the card has expired")),
        _ => Ok(()),
    }
}

async fn open<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static [&str],
    orders: i64,
) -> TestApp<DB> {
    let app = App::new(fixture.outbox.clone()).without_table_check::<outbox_tests::bank::Account>();
    let app = app.select_consumers(|name| consumers.contains(&name));
    let app = TestApp::start(app).await.unwrap();
    for order in 1..=orders {
        app.deliver(&envelope(Opened { order })).await.unwrap();
    }
    app
}

async fn an_existing_business_key_blocks_no_step_timeout_or_operator<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = open(&fixture, &["booking"], 6).await;
    let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
    (1..=4).for_each(|order| uow.raise(Voided { order }).unwrap());
    uow.raise_after(Voided { order: 5 }, 9 * HOUR).unwrap();
    uow.commit().await.unwrap();

    app.deliver(&envelope(Closed { order: 1 })).await.unwrap();
    app.deliver(&envelope(Withdrawn { order: 2 }))
        .await
        .unwrap();
    app.deliver(&envelope(Withdrawn { order: 6 }))
        .await
        .unwrap();
    app.handle_all().await.unwrap();
    let sagas = fixture.outbox.sagas();
    let action = SagaAction::Compensate;
    let planned = sagas.dry_run("booking", "3", &action).await.unwrap();
    let done = sagas.apply("booking", "3", &action, note()).await.unwrap();
    for report in [planned, done] {
        assert_eq!([report.raised, report.skipped], [["Repaid"], ["Voided"]]);
    }
    app.advance(HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    let sql = "SELECT aggregate_id || ' ' || sequence || ' ' || event_type FROM outbox_message \
               WHERE aggregate_type = 'booking' ORDER BY aggregate_id, id";
    assert_eq!(
        fixture.texts(sql).await.join(", "),
        "1 1 Confirmed, 2 1 Repaid, 3 1 Repaid, 4 1 Repaid, 5 1 Voided, 5 2 Repaid, 6 1 Voided, 6 2 Repaid"
    );
    let scheduled = "SELECT count(*) FROM outbox_scheduled";
    assert_eq!(fixture.number(scheduled).await, 0);
}

async fn a_request_whose_key_exists_stores_no_compensation<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = open(&fixture, &["booking"], 1).await;
    let mut uow = app.outbox().begin(MessageContext::new()).await.unwrap();
    uow.raise(Debited { order: 1 }).unwrap();
    uow.commit().await.unwrap();
    app.deliver(&envelope(Extended { order: 1 })).await.unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("booking.debited"), "{error}");
    let undos = "SELECT count(*) FROM inbox_saga WHERE progress LIKE '%StockReturnWanted%'";
    assert_eq!(fixture.number(undos).await, 0);
}

async fn a_saga_shows_its_dead_compensation<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = open(&fixture, &["booking", "repayments"], 2).await;
    app.advance(HOUR).await.unwrap();
    fixture.wait_for(ENDED, 2).await;
    fixture.wait_for(DEAD, 1).await;
    let sagas = fixture.outbox.sagas();
    let parked = async |id| sagas.show("booking", id).await.unwrap().parked_events;
    assert_eq!(parked("2").await, []);
    let dead = parked("1").await;
    let found: Vec<_> = dead
        .iter()
        .map(|one| (&*one.event_type, one.state))
        .collect();
    assert_eq!(found, [("Repaid", ParkedState::Dead)]);
    let discard = fixture.outbox.dead_letters().discard(dead[0].id, note());
    discard.finish().await.unwrap();
    assert_eq!(parked("1").await[0].state, ParkedState::Discarded);
}

async fn nothing_undoes_what_came_before_the_pivot<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = open(&fixture, &["booking"], 3).await;
    for order in 1..=3 {
        app.deliver(&envelope(Paid { order })).await.unwrap();
    }
    app.deliver(&envelope(Reserved { order: 3 })).await.unwrap();
    let sagas = fixture.outbox.sagas();
    let action = SagaAction::Compensate;
    let planned = sagas.dry_run("booking", "3", &action).await;
    let done = sagas.apply("booking", "3", &action, note()).await;
    assert!(matches!(
        (planned, done),
        (
            Err(OperationError::PastPivot),
            Err(OperationError::PastPivot)
        )
    ));
    assert_eq!(
        fixture
            .number("SELECT count(*) FROM outbox_operator_note")
            .await,
        0
    );
    let summary = sagas.show("booking", "3").await.unwrap().summary;
    assert!(summary.is_past_pivot && summary.timeouts.len() == 1);
    // A release without pivots keeps a timeout that it does not know.
    let stored = "SELECT count(*) FROM inbox_saga WHERE progress LIKE '%{\"name\":\"@pivot\",%'";
    assert_eq!(fixture.number(stored).await, 3);

    app.deliver(&envelope(Withdrawn { order: 1 }))
        .await
        .unwrap();
    app.advance(HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    for order in [1, 2] {
        assert_eq!(
            status(&fixture, "booking", order).await,
            SagaStatus::Completed
        );
    }
    assert_eq!(raised(&fixture, 3).await, "StockReturnWanted");
    assert_eq!(fixture.events().await, 1);
}

#[test]
fn a_saga_test_has_pivots_and_business_keys() {
    let mut test = SagaTest::<Booking>::new();
    let order = 1;
    test.deliver(Opened { order });
    let raised = test.clone().deliver(Withdrawn { order });
    assert_eq!(raised, [event(Voided { order }), event(Repaid { order })]);
    test.deliver(Paid { order });
    assert!(test.is_past_pivot());
    assert_eq!(test.advance(HOUR), []);
}

//! `advance` steps through the due moments, with and without a clock.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::{DAY, app, at, raise};

on_each_database!(
    chained_timeouts_fire_one_after_another,
    a_job_with_absolute_times_runs_once_a_day,
    without_a_clock_the_program_keeps_the_real_time,
    a_dead_letter_does_not_stop_the_time,
);

#[domain_event(version = 1)]
pub struct Issued {
    pub invoice: i64,
}

#[domain_event(version = 1)]
pub struct ReminderWanted {
    invoice: i64,
}

#[saga(id = i64, events(ReminderWanted))]
pub struct Dunning {
    reminders: u32,
}

#[saga(consumer = "dunning", correlate = invoice, overdue_after = none)]
impl Dunning {
    fn issued(_: &Issued, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::REMIND, 3 * DAY);
        Self { reminders: 0 }
    }

    #[timeout]
    fn remind(&mut self, saga: &mut SagaContext<Self>) -> Next {
        self.reminders += 1;
        saga.raise(ReminderWanted { invoice: saga.id() });
        saga.schedule(Self::REMIND, 3 * DAY);
        Next::Wait
    }
}

#[domain_event(version = 1)]
pub struct Night {
    pub number: u32,
}

/// The day of the month, by the handler's clock and by its message.
#[domain_event(version = 1)]
struct Closed {
    days: [u8; 2],
}

#[idempotent_handler(consumer = "night", key = "{event.number}")]
async fn close<DB: Backend>(event: Envelope<Night>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let (now, number) = (uow.now(), event.number + 1);
    uow.raise(Closed {
        days: [now.day(), event.metadata.occurred_at.day()],
    })?;
    let next = now.date().next_day().unwrap().with_hms(2, 0, 0).unwrap();
    uow.raise_at(Night { number }, next.assume_utc())
}

#[idempotent_handler(consumer = "dunning.mail", key = "{message_id}")]
async fn mail<DB: Backend>(
    event: Envelope<ReminderWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    match event.invoice {
        13 => Err(HandlerError::permanent("no address")),
        _ => Ok(()),
    }
}

#[tokio::test]
async fn a_test_app_does_not_warn_about_its_broker() {
    let (fixture, (log, _guard)) = (outbox_tests::sqlite().await, outbox_tests::Log::record());
    let app = TestApp::start(app(&fixture.outbox, "dunning"))
        .await
        .unwrap();
    raise(&fixture.outbox, Issued { invoice: 1 }).await;
    app.handle_all().await.unwrap();
    assert!(!log.text().contains("another publisher"), "{}", log.text());
}

async fn chained_timeouts_fire_one_after_another<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = TestApp::start(app(&fixture.outbox, "dunning"))
        .await
        .unwrap();
    raise(&fixture.outbox, Issued { invoice: 1 }).await;
    app.handle_all().await.unwrap();
    // The last timeout is due at the very end.
    for (days, reminders) in [(10, 3), (1, 3), (1, 4)] {
        app.advance(days * DAY).await.unwrap();
        app.handle_all().await.unwrap();
        assert_eq!(app.published::<ReminderWanted>().unwrap().len(), reminders);
    }
}

async fn a_job_with_absolute_times_runs_once_a_day<DB: TestDatabase>(fixture: Fixture<DB>) {
    let start = at("2020-02-26T12:00:00Z");
    let first = TestApp::start_at(app(&fixture.outbox, "night"), start)
        .await
        .unwrap();
    first.deliver(&envelope(Night { number: 0 })).await.unwrap();
    first.advance(3 * DAY).await.unwrap();
    let (mut closed, now) = (first.published::<Closed>().unwrap(), first.outbox().now());
    first.shutdown().await.unwrap();

    let outbox = Outbox::new("test", fixture.pool.clone());
    let second = TestApp::start_at(app(&outbox, "night"), now).await.unwrap();
    second.advance(2 * DAY).await.unwrap();
    closed.extend(second.published::<Closed>().unwrap());
    let days = Vec::from_iter(closed.iter().map(|event| event.days));
    assert_eq!(days, [26, 27, 28, 29, 1, 2].map(|day| [day; 2]));
    let night = second.published::<Night>().unwrap().pop().unwrap();
    // Stored times are rounded.
    assert!(
        (night.metadata.occurred_at - at("2020-03-02T02:00:00Z")).abs() < Duration::from_secs(1)
    );
}

async fn without_a_clock_the_program_keeps_the_real_time<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = TestApp::start(app(&fixture.outbox, "none")).await.unwrap();
    let before = fixture.outbox.now();
    app.advance(400 * DAY).await.unwrap();
    assert!(fixture.outbox.now() < before + DAY);
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    uow.raise_at(Night { number: 0 }, before + DAY).unwrap();
    uow.commit().await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(app.published::<Night>().unwrap().len(), 0);
}

async fn a_dead_letter_does_not_stop_the_time<DB: TestDatabase>(fixture: Fixture<DB>) {
    let start = at("2031-01-01T00:00:00Z");
    let app = TestApp::start_at(app(&fixture.outbox, "dunning"), start)
        .await
        .unwrap();
    raise(&fixture.outbox, Issued { invoice: 13 }).await;
    app.advance(7 * DAY).await.unwrap();
    let reminders = app.published::<ReminderWanted>().unwrap();
    let days = Vec::from_iter(
        reminders
            .iter()
            .map(|event| event.metadata.occurred_at.day()),
    );
    assert_eq!(days, [4, 7]);
    assert!(
        app.handle_all()
            .await
            .unwrap_err()
            .to_string()
            .contains("no address")
    );
}

//! Postponing an event, before and after it was published.

use std::time::Duration;

use futures_util::future::join_all;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, RecordingPublisher, RunningRelay, TestDatabase, on_each_database};
use time::OffsetDateTime;

on_each_database!(
    #[ci(all)]
    an_event_is_published_again_each_time_it_is_rescheduled_after_firing,
    #[ci(all)]
    only_the_first_event_after_a_cancellation_may_repeat_its_key,
    #[ci(all)]
    concurrent_postponements_leave_one_event,
);

const HOUR: Duration = Duration::from_secs(3600);
const SCHEDULED: &str = "SELECT count(*) FROM outbox_scheduled";

#[domain_event(version = 1, name = "cart.reminder-due", key = "{cart}")]
struct ReminderDue {
    cart: String,
    round: usize,
}

fn reminder(round: usize) -> ReminderDue {
    let cart = "ada@example.com".to_owned();
    ReminderDue { cart, round }
}

async fn begin<DB: TestDatabase>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

async fn postpone<DB: TestDatabase>(fixture: &Fixture<DB>, round: usize) -> bool {
    let mut uow = begin(fixture).await;
    let is_replaced = uow.reschedule_after(reminder(round), HOUR).await.unwrap();
    uow.commit().await.unwrap();
    is_replaced
}

async fn store<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let mut uow = begin(fixture).await;
    uow.raise(reminder(0)).unwrap();
    uow.commit().await.unwrap();
}

async fn an_event_is_published_again_each_time_it_is_rescheduled_after_firing<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let publisher = RecordingPublisher::new();
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    for round in 1..=4 {
        assert!(!postpone(&fixture, 0).await);
        assert!(postpone(&fixture, 0).await);
        assert_eq!(fixture.number(SCHEDULED).await, 1);
        let mut uow = begin(&fixture).await;
        if round % 2 == 0 {
            let now = uow.reschedule_at(reminder(round), OffsetDateTime::UNIX_EPOCH);
            assert!(now.await.unwrap());
        } else {
            let cancelled = uow.cancel_scheduled::<ReminderDue>("ada@example.com");
            assert!(cancelled.await.unwrap());
            uow.raise_after(reminder(round), Duration::ZERO).unwrap();
        }
        uow.commit().await.unwrap();
        publisher.wait_for(round).await;
    }
    relay.stop().await;
    assert_eq!(publisher.distinct(), 4);
    let payloads = fixture.texts("SELECT CAST(payload AS text) FROM outbox_message ORDER BY id");
    let expected: Vec<_> = (1..=4)
        .map(|round| reminder(round).encode().unwrap())
        .collect();
    assert_eq!(payloads.await, expected);
    assert_eq!(fixture.number(SCHEDULED).await, 0);
}

async fn only_the_first_event_after_a_cancellation_may_repeat_its_key<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    for is_stored in [false, true] {
        if is_stored {
            store(&fixture).await;
        }
        for with_connection in [false, true] {
            let mut uow = begin(&fixture).await;
            uow.reschedule_after(reminder(1), HOUR).await.unwrap();
            if with_connection {
                uow.connection().await.unwrap();
            }
            uow.raise_after(reminder(2), HOUR).unwrap();
            assert!(matches!(
                uow.commit().await,
                Err(Error::DuplicateEvent { .. })
            ));
        }
    }

    let mut uow = begin(&fixture).await;
    let savepoint = uow.savepoint().await.unwrap();
    uow.cancel_scheduled_event(&reminder(1)).await.unwrap();
    uow.rollback_to(savepoint).await.unwrap();
    uow.raise_after(reminder(1), HOUR).unwrap();
    assert!(matches!(
        uow.commit().await,
        Err(Error::DuplicateEvent { .. })
    ));

    // Rescheduled and other events in one statement.
    let mut uow = begin(&fixture).await;
    uow.reschedule_after(reminder(1), HOUR).await.unwrap();
    let cart = "other".to_owned();
    uow.raise_after(ReminderDue { cart, round: 1 }, HOUR)
        .unwrap();
    uow.commit().await.unwrap();
    assert_eq!(fixture.number(SCHEDULED).await, 2);
}

async fn concurrent_postponements_leave_one_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    for is_stored in [false, true] {
        if is_stored {
            store(&fixture).await;
        }
        join_all((0..4).map(|round| postpone(&fixture, round))).await;
        assert_eq!(fixture.number(SCHEDULED).await, 1);
        let replaced = join_all((0..4).map(|round| postpone(&fixture, round))).await;
        assert_eq!(replaced, [true; 4]);
        let mut uow = begin(&fixture).await;
        assert!(uow.cancel_scheduled_event(&reminder(0)).await.unwrap());
        uow.commit().await.unwrap();
        assert_eq!(fixture.number(SCHEDULED).await, 0);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_cancellation_finds_the_event_that_a_concurrent_postponement_commits() {
    let fixture = outbox_tests::postgres().await;
    postpone(&fixture, 1).await;
    let mut postponing = begin(&fixture).await;
    postponing
        .reschedule_after(reminder(2), HOUR)
        .await
        .unwrap();
    let cancel = async {
        let mut uow = begin(&fixture).await;
        assert!(uow.cancel_scheduled_event(&reminder(0)).await.unwrap());
        uow.commit().await.unwrap();
    };
    let commit = async {
        let waiting = "SELECT count(*) FROM pg_stat_activity \
                       WHERE datname = current_database() AND wait_event = 'transactionid'";
        fixture.wait_for(waiting, 1).await;
        postponing.commit().await.unwrap();
    };
    tokio::join!(cancel, commit);
    assert_eq!(fixture.number(SCHEDULED).await, 0);
}

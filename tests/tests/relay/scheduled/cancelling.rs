//! Cancelling by the event, and by keys whose values are encoded.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_test_support::rng;
use outbox_tests::bank::BellRang;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

on_each_database!(
    each_form_of_a_key_cancels_its_event,
    a_text_with_several_meanings_cancels_no_other_event,
    #[ci(all)]
    random_keys_cancel_their_own_event_or_fail,
    an_event_without_a_key_is_refused,
);

const HOUR: Duration = Duration::from_secs(3600);
const SCHEDULED: &str = "SELECT count(*) FROM outbox_scheduled";

#[domain_event(version = 1, name = "user.deletion-due", key = "{user}:due")]
struct DeletionDue {
    user: String,
}

#[domain_event(version = 1, name = "seat.expired", key = "seat/{tenant}:{user}")]
struct SeatExpired {
    tenant: String,
    user: String,
}

fn deletion(user: &str) -> DeletionDue {
    let user = user.to_owned();
    DeletionDue { user }
}

fn seat(tenant: &str, user: &str) -> SeatExpired {
    let (tenant, user) = (tenant.to_owned(), user.to_owned());
    SeatExpired { tenant, user }
}

fn stored_key(event: &impl DomainEvent) -> String {
    event.business_key().unwrap().unwrap()
}

async fn begin<DB: TestDatabase>(fixture: &Fixture<DB>) -> UnitOfWork<'static, DB> {
    fixture.outbox.begin(MessageContext::new()).await.unwrap()
}

async fn each_form_of_a_key_cancels_its_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (long, long_when_encoded) = ("x".repeat(300), "é".repeat(40));
    let mut uow = begin(&fixture).await;
    uow.raise_after(deletion("other"), HOUR).unwrap();
    let users = [
        "17",
        "ada@example.com",
        "+4915112345",
        "auth0|5f7c",
        "zoë",
        "a:b",
        "100%",
        "",
        "\0",
    ];
    for user in users.into_iter().chain([&*long, &*long_when_encoded]) {
        let forms = [
            stored_key(&deletion(user)),
            format!("{user}:due"),
            user.to_owned(),
        ];
        for key in forms {
            uow.raise_after(deletion(user), HOUR).unwrap();
            assert!(
                uow.cancel_scheduled::<DeletionDue>(&key).await.unwrap(),
                "{key}"
            );
            assert!(
                !uow.cancel_scheduled::<DeletionDue>(&key).await.unwrap(),
                "{key}"
            );
        }
        uow.raise_after(deletion(user), HOUR).unwrap();
        assert!(uow.cancel_scheduled_event(&deletion(user)).await.unwrap());
        assert!(!uow.cancel_scheduled_event(&deletion(user)).await.unwrap());
    }
    uow.raise_after(seat("a/b", "ada@example.com"), HOUR)
        .unwrap();
    let cancelled = uow.cancel_scheduled::<SeatExpired>("seat/a/b:ada@example.com");
    assert!(cancelled.await.unwrap());
    uow.commit().await.unwrap();
    let left = fixture.texts("SELECT business_key FROM outbox_scheduled");
    assert_eq!(left.await, ["other:due"]);
}

async fn a_text_with_several_meanings_cancels_no_other_event<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let mut uow = begin(&fixture).await;
    assert!(
        !uow.cancel_scheduled::<SeatExpired>("seat/a:b:c")
            .await
            .unwrap()
    );
    uow.raise_after(seat("a:b", "c"), HOUR).unwrap();
    uow.raise_after(seat("t", "a@b"), HOUR).unwrap();
    uow.raise_after(seat("t", "a%40b"), HOUR).unwrap();
    assert!(
        uow.cancel_scheduled::<SeatExpired>("seat/t:a%40b")
            .await
            .unwrap()
    );
    uow.commit().await.unwrap();
    for key in ["seat/a:b:c", "seat/t:a%40b"] {
        let mut uow = begin(&fixture).await;
        let error = uow.cancel_scheduled::<SeatExpired>(key).await.unwrap_err();
        assert!(matches!(error, Error::AmbiguousKey { .. }), "{error}");
        assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
    }
    let left = fixture.texts("SELECT business_key FROM outbox_scheduled ORDER BY id");
    assert_eq!(left.await, ["seat/a%3Ab:c", "seat/t:a%2540b"]);
}

async fn random_keys_cancel_their_own_event_or_fail<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (mut rng, long) = (rng(), "y".repeat(200));
    let parts = ["a", ":", "@", "/", "é", "%", "#", "\tagain", &long];
    let mut value = || -> String {
        (0..rng.usize(0..3))
            .map(|_| parts[rng.usize(..parts.len())])
            .collect()
    };
    let mut seats: Vec<_> = (0..60).map(|_| (value(), value())).collect();
    seats.sort();
    seats.dedup();
    let mut uow = begin(&fixture).await;
    for (tenant, user) in &seats {
        uow.raise_after(seat(tenant, user), HOUR).unwrap();
    }
    // Each event is still scheduled when its turn comes, so no earlier call has cancelled it.
    for (tenant, user) in &seats {
        let (savepoint, text) = (
            uow.savepoint().await.unwrap(),
            format!("seat/{tenant}:{user}"),
        );
        let result = uow.cancel_scheduled::<SeatExpired>(&text).await;
        if text.matches(':').count() == 1 {
            assert!(result.unwrap(), "{text}");
        } else {
            assert!(matches!(result, Err(Error::AmbiguousKey { .. })), "{text}");
            uow.rollback_to(savepoint).await.unwrap();
            let key = stored_key(&seat(tenant, user));
            assert!(uow.cancel_scheduled::<SeatExpired>(&key).await.unwrap());
        }
    }
    uow.commit().await.unwrap();
    assert_eq!(fixture.number(SCHEDULED).await, 0);
}

async fn an_event_without_a_key_is_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let mut uow = begin(&fixture).await;
    let result = uow.reschedule_after(BellRang { times: 1 }, HOUR).await;
    assert!(matches!(result, Err(Error::NoBusinessKey { .. })));
    assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
}

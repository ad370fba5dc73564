//! What handlers do with a wrong key store, and with events from before the encryption.

use outbox_personal_data::{Personal, PersonalDataError, test_keys};
use outbox_runtime::dead_letters::{ParkedFilter, ParkedState};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::shop::*;
use crate::{KeyDatabase, note, printed, read};

on_each_database!(
    #[mysql]
    with_an_empty_key_store_no_handler_commits,
    #[ci(all)]
    a_legacy_value_is_read_until_the_erasure_and_never_stored,
);

async fn with_an_empty_key_store_no_handler_commits<DB: TestDatabase>(fixture: Fixture<DB>) {
    create_tables(&fixture).await;
    let (right, empty) = tokio::join!(KeyDatabase::<DB>::new(), KeyDatabase::<DB>::new());
    let (right_keys, observer) = (right.keys().await, Observer::default());
    let start = async |keys| {
        let app = app(&fixture, &keys, &observer).select_consumers(|name| name != "onboarding");
        TestApp::start(app).await.unwrap()
    };
    let app = start(empty.keys().await).await;
    let key = right_keys.of("c-1").await.unwrap();
    let (id, email) = (|| "c-1".to_owned(), || key.encrypt("ada").unwrap());
    (app.deliver(&envelope(registered("c-1", &key, "ada"))).await).unwrap();
    (app.deliver(&envelope(ReminderDue {
        id: id(),
        email: email(),
    }))
    .await)
        .unwrap();
    (app.deliver(&envelope(WelcomeWanted {
        id: id(),
        email: email(),
    }))
    .await)
        .unwrap();

    let error = app.handle_all().await.unwrap_err().to_string();
    assert_eq!(
        error.matches("the key store has no key").count(),
        3,
        "{error}"
    );
    app.shutdown().await.unwrap();
    let retrying = ParkedFilter::new().states([ParkedState::Retrying]);
    let parked = fixture.outbox.dead_letters().count(&retrying).await;
    assert_eq!(parked.unwrap(), 3);
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        0
    );
    assert_eq!(fixture.events().await, 0);
    assert_eq!(observer.take(), [""; 0]);
    assert_eq!(empty.number("SELECT count(*) FROM personal_key").await, 0);

    // With the right URL, nothing is lost and no operator is needed.
    start(right_keys).await.handle_all().await.unwrap();
    let seen = ["audit c-1 ada", "call c-1 ada", "reminder c-1 ada"];
    assert_eq!(observer.take(), seen);
}

async fn a_legacy_value_is_read_until_the_erasure_and_never_stored<DB>(fixture: Fixture<DB>)
where
    DB: TestDatabase + Stores<Customer>,
{
    create_tables(&fixture).await;
    let database = KeyDatabase::<DB>::new().await;
    let (keys, observer) = (database.keys().await, Observer::default());
    let app = app(&fixture, &keys, &observer).select_consumers(|name| name == "audit");
    let app = TestApp::start(app).await.unwrap();
    keys.erase("c-2", note()).await.unwrap();
    for (id, email) in [("c-1", "ada"), ("c-2", "bob")] {
        let (id, email) = (id.to_owned(), email.to_owned());
        (app.deliver(&envelope(RegisteredV1 { id, email })).await).unwrap();
    }
    app.handle_all().await.unwrap();
    assert_eq!(observer.take(), ["audit c-1 ada", "audit c-2 erased"]);
    let audited = app.published::<Audited>().unwrap();
    assert_eq!(audited.len(), 1);
    serde_json::to_string(&audited[0].email).expect("only a legacy value can't be stored");
    assert_eq!(read(&keys, &audited[0].email).await.unwrap(), "ada");

    let (id, email) = (
        "c-1".to_owned(),
        Personal::legacy("c-1", "secret".to_owned()),
    );
    let mut customer = Customer::register(&id, &keys.of(&id).await.unwrap(), "ada");
    customer.email = email.clone();
    let begin = || fixture.outbox.begin(MessageContext::new());
    let in_event = begin().await.unwrap().raise(Audited { id, email });
    let in_column = async {
        let mut uow = begin().await?;
        uow.add(&mut customer).await?;
        uow.commit().await.map(drop)
    };
    for error in [in_event.unwrap_err(), in_column.await.unwrap_err()] {
        assert_eq!(error.failure_kind(), FailureKind::Permanent);
        let error = printed(&error);
        assert!(
            error.contains("encrypt_legacy") && !error.contains("secret"),
            "{error}"
        );
    }
    assert_eq!(fixture.number("SELECT count(*) FROM customers").await, 0);
}

#[test]
fn a_legacy_value_is_encrypted_only_with_the_key_of_its_subject() {
    let legacy = Personal::legacy("c-1", "ada".to_owned());
    let error = test_keys!().of("c-2").unwrap().encrypt_legacy(&legacy);
    assert!(matches!(error, Err(PersonalDataError::OtherSubject { .. })));
}

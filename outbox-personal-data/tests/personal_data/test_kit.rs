//! Test keys.

use outbox_personal_data::{PersonalDataError, test_keys};
use outbox_runtime::testing::{event, raised};
use sqlx::Sqlite;

use crate::shop::{Customer, registered};
use crate::{KeyDatabase, encrypt, note, read};

#[test]
fn events_with_test_keys_can_be_compared() {
    let key = |subject| test_keys!().of(subject).unwrap();
    let customer = Customer::register("c-1", &key("c-1"), "ada");
    let expected = |subject, value| [event(registered("c-1", &key(subject), value))];
    assert_eq!(raised(&customer), expected("c-1", "ada"));
    assert_ne!(raised(&customer), expected("c-1", "bob"));
    assert_ne!(raised(&customer), expected("c-2", "ada"));
}

#[tokio::test]
async fn each_test_has_its_own_erasures() {
    let (one, other) = (test_keys!(), test_keys!().subject_keys());
    let value = one.of("c-1").unwrap().encrypt("ada").unwrap();
    assert_eq!(encrypt(&other, "c-1", "ada").await, value);
    one.subject_keys().erase("c-1", note()).await.unwrap();
    assert_eq!(read(&one.subject_keys(), &value).await, None);
    assert!(one.subject_keys().of("c-1").await.is_err());
    assert_eq!(read(&other, &value).await.unwrap(), "ada");
}

#[tokio::test]
async fn test_keys_and_real_keys_do_not_read_each_other() {
    let database = KeyDatabase::<Sqlite>::new().await;
    let real = database.keys().await;
    let test = test_keys!().subject_keys();
    let of_real = encrypt(&real, "c-1", "ada").await;
    let of_test = encrypt(&test, "c-1", "ada").await;
    let error = real.decrypt(&of_test).await.unwrap_err();
    assert!(matches!(error, PersonalDataError::MissingKey { .. }));
    assert!(test.decrypt(&of_real).await.is_err());
}

//! Rotation of the master key.

use outbox_personal_data::{KeyStore, Personal, PersonalDataError, SubjectKeys};
use outbox_test_support::eventually;
use outbox_tests::TestDatabase;
use sqlx::Postgres;

use crate::{
    KeyDatabase, NEW, OLD, dialect, encrypt, masters, note, on_both_key_stores, read, uncached,
};

on_both_key_stores!(
    an_interrupted_rotation_continues,
    running_services_follow_a_rotation,
    a_damaged_key_does_not_stop_the_others,
);

/// The value of each subject is its number.
async fn fill(keys: &SubjectKeys, subjects: impl Iterator<Item = usize>) -> Vec<Personal<String>> {
    let mut values = Vec::new();
    for subject in subjects.map(|number| number.to_string()) {
        values.push(encrypt(keys, &subject, &subject).await);
    }
    values
}

/// The number of keys of each master key, and whether it is unused.
async fn usage(store: &KeyStore) -> Vec<(u64, bool)> {
    let usage = store.usage().await.unwrap();
    usage
        .iter()
        .map(|one| (one.keys, one.is_unused()))
        .collect()
}

async fn an_interrupted_rotation_continues<DB: TestDatabase>(database: KeyDatabase<DB>) {
    fail_at_the_last_key(database, 3).await;
}

mod slow {
    use super::*;

    on_both_key_stores!(an_interrupted_rotation_keeps_its_batches);

    async fn an_interrupted_rotation_keeps_its_batches<DB: TestDatabase>(
        database: KeyDatabase<DB>,
    ) {
        fail_at_the_last_key(database, 220).await;
    }
}

async fn fail_at_the_last_key<DB: TestDatabase>(database: KeyDatabase<DB>, all: u64) {
    let left = all % 100;
    let store = database.store(&[NEW, OLD]).await;
    // The store begins with its first master key, so this rotates to the other.
    let values = fill(&uncached(store), 0..all as usize).await;
    let store = database.store(&[OLD, NEW]).await;
    assert_eq!(usage(&store).await, [(0, true), (all, false)]);

    let last = database.texts("SELECT max(key_id) FROM personal_key").await;
    let (when, last) = ("BEFORE UPDATE ON personal_key FOR EACH ROW", &last[0]);
    let fail = dialect::<DB, _>(
        format!(
            "CREATE TRIGGER fail {when} WHEN old.key_id = '{last}' BEGIN SELECT RAISE(ABORT, 'x'); END"
        ),
        format!(
            "CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'x'; END $$;
             CREATE TRIGGER fail {when} WHEN (old.key_id = '{last}') EXECUTE FUNCTION fail()"
        ),
    );
    let fail = match DB::NAME {
        "MySQL" => format!(
            "CREATE TRIGGER `fail` {when} IF old.key_id = '{last}' THEN SIGNAL SQLSTATE '45000'; END IF"
        ),
        _ => fail,
    };
    database.run_sql(&fail).await;
    assert!(store.rotate().await.is_err());
    assert_eq!(usage(&store).await, [(all - left, false), (left, false)]);
    for key in [OLD, NEW] {
        let error = KeyStore::connect(&database.url, masters(&[key])).await;
        assert!(matches!(
            error,
            Err(PersonalDataError::UnknownMasterKey { .. })
        ));
    }

    let repair = match DB::NAME {
        "PostgreSQL" => "DROP TRIGGER fail ON personal_key",
        _ => "DROP TRIGGER fail",
    };
    database.run_sql(repair).await;
    assert_eq!(store.rotate().await.unwrap(), left);
    assert_eq!(store.rotate().await.unwrap(), 0);
    assert_eq!(usage(&store).await, [(all, false), (0, true)]);
    let keys = database.keys().await;
    for (number, value) in values.iter().enumerate() {
        assert_eq!(read(&keys, value).await, Some(number.to_string()));
    }
}

async fn running_services_follow_a_rotation<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let outdated_store = database.store(&[OLD]).await;
    let outdated = uncached(outdated_store.clone());
    let store = database.store(&[NEW, OLD]).await;
    // The current master key is in use even without keys.
    assert_eq!(usage(&store).await, [(0, true), (0, false)]);
    // The store decides which master key is current, and not the order in a service.
    let service = uncached(database.store(&[OLD, NEW]).await);
    let mut values = fill(&service, 0..20).await;

    let erase = async {
        for subject in (0..20).step_by(2) {
            assert!(read(&service, &values[subject]).await.is_some());
            service.erase(subject, note()).await.unwrap();
        }
    };
    let rotations = async { tokio::try_join!(store.rotate(), store.rotate()).unwrap() };
    let (created, ..) = tokio::join!(fill(&service, 20..30), erase, rotations);
    values.extend(created);
    values.extend(fill(&service, 30..31).await);
    assert_eq!(usage(&store).await, [(21, false), (0, true)]);
    let keys = uncached(database.store(&[NEW]).await);
    for (number, value) in values.iter().enumerate() {
        let is_kept = number >= 20 || number % 2 == 1;
        assert_eq!(
            read(&keys, value).await,
            is_kept.then(|| number.to_string())
        );
    }

    // A service without the new master key fails, and can't bring the old one back.
    for error in [
        outdated.decrypt(&values[1]).await.unwrap_err(),
        outdated.of("another").await.unwrap_err(),
        outdated_store.rotate().await.unwrap_err(),
    ] {
        assert!(matches!(error, PersonalDataError::UnknownMasterKey { .. }));
    }
    assert_eq!(usage(&outdated_store).await, [(0, true), (21, false)]);
}

async fn a_damaged_key_does_not_stop_the_others<DB: TestDatabase>(database: KeyDatabase<DB>) {
    fill(&database.keys().await, 0..3).await;
    let first = database.texts("SELECT min(key_id) FROM personal_key").await;
    let damage = format!(
        "UPDATE personal_key SET subject = 'x' WHERE key_id = '{}'",
        first[0]
    );
    database.run_sql(&damage).await;
    let store = database.store(&[NEW, OLD]).await;
    let error = store.rotate().await.unwrap_err();
    assert!(matches!(error, PersonalDataError::DamagedKey { .. }));
    assert_eq!(usage(&store).await, [(2, false), (1, false)]);
}

async fn wait_for_blocked(database: &KeyDatabase<Postgres>, sessions: i64) {
    let blocked = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
    eventually!(database.number(blocked).await == sessions);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_key_that_is_erased_after_the_rotation_has_read_it_stays_erased() {
    let database = KeyDatabase::<Postgres>::new().await;
    let values = fill(&database.keys().await, 0..2).await;
    let store = database.store(&[NEW, OLD]).await;
    let mut erasure = database.pool.begin().await.unwrap();
    let erase = "UPDATE personal_key SET master_id = NULL, wrapped_key = NULL, erased_at = now() WHERE subject = '0'";
    sqlx::raw_sql(erase).execute(&mut *erasure).await.unwrap();
    let (rewrapped, ()) = tokio::join!(store.rotate(), async {
        wait_for_blocked(&database, 1).await;
        erasure.commit().await.unwrap();
    });
    assert_eq!(rewrapped.unwrap(), 1);
    assert_eq!(read(&uncached(store), &values[0]).await, None);
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_rotation_waits_for_a_key_that_is_being_created() {
    let database = KeyDatabase::<Postgres>::new().await;
    let service = database.keys().await;
    let store = database.store(&[NEW, OLD]).await;
    // The creation waits for this row, after it has chosen the old master key.
    let mut blocker = database.pool.begin().await.unwrap();
    let insert = "INSERT INTO personal_key (key_id, subject, erased_at) VALUES ('', 'c-1', now())";
    sqlx::raw_sql(insert).execute(&mut *blocker).await.unwrap();
    let rotate = async {
        wait_for_blocked(&database, 1).await;
        store.rotate().await.unwrap()
    };
    let (value, rewrapped, ()) = tokio::join!(encrypt(&service, "c-1", "ada"), rotate, async {
        wait_for_blocked(&database, 2).await;
        blocker.rollback().await.unwrap();
    });
    assert_eq!(rewrapped, 1);
    let keys = uncached(database.store(&[NEW]).await);
    assert_eq!(read(&keys, &value).await.unwrap(), "ada");
}

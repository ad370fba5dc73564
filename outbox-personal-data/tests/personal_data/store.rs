//! Keys and erasures in a database.

use std::fs;
use std::time::Duration;

use outbox_personal_data::{Erasure, KeyStore, PersonalDataError};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::{Classify, FailureKind, HandlerError};
use outbox_tests::{Log, TestDatabase, cancel_after};
use sha2::{Digest, Sha256};
use sqlx::postgres::PgConnectOptions;
use sqlx::{ConnectOptions, Postgres, Sqlite};
use tokio::task::JoinSet;

use crate::{
    KeyDatabase, NEW, OLD, encrypt, masters, note, on_both_key_stores, printed, read, text_of,
    uncached,
};

on_both_key_stores!(
    an_erasure_destroys_one_key_and_keeps_its_first_note,
    an_erasure_without_a_key_warns_or_fails,
    concurrent_instances_share_one_store_and_one_key,
    no_key_survives_a_concurrent_erasure,
    a_missing_or_damaged_key_is_an_error,
    a_wrong_store_or_master_key_is_refused_at_startup,
    a_reader_decrypts_and_changes_nothing,
    cancelled_changes_leave_no_lock,
);

const KEYS: &str = "SELECT count(wrapped_key) FROM personal_key";

#[track_caller]
fn assert_kind(error: PersonalDataError, kind: FailureKind, text: &str) {
    assert!(error.to_string().contains(text), "{}", printed(&error));
    assert_eq!(error.failure_kind(), kind);
    assert_eq!(HandlerError::from(error).failure_kind(), kind);
}

async fn an_erasure_destroys_one_key_and_keeps_its_first_note<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let keys = database.keys().await;
    let other = database.keys().await;
    let odd = "c-1';--%\\";
    let ada = encrypt(&keys, "c-1", "ada").await;
    let bob = encrypt(&keys, odd, "bob").await;
    assert_eq!(read(&other, &ada).await.unwrap(), "ada");

    for (subject, first) in [("c-1", Erasure::KeyDestroyed), ("c-3", Erasure::NoKey)] {
        assert!(!other.is_erased(subject).await.unwrap());
        assert_eq!(keys.erase(subject, note()).await.unwrap(), first);
        let again = keys.erase(subject, Note::new("eve", "again").unwrap());
        assert_eq!(again.await.unwrap(), Erasure::AlreadyErased);
        assert!(other.is_erased(subject).await.unwrap());
        let error = other.of(subject).await.unwrap_err();
        assert_kind(error, FailureKind::Permanent, "is erased");
    }
    assert_eq!(read(&other, &ada).await, None);
    assert_eq!(read(&other, &bob).await.unwrap(), "bob");
    assert_eq!(database.number(KEYS).await, 1);
    let notes = "SELECT erased_by || ': ' || reason FROM personal_key WHERE erased_at IS NOT NULL";
    assert_eq!(database.texts(notes).await, ["dpo: request 4711"; 2]);
}

async fn an_erasure_without_a_key_warns_or_fails<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let (keys, (log, _guard)) = (database.keys().await, Log::record());
    let ada = encrypt(&keys, "c-1", "ada").await;
    for expected in [Erasure::KeyDestroyed, Erasure::AlreadyErased] {
        let error = keys.erase_existing("1", note()).await.unwrap_err();
        assert_kind(
            error,
            FailureKind::Permanent,
            "no key of `1`, so nothing was erased",
        );
        assert_eq!(keys.erase_existing("c-1", note()).await.unwrap(), expected);
    }
    assert_eq!(read(&keys, &ada).await, None);
    assert_eq!(keys.erase("1", note()).await.unwrap(), Erasure::NoKey);
    assert_eq!(log.text().matches("an erasure destroyed no key").count(), 1);
}

async fn concurrent_instances_share_one_store_and_one_key<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let serializable = "DO $$ BEGIN EXECUTE format(
        'ALTER DATABASE %I SET default_transaction_isolation = serializable', current_database()); END $$";
    if DB::NAME == "PostgreSQL" {
        database.run_sql(serializable).await;
    }
    let mut instances = JoinSet::new();
    for _ in 0..4 {
        let url = database.url.clone();
        instances.spawn(async move {
            let keys = uncached(KeyStore::migrate(&url, masters(&[OLD])).await.unwrap());
            let mut ids = Vec::new();
            for subject in 0..10 {
                let value = encrypt(&keys, &subject.to_string(), "ada").await;
                ids.push(text_of(&value)[4..36].to_owned());
            }
            ids
        });
    }
    let all = instances.join_all().await;
    let stored = "SELECT key_id FROM personal_key ORDER BY subject";
    assert_eq!(all, vec![database.texts(stored).await; 4]);
}

async fn no_key_survives_a_concurrent_erasure<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = database.keys().await;
    for subject in 0..10 {
        let late = async {
            // Lets the erasure begin before or after the creation's read.
            for _ in 0..subject % 3 {
                keys.is_erased(subject).await.unwrap();
            }
            keys.erase(subject, note()).await.unwrap()
        };
        match tokio::join!(keys.of(subject), late) {
            (Ok(key), Erasure::KeyDestroyed) => {
                assert_eq!(read(&keys, &key.encrypt("ada").unwrap()).await, None);
            }
            (Err(PersonalDataError::Erased { .. }), Erasure::NoKey | Erasure::KeyDestroyed) => {}
            other => panic!("{other:?}"),
        }
    }
    assert_eq!(database.number(KEYS).await, 0);
}

async fn a_missing_or_damaged_key_is_an_error<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = database.keys().await;
    let value = encrypt(&keys, "c-1", "ada").await;
    for (sql, text) in [
        ("UPDATE personal_key SET subject = 'c-2'", "is damaged"),
        (
            "UPDATE personal_key SET master_id = 'x'",
            "master key \"x\"",
        ),
        ("DELETE FROM personal_key", "has no key"),
        ("DROP TABLE personal_key", "reading a key failed"),
    ] {
        database.run_sql(sql).await;
        let error = keys.decrypt(&value).await.unwrap_err();
        assert_kind(error, FailureKind::Transient, text);
    }
}

async fn a_wrong_store_or_master_key_is_refused_at_startup<DB: TestDatabase>(
    database: KeyDatabase<DB>,
) {
    let connect = |key| KeyStore::connect(&database.url, masters(&[key]));
    let error = connect(OLD).await.unwrap_err();
    assert!(matches!(error, PersonalDataError::NotMigrated), "{error}");

    // The store has no key yet. A second master key would split it.
    database.store(&[OLD]).await;
    let migrated = KeyStore::migrate(&database.url, masters(&[NEW])).await;
    for error in [connect(NEW).await.unwrap_err(), migrated.unwrap_err()] {
        assert!(!printed(&error).contains(&NEW[..8]));
        assert_kind(error, FailureKind::Transient, "add it to the master keys");
    }

    (database.run_sql("UPDATE personal_store SET migration = 2")).await;
    connect(OLD).await.unwrap();
    (database.run_sql("UPDATE personal_store SET compatible_from = 3")).await;
    let error = connect(OLD).await.unwrap_err();
    assert_kind(error, FailureKind::Transient, "migration 3");
}

async fn a_reader_decrypts_and_changes_nothing<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let owner = database.keys().await;
    let value = encrypt(&owner, "c-1", "ada").await;
    let urls = match DB::NAME {
        "SQLite" => vec![format!("{}?mode=ro", database.url)],
        #[cfg(feature = "sqlx-mysql")]
        "MySQL" => vec![crate::mysql::reader_url(&database.url).await],
        _ => {
            let options: PgConnectOptions = database.url.parse().unwrap();
            let role = options.get_database().unwrap().to_owned();
            let grant = format!(
                "CREATE ROLE {role} LOGIN PASSWORD 'reader'; GRANT SELECT ON personal_store, personal_key TO {role}"
            );
            database.run_sql(&grant).await;
            let as_role = options.username(&role).password("reader").to_url_lossy();
            let read_only = "options=-c%20default_transaction_read_only%3Don";
            vec![as_role.to_string(), format!("{}&{read_only}", database.url)]
        }
    };
    let mut readers = Vec::new();
    for url in &urls {
        KeyStore::migrate(url, masters(&[OLD])).await.unwrap();
        let store = KeyStore::connect(url, masters(&[NEW, OLD])).await.unwrap();
        let reader = uncached(store.clone());
        assert_eq!(read(&reader, &value).await.unwrap(), "ada");
        assert_eq!(store.usage().await.unwrap()[1].keys, 1);
        reader.of("c-1").await.unwrap();
        for error in [
            reader.of("c-2").await.unwrap_err(),
            reader.erase("c-1", note()).await.unwrap_err(),
            store.rotate().await.unwrap_err(),
        ] {
            assert_kind(error, FailureKind::Transient, "is not permitted");
        }
        readers.push(reader);
    }
    assert_eq!(database.number(KEYS).await, 1);
    owner.erase("c-1", note()).await.unwrap();
    for reader in readers {
        assert_eq!(read(&reader, &value).await, None);
    }
}

async fn cancelled_changes_leave_no_lock<DB: TestDatabase>(database: KeyDatabase<DB>) {
    let keys = database.keys().await;
    let other = database.store(&[OLD]).await;
    for polls in 1..12 {
        // A cancelled operation closes its connection. This opens the next one.
        keys.is_erased(polls).await.unwrap();
        cancel_after(polls, keys.of(polls)).await;
        // It needs the exclusive lock.
        other.rotate().await.unwrap();
        let value = encrypt(&keys, &polls.to_string(), "ada").await;
        assert!(read(&uncached(other.clone()), &value).await.is_some());
    }
    assert_eq!(database.number(KEYS).await, 11);
}

#[tokio::test]
async fn an_invalid_subject_is_refused_and_not_quoted() {
    let database = KeyDatabase::<Sqlite>::new().await;
    let keys = database.keys().await;
    for (subject, cause) in [
        ("", "1 to 200 bytes"),
        (&"bob".repeat(67), "1 to 200 bytes"),
        ("bob@example.com", "`@`"),
        ("bob lovelace", "whitespace"),
        ("bob\r\n", "whitespace"),
        ("bob\0", "control characters"),
        ("\u{feff}bob", "byte order mark"),
    ] {
        for error in [
            keys.of(subject).await.unwrap_err(),
            keys.erase(subject, note()).await.unwrap_err(),
        ] {
            assert!(!printed(&error).contains("bob"), "{error}");
            assert_kind(error, FailureKind::Permanent, cause);
        }
    }
    keys.of("x".repeat(200)).await.unwrap();
    let rows = "SELECT count(*) FROM personal_key";
    assert_eq!(database.number(rows).await, 1);
}

#[tokio::test]
async fn an_unsafe_or_invalid_url_is_refused_and_not_quoted() {
    let with_outbox = outbox_tests::sqlite().await;
    for (url, cause) in [
        (with_outbox.url.as_str(), "a file of its own"),
        ("sqlite::memory:", "loses its keys"),
        ("hunter2", "must begin with"),
        ("sqlite:keys.db?hunter2=1", "is invalid"),
        ("postgres://ada:hunter2@:port/keys", "is invalid"),
    ] {
        let error = KeyStore::migrate(url, masters(&[OLD])).await.unwrap_err();
        assert!(!printed(&error).contains("hunter2"), "{error:?}");
        assert_kind(error, FailureKind::Transient, cause);
    }
}

#[tokio::test]
async fn an_erased_key_is_overwritten_in_the_sqlite_file() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("keys.db");
    let url = format!("sqlite:{}\n", path.display());
    assert!(KeyStore::connect(&url, masters(&[OLD])).await.is_err());
    assert!(!path.exists());
    let keys = uncached(KeyStore::migrate(&url, masters(&[OLD])).await.unwrap());
    for subject in 1..=3 {
        keys.of(subject).await.unwrap();
    }
    let pool = sqlx::SqlitePool::connect(url.trim()).await.unwrap();
    let sql = "SELECT hex(substr(wrapped_key, 25, 16)) FROM personal_key WHERE subject = '2'";
    let wrapped = Sqlite::texts(&pool, sql).await.remove(0);
    let is_on_disk = || {
        let mut files = fs::read_dir(folder.path()).unwrap();
        files.any(|file| {
            hex::encode_upper(fs::read(file.unwrap().path()).unwrap()).contains(&wrapped)
        })
    };
    assert!(is_on_disk());
    // The row grows, so it moves within its page.
    let long = Note::new("dpo", &"x".repeat(300)).unwrap();
    keys.erase(2, long).await.unwrap();
    assert!(!is_on_disk());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_store_that_does_not_answer_times_out_and_recovers() {
    let database = KeyDatabase::<Postgres>::new().await;
    let store = database.store(&[OLD]).await;
    let value = encrypt(&uncached(store.clone()), "c-1", "ada").await;
    let mut blocker = database.pool.begin().await.unwrap();
    let lock = sqlx::raw_sql("LOCK TABLE personal_key");
    lock.execute(&mut *blocker).await.unwrap();

    let impatient = uncached(store.clone().timeout(Duration::from_millis(20)));
    let error = impatient.decrypt(&value).await.unwrap_err();
    assert_kind(error, FailureKind::Transient, "timed out after 20ms");
    blocker.rollback().await.unwrap();
    assert!(!format!("{store:?}").contains("postgres"));
    assert!(read(&uncached(store), &value).await.is_some());
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn changes_are_durable_and_statistics_copy_no_key() {
    let database = KeyDatabase::<Postgres>::new().await;
    let asynchronous = "DO $$ BEGIN EXECUTE format(
        'ALTER DATABASE %I SET synchronous_commit = off', current_database()); END $$";
    database.run_sql(asynchronous).await;
    let keys = database.keys().await;
    let record =
        "ALTER TABLE personal_key ADD mode text DEFAULT current_setting('synchronous_commit')";
    database.run_sql(record).await;
    keys.of("c-1").await.unwrap();
    keys.erase("c-2", note()).await.unwrap();
    let modes = database.texts("SELECT mode FROM personal_key").await;
    assert_eq!(modes, ["on"; 2]);

    database.run_sql("ANALYZE personal_key").await;
    let analyzed = "SELECT attname::text FROM pg_stats WHERE attname IN ('key_id', 'wrapped_key')";
    assert_eq!(database.texts(analyzed).await, ["key_id"]);
}

#[test]
fn released_migrations_are_unchanged() {
    let migrations = [
        include_str!("../../src/store/postgres/0001_personal_keys.sql"),
        include_str!("../../src/store/sqlite/0001_personal_keys.sql"),
    ];
    let released = [
        "fb7399ecdd593a427975819d7681f32dcb3f1822d7a6a92ecfd86eb585fd7abf",
        "f7697c82f4aee7bad9f7e0dc72d7dc8e907ead7c111bb8b932b0ad1313179bd3",
    ];
    let hashes = migrations.map(|sql| hex::encode(Sha256::digest(sql)));
    assert_eq!(hashes, released, "add a migration; never change one");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs PostgreSQL"]
async fn a_store_works_on_postgres_behind_a_pooler() {
    outbox_tests::behind_pooler(async |fixture| {
        let database = KeyDatabase {
            pool: fixture.pool,
            url: fixture.url,
        };
        an_erasure_destroys_one_key_and_keeps_its_first_note(database).await;
    })
    .await;
}

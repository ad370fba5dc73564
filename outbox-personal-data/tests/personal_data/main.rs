//! Personal data: the format, the key store, and its way through a service.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod cache;
mod format;
mod handlers;
mod interop;
mod marker;
mod master_keys;
#[cfg(feature = "sqlx-mysql")]
mod mysql;
mod pools;
mod restores;
mod rotation;
mod shop;
mod store;
mod tenants;
mod test_kit;
mod vectors;

use std::error::Error;
use std::time::Duration;

use outbox_personal_data::{KeyStore, MasterKeys, Personal, SubjectKeys};
use outbox_runtime::dead_letters::Note;
use outbox_tests::TestDatabase;
use sqlx::Pool;

const OLD: &str = "8f2c1be07a5d4396c1e8d20b6f47a9135e0cb7d482f61a39d7054ec2b98a6f10";
const NEW: &str = "d14a07f3928be56c03b7a1e94d2f68c5b0e39a7156fd842c1b6e90a3f7c25d48";

/// Runs each generic test `async fn name<DB: TestDatabase>(database: KeyDatabase<DB>)` on each database.
macro_rules! on_both_key_stores {
    ($($name:ident),+ $(,)?) => {
        mod on_sqlite {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn $name() {
                super::$name($crate::KeyDatabase::<sqlx::Sqlite>::new().await).await;
            })+
        }

        mod on_postgres {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs PostgreSQL"]
            async fn $name() {
                super::$name($crate::KeyDatabase::<sqlx::Postgres>::new().await).await;
            })+
        }

        #[cfg(feature = "sqlx-mysql")]
        mod on_mysql {
            $(#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            #[ignore = "needs MySQL"]
            async fn $name() {
                super::$name($crate::KeyDatabase::<sqlx::MySql>::new().await).await;
            })+
        }
    };
}
pub(crate) use on_both_key_stores;

/// A new database for a key store.
pub struct KeyDatabase<DB: TestDatabase> {
    pool: Pool<DB>,
    url: String,
}

impl<DB: TestDatabase> KeyDatabase<DB> {
    async fn new() -> Self {
        let (pool, url) = DB::create().await;
        Self { pool, url }
    }

    /// Opens the store as another process would.
    async fn store(&self, keys: &[&str]) -> KeyStore {
        let store = KeyStore::migrate(&self.url, masters(keys)).await.unwrap();
        store.timeout(outbox_test_support::PATIENCE)
    }

    async fn keys(&self) -> SubjectKeys {
        uncached(self.store(&[OLD]).await)
    }

    async fn run_sql(&self, sql: &str) {
        DB::run_sql(&self.pool, sql).await;
    }

    async fn number(&self, sql: &str) -> i64 {
        DB::number(&self.pool, sql).await
    }

    async fn texts(&self, sql: &str) -> Vec<String> {
        DB::texts(&self.pool, sql).await
    }
}

/// The first text on SQLite, and the second on the servers.
fn dialect<DB: TestDatabase, T>(sqlite: T, postgres: T) -> T {
    match DB::NAME {
        "SQLite" => sqlite,
        _ => postgres,
    }
}

fn masters(keys: &[&str]) -> MasterKeys {
    MasterKeys::parse(&keys.join(",")).unwrap()
}

fn uncached(store: KeyStore) -> SubjectKeys {
    SubjectKeys::with_cache(store, 0, Duration::ZERO).unwrap()
}

fn note() -> Note {
    Note::new("dpo", "request 4711").unwrap()
}

async fn encrypt(keys: &SubjectKeys, subject: &str, value: &str) -> Personal<String> {
    keys.of(subject).await.unwrap().encrypt(value).unwrap()
}

async fn read(keys: &SubjectKeys, value: &Personal<String>) -> Option<String> {
    let value = keys.decrypt(value).await.unwrap();
    value.map(|value| value.into_exposed())
}

fn text_of<T>(value: &Personal<T>) -> String {
    let json = serde_json::to_value(value).unwrap();
    json.as_str().unwrap().to_owned()
}

/// Everything that an error can print.
fn printed(error: &dyn Error) -> String {
    let source = error.source().map(printed).unwrap_or_default();
    format!("{error} {error:?} {source}")
}

//! The traps of MySQL and MariaDB.

use outbox_personal_data::KeyStore;
use sqlx::mysql::{MySql, MySqlConnectOptions, MySqlPoolOptions};
use sqlx::{AssertSqlSafe, ConnectOptions, Executor};

use crate::{KeyDatabase, OLD, encrypt, masters, note, read, uncached};

/// Creates a user who can only read the database.
pub async fn reader_url(url: &str) -> String {
    let options: MySqlConnectOptions = url.parse().unwrap();
    let name = format!("reader_{:016x}", fastrand::u64(..));
    // An anonymous user of `localhost` would have priority over one of any host.
    let users = format!("{name}@'%', {name}@localhost");
    let grant = format!("CREATE USER {users}; GRANT SELECT ON * TO {users}");
    let mut connection = options.connect().await.unwrap();
    connection.execute(AssertSqlSafe(grant)).await.unwrap();
    let mut url = options.username(&name).to_url_lossy();
    url.set_password(None).unwrap();
    url.to_string()
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn similar_subjects_have_their_own_keys() {
    let database = KeyDatabase::<MySql>::new().await;
    database
        .run_sql("ALTER DATABASE COLLATE utf8mb4_general_ci")
        .await;
    let (keys, long) = (database.keys().await, "a".repeat(200));
    let mut values = Vec::new();
    for subject in ["a", "A", "á", "a!", "😀", "😁", long.as_str()] {
        values.push((subject, encrypt(&keys, subject, subject).await));
    }
    for (subject, value) in values {
        assert_eq!(read(&keys, &value).await.as_deref(), Some(subject));
        keys.erase_existing(subject, note()).await.unwrap();
        assert_eq!(read(&keys, &value).await, None);
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn an_interrupted_migration_continues() {
    let database = KeyDatabase::<MySql>::new().await;
    database.store(&[OLD]).await;
    for undo in ["DELETE FROM personal_store", "DROP TABLE personal_store"] {
        database.run_sql(undo).await;
        assert!(
            KeyStore::connect(&database.url, masters(&[OLD]))
                .await
                .is_err()
        );
        let keys = database.keys().await;
        let value = encrypt(&keys, "c-1", "ada").await;
        assert_eq!(read(&keys, &value).await.unwrap(), "ada");
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_pool_without_autocommit_sees_an_erasure() {
    let database = KeyDatabase::<MySql>::new().await;
    let owner = database.keys().await;
    let value = encrypt(&owner, "c-1", "ada").await;
    let pool = MySqlPoolOptions::new()
        .max_connections(1)
        .after_connect(|connection, _| {
            Box::pin(async move { connection.execute("SET autocommit = 0").await.map(drop) })
        });
    let pool = pool.connect_lazy(&database.url).unwrap();
    let reader = uncached(
        KeyStore::connect_with(&pool, masters(&[OLD]))
            .await
            .unwrap(),
    );
    assert!(read(&reader, &value).await.is_some());
    owner.erase("c-1", note()).await.unwrap();
    assert_eq!(read(&reader, &value).await, None);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn a_server_that_can_lose_keys_is_reported() {
    let database = KeyDatabase::<MySql>::new().await;
    let pool = MySqlPoolOptions::new().connect_lazy(&database.url).unwrap();
    let setting = sqlx::query_scalar("SELECT @@innodb_flush_log_at_trx_commit <> 1");
    let is_unsafe: bool = setting.fetch_one(&pool).await.unwrap();
    let (log, _guard) = outbox_tests::Log::record();
    database.store(&[OLD]).await;
    assert_eq!(log.text().contains("can lose keys"), is_unsafe);
}

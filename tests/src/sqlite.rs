use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::MessageContext;
use outbox_runtime::testing::sqlite_pool;
use sqlx::sqlite::SqliteOperation;
use sqlx::{AssertSqlSafe, Pool, Sqlite};
use tokio::task::JoinSet;

use crate::{Fixture, TestDatabase};

/// Creates a database file in a temporary folder.
pub async fn sqlite() -> Fixture<Sqlite> {
    let (pool, url) = Sqlite::create().await;
    Fixture::new(pool, url).await
}

impl Fixture<Sqlite> {
    /// Starts eight writers, each of which holds the write lock for 50 ms. Other writers wait for all of them.
    pub fn keep_busy(&self) -> JoinSet<()> {
        let mut writers = JoinSet::new();
        for _ in 0..8 {
            let outbox = self.outbox.clone();
            writers.spawn(async move {
                loop {
                    let mut unit_of_work = outbox.begin(MessageContext::new()).await.unwrap();
                    unit_of_work.connection().await.unwrap();
                    tokio::time::sleep(Duration::from_millis(50)).await;
                    unit_of_work.rollback().await.unwrap();
                }
            });
        }
        writers
    }
}

#[async_trait]
impl TestDatabase for Sqlite {
    // SQL can't sleep here, and a trigger that computes would take much longer on a busy machine.
    async fn with_slow_parking(pool: &Pool<Self>) -> Pool<Self> {
        let options = pool.options().clone().after_connect(|connection, _| {
            Box::pin(async {
                connection.lock_handle().await?.set_update_hook(|row| {
                    if row.operation == SqliteOperation::Insert
                        && row.table == "outbox_parked_message"
                    {
                        std::thread::sleep(Duration::from_millis(5));
                    }
                });
                Ok(())
            })
        });
        options.connect_lazy_with((*pool.connect_options()).clone())
    }

    async fn create() -> (Pool<Self>, String) {
        let pool = sqlite_pool().await.expect("the file opens");
        let options = pool.connect_options();
        let url = format!("sqlite://{}", options.get_filename().display());
        (pool, url)
    }

    async fn run_sql(pool: &Pool<Self>, sql: &str) {
        sqlx::raw_sql(AssertSqlSafe(sql))
            .execute(pool)
            .await
            .expect(sql);
    }

    async fn run_untranslated(connection: &mut Self::Connection, sql: &str) {
        let script = sqlx::raw_sql(sqlx::AssertSqlSafe(sql));
        script.execute(connection).await.expect(sql);
    }

    async fn number(pool: &Pool<Self>, sql: &str) -> i64 {
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_one(pool)
            .await
            .expect(sql)
    }

    async fn number_in(connection: &mut Self::Connection, sql: &str) -> i64 {
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_one(connection)
            .await
            .expect(sql)
    }

    async fn texts(pool: &Pool<Self>, sql: &str) -> Vec<String> {
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_all(pool)
            .await
            .expect(sql)
    }
}

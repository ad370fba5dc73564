use async_trait::async_trait;
use sqlx::postgres::{PgConnectOptions, PgPoolOptions};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Pool, Postgres};
use uuid::Uuid;

use crate::{Fixture, TestDatabase};

/// Creates a database on the shared server. A test that calls it has `#[ignore = "needs PostgreSQL"]`.
pub async fn postgres() -> Fixture<Postgres> {
    postgres_on(&outbox_test_support::postgres_url()).await
}

/// Creates a database on the server with this URL.
pub async fn postgres_on(server: &str) -> Fixture<Postgres> {
    let (pool, url) = create_on(server).await;
    Fixture::new(pool, url).await
}

async fn create_on(server: &str) -> (Pool<Postgres>, String) {
    let options: PgConnectOptions = server.parse().expect("a PostgreSQL URL");
    let name = format!("outbox_test_{}", Uuid::new_v4().simple());
    let mut connection = options
        .connect()
        .await
        .expect("the server accepts connections");
    sqlx::query(AssertSqlSafe(format!("CREATE DATABASE {name}")))
        .execute(&mut connection)
        .await
        .expect("the server creates the database");
    connection.close().await.expect("the connection closes");
    let options = options.database(&name);
    let url = options.to_url_lossy().to_string();
    let pool = PgPoolOptions::new()
        .max_connections(40)
        .connect_with(options)
        .await
        .expect("the database accepts connections");
    (pool, url)
}

#[async_trait]
impl TestDatabase for Postgres {
    async fn with_slow_parking(pool: &Pool<Self>) -> Pool<Self> {
        let trigger = "
            CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql
            AS $$ BEGIN PERFORM pg_sleep(0.005); RETURN NEW; END $$;
            CREATE TRIGGER slowly BEFORE INSERT ON outbox_parked_message
            FOR EACH ROW EXECUTE FUNCTION slowly()";
        Self::run_sql(pool, trigger).await;
        pool.clone()
    }

    async fn create() -> (Pool<Self>, String) {
        create_on(&outbox_test_support::postgres_url()).await
    }

    async fn run_sql(pool: &Pool<Self>, sql: &str) {
        sqlx::raw_sql(AssertSqlSafe(sql))
            .execute(pool)
            .await
            .expect(sql);
    }

    async fn number(pool: &Pool<Self>, sql: &str) -> i64 {
        loop {
            let read = sqlx::query_scalar(AssertSqlSafe(sql)).fetch_one(pool).await;
            match read {
                // With serializable isolation, even a read can fail.
                Err(sqlx::Error::Database(error)) if error.code().as_deref() == Some("40001") => {}
                other => return other.expect(sql),
            }
        }
    }

    async fn texts(pool: &Pool<Self>, sql: &str) -> Vec<String> {
        sqlx::query_scalar(AssertSqlSafe(sql))
            .fetch_all(pool)
            .await
            .expect(sql)
    }
}

use std::hash::{DefaultHasher, Hash, Hasher};

use async_trait::async_trait;
use outbox_runtime::Outbox;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgPoolOptions};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Pool, Postgres};

use crate::database_names::{is_abandoned, new_name};
use crate::{Fixture, TestDatabase};

/// Creates a database on the shared server. A test that calls it has `#[ignore = "needs PostgreSQL"]`.
pub async fn postgres() -> Fixture<Postgres> {
    let server = outbox_test_support::postgres_url();
    let (pool, url) = create_on(&server, Tables::Migrated).await;
    Fixture::new(pool, url).await
}

/// Creates a database on the server with this URL.
pub async fn postgres_on(server: &str) -> Fixture<Postgres> {
    let (pool, url) = create_on(server, Tables::None).await;
    Fixture::new(pool, url).await
}

/// Like [`postgres_on`], but the outbox is in the schema `messaging`, as in the book.
pub async fn postgres_with_schema(server: &str) -> Fixture<Postgres> {
    let (pool, url) = create_on(server, Tables::None).await;
    let outbox = Outbox::builder("test", pool.clone()).schema("messaging");
    let outbox = outbox.build().expect("a valid name");
    outbox.migrate().await.expect("the migration succeeds");
    Fixture { pool, outbox, url }
}

enum Tables {
    None,
    Migrated,
}

async fn create_on(server: &str, tables: Tables) -> (Pool<Postgres>, String) {
    let options: PgConnectOptions = server.parse().expect("a PostgreSQL URL");
    let name = new_name();
    let mut connection = options
        .connect()
        .await
        .expect("the server accepts connections");
    if let Tables::Migrated = tables {
        drop_abandoned(&mut connection).await;
    }
    let template = match tables {
        Tables::None => "template1".to_owned(),
        Tables::Migrated => migrated_template(&mut connection, &options).await,
    };
    execute(
        &mut connection,
        &format!("CREATE DATABASE {name} TEMPLATE {template}"),
    )
    .await;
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

/// Drops the databases of tests that have ended. Each drop forces a checkpoint, so only one test at a time does it.
async fn drop_abandoned(connection: &mut PgConnection) {
    // A drop would wait for a connection that is still open.
    let unused = "SELECT datname::text FROM pg_database
        WHERE pg_try_advisory_lock(1) AND NOT EXISTS (SELECT FROM pg_stat_activity WHERE datid = pg_database.oid)";
    let names = sqlx::query_scalar::<_, String>(unused);
    let names = names.fetch_all(&mut *connection).await.expect(unused);
    for name in names.iter().filter(|name| is_abandoned(name)) {
        let drop = sqlx::query(AssertSqlSafe(format!("DROP DATABASE \"{name}\"")));
        // A replication slot or a subscription can keep it.
        let _left = drop.execute(&mut *connection).await;
    }
}

/// The name of a database with all migrations, which the first caller creates. Copying it is faster than migrating.
async fn migrated_template(connection: &mut PgConnection, options: &PgConnectOptions) -> String {
    let draft = new_name();
    let pool = PgPoolOptions::new().connect_lazy_with(options.clone().database(&draft));
    let outbox = Outbox::<Postgres>::new("test", pool.clone());
    // A server can outlive a change of the migrations.
    let mut hasher = DefaultHasher::new();
    for migration in outbox.migrations() {
        migration.sql.hash(&mut hasher);
    }
    let name = format!("outbox_template_{:x}", hasher.finish());
    execute(connection, "SELECT pg_advisory_lock(0)").await;
    let find = sqlx::query("SELECT FROM pg_database WHERE datname = $1").bind(&name);
    if find
        .fetch_optional(&mut *connection)
        .await
        .expect("the server lists its databases")
        .is_none()
    {
        execute(connection, &format!("CREATE DATABASE {draft}")).await;
        outbox.migrate().await.expect("the migration succeeds");
        // They are the names of the test program that came first.
        let names = sqlx::raw_sql("DELETE FROM outbox_release").execute(&pool);
        names.await.expect("the names are deleted");
        pool.close().await;
        execute(
            connection,
            &format!("ALTER DATABASE {draft} RENAME TO {name}"),
        )
        .await;
    }
    execute(connection, "SELECT pg_advisory_unlock(0)").await;
    name
}

async fn execute(connection: &mut PgConnection, sql: &str) {
    sqlx::query(AssertSqlSafe(sql))
        .execute(connection)
        .await
        .expect(sql);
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
        create_on(&outbox_test_support::postgres_url(), Tables::None).await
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
        loop {
            let read = sqlx::query_scalar(AssertSqlSafe(sql)).fetch_one(pool).await;
            match read {
                // With serializable isolation, even a read can fail.
                Err(sqlx::Error::Database(error)) if error.code().as_deref() == Some("40001") => {}
                other => return other.expect(sql),
            }
        }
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

#[cfg(test)]
mod tests {
    use super::*;

    /// With a server of the contributor, `cargo xtask test` runs this test before all others.
    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn the_server_suits_the_tests() {
        let server = PgConnection::connect(&outbox_test_support::postgres_url()).await;
        let mut server = server.unwrap_or_else(|error| panic!("cannot connect: {error}"));
        let settings =
            "SELECT current_setting('is_superuser')::bool, current_setting('max_connections')::int";
        let settings = sqlx::query_as(settings).fetch_one(&mut server).await;
        let (is_superuser, connections): (bool, i32) = settings.unwrap();
        assert!(
            is_superuser,
            "the user must be a superuser, because the tests create databases and roles"
        );
        assert!(
            connections >= 100,
            "`max_connections` must be at least 100, got {connections}"
        );
    }
}

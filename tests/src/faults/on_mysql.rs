use std::path::Path;
use std::time::Duration;

use async_trait::async_trait;
use outbox_runtime::{Metadata, Outbox};
use outbox_servers::{Kind, Server, Setup};
use sqlx::mysql::MySqlPoolOptions;
use sqlx::{AssertSqlSafe, Executor, MySql, Pool, Row};

use super::database::{FaultDb, effect_values};
use super::replica::{self, DATABASE, rows, texts};
use super::test_env::{NotExercised, Requirement, TestEnv, shared_url, start_database};
use crate::{Fixture, TestDatabase};

const LISTINGS: &str = include_str!("../../../book/listings/sql/mysql.sql");

fn server(env: &TestEnv<MySql>) -> &Server {
    env.server.as_ref().expect("the run has its own server")
}

/// Migrations and workers get only the privileges of the book. So the workers can't write on a read-only server.
async fn create_database(server: &Server) -> Fixture<MySql> {
    let (grants, _) = LISTINGS
        .split_once("-- ANCHOR_END: grants")
        .expect("the listing");
    let create =
        format!("CREATE DATABASE {DATABASE}; CREATE USER shop_service, shop_migrations; {grants}");
    texts(server, &create).await;
    let url = |user| format!("mysql://{user}@127.0.0.1:{}/{DATABASE}", server.port());
    let open = async |user| MySql::open(&url(user)).await.expect("the user can connect");
    Outbox::new("test", open("shop_migrations").await)
        .migrate()
        .await
        .expect("the privileges suffice");
    Fixture::new(open("root").await, url("shop_service")).await
}

async fn tables(server: &Server) -> Vec<String> {
    texts(
        server,
        &format!("SHOW FULL TABLES IN {DATABASE} WHERE table_type = 'BASE TABLE'"),
    )
    .await
}

#[async_trait]
impl FaultDb for MySql {
    const CLI_NAME: &'static str = "mysql";
    const MESSAGE_ID: &'static str = "lower(hex(message_id))";
    const EFFECT_ID: &'static str = "BIGINT AUTO_INCREMENT PRIMARY KEY";
    const RANDOM_TEXT: &'static str = "uuid()";
    const SIMULATES_LOST_ANSWERS: bool = false;
    const HAS_LISTENER: bool = false;
    const LEASE_FACTOR: u32 = 3;
    const NEWEST_EVENT_TIME: &'static str = "SELECT timestampdiff(SECOND, '1970-01-01', occurred_at) FROM outbox_message ORDER BY id DESC LIMIT 1";

    async fn create_env(requirement: Requirement) -> Result<TestEnv<Self>, NotExercised> {
        let setup = match requirement {
            Requirement::None => {
                let fixture = crate::mysql_on(&shared_url(Kind::MySql)?).await;
                return Ok(TestEnv::new(fixture, None, None).await);
            }
            Requirement::Standby => replica::setup(),
            Requirement::Restart => Setup::default(),
            // Otherwise, the timed waits of MySQL return at once, and its threads take all processors.
            Requirement::Clock => Setup::default().environment("FAKETIME_FORCE_MONOTONIC_FIX", "0"),
        };
        let (server, clock) = start_database(Kind::MySql, setup, requirement)?;
        Ok(TestEnv::new(create_database(&server).await, Some(server), clock).await)
    }

    async fn open(url: &str) -> Result<Pool<Self>, sqlx::Error> {
        let options = MySqlPoolOptions::new().max_connections(14);
        options
            .acquire_timeout(Duration::from_secs(3))
            .connect(url)
            .await
    }

    async fn try_number(pool: &Pool<Self>, sql: &str) -> Result<i64, sqlx::Error> {
        let row = pool.fetch_one(AssertSqlSafe(Self::translate(sql))).await?;
        row.try_get_unchecked::<&str, _>(0)?
            .parse()
            .map_err(sqlx::Error::decode)
    }

    async fn try_run(pool: &Pool<Self>, sql: &str) -> Result<(), sqlx::Error> {
        pool.execute(AssertSqlSafe(Self::translate(sql)))
            .await
            .map(drop)
    }

    async fn insert_effect(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error> {
        let (message_id, aggregate_id, sequence) = effect_values(metadata);
        let sql =
            "INSERT INTO effect (consumer, message_id, aggregate_id, sequence) VALUES (?, ?, ?, ?)";
        let insert = sqlx::query(sql).bind(consumer).bind(message_id);
        connection
            .execute(insert.bind(aggregate_id).bind(sequence))
            .await
            .map(drop)
    }

    async fn is_poisoned(
        connection: &mut Self::Connection,
        account: &str,
    ) -> Result<bool, sqlx::Error> {
        let query = sqlx::query("SELECT 1 FROM poison WHERE account = ?").bind(account);
        Ok(!connection.fetch_all(query).await?.is_empty())
    }

    async fn delete_inbox_row(
        connection: &mut Self::Connection,
        consumer: &str,
        metadata: &Metadata,
    ) -> Result<(), sqlx::Error> {
        let delete =
            sqlx::query("DELETE FROM inbox_message WHERE consumer = ? AND idempotency_key = ?");
        connection
            .execute(delete.bind(consumer).bind(metadata.message_id.to_string()))
            .await
            .map(drop)
    }

    async fn insert_old_rows(fixture: &Fixture<Self>, rows: i64) {
        let insert = format!("INSERT INTO outbox_message (event_type, payload)
             SELECT 'bell.rang', '{{\"times\":1}}' FROM outbox_slot a, outbox_slot b, outbox_slot c LIMIT {rows};
             UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)");
        fixture.run_sql(&insert).await;
    }

    async fn hold_snapshot(connection: &mut Self::Connection) -> Result<(), sqlx::Error> {
        connection
            .execute("START TRANSACTION WITH CONSISTENT SNAPSHOT")
            .await
            .map(drop)
    }

    /// The backup is a database, because the server's package has no program for dumps.
    async fn back_up(env: &TestEnv<Self>, _: &Path) {
        let server = server(env);
        let mut create =
            "CREATE DATABASE backup; USE backup; SET foreign_key_checks = 0;".to_owned();
        let (mut locks, mut copies) = (Vec::new(), String::new());
        for table in tables(server).await {
            let definition = rows(server, &format!("SHOW CREATE TABLE {DATABASE}.{table}")).await;
            create.extend([definition[0].get_unchecked(1), ";"]);
            let stored =
                format!("SHOW COLUMNS IN {DATABASE}.{table} WHERE extra NOT LIKE 'STORED%'");
            let columns = texts(server, &stored).await.join("`, `");
            locks.push(format!("{DATABASE}.{table} READ, backup.{table} WRITE"));
            copies += &format!(
                "INSERT INTO backup.{table} (`{columns}`) SELECT `{columns}` FROM {DATABASE}.{table};"
            );
        }
        texts(server, &create).await;
        texts(
            server,
            &format!(
                "SET foreign_key_checks = 0; LOCK TABLES {}; {copies}",
                locks.join(", ")
            ),
        )
        .await;
    }

    async fn restore(env: &TestEnv<Self>, _: &Path, query: &str) -> (Vec<String>, Vec<String>) {
        let (server, query) = (server(env), Self::translate(query));
        let new = texts(
            server,
            &format!("CREATE DATABASE replaced; USE backup; {query}"),
        )
        .await;
        let swap = |table| {
            format!("{DATABASE}.{table} TO replaced.{table}, backup.{table} TO {DATABASE}.{table}")
        };
        let swaps = Vec::from_iter(tables(server).await.into_iter().map(swap));
        texts(server, &format!("RENAME TABLE {}", swaps.join(", "))).await;
        let read_old =
            format!("USE replaced; {query}; DROP DATABASE replaced; DROP DATABASE backup");
        (texts(server, &read_old).await, new)
    }

    async fn cut_connections(env: &TestEnv<Self>) -> i64 {
        let Ok(mut connection) = env.fixture.pool.acquire().await else {
            return 0;
        };
        let others = "SELECT concat('KILL ', id) FROM information_schema.processlist WHERE db = database() AND id <> connection_id()";
        let mut cut = 0;
        for row in connection.fetch_all(others).await.unwrap_or_default() {
            let kill: String = row.get_unchecked(0);
            cut += i64::from(connection.execute(AssertSqlSafe(kill)).await.is_ok());
        }
        cut
    }
}

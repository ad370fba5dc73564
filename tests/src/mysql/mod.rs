mod translation;

use async_trait::async_trait;
use sqlx::mysql::{MySqlConnectOptions, MySqlConnection, MySqlPoolOptions};
use sqlx::{AssertSqlSafe, ConnectOptions, Connection, Executor, MySql, Pool, Row};

use crate::database_names::{is_abandoned, new_name};
use crate::{Fixture, TestDatabase};

/// The tests' own tables compare texts as on the other databases.
const COLLATION: &str =
    "CHARACTER SET utf8mb4 /*!80000 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */";

/// Creates a database on the shared server. A test that calls it has `#[ignore = "needs MySQL"]`, and `mysql` or
/// `mariadb` in its path.
pub async fn mysql() -> Fixture<MySql> {
    mysql_on(&outbox_test_support::mysql_url()).await
}

/// Creates a database on the server with this URL.
pub async fn mysql_on(server: &str) -> Fixture<MySql> {
    let (pool, url) = create_on(server).await;
    Fixture::new(pool, url).await
}

async fn create_on(server: &str) -> (Pool<MySql>, String) {
    let options: MySqlConnectOptions = server.parse().expect("a MySQL URL");
    let mut connection = options
        .connect()
        .await
        .expect("the server accepts connections");
    let name = new_name();
    let create = format!("CREATE DATABASE {name} {COLLATION}");
    connection
        .execute(AssertSqlSafe(create))
        .await
        .expect("the database is created");
    drop_abandoned(&mut connection)
        .await
        .expect("the server lists its databases");
    connection.close().await.expect("the connection closes");
    let options = options.database(&name);
    let url = options.to_url_lossy().to_string();
    let pool = MySqlPoolOptions::new()
        .max_connections(40)
        .connect_with(options);
    (pool.await.expect("the database accepts connections"), url)
}

/// Drops the databases of processes that have ended, because the server's folder can be in memory.
async fn drop_abandoned(connection: &mut MySqlConnection) -> sqlx::Result<()> {
    let list = "SET lock_wait_timeout = 1, innodb_lock_wait_timeout = 1; SHOW DATABASES";
    for row in connection.fetch_all(list).await? {
        let name: String = row.try_get_unchecked(0)?;
        let claim = format!("SELECT get_lock('{name}', 0)");
        if is_abandoned(&name) && MySql::number_in(connection, &claim).await == 1 {
            let drop = format!("DROP DATABASE IF EXISTS {name}");
            let _left_for_the_next_test = connection.execute(AssertSqlSafe(drop)).await;
        }
    }
    Ok(())
}

/// The first column of all rows. Without arguments, the server sends each type as text.
async fn first_column(connection: &mut MySqlConnection, sql: &str) -> Vec<String> {
    let sql = MySql::translate(sql);
    let rows = connection
        .fetch_all(AssertSqlSafe(&*sql))
        .await
        .expect(&sql);
    rows.iter()
        .map(|row| row.try_get_unchecked(0).expect(&sql))
        .collect()
}

#[async_trait]
impl TestDatabase for MySql {
    fn translate(sql: &str) -> String {
        translation::translate(sql)
    }

    /// A schema is a database of the shared server.
    fn schema_name(pool: &Pool<Self>, name: &str) -> String {
        let options = pool.connect_options();
        format!("{}_{name}", options.get_database().expect("a database"))
    }

    async fn with_slow_parking(pool: &Pool<Self>) -> Pool<Self> {
        let trigger = "CREATE TRIGGER slowly BEFORE INSERT ON outbox_parked_message FOR EACH ROW DO sleep(0.005)";
        Self::run_sql(pool, trigger).await;
        pool.clone()
    }

    async fn create() -> (Pool<Self>, String) {
        create_on(&outbox_test_support::mysql_url()).await
    }

    /// Locks no gaps, as on PostgreSQL. The runtime gets the connection with the server's default.
    async fn run_sql(pool: &Pool<Self>, sql: &str) {
        let sql = format!(
            "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED; {};
             SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
            Self::translate(sql).trim_end().trim_end_matches(';')
        );
        pool.execute(AssertSqlSafe(&*sql)).await.expect(&sql);
    }

    async fn run_untranslated(connection: &mut Self::Connection, sql: &str) {
        let script = sqlx::raw_sql(sqlx::AssertSqlSafe(sql));
        script.execute(connection).await.expect(sql);
    }

    async fn number(pool: &Pool<Self>, sql: &str) -> i64 {
        Self::number_in(&mut pool.acquire().await.expect(sql), sql).await
    }

    async fn number_in(connection: &mut Self::Connection, sql: &str) -> i64 {
        let column = first_column(connection, sql).await;
        column.first().expect(sql).parse().expect(sql)
    }

    async fn texts(pool: &Pool<Self>, sql: &str) -> Vec<String> {
        first_column(&mut pool.acquire().await.expect(sql), sql).await
    }
}

//! Replication between two servers of MySQL or MariaDB.

use outbox_servers::{Kind, Server, Setup};
use sqlx::mysql::{MySqlConnection, MySqlRow};
use sqlx::{AssertSqlSafe, Connection, Executor, Row};

/// The database on a run's own server.
pub(super) const DATABASE: &str = "shop";

/// A server whose binary log has all commits, also the replicated ones.
pub(super) fn setup() -> Setup {
    let id = format!("server-id={}", uuid::Uuid::new_v4().as_fields().0 | 1);
    let settings = [
        &*id,
        "log-bin=binlog",
        "log-slave-updates=ON",
        "skip-slave-start",
    ];
    settings.into_iter().fold(Setup::default(), Setup::setting)
}

/// Starts a read-only replica, which applies the whole log of the primary.
pub(super) async fn start(primary: &Server) -> Server {
    let replica =
        Server::start_with(Kind::MySql, setup().setting("read-only")).expect("the replica starts");
    let (change, prefix) = match primary.program().ends_with("mariadbd") {
        true => ("MASTER", "MASTER"),
        false => ("REPLICATION SOURCE", "SOURCE"),
    };
    let port = primary.port();
    let follow = format!(
        "CHANGE {change} TO {prefix}_HOST = '127.0.0.1', {prefix}_PORT = {port}, {prefix}_USER = 'root'; START REPLICA"
    );
    texts(&replica, &follow).await;
    replica
}

/// Waits until a replica has applied all commits so far.
pub(super) async fn catch_up(replica: &Server, primary: &Server) {
    let log = rows(primary, "SHOW BINARY LOGS")
        .await
        .pop()
        .expect("a binary log");
    let [file, size] = [0, 1].map(|column| log.get_unchecked::<&str, _>(column));
    let wait = format!("SELECT coalesce(master_pos_wait('{file}', {size}, 120) >= 0, 0)");
    assert_eq!(
        texts(replica, &wait).await,
        ["1"],
        "{:?}",
        rows(replica, "SHOW REPLICA STATUS").await
    );
}

pub(super) async fn promote(replica: &Server) {
    texts(replica, "RESET REPLICA ALL; SET GLOBAL read_only = OFF").await;
}

/// Runs statements as `root`, and returns the first column of all rows.
pub(super) async fn texts(server: &Server, sql: &str) -> Vec<String> {
    rows(server, sql)
        .await
        .iter()
        .map(|row| row.get_unchecked(0))
        .collect()
}

/// Repeats the statements after a deadlock.
pub(super) async fn rows(server: &Server, sql: &str) -> Vec<MySqlRow> {
    loop {
        let mut connection = MySqlConnection::connect(server.url())
            .await
            .expect("the server accepts connections");
        match connection.fetch_all(AssertSqlSafe(sql)).await {
            Err(error) if error.to_string().contains("Deadlock") => {}
            rows => return rows.expect(sql),
        }
    }
}

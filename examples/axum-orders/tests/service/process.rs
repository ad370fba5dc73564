//! Runs the program as a process: graceful shutdown on a signal, and startup errors.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use outbox_test_support::eventually;
use rustix::process::{Pid, Signal, kill_process};
use sqlx::sqlite::{SqliteConnectOptions, SqlitePool};

/// Kills the program if the test fails.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn command(folder: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_axum-orders"));
    command
        .current_dir(folder)
        .args(["127.0.0.1:0", "127.0.0.1:0"])
        .stdout(Stdio::piped());
    command
}

async fn database(folder: &Path) -> SqlitePool {
    let options = SqliteConnectOptions::new().filename(folder.join("axum-orders.db"));
    SqlitePool::connect_with(options).await.unwrap()
}

/// The response to a request, with its status line.
fn request(address: &str, text: &str) -> String {
    let mut stream = TcpStream::connect(address).unwrap();
    write!(stream, "{text}").unwrap();
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    response
}

#[tokio::test]
async fn a_signal_shuts_down_the_web_server_and_the_app() {
    let folder = tempfile::tempdir().unwrap();
    for (order, signal) in [("o1", Signal::TERM), ("o2", Signal::INT)] {
        let mut program = Program(command(folder.path()).spawn().unwrap());
        let mut lines = BufReader::new(program.0.stdout.take().unwrap()).lines();
        let line = lines.next().unwrap().unwrap();
        let address = line.strip_prefix("orders: http://").unwrap();
        let body = format!(r#"{{"id":"{order}","total_cents":500}}"#);
        let length = body.len();
        let placed = request(
            address,
            &format!(
                "POST /orders HTTP/1.1\r\nhost: test\r\nconnection: close\r\n\
                 content-type: application/json\r\ncontent-length: {length}\r\n\r\n{body}"
            ),
        );
        assert!(placed.starts_with("HTTP/1.1 201"), "{placed}");
        let show =
            format!("GET /orders/{order} HTTP/1.1\r\nhost: test\r\nconnection: close\r\n\r\n");
        eventually!(request(address, &show).contains(r#""acknowledged":true"#));

        kill_process(Pid::from_child(&program.0), signal).unwrap();
        assert!(program.0.wait().unwrap().success());
        // The leases are released, so the next start does not have to wait for them.
        let leased: i64 = sqlx::query_scalar("SELECT count(owner) FROM outbox_shard")
            .fetch_one(&database(folder.path()).await)
            .await
            .unwrap();
        assert_eq!(leased, 0);
    }
}

#[tokio::test]
async fn a_startup_error_ends_the_program() {
    let folder = tempfile::tempdir().unwrap();
    let options = SqliteConnectOptions::new()
        .filename(folder.path().join("axum-orders.db"))
        .create_if_missing(true);
    let pool = SqlitePool::connect_with(options).await.unwrap();
    let table = "CREATE TABLE orders (id TEXT PRIMARY KEY, total_cents INTEGER, version INTEGER)";
    sqlx::raw_sql(table).execute(&pool).await.unwrap();
    pool.close().await;

    let output = command(folder.path()).output().unwrap();
    assert_eq!(output.status.code(), Some(1));
    let text = String::from_utf8(output.stderr).unwrap();
    let logged = text
        .lines()
        .any(|line| line.contains("ERROR") && line.contains("has no column(s) `acknowledged`"));
    assert!(logged, "{text}");
}

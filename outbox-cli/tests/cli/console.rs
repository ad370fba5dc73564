//! `outbox console`. The tests of `outbox-console` cover its pages.

use std::process::Stdio;

use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

use crate::command::{command, outbox};

const PARKED: &str = "INSERT INTO outbox_parked_lane (consumer, lane, waits_for) VALUES ('mail', 'a', 'operator');
        INSERT INTO outbox_parked_message (consumer, lane, message_id, event_type, schema_version, occurred_at, payload)
        VALUES ('mail', 'a', randomblob(16), 'Sent', 1, 0, '\"card-4711\"')";

pub async fn get(url: &str, page: &str) -> String {
    get_with(url, page, "").await
}

/// Starts a console for these databases, and returns its first page.
pub async fn overview(databases: &str) -> String {
    let mut console = command(databases, "console --read-only");
    let mut console = console.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(console.stdout.take().unwrap()).lines();
    get(&lines.next_line().await.unwrap().unwrap(), "overview").await
}

async fn get_with(url: &str, page: &str, headers: &str) -> String {
    let (host, token) = url["http://".len()..].split_once('/').unwrap();
    let (mut server, mut response) = (TcpStream::connect(host).await.unwrap(), String::new());
    let request = format!("GET /{token}{page} HTTP/1.0\r\nHost: {host}\r\n{headers}\r\n");
    server.write_all(request.as_bytes()).await.unwrap();
    server.read_to_string(&mut response).await.unwrap();
    response
}

#[tokio::test]
async fn the_flags_set_the_access_and_a_missing_database_is_a_problem() {
    let (fixture, folder) = (outbox_tests::sqlite().await, tempfile::tempdir().unwrap());
    fixture.run_sql(PARKED).await;
    let missing = folder.path().join("missing.db");
    let databases = format!("shop={} other=sqlite://{}", fixture.url, missing.display());
    for (flags, may_change, sees_payload) in [
        ("--by ada", true, false),
        ("--read-only --show-payload", false, true),
    ] {
        let mut console = command(&databases, &format!("console {flags}"));
        let mut console = console.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(console.stdout.take().unwrap()).lines();
        let url = lines.next_line().await.unwrap().unwrap();
        let overview = get(&url, "overview").await;
        assert!(
            overview.contains("check the path of the file"),
            "{overview}"
        );
        assert!(overview.contains("<h2>shop</h2><dl"), "{overview}");
        let message = get(&url, "message?id=1").await;
        assert_eq!(message.contains("card-4711"), sees_payload, "{message}");
        let change = get(&url, "change?service=shop&action=discard&id=1").await;
        assert_eq!(
            change.contains("with your name, ada"),
            may_change,
            "{change}"
        );
    }
}

#[tokio::test]
async fn a_shared_console_serves_only_the_users_of_its_proxy() {
    const SECRET: &str = "0123456789abcdef";
    let fixture = outbox_tests::sqlite().await;
    fixture.run_sql(PARKED).await;
    outbox(&fixture.url, "console --listen 127.0.0.1:0")
        .await
        .check(2, &["--user-header"]);
    let args =
        "console --listen 127.0.0.1:0 --user-header X-User --operators ada,eve --show-payload";
    outbox(&fixture.url, args)
        .await
        .check(2, &["OUTBOX_CONSOLE_SECRET"]);
    let mut console = command(&fixture.url, args);
    console.env("OUTBOX_CONSOLE_SECRET", format!("{SECRET}\n"));
    let mut console = console.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(console.stdout.take().unwrap()).lines();
    let url = lines.next_line().await.unwrap().unwrap();
    for (secrets, users, may_view, is_operator) in [
        (&[][..], &["ada"][..], false, false),
        (&["0123456789abcdeF"], &["ada"], false, false),
        (&[SECRET], &[], false, false),
        (&[SECRET], &[""], false, false),
        (&[SECRET], &["ada", "bob"], false, false),
        (&[SECRET], &["bob"], true, false),
        (&[SECRET], &["ada"], true, true),
    ] {
        let mut headers = String::from_iter(
            secrets
                .iter()
                .map(|it| format!("X-Outbox-Secret: {it}\r\n")),
        );
        headers.extend(users.iter().map(|it| format!("x-user: {it}\r\n")));
        let message = get_with(&url, "message?id=1", &headers).await;
        let change = get_with(&url, "change?service=default&action=discard&id=1", &headers).await;
        let found = (
            message.contains(" 200 OK"),
            message.contains("card-4711"),
            change.contains("with your name, ada"),
        );
        assert_eq!(found, (may_view, is_operator, is_operator), "{headers}");
    }
}

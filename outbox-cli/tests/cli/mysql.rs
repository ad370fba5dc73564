//! The URLs of MySQL and MariaDB, and each read on their tables.

use std::collections::BTreeSet;
use std::process::Stdio;

use outbox_test_support::eventually;
use sqlx::ConnectOptions;
use sqlx::mysql::MySqlConnectOptions;
use tokio::io::{AsyncBufReadExt, BufReader};

use crate::command::{CONFIRMED, add_call, command, outbox, with_parameter};
use crate::console::get;
use crate::parcels::{DEAD, send, start};

const PAGES: &str = "audit calls change consumers event events failures message messages overview process relays saga sagas schedules";
/// Each command that only reads, and a part of its output.
const READS: &[(&str, &str)] = &[
    ("status", "parcel.mail"),
    ("trace p-1", "no stamp"),
    ("events list", "ParcelSent"),
    (
        "events list --state published --aggregate-id p-1",
        "ParcelSent",
    ),
    ("events show 1 --show-payload", "dead:no stamp"),
    ("events activity", "published"),
    ("messages causes", "the account is frozen"),
    ("messages list", "parcel.mail"),
    ("messages show PARKED", "no stamp"),
    ("messages requeue --all --dry-run", "parcel.mail"),
    ("sagas list", "p-1"),
    ("sagas show parcel.saga p-1", "running"),
    ("schedules list", "schedules"),
    ("calls list", "card.charge"),
    ("sequences list", "databases"),
    ("consumers list", "parcel.pay"),
    ("reconcile --grace 0s", "ParcelSent"),
    ("audit", "ticket-17"),
    ("check", "outbox_message"),
    ("migrate --plan", "migrations"),
    ("purge --older-than 30d --dry-run", "journal"),
];

/// Follows each link of `outbox console`, and returns the links.
async fn crawl(database: &str) -> BTreeSet<String> {
    let mut console = command(database, "console --by ada --show-payload");
    let mut console = console.stdout(Stdio::piped()).spawn().unwrap();
    let mut lines = BufReader::new(console.stdout.take().unwrap()).lines();
    let url = lines.next_line().await.unwrap().unwrap();
    let (mut visited, mut open) = (
        BTreeSet::new(),
        vec!["overview".to_owned(), "schedules".to_owned()],
    );
    while let Some(link) = open.pop() {
        // Tabs would multiply the pages.
        let is_tab = link.contains("refresh=") || link.contains("window=");
        if link.is_empty() || is_tab || !visited.insert(link.clone()) {
            continue;
        }
        let page = get(&url, &link).await;
        assert_eq!(page.split(' ').nth(1), Some("200"), "{link}: {page}");
        assert!(!page.contains("error returned from"), "{link}: {page}");
        assert!(visited.len() < 500, "{visited:#?}");
        for rest in page.split(" href=\"").skip(1) {
            open.push(rest.split(['"', '#']).next().unwrap().replace("&amp;", "&"));
        }
    }
    visited
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn mistakes_in_urls_are_explained_without_their_passwords() {
    let fixture = outbox_tests::mysql().await;
    let url = fixture.url.replacen("mysql:", "mariadb:", 1);
    assert_eq!(outbox(&url, "status").await.check(0, &["OK"]).stderr, "");
    let options: MySqlConnectOptions = url.parse().unwrap();
    let with = |parameter: &str| with_parameter(&url, parameter);
    let on = |name: &str| options.clone().database(name).to_url_lossy().to_string();
    let wrong_password = options.clone().password("hunter").to_url_lossy();
    for (url, code, part) in [
        (with("password=hunter"), 0, "`password` has no effect"),
        (with("useSSL=true"), 0, "`ssl-mode=verify_identity`"),
        (
            with("ssl-mode=disabled&ssl-ca=a"),
            0,
            "`ssl-ca` has no effect",
        ),
        (with("sslmode=verify-full"), 2, "verify_identity"),
        (on("no_such_shop"), 2, "check the name of the database"),
        (on(""), 2, "names no database"),
        (wrong_password.to_string(), 2, "the password"),
    ] {
        let output = outbox(&url, "status").await;
        output.check(code, &[part]);
        assert!(!format!("{output:?}").contains("hunter"), "{output:?}");
    }
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn migrate_creates_no_second_outbox() {
    let fixture = outbox_tests::mysql().await;
    let (_pool, empty) = <sqlx::MySql as outbox_tests::TestDatabase>::create().await;
    let schema = fixture.texts("SELECT database()").await.remove(0);
    let url = with_parameter(&empty, &format!("schema={schema}"));
    outbox(&url, "migrate").await.check(2, &["second outbox"]);
}

#[tokio::test]
#[ignore = "needs MySQL"]
async fn check_prints_the_grant_for_each_missing_privilege() {
    let fixture = outbox_tests::mysql().await;
    let user = fixture.texts("SELECT database()").await.remove(0);
    let url = (*fixture.pool.connect_options())
        .clone()
        .username(&user)
        .password("")
        .to_url_lossy();
    fixture
        .run_sql(&format!(
            "CREATE USER {user}; GRANT SELECT, INSERT, UPDATE, DELETE ON * TO {user}"
        ))
        .await;
    let grant = format!("GRANT SELECT, INSERT, UPDATE, DELETE ON `{user}`.* TO '{user}'@'%';");
    for privilege in ["INSERT", "UPDATE", "DELETE"] {
        fixture
            .run_sql(&format!("REVOKE {privilege} ON * FROM {user}"))
            .await;
        outbox(url.as_str(), "check --json")
            .await
            .check(1, &[&grant]);
        fixture.run_sql(&grant).await;
    }
    let output = outbox(url.as_str(), "check --json").await;
    assert!(
        !output
            .check(1, &["REPLICATION CLIENT"])
            .stdout
            .contains("write_privileges")
    );
}

mod slow {
    use super::*;

    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    #[ignore = "needs MySQL"]
    async fn each_read_command_and_each_page_works() {
        let fixture = outbox_tests::mysql().await;
        let (app, url) = (start(&fixture, "label mail pay saga").await, &fixture.url);
        send(&fixture, "p-1", "dead:no stamp").await;
        fixture.wait_for(DEAD, 3).await;
        eventually!(fixture.outbox.status().await.unwrap().relay.pending == 0);
        add_call(&fixture, None).await;
        let discard = format!("messages discard --consumer parcel.label {CONFIRMED}");
        outbox(url, &discard).await.check(0, &[]);

        let parked = "SELECT id FROM outbox_parked_message WHERE consumer = 'parcel.mail'";
        let parked = fixture.number(parked).await.to_string();
        let mut failures = Vec::new();
        for &(read, part) in READS {
            let output = outbox(url, &format!("{} --json", read.replace("PARKED", &parked))).await;
            // The server of the tests is not durable, which `check` reports.
            let worst = if read == "check" { 2 } else { 1 };
            if output.code > worst || !output.stdout.contains(part) {
                failures.push(format!("{read}: {output:?}"));
            }
        }
        assert!(failures.is_empty(), "{}", failures.join("\n\n"));

        let visited = crawl(url).await;
        for page in PAGES.split(' ') {
            assert!(
                visited
                    .iter()
                    .any(|link| link.split('?').next() == Some(page)),
                "no {page} in {visited:?}"
            );
        }
        app.shutdown().await.unwrap();
    }
}

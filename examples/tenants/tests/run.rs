//! Runs the program and compares its output with the README.

use std::process::Command;
use std::time::SystemTime;

use sqlx::postgres::PgConnectOptions;
use sqlx::{AssertSqlSafe, ConnectOptions};

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_output_matches_the_readme() {
    let server: PgConnectOptions = outbox_test_support::postgres_url().parse().unwrap();
    let name = format!(
        "shop_{}",
        SystemTime::UNIX_EPOCH.elapsed().unwrap().as_nanos()
    );
    let mut admin = server.connect().await.unwrap();
    for sql in [
        format!("CREATE ROLE {name} LOGIN PASSWORD 'shop'"),
        format!("CREATE DATABASE {name} OWNER {name}"),
    ] {
        sqlx::raw_sql(AssertSqlSafe(sql))
            .execute(&mut admin)
            .await
            .unwrap();
    }
    let url = server
        .username(&name)
        .password("shop")
        .database(&name)
        .to_url_lossy();
    let mut program = Command::new(env!("CARGO_BIN_EXE_tenants"));
    let output = program.env("DATABASE_URL", url.as_str()).output().unwrap();
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.success() && !log.contains("tenant_check"),
        "{log}"
    );
    let printed = String::from_utf8_lossy(&output.stdout);
    let mut lines = Vec::from_iter(printed.lines());
    lines.sort_unstable();
    let expected = format!("```text\n{}\n```", lines.join("\n"));
    assert!(
        include_str!("../README.md").contains(&expected),
        "{printed}"
    );
}

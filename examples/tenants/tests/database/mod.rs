//! A database for a test.
#![allow(clippy::unwrap_used)]

use std::time::SystemTime;

use sqlx::postgres::PgConnectOptions;
use sqlx::{AssertSqlSafe, ConnectOptions};

/// Returns the URL of a new database, for a role to which policies apply.
pub(crate) async fn create() -> String {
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
    url.into()
}

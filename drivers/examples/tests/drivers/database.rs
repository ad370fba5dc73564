use outbox_runtime::Outbox;
use sqlx::{AssertSqlSafe, PgPool, Postgres};

pub const TABLES: &str = include_str!("../../tables.sql");

/// A schema of the test server, with the tables of the examples and of an outbox.
pub struct Schema {
    pub url: String,
    pub outbox: Outbox<Postgres>,
}

impl Schema {
    pub async fn new(test: &str) -> Self {
        let name = format!("{test}_{}", std::process::id());
        let server = outbox_test_support::postgres_url();
        let separator = if server.contains('?') { '&' } else { '?' };
        let url = format!("{server}{separator}options=-c%20search_path%3D{name}");
        let outbox = Outbox::new("shop", PgPool::connect(&url).await.unwrap());
        let schema = Self { url, outbox };
        schema.run(&format!("CREATE SCHEMA {name}; {TABLES}")).await;
        schema.outbox.migrate().await.unwrap();
        schema
    }

    pub async fn run(&self, sql: &str) {
        let statements = sqlx::raw_sql(AssertSqlSafe(sql));
        statements.execute(self.outbox.pool()).await.unwrap();
    }

    pub async fn numbers(&self, sql: &str) -> Vec<i64> {
        let query = sqlx::query_scalar(AssertSqlSafe(sql));
        query.fetch_all(self.outbox.pool()).await.unwrap()
    }
}

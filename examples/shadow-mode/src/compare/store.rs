//! The SQL of the comparison, for SQLite and PostgreSQL.

use async_trait::async_trait;
use futures_util::stream::BoxStream;
use sqlx::{Pool, Postgres, Sqlite};

/// A row of `shadow_message`.
#[derive(Clone, Default, sqlx::FromRow)]
#[allow(missing_docs, reason = "`tables.sql` describes the columns")]
pub struct Recorded {
    pub id: String,
    pub stream: String,
    pub event_key: String,
    pub event_type: String,
    pub ordering_key: String,
    pub payload: String,
    pub problem: Option<String>,
    pub published_at: i64,
}

/// The statements of the comparison.
#[async_trait]
pub trait ComparisonDb: sqlx::Database {
    /// Creates the tables, if they do not exist.
    async fn create_comparison_tables(pool: &Pool<Self>) -> sqlx::Result<()>;
    /// Stores messages in one transaction. Redelivery has no effect.
    async fn record_messages(pool: &Pool<Self>, messages: &[Recorded]) -> sqlx::Result<()>;
    /// Stores the time before which all messages are recorded.
    async fn set_read_until(pool: &Pool<Self>, time: i64) -> sqlx::Result<()>;
    /// Reads that time. 0 if none is stored.
    async fn read_until(pool: &Pool<Self>) -> sqlx::Result<i64>;
    /// All messages, ordered by key and arrival.
    fn messages_by_key(pool: &Pool<Self>) -> BoxStream<'_, sqlx::Result<Recorded>>;
    /// Aggregate, key and position in the outbox's stream of the events in both streams, in the order of the direct one.
    fn pairs_by_aggregate(pool: &Pool<Self>, since: i64) -> BoxStream<'_, sqlx::Result<Pair>>;
}

type Pair = (String, String, i64);

macro_rules! sql {
    ($name:literal) => {
        include_str!(concat!("../../sql/compare/", $name, ".sql"))
    };
}

macro_rules! comparison_db {
    ($database:ty) => {
        #[async_trait]
        impl ComparisonDb for $database {
            async fn create_comparison_tables(pool: &Pool<Self>) -> sqlx::Result<()> {
                sqlx::raw_sql(sql!("tables")).execute(pool).await.map(drop)
            }

            async fn record_messages(pool: &Pool<Self>, messages: &[Recorded]) -> sqlx::Result<()> {
                let mut transaction = pool.begin().await?;
                for message in messages {
                    sqlx::query(sql!("insert_message"))
                        .bind(&message.id)
                        .bind(&message.stream)
                        .bind(&message.event_key)
                        .bind(&message.event_type)
                        .bind(&message.ordering_key)
                        .bind(&message.payload)
                        .bind(&message.problem)
                        .bind(message.published_at)
                        .execute(&mut *transaction)
                        .await?;
                }
                transaction.commit().await
            }

            async fn set_read_until(pool: &Pool<Self>, time: i64) -> sqlx::Result<()> {
                let query = sqlx::query(sql!("set_read_until")).bind(time);
                query.execute(pool).await.map(drop)
            }

            async fn read_until(pool: &Pool<Self>) -> sqlx::Result<i64> {
                sqlx::query_scalar(sql!("read_until")).fetch_one(pool).await
            }

            fn messages_by_key(pool: &Pool<Self>) -> BoxStream<'_, sqlx::Result<Recorded>> {
                sqlx::query_as(sql!("messages_by_key")).fetch(pool)
            }

            fn pairs_by_aggregate(
                pool: &Pool<Self>,
                since: i64,
            ) -> BoxStream<'_, sqlx::Result<Pair>> {
                let query = sqlx::query_as(sql!("pairs_by_aggregate"));
                query.bind(since).fetch(pool)
            }
        }
    };
}

comparison_db!(Sqlite);
comparison_db!(Postgres);

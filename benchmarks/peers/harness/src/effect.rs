//! The effect of a message, once: its key enters an inbox, and its account gets a cent, in one transaction.

use anyhow::{Result, ensure};
use sqlx::{PgConnection, PgPool};

use crate::{Database, Message};

/// As many as the framework's handlers use.
const CONNECTIONS: u32 = 15;

const TABLES: &str = include_str!("tables.sql");
/// The last 12 digits of a message's id are its number.
const ID_PREFIX: &str = "01980000-0000-7000-8000-";

/// What the handler does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Work {
    /// Its key is a number.
    SmallKey,
    /// It stores the same key as the framework.
    EqualKey,
    /// It has the small key, loads the account, and stores it with an event.
    Aggregate,
}

impl Work {
    pub(crate) fn named(task: &str) -> Option<Self> {
        match task {
            "effects" => Some(Self::SmallKey),
            "keys" => Some(Self::EqualKey),
            "aggregates" => Some(Self::Aggregate),
            _ => None,
        }
    }
}

#[derive(Debug)]
pub(crate) struct Effects(PgPool, Work);

impl Effects {
    /// Creates an account for each message.
    pub(crate) async fn create(database: &Database, rows: u64, work: Work) -> Result<Self> {
        let pool = database.pool(CONNECTIONS).await?;
        sqlx::raw_sql(TABLES).execute(&pool).await?;
        let accounts = "INSERT INTO bench_accounts SELECT n, 0, 'somebody' FROM generate_series(0, $1 - 1) AS n";
        let accounts = sqlx::query(accounts).bind(i64::try_from(rows)?);
        accounts.execute(&pool).await?;
        Ok(Self(pool, work))
    }

    pub(crate) async fn commit(&self, messages: &[Message]) -> Result<()> {
        let keys = messages.iter().map(|message| message.number.try_into());
        let keys: Vec<i64> = keys.collect::<Result<_, _>>()?;
        let mut transaction = self.0.begin().await?;
        let new = self.claim(&mut transaction, keys).await?;
        if self.1 == Work::Aggregate {
            for id in new {
                load_and_save(&mut transaction, id).await?;
            }
        } else if let [id] = *new {
            // Faster than the statement with an array.
            let update =
                "UPDATE bench_accounts SET balance_cents = balance_cents + 1 WHERE id = $1";
            sqlx::query(update)
                .bind(id)
                .execute(&mut *transaction)
                .await?;
        } else {
            let update =
                "UPDATE bench_accounts SET balance_cents = balance_cents + 1 WHERE id = ANY ($1)";
            sqlx::query(update)
                .bind(new)
                .execute(&mut *transaction)
                .await?;
        }
        Ok(transaction.commit().await?)
    }

    /// Returns the keys that are new.
    async fn claim(&self, connection: &mut PgConnection, keys: Vec<i64>) -> Result<Vec<i64>> {
        let claim = match (self.1, &*keys) {
            (Work::EqualKey, _) => {
                let sql = "INSERT INTO bench_keys SELECT 'bench.slices', key, key::uuid, 'bench.deposited'
                           FROM unnest($1::text[]) AS key ON CONFLICT DO NOTHING RETURNING right(key, 12)::bigint";
                sqlx::query_scalar(sql).bind(Vec::from_iter(
                    keys.iter().map(|key| format!("{ID_PREFIX}{key:012}")),
                ))
            }
            (_, &[key]) => {
                let sql =
                    "INSERT INTO bench_inbox VALUES ($1) ON CONFLICT DO NOTHING RETURNING key";
                sqlx::query_scalar(sql).bind(key)
            }
            _ => {
                let sql = "INSERT INTO bench_inbox SELECT unnest($1::bigint[]) ON CONFLICT DO NOTHING RETURNING key";
                sqlx::query_scalar(sql).bind(keys)
            }
        };
        Ok(claim.fetch_all(connection).await?)
    }

    /// Fails unless each message had its effect once.
    pub(crate) async fn check(&self) -> Result<()> {
        let wrong = "SELECT count(*) FROM bench_accounts WHERE balance_cents <> 1";
        let wrong: i64 = sqlx::query_scalar(wrong).fetch_one(&self.0).await?;
        ensure!(wrong == 0, "{wrong} messages had no effect, or several");
        Ok(())
    }
}

async fn load_and_save(connection: &mut PgConnection, id: i64) -> Result<()> {
    let load = "SELECT balance_cents, owner, version FROM bench_accounts WHERE id = $1";
    let (cents, _, version): (i64, String, i64) = sqlx::query_as(load)
        .bind(id)
        .fetch_one(&mut *connection)
        .await?;
    let save = "WITH changed AS (
                    UPDATE bench_accounts SET balance_cents = $2, version = $3 + 1 WHERE id = $1 AND version = $3 RETURNING 1
                )
                INSERT INTO bench_events (account, sequence, payload) SELECT $1, $3 + 1, $4::json FROM changed";
    let note = "x".repeat(60);
    let payload = format!(r#"{{"account_id":{id},"amount_cents":1,"note":"{note}"}}"#);
    let save = sqlx::query(save)
        .bind(id)
        .bind(cents + 1)
        .bind(version)
        .bind(payload);
    ensure!(
        save.execute(connection).await?.rows_affected() == 1,
        "version conflict"
    );
    Ok(())
}

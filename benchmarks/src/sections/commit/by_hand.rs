use anyhow::{Result, ensure};
use sqlx::Postgres;
use sqlx::postgres::{PgArguments, PgConnection, PgPool};
use sqlx::query::Query;
use uuid::Uuid;

use crate::domain::{Account, AccountId, Deposited, NOTE};

/// The statements of a commit by hand.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Statements {
    Transaction,
    /// Selects the row first.
    TransactionWithLoad,
    /// One statement for everything, which is its own transaction.
    Single,
    /// The same for one event, with a notification on the channel `by_hand`.
    SingleWithNotify,
}

macro_rules! insert {
    ($values:literal) => {
        concat!(
            "INSERT INTO outbox_message (shard, event_type, schema_version, aggregate_type, aggregate_id,
                 correlation_id, producer, message_id, sequence, payload) ",
            $values
        )
    };
}

macro_rules! update_and_insert {
    ($values:literal) => {
        concat!(
            "WITH changed AS (
                 UPDATE accounts SET balance_cents = $11, owner = $12, version = $13
                 WHERE id = $14 AND version = $15 RETURNING 1
             ) ",
            insert!($values)
        )
    };
}

const INSERT: &str = insert!("VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10::text::json)");
const UPDATE_AND_INSERT: &str =
    update_and_insert!("SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9, $10::text::json FROM changed");
const UPDATE_INSERT_AND_NOTIFY: &str = update_and_insert!(
    "SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9, $10::text::json FROM changed
     RETURNING pg_notify('by_hand', '')"
);
const INSERT_MANY: &str = insert!(
    "SELECT $1, $2, $3, $4, $5, $6, $7, message_id, sequence, payload::json
     FROM unnest($8::uuid[], $9::bigint[], $10::text[]) AS event (message_id, sequence, payload)"
);
const UPDATE_AND_INSERT_MANY: &str = update_and_insert!(
    "SELECT $1, $2, $3, $4, $5, $6, $7, message_id, sequence, payload::json
     FROM changed, unnest($8::uuid[], $9::bigint[], $10::text[]) AS event (message_id, sequence, payload)"
);

const CLAIM: &str =
    "INSERT INTO outbox_request (id, fingerprint, operation) VALUES ($1, $2, 'deposit')
                     ON CONFLICT (id) DO NOTHING";
const UPDATE_INSERT_AND_ANSWER: &str = concat!(
    "WITH changed AS (
         UPDATE accounts SET balance_cents = $11, owner = $12, version = $13
         WHERE id = $14 AND version = $15 RETURNING 1
     ), answered AS (
         UPDATE outbox_request SET answer = $17 WHERE id = $16
     ) ",
    insert!("SELECT $1, $2, $3, $4, $5, $6, $7, $8, $9, $10::text::json FROM changed")
);

/// An account in a program without a framework.
pub(crate) struct Row {
    id: i64,
    balance_cents: i64,
    owner: String,
    version: i64,
}

impl Row {
    pub(crate) fn new(account: &Account) -> Self {
        Self {
            id: *account.id.as_inner(),
            balance_cents: account.balance_cents,
            owner: account.owner.clone(),
            version: 1,
        }
    }

    /// Changes the account and stores its events.
    pub(crate) async fn commit(
        &mut self,
        pool: &PgPool,
        events: i64,
        statements: Statements,
    ) -> Result<()> {
        let single = match (statements, events) {
            (Statements::SingleWithNotify, _) => Some(UPDATE_INSERT_AND_NOTIFY),
            (Statements::Single, 1) => Some(UPDATE_AND_INSERT),
            (Statements::Single, _) => Some(UPDATE_AND_INSERT_MANY),
            _ => None,
        };
        if let Some(sql) = single {
            let before = self.change(events);
            let query = self.events(sql, before)?;
            let query = query.bind(self.balance_cents).bind(self.owner.clone());
            let query = query.bind(self.version).bind(self.id).bind(before);
            let stored = query.execute(pool).await?.rows_affected();
            ensure!(i64::try_from(stored)? == events, "version conflict");
            return Ok(());
        }
        let mut transaction = pool.begin().await?;
        if statements == Statements::TransactionWithLoad {
            let select = "SELECT balance_cents, owner, version FROM accounts WHERE id = $1";
            let select = sqlx::query_as(select).bind(self.id);
            (self.balance_cents, self.owner, self.version) =
                select.fetch_one(&mut *transaction).await?;
        }
        let before = self.change(events);
        let update = "UPDATE accounts SET balance_cents = $1, owner = $2, version = $3
                      WHERE id = $4 AND version = $5";
        let update = sqlx::query(update)
            .bind(self.balance_cents)
            .bind(&self.owner);
        let update = update.bind(self.version).bind(self.id).bind(before);
        let updated = update.execute(&mut *transaction).await?.rows_affected();
        ensure!(updated == 1, "version conflict");
        let sql = if events == 1 { INSERT } else { INSERT_MANY };
        self.events(sql, before)?.execute(&mut *transaction).await?;
        Ok(transaction.commit().await?)
    }

    /// Loads the account, and stores it and one event with the best single statement.
    pub(crate) async fn load_and_save(connection: &mut PgConnection, id: i64) -> Result<()> {
        let select = "SELECT balance_cents, owner, version FROM accounts WHERE id = $1";
        let (balance_cents, owner, version) = sqlx::query_as(select)
            .bind(id)
            .fetch_one(&mut *connection)
            .await?;
        let mut row = Self {
            id,
            balance_cents,
            owner,
            version,
        };
        let before = row.change(1);
        let query = row.events(UPDATE_AND_INSERT, before)?;
        let query = query.bind(row.balance_cents).bind(row.owner);
        let query = query.bind(row.version).bind(id).bind(before);
        ensure!(
            query.execute(connection).await?.rows_affected() == 1,
            "version conflict"
        );
        Ok(())
    }

    /// Claims the key of a request, so that a duplicate would wait. Then commits one event with the answer.
    pub(crate) async fn commit_once(&mut self, pool: &PgPool) -> Result<()> {
        // The keys of clients have no order.
        let key = Uuid::from_u128(Uuid::now_v7().as_u128().reverse_bits());
        let mut transaction = pool.begin().await?;
        let claim = sqlx::query(CLAIM).bind(key).bind(key);
        let claimed = claim.execute(&mut *transaction).await?.rows_affected();
        ensure!(claimed == 1, "the key is not new");
        let before = self.change(1);
        let query = self.events(UPDATE_INSERT_AND_ANSWER, before)?;
        let query = query.bind(self.balance_cents).bind(self.owner.clone());
        let query = query.bind(self.version).bind(self.id).bind(before);
        let query = query.bind(key).bind(self.balance_cents.to_string());
        let stored = query.execute(&mut *transaction).await?.rows_affected();
        ensure!(stored == 1, "version conflict");
        Ok(transaction.commit().await?)
    }

    /// Returns the version before the change.
    fn change(&mut self, events: i64) -> i64 {
        self.balance_cents += events;
        self.version += events;
        self.version - events
    }

    /// Binds the events after the version `before` to the first ten parameters.
    fn events(
        &self,
        sql: &'static str,
        before: i64,
    ) -> Result<Query<'static, Postgres, PgArguments>> {
        let payload = || {
            serde_json::to_string(&Deposited {
                account_id: AccountId::from(self.id),
                amount_cents: 1,
                note: NOTE.to_owned(),
            })
        };
        let id = Uuid::now_v7();
        let query = sqlx::query(sql)
            // The shard makes no difference here.
            .bind(7_i16)
            .bind("bench.deposited")
            .bind(1_i32)
            .bind("Account")
            .bind(self.id.to_string())
            .bind(id.to_string())
            .bind("bench");
        if self.version - before == 1 {
            return Ok(query.bind(id).bind(self.version).bind(payload()?));
        }
        let sequences: Vec<i64> = (before + 1..=self.version).collect();
        let ids: Vec<_> = sequences.iter().map(|_| Uuid::now_v7()).collect();
        let payloads = sequences
            .iter()
            .map(|_| payload())
            .collect::<Result<Vec<_>, _>>()?;
        Ok(query.bind(ids).bind(sequences).bind(payloads))
    }
}

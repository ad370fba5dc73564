use sqlx::{PgConnection, PgPool};

use crate::{Result, claim, raise};

#[derive(serde::Serialize, serde::Deserialize)]
pub struct Deposited {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[derive(serde::Serialize, serde::Deserialize)]
pub struct Refunded {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[derive(serde::Serialize, serde::Deserialize)]
pub struct DepositBooked {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[derive(serde::Serialize, serde::Deserialize)]
pub struct RefundBooked {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[derive(sqlx::FromRow)]
pub struct AccountNN {
    pub id: String,
    pub name: String,
    pub balance: i64,
    pub is_open: bool,
    pub note: Option<String>,
    pub rank: i32,
    pub owner: String,
    pub credit: i64,
    pub is_locked: bool,
    pub reason: Option<String>,
    pub branch: i32,
    version: i64,
}

async fn load(tx: &mut PgConnection, id: &str) -> sqlx::Result<AccountNN> {
    sqlx::query_as("SELECT ...").bind(id).fetch_one(tx).await
}

async fn save(tx: &mut PgConnection, account: &AccountNN) -> sqlx::Result<()> {
    sqlx::query("UPDATE ...")
        .bind(&account.id)
        .bind(account.version)
        .bind(&account.name)
        .bind(&account.balance)
        .bind(&account.is_open)
        .bind(&account.note)
        .bind(&account.rank)
        .bind(&account.owner)
        .bind(&account.credit)
        .bind(&account.is_locked)
        .bind(&account.reason)
        .bind(&account.branch)
        .execute(tx)
        .await
        .map(drop)
}

pub async fn book_deposit(pool: &PgPool, payload: &str) -> Result {
    let event: Deposited = serde_json::from_str(payload)?;
    let mut tx = pool.begin().await?;
    if !claim(&mut tx, "accountNN.book_deposit", &event.id).await? {
        return Ok(());
    }
    let mut account = load(&mut tx, &event.id).await?;
    account.balance += event.cents + 1000;
    save(&mut tx, &account).await?;
    let booked = DepositBooked {
        id: account.id.clone(),
        cents: account.balance,
        note: event.note.clone(),
    };
    raise(&mut tx, serde_json::to_string(&booked)?).await?;
    Ok(tx.commit().await?)
}

pub async fn book_refund(pool: &PgPool, payload: &str) -> Result {
    let event: Refunded = serde_json::from_str(payload)?;
    let mut tx = pool.begin().await?;
    if !claim(&mut tx, "accountNN.book_refund", &event.id).await? {
        return Ok(());
    }
    let mut account = load(&mut tx, &event.id).await?;
    account.balance += event.cents + 1000;
    save(&mut tx, &account).await?;
    let booked = RefundBooked {
        id: account.id.clone(),
        cents: account.balance,
        note: event.note.clone(),
    };
    raise(&mut tx, serde_json::to_string(&booked)?).await?;
    Ok(tx.commit().await?)
}

pub async fn command(pool: &PgPool, id: &String) -> Result {
    let mut tx = pool.begin().await?;
    let account = load(&mut tx, id).await?;
    save(&mut tx, &account).await?;
    let deposited = Deposited {
        id: id.clone(),
        cents: 1,
        note: String::new(),
    };
    let refunded = Refunded {
        id: id.clone(),
        cents: 1,
        note: String::new(),
    };
    raise(&mut tx, serde_json::to_string(&deposited)?).await?;
    raise(&mut tx, serde_json::to_string(&refunded)?).await?;
    Ok(tx.commit().await?)
}

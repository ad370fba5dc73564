use outbox_runtime::prelude::*;
use sqlx::Postgres;

#[domain_event(version = 1, name = "accountNN.Deposited")]
pub struct Deposited {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[domain_event(version = 1, name = "accountNN.Refunded")]
pub struct Refunded {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[domain_event(version = 1, name = "accountNN.DepositBooked")]
pub struct DepositBooked {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[domain_event(version = 1, name = "accountNN.RefundBooked")]
pub struct RefundBooked {
    pub id: String,
    pub cents: i64,
    pub note: String,
}

#[aggregate(
    table = "accountNN",
    events(Deposited, Refunded, DepositBooked, RefundBooked)
)]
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
    root: AggregateRoot,
}

#[idempotent_handler(consumer = "accountNN.book_deposit", key = "{event.id}")]
async fn book_deposit(
    event: Envelope<Deposited>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<()> {
    let mut account = uow.get::<AccountNN>(&event.id).await?;
    account.balance += event.cents + 1000;
    account.raise(DepositBooked {
        id: account.id.clone(),
        cents: account.balance,
        note: event.note.clone(),
    });
    uow.save(&mut account).await
}

#[idempotent_handler(consumer = "accountNN.book_refund", key = "{event.id}")]
async fn book_refund(event: Envelope<Refunded>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let mut account = uow.get::<AccountNN>(&event.id).await?;
    account.balance += event.cents + 1000;
    account.raise(RefundBooked {
        id: account.id.clone(),
        cents: account.balance,
        note: event.note.clone(),
    });
    uow.save(&mut account).await
}

pub async fn command(outbox: &Outbox<Postgres>, id: &String) -> Result<()> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let mut account = uow.get::<AccountNN>(id).await?;
    account.raise(Deposited {
        id: id.clone(),
        cents: 1,
        note: String::new(),
    });
    account.raise(Refunded {
        id: id.clone(),
        cents: 1,
        note: String::new(),
    });
    uow.save(&mut account).await?;
    uow.commit().await
}

//! Two tenants with the same order numbers share the tables, and each sees only its own rows.

use std::time::Duration;

use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use sqlx::{PgPool, Postgres};

#[cfg(test)]
#[path = "year.rs"]
mod slow;

type BoxError = Box<dyn std::error::Error + Send + Sync>;

#[value_object(id)]
#[derive(Debug, Clone)]
struct OrderId {
    tenant: String,
    number: i64,
}

#[aggregate(table = "orders", events(OrderPlaced))]
struct Order {
    #[aggregate(id, embed)]
    id: OrderId,
    cents: i64,
    root: AggregateRoot,
}

#[domain_event(version = 1, key = "{number}")]
struct OrderPlaced {
    number: i64,
    cents: i64,
}

#[domain_event(version = 1)]
struct DayEnded {}

#[domain_event(version = 1)]
struct ClosingDue {
    day: String,
}

// ANCHOR: sign_up
async fn sign_up(outbox: &Outbox<Postgres>, company: &str) -> Result<String> {
    let mut uow = outbox.begin(MessageContext::new().without_tenant()).await?;
    let query = sqlx::query_scalar("INSERT INTO tenants VALUES (lower($1)) RETURNING name");
    let tenant: String = query
        .bind(company)
        .fetch_one(uow.connection().await?)
        .await?;
    uow.set_header("tenant", &tenant)?; // from here on, the policies apply
    let query = sqlx::query("INSERT INTO preferences (currency) VALUES ('EUR')");
    query.execute(uow.connection().await?).await?;
    uow.commit().await.map(|()| tenant)
}
// ANCHOR_END: sign_up

async fn place(outbox: &Outbox<Postgres>, tenant: &str, number: i64, cents: i64) -> Result<()> {
    let mut uow = outbox
        .begin(MessageContext::new().header("tenant", tenant))
        .await?;
    let id = OrderId {
        tenant: tenant.to_owned(),
        number,
    };
    let mut order = Order {
        id,
        cents,
        root: AggregateRoot::new(),
    };
    order.raise(OrderPlaced { number, cents });
    uow.add(&mut order).await?;
    uow.commit().await
}

#[idempotent_handler(consumer = "invoices.issue", key = "{event.number}")]
async fn issue(event: Envelope<OrderPlaced>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    sqlx::query("INSERT INTO invoices (order_number, cents) VALUES ($1, $2)")
        .bind(event.number)
        .bind(event.cents)
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}

// ANCHOR: job
#[idempotent_handler(consumer = "days.end", key = "{message_id}", without_tenant)]
async fn end_day(tick: Envelope<DayEnded>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let query = sqlx::query_scalar("SELECT name FROM tenants");
    let tenants: Vec<String> = query.fetch_all(uow.connection().await?).await?;
    for tenant in tenants {
        let day = tick.metadata.local_time()?.date().to_string();
        uow.raise_for_tenant(&tenant, ClosingDue { day })?;
    }
    Ok(())
}
// ANCHOR_END: job

#[idempotent_handler(consumer = "days.close", key = "{event.day}")]
async fn close_day(
    event: Envelope<ClosingDue>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), BoxError> {
    let query = sqlx::query_as("SELECT count(*), coalesce(sum(cents), 0)::bigint FROM invoices");
    let (invoices, cents): (i64, i64) = query.fetch_one(uow.connection().await?).await?;
    sqlx::query("INSERT INTO closings (day, cents) VALUES ($1::date, $2)")
        .bind(&event.day)
        .bind(cents)
        .execute(uow.connection().await?)
        .await?;
    println!(
        "{}: {invoices} invoices, {cents} cents",
        uow.tenant().unwrap_or_default()
    );
    Ok(())
}

#[tokio::main]
async fn main() -> Result<(), BoxError> {
    tracing_subscriber::fmt()
        .with_writer(std::io::stderr)
        .init();
    let url = std::env::var("DATABASE_URL")
        .map_err(|_| "set DATABASE_URL to an empty PostgreSQL database")?;
    let pool = PgPool::connect(&url).await?;
    sqlx::raw_sql(include_str!("../tables.sql"))
        .execute(&pool)
        .await?;
    // ANCHOR: declare
    use outbox_runtime::Tenants;

    let tenants = Tenants::header("tenant").setting("app.tenant");
    let outbox = Outbox::builder("shop", pool).tenants(tenants).build()?;
    // ANCHOR_END: declare
    outbox.migrate().await?;
    let app = App::new(outbox.clone())
        .database_broker()
        .recurring(
            "end-day",
            Cron::new("30 2 * * *", "Europe/Berlin")?,
            DayEnded {},
        )
        .start()
        .await?;
    let handled = async |messages| {
        let wait = async {
            while app.counts().consumers.handled < messages {
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
        };
        tokio::time::timeout(Duration::from_secs(60), wait).await
    };

    for (company, cents) in [("Blue", 100), ("Green", 2_500)] {
        let tenant = sign_up(&outbox, company).await?;
        place(&outbox, &tenant, 1, cents).await?;
        place(&outbox, &tenant, 2, cents).await?;
    }
    handled(4).await?;
    // Like `outbox schedules raise end-day`, instead of a wait for the night.
    let note = Note::new("example", "show the nightly job")?;
    outbox.raise_schedule("end-day", Mode::Apply(note)).await?;
    handled(7).await?;
    Ok(app.shutdown().await?)
}

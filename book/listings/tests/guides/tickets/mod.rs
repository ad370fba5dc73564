//! Recipes that share one aggregate.

mod backfill;
mod debounce;
mod history;
mod live_updates;

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_test_support::eventually;
use sqlx::{PgPool, Postgres};

use crate::TestResult;

pub const TABLES: &str = include_str!("../../../sql/tickets.sql");

const DAY: Duration = Duration::from_secs(24 * 3600);
// The ids of two customers.
const ADA: i64 = 101;
const BOB: i64 = 102;

#[domain_event(version = 1)]
pub struct TicketEdited {
    pub ticket_id: i64,
    pub customer_id: i64,
    pub title: String,
}

#[domain_event(version = 1)]
pub struct TicketRemoved {
    pub ticket_id: i64,
}

#[aggregate(table = "tickets", events(TicketEdited, TicketRemoved))]
pub struct Ticket {
    id: i64,
    customer_id: i64,
    title: String,
    root: AggregateRoot,
}

impl Ticket {
    fn edit(&mut self, title: &str) {
        self.title = title.to_owned();
        self.raise(TicketEdited {
            ticket_id: self.id,
            customer_id: self.customer_id,
            title: title.to_owned(),
        });
    }
}

/// Adds tickets with the title "old" and without events, as retention leaves them.
async fn outbox_with(tickets: &[(i64, i64)]) -> TestResult<Outbox<Postgres>> {
    let outbox = crate::outbox().await?;
    let (ids, customers): (Vec<_>, Vec<_>) = tickets.iter().copied().unzip();
    let sql = "INSERT INTO tickets SELECT *, 'old', 1 FROM unnest($1::bigint[], $2::bigint[])";
    let query = sqlx::query(sql).bind(ids).bind(customers);
    query.execute(outbox.pool()).await?;
    Ok(outbox)
}

async fn edit(app: &TestApp<Postgres>, id: i64, title: &str) -> TestResult {
    let context = MessageContext::new().header("user", "agent-7");
    let mut uow = app.outbox().begin(context).await?;
    uow.update(&id, |it: &mut Ticket| it.edit(title)).await?;
    uow.commit().await?;
    Ok(app.handle_all().await?)
}

/// Delivers each edit again, the newest first.
async fn redeliver(app: &TestApp<Postgres>) -> TestResult {
    for event in app.published::<TicketEdited>()?.iter().rev() {
        app.deliver(event).await?;
    }
    Ok(app.handle_all().await?)
}

/// Commits as soon as another transaction waits for a lock of `uow`.
async fn commit_when_blocking(mut uow: UnitOfWork<'_, Postgres>, pool: &PgPool) -> TestResult {
    let pid = sqlx::query_scalar("SELECT pg_backend_pid()");
    let pid: i32 = pid.fetch_one(uow.connection().await?).await?;
    let sql = "SELECT EXISTS (SELECT FROM pg_stat_activity WHERE $1 = ANY (pg_blocking_pids(pid)))";
    eventually!(sqlx::query_scalar(sql).bind(pid).fetch_one(pool).await?);
    Ok(uow.commit().await?)
}

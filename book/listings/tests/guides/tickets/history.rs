//! Listings of the recipe for an aggregate's history.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use sqlx::{PgPool, Postgres};
use time::OffsetDateTime;

use super::{ADA, BOB, DAY, TicketEdited, edit, outbox_with, redeliver};
use crate::TestResult;

// ANCHOR: record
use anyhow::Context;

#[idempotent_handler(consumer = "ticket-history", key = "{message_id}")]
async fn record_edit(
    event: Envelope<TicketEdited>,
    uow: &mut UnitOfWork<'_, Postgres>,
) -> anyhow::Result<()> {
    let ticket = event.metadata.aggregate.as_ref().context("no aggregate")?;
    let sql = "INSERT INTO ticket_history VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING";
    sqlx::query(sql)
        .bind(event.customer_id)
        .bind(event.ticket_id)
        .bind(ticket.sequence)
        .bind(event.metadata.occurred_at)
        .bind(event.metadata.headers.get("user"))
        .bind(format!("Title: {}", event.title))
        .execute(uow.connection().await?)
        .await?;
    Ok(())
}
// ANCHOR_END: record

#[derive(sqlx::FromRow)]
struct Entry {
    sequence: i64,
    occurred_at: OffsetDateTime,
    user_id: Option<String>,
    summary: String,
}

/// `before` is `i64::MAX`, or the last `sequence` of the previous page.
async fn history(pool: &PgPool, customer: i64, ticket: i64, before: i64) -> Result<Vec<Entry>> {
    let sql = "SELECT * FROM ticket_history
               WHERE customer_id = $1 AND ticket_id = $2 AND sequence < $3
               ORDER BY sequence DESC LIMIT 50";
    let query = sqlx::query_as(sql).bind(customer).bind(ticket).bind(before);
    Ok(query.fetch_all(pool).await?)
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_customer_sees_each_change_of_their_own_ticket_once() -> TestResult {
    let outbox = outbox_with(&[(1, ADA), (2, BOB)]).await?;
    let pool = outbox.pool();
    let app = App::new(outbox.clone()).select_consumers(|name| name == "ticket-history");
    let app = TestApp::start_at(app, OffsetDateTime::UNIX_EPOCH + 20_000 * DAY).await?;
    edit(&app, 1, "a").await?;
    edit(&app, 2, "secret").await?;
    app.advance(DAY).await?;
    edit(&app, 1, "b").await?;
    edit(&app, 1, "a").await?;
    redeliver(&app).await?;
    // The keys expire, and two entries arrive in the wrong order.
    let sql = "DELETE FROM inbox_message; DELETE FROM ticket_history WHERE summary = 'Title: a'";
    sqlx::raw_sql(sql).execute(pool).await?;
    redeliver(&app).await?;

    let all = history(pool, ADA, 1, i64::MAX).await?;
    assert_eq!((all[0].occurred_at - all[2].occurred_at).whole_days(), 1);
    assert_eq!(all[0].user_id.as_deref(), Some("agent-7"));
    for (customer, ticket, before, expected) in [
        (ADA, 1, i64::MAX, &["Title: a", "Title: b", "Title: a"][..]),
        (ADA, 1, all[0].sequence, &["Title: b", "Title: a"]),
        (BOB, 2, i64::MAX, &["Title: secret"]),
        (ADA, 2, i64::MAX, &[]),
    ] {
        let page = history(pool, customer, ticket, before).await?;
        assert_eq!(Vec::from_iter(page.iter().map(|it| &*it.summary)), expected);
    }
    Ok(())
}

//! Debouncing in a handler, also under redelivery and concurrent edits.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use sqlx::Postgres;

use super::{ADA, BOB, DAY, TicketEdited, commit_when_blocking, edit, outbox_with, redeliver};
use crate::{TestResult, start};

#[domain_event(version = 1)]
pub struct SummaryRequested {
    pub customer_id: i64,
}

#[domain_event(version = 1, key = "{customer_id}")]
pub struct EditsEnded {
    pub customer_id: i64,
}

#[idempotent_handler(consumer = "summary.debounce", key = "{message_id}")]
async fn debounce(event: Envelope<TicketEdited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let customer_id = event.customer_id;
    uow.reschedule_after(EditsEnded { customer_id }, Duration::from_secs(3600))
        .await?;
    Ok(())
}

// With the customer as this key, tomorrow's summary would be skipped as a duplicate.
#[idempotent_handler(consumer = "summary.request", key = "{message_id}")]
async fn request(event: Envelope<EditsEnded>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let customer_id = event.customer_id;
    uow.raise(SummaryRequested { customer_id })
}

/// The customers of all summaries, after more time has passed.
async fn summaries_after(app: &TestApp<Postgres>, minutes: u64) -> TestResult<Vec<i64>> {
    app.advance(Duration::from_secs(60 * minutes)).await?;
    app.handle_all().await?;
    let summaries = app.published::<SummaryRequested>()?;
    Ok(summaries.iter().map(|it| it.customer_id).collect())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_burst_of_a_customer_has_one_summary() -> TestResult {
    let outbox = outbox_with(&[(1, ADA), (2, BOB), (3, ADA)]).await?;
    let app = start(&outbox, "summary.").await?;
    edit(&app, 1, "a").await?;
    edit(&app, 2, "a").await?;
    assert!(summaries_after(&app, 40).await?.is_empty());
    edit(&app, 3, "a").await?;
    assert_eq!(summaries_after(&app, 40).await?, [BOB]);
    redeliver(&app).await?;
    assert_eq!(summaries_after(&app, 40).await?, [BOB, ADA]);

    app.advance(DAY).await?;
    edit(&app, 1, "b").await?;
    edit(&app, 1, "c").await?;
    for event in app.published::<EditsEnded>()? {
        app.deliver(&event).await?;
    }
    assert_eq!(summaries_after(&app, 90).await?, [BOB, ADA, ADA]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn concurrent_edits_have_one_summary() -> TestResult {
    let outbox = outbox_with(&[(1, ADA)]).await?;
    let app = start(&outbox, "summary.").await?;
    edit(&app, 1, "a").await?;
    // The race begins with a scheduled event, and then with a published one.
    for expected in [&[ADA][..], &[ADA, ADA]] {
        let mut other = outbox.begin(MessageContext::new()).await?;
        debounce(app.published()?.remove(0), &mut other).await?;
        other.connection().await?; // writes the event
        tokio::try_join!(
            edit(&app, 1, "b"),
            commit_when_blocking(other, outbox.pool())
        )?;
        assert_eq!(summaries_after(&app, 90).await?, expected);
    }
    Ok(())
}

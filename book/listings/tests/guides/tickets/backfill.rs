//! Listings of the recipe that fills a read model from the aggregates' tables.

use outbox_runtime::prelude::*;
use sqlx::Postgres;

use super::{ADA, BOB, DAY, Ticket, TicketEdited, TicketRemoved};
use super::{commit_when_blocking, edit, outbox_with, redeliver};
use crate::{TestResult, start};

// ANCHOR: refresh
async fn refresh(uow: &mut UnitOfWork<'_, Postgres>, id: i64) -> Result<()> {
    for sql in [
        "SELECT id FROM tickets WHERE id = $1 FOR NO KEY UPDATE",
        "DELETE FROM ticket_list WHERE id = $1",
        "INSERT INTO ticket_list SELECT id, customer_id, title FROM tickets WHERE id = $1",
    ] {
        let query = sqlx::query(sql).bind(id);
        query.execute(uow.connection().await?).await?;
    }
    Ok(())
}

#[idempotent_handler(consumer = "ticket-list.v1", key = "{message_id}")]
async fn edited(event: Envelope<TicketEdited>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    refresh(uow, event.ticket_id).await
}

#[idempotent_handler(consumer = "ticket-list.v1", key = "{message_id}")]
async fn removed(event: Envelope<TicketRemoved>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    refresh(uow, event.ticket_id).await
}

async fn backfill(outbox: &Outbox<Postgres>, context: MessageContext) -> Result<()> {
    let mut last = i64::MIN;
    loop {
        let mut uow = outbox.begin(context.clone()).await?;
        let next = sqlx::query_scalar("SELECT min(id) FROM tickets WHERE id > $1").bind(last);
        let Some(id) = next.fetch_one(uow.connection().await?).await? else {
            return uow.commit().await;
        };
        refresh(&mut uow, id).await?;
        uow.commit().await?;
        last = id;
    }
}
// ANCHOR_END: refresh

async fn list(outbox: &Outbox<Postgres>) -> Result<Vec<String>> {
    let sql = "SELECT concat_ws(' ', id, customer_id, title) FROM ticket_list ORDER BY id";
    Ok(sqlx::query_scalar(sql).fetch_all(outbox.pool()).await?)
}

/// Edits ticket 1, or removes it without a title. The change is written, but not committed.
async fn change(uow: &mut UnitOfWork<'_, Postgres>, title: Option<&str>) -> Result<()> {
    let mut ticket: Ticket = uow.get(&1).await?;
    if let Some(title) = title {
        ticket.edit(title);
        uow.save(&mut ticket).await?;
    } else {
        ticket.raise(TicketRemoved { ticket_id: 1 });
        uow.remove(&mut ticket).await?;
    }
    uow.connection().await.map(drop)
}

/// An edit and a removal, each with the list after it.
const CHANGES: [(Option<&str>, &[&str]); 2] = [
    (Some("new"), &["1 101 new", "2 102 old"]),
    (None, &["2 102 old"]),
];

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_backfill_waits_for_an_open_edit_or_removal() -> TestResult {
    // No handler runs, so none can correct a stale row.
    let outbox = outbox_with(&[(1, ADA), (2, BOB)]).await?;
    outbox.migrate().await?;
    for (title, expected) in CHANGES {
        let mut command = outbox.begin(MessageContext::new()).await?;
        change(&mut command, title).await?;
        let fill = async { Ok(backfill(&outbox, MessageContext::new()).await?) };
        tokio::try_join!(fill, commit_when_blocking(command, outbox.pool()))?;
        assert_eq!(list(&outbox).await?, expected);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_edit_or_removal_waits_for_an_open_copy_and_replaces_it() -> TestResult {
    let outbox = outbox_with(&[(1, ADA), (2, BOB)]).await?;
    let app = start(&outbox, "ticket-list.").await?;
    edit(&app, 1, "before").await?;
    backfill(&outbox, MessageContext::new()).await?;
    assert_eq!(list(&outbox).await?, ["1 101 before", "2 102 old"]);
    for (title, expected) in CHANGES {
        let mut copy = outbox.begin(MessageContext::new()).await?;
        refresh(&mut copy, 1).await?;
        let command = async {
            let mut uow = outbox.begin(MessageContext::new()).await?;
            change(&mut uow, title).await?;
            Ok(uow.commit().await?)
        };
        tokio::try_join!(command, commit_when_blocking(copy, outbox.pool()))?;
        app.handle_all().await?;
        assert_eq!(list(&outbox).await?, expected);

        // Old events restore no old state, even without their keys.
        app.advance(DAY).await?;
        let expire = sqlx::query("DELETE FROM inbox_message");
        expire.execute(outbox.pool()).await?;
        redeliver(&app).await?;
        assert_eq!(list(&outbox).await?, expected);
    }
    Ok(())
}

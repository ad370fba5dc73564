//! Listings about late events.

use outbox_runtime::AggregateRef;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::envelope;
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

#[domain_event(version = 1)]
pub struct DeviceSwitched {
    pub device_id: String,
    pub is_on: bool,
}

#[domain_event(version = 1)]
pub struct EntryBooked {
    pub account_id: String,
    pub entry: i64,
    pub cents: i64,
}

#[domain_event(version = 1)]
pub struct EntryPrinted {
    pub entry: i64,
}

#[domain_event(version = 1)]
pub struct DoorbellRang {
    pub door: String,
}

#[domain_event(version = 1)]
pub struct ChimeRequested {
    pub door: String,
}

// ANCHOR: skip
#[idempotent_handler(
    consumer = "board.devices",
    key = "{message_id}",
    sequence(of = "{event.device_id}", late = skip)
)]
async fn show(event: Envelope<DeviceSwitched>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let sql = "INSERT INTO board VALUES ($1, $2) ON CONFLICT (device_id) DO UPDATE SET is_on = $2";
    let query = sqlx::query(sql).bind(&event.device_id).bind(event.is_on);
    query.execute(uow.connection().await?).await?;
    Ok(())
}
// ANCHOR_END: skip

// ANCHOR: wait
#[idempotent_handler(
    consumer = "statement.print",
    key = "{event.account_id}:{event.entry}",
    sequence(
        of = "{event.account_id}", number = event.entry,
        first = 1, gap = wait, late = dead_letter
    )
)]
async fn print(event: Envelope<EntryBooked>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    uow.raise(EntryPrinted { entry: event.entry })
}
// ANCHOR_END: wait

// ANCHOR: expiry
#[idempotent_handler(consumer = "chime.ring", key = "{message_id}", expires_after = "10m")]
async fn ring(event: Envelope<DoorbellRang>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let door = event.door.clone();
    uow.raise(ChimeRequested { door })
}
// ANCHOR_END: expiry

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn the_latest_state_wins() -> TestResult {
    let outbox = outbox().await?;
    let table = "CREATE TABLE board (device_id TEXT PRIMARY KEY, is_on BOOLEAN NOT NULL)";
    sqlx::raw_sql(table).execute(outbox.pool()).await?;
    let app = start(&outbox, "board.").await?;
    let switched = |is_on, sequence| {
        let device_id = "lamp".to_owned();
        let mut event = envelope(DeviceSwitched { device_id, is_on });
        event.metadata.aggregate = Some(AggregateRef {
            aggregate_type: "Device".to_owned(),
            aggregate_id: "lamp".to_owned(),
            sequence,
        });
        event
    };
    let (on, off) = (switched(true, 1), switched(false, 2));
    app.deliver(&off).await?;
    app.deliver(&on).await?; // skipped
    app.handle_all().await?;
    let is_on = sqlx::query_scalar::<_, bool>("SELECT is_on FROM board");
    assert!(!is_on.fetch_one(outbox.pool()).await?);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_early_entry_waits() -> TestResult {
    let app = start(&outbox().await?, "statement.").await?;
    let booked = |entry| {
        let (account_id, cents) = ("account-7".to_owned(), 100);
        envelope(EntryBooked {
            account_id,
            entry,
            cents,
        })
    };
    app.deliver(&booked(3)).await?;
    app.deliver(&booked(2)).await?;
    let error = app.handle_all().await.expect_err("entry 1 is missing");
    assert!(error.to_string().contains("its stream waits for 1"));
    app.deliver(&booked(1)).await?;
    app.handle_all().await?;
    let printed = app.published::<EntryPrinted>()?;
    let mut entries: Vec<_> = printed.iter().map(|event| event.entry).collect();
    // Events without an aggregate are published in any order.
    entries.sort_unstable();
    assert_eq!(entries, [1, 2, 3]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn an_old_ring_is_skipped() -> TestResult {
    let app = start(&outbox().await?, "chime.").await?;
    for (door, minutes) in [("front", 11), ("back", 0)] {
        let door = door.to_owned();
        let mut rang = envelope(DoorbellRang { door });
        rang.metadata.occurred_at -= time::Duration::minutes(minutes);
        app.deliver(&rang).await?;
    }
    app.handle_all().await?;
    let chimes = app.published::<ChimeRequested>()?;
    assert_eq!((chimes.len(), &*chimes[0].door), (1, "back"));
    Ok(())
}

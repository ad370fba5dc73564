//! Listings of the chapter on events that the broker lost.

use std::time::{Duration, SystemTime};

use outbox_runtime::dead_letters::Note;
use outbox_runtime::prelude::*;
use outbox_runtime::republish::{RepublishError, Republished};
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

#[domain_event(version = 1)]
pub struct LampSwitched {
    pub on: bool,
}

#[idempotent_handler(consumer = "house.count-lamps", key = "{message_id}")]
async fn count_lamps(
    _event: Envelope<LampSwitched>,
    _uow: &mut UnitOfWork<'_, Postgres>,
) -> Result<(), HandlerError> {
    Ok(())
}

async fn repeat_yesterday(
    outbox: &Outbox<Postgres>,
    note: &Note, // Note::new("ada", "the stream was full, incident 4711")?
) -> Result<Republished, RepublishError> {
    let day = Duration::from_secs(24 * 3600);
    let lost = outbox
        .republish("house.count-lamps") // the consumer
        .event_types(["LampSwitched"])
        .since(SystemTime::now() - day);
    println!("dry run: {}", lost.dry_run().await?); // 745 republished, 0 refused
    lost.finish(note).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn lost_events_are_republished() -> TestResult {
    let outbox = outbox().await?;
    // The database knows a consumer after its first start.
    start(&outbox, "house.").await?.shutdown().await?;
    for on in [true, false, true] {
        let mut uow = outbox.begin(MessageContext::new()).await?;
        uow.raise(LampSwitched { on })?;
        uow.commit().await?;
    }
    let note = Note::new("ada", "the stream was full, incident 4711")?;
    assert_eq!(repeat_yesterday(&outbox, &note).await?.events, 3);
    let lost = outbox.republish("meter.count").of_other_service("meters");
    println!("{}", lost.finish(&note).await?);
    Ok(())
}

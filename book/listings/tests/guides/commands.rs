//! Listings of the guide on commands.

use outbox_runtime::dead_letters::Note;
use outbox_runtime::prelude::*;
use sqlx::Postgres;

use crate::{TestResult, outbox, start};

// ANCHOR: contract
#[domain_event(version = 1, name = "shipping.ship-order")]
pub struct ShipOrder {
    pub order_id: i64,
    pub grams: i64,
}

#[domain_event(version = 1, name = "shipping.ship-order-answered")]
pub enum ShipOrderAnswered {
    Accepted { order_id: i64 },
    TooHeavy { order_id: i64 },
}
// ANCHOR_END: contract

// ANCHOR: receiver
#[idempotent_handler(consumer = "shipping.ship-order", key = "{event.order_id}:ship:v1")]
async fn ship(event: Envelope<ShipOrder>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()> {
    let order_id = event.order_id;
    uow.raise(match event.grams {
        ..=30_000 => ShipOrderAnswered::Accepted { order_id },
        _ => ShipOrderAnswered::TooHeavy { order_id },
    })
}
// ANCHOR_END: receiver

async fn send(outbox: &Outbox<Postgres>, order_id: i64, grams: i64) -> Result<()> {
    let context = MessageContext::new().correlation_id(format!("order-{order_id}"));
    let mut uow = outbox.begin(context).await?;
    uow.raise(ShipOrder { order_id, grams })?;
    uow.commit().await?;
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn each_command_has_one_answer() -> TestResult {
    let app = start(&outbox().await?, "shipping.").await?;
    for (order_id, grams) in [(1, 500), (1, 500), (2, 40_000)] {
        send(app.outbox(), order_id, grams).await?;
        app.handle_all().await?;
    }
    let answers = app.published::<ShipOrderAnswered>()?;
    assert_eq!(answers.len(), 2);
    for (answer, expected) in answers.iter().zip([
        ("order-1", r#"{"Accepted":{"order_id":1}}"#),
        ("order-2", r#"{"TooHeavy":{"order_id":2}}"#),
    ]) {
        let payload = answer.event.encode()?;
        assert_eq!((&*answer.metadata.correlation_id, &*payload), expected);
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_command_before_its_receiver_needs_a_republish() -> TestResult {
    let outbox = outbox().await?;
    let without_receiver = start(&outbox, "house.").await?;
    send(&outbox, 1, 500).await?;
    without_receiver.handle_all().await?;
    without_receiver.shutdown().await?;

    let app = start(&outbox, "shipping.").await?;
    app.handle_all().await?;
    assert_eq!(app.published::<ShipOrderAnswered>()?.len(), 0);
    let note = Note::new("ada", "sent before the receiver was deployed")?;
    let missed = outbox.republish("shipping.ship-order");
    missed.finish(&note).await?;
    app.handle_all().await?;
    assert_eq!(app.published::<ShipOrderAnswered>()?.len(), 1);
    Ok(())
}

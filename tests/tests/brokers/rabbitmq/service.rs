//! A service that records the order of its effects.

use std::time::Duration;
use std::{env, process};

use outbox_runtime::broker::{BoxError, RabbitMqBroker};
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use sqlx::Sqlite;

use crate::handling::Happened;

/// With this environment variable, each call of the handler ends the process with [`CRASHED`].
pub const CRASHES: &str = "OUTBOX_RABBITMQ_CRASHES";
pub const CRASHED: i32 = 70;

#[idempotent_handler(consumer = "rabbit.record", key = "{message_id}")]
async fn record(
    event: Envelope<Happened>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<(), BoxError> {
    let aggregate = event.metadata.aggregate.clone().unwrap();
    sqlx::query("INSERT INTO effect (aggregate, sequence) VALUES (?, ?)")
        .bind(aggregate.aggregate_id)
        .bind(event.sequence)
        .execute(uow.connection().await?)
        .await?;
    if env::var_os(CRASHES).is_some() {
        // The broker delivers more messages, which can't be parked while this transaction is open.
        tokio::time::sleep(Duration::from_millis(300)).await;
        process::exit(CRASHED);
    }
    Ok(())
}

pub fn consumer(outbox: &Outbox<Sqlite>, broker: RabbitMqBroker) -> Consumer<Sqlite> {
    Consumer::new(outbox.clone(), broker).select_consumers(|name| name == "rabbit.record")
}

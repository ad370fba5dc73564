//! Events in a transaction of tokio-postgres.

use outbox_runtime::prelude::*;
use sqlx::Postgres;
use tokio_postgres::Client;

use crate::{BoxError, ItemAdded};

pub async fn add_item(
    client: &mut Client,
    outbox: &Outbox<Postgres>,
    id: i64,
    cents: i64,
) -> Result<(), BoxError> {
    let transaction = client.transaction().await?;
    let update = "UPDATE orders SET cents = cents + $2, version = version + 1
        WHERE id = $1 RETURNING version";
    let version = transaction.query_one(update, &[&id, &cents]).await?.get(0);

    let events = outbox
        .statement(MessageContext::new())
        .raise_for("Order", id, version, ItemAdded { cents })
        .build()?;
    let (sql, parameter) = (events.sql(), events.parameter());
    transaction.execute(sql, &[&parameter]).await?;
    transaction.commit().await?;
    outbox.wake();
    Ok(())
}

//! Events in a transaction of Diesel.

use diesel::sql_types::Text;
use diesel::{ExpressionMethods, QueryDsl};
use diesel_async::{AsyncConnection, AsyncPgConnection, RunQueryDsl};
use outbox_runtime::prelude::*;
use sqlx::Postgres;

use crate::{BoxError, ItemAdded};

diesel::table! {
    orders {
        id -> BigInt,
        cents -> BigInt,
        version -> BigInt,
    }
}

pub async fn add_item(
    connection: &mut AsyncPgConnection,
    outbox: &Outbox<Postgres>,
    id: i64,
    cents: i64,
) -> Result<(), BoxError> {
    // ANCHOR: change
    connection
        .transaction(async |transaction| {
            let version = diesel::update(orders::table.find(id))
                .set((
                    orders::cents.eq(orders::cents + cents),
                    orders::version.eq(orders::version + 1),
                ))
                .returning(orders::version)
                .get_result(transaction)
                .await?;

            let events = outbox
                .statement(MessageContext::new())
                .raise_for("Order", id, version, ItemAdded { cents })
                .build()?;
            let insert = diesel::sql_query(events.sql()).bind::<Text, _>(events.parameter());
            insert.execute(transaction).await?;
            Ok::<_, Box<dyn std::error::Error + Send + Sync>>(())
        })
        .await?;
    outbox.wake();
    // ANCHOR_END: change
    Ok(())
}

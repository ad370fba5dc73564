//! Events in a transaction of SeaORM.

use outbox_runtime::prelude::*;
use sea_orm::{
    ActiveModelTrait, DatabaseConnection, EntityTrait, IntoActiveModel, QuerySelect, Set,
    TransactionTrait,
};
use sqlx::Postgres;

use crate::entities::order;
use crate::{BoxError, ItemAdded};

pub async fn add_item(
    db: &DatabaseConnection,
    outbox: &Outbox<Postgres>,
    id: i64,
    cents: i64,
) -> Result<(), BoxError> {
    // ANCHOR: change
    let transaction = db.begin().await?;
    let locked = order::Entity::find_by_id(id).lock_exclusive();
    let order = locked.one(&transaction).await?.ok_or("unknown order")?;
    let (total, version) = (order.cents + cents, order.version + 1);
    let mut order = order.into_active_model();
    (order.cents, order.version) = (Set(total), Set(version));
    order.update(&transaction).await?;

    let events = outbox
        .statement(MessageContext::new())
        .raise_for("Order", id, version, ItemAdded { cents })
        .build()?;
    outbox_sea_orm::commit(outbox, transaction, events).await?;
    // ANCHOR_END: change
    Ok(())
}

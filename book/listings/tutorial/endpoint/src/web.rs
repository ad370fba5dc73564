use axum::extract::{Path, State as WebState};
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use outbox_runtime::prelude::*;
use serde::{Deserialize, Serialize};

use crate::db::Outbox;
use crate::order::{NotOpen, Order, OrderId};

pub fn router(outbox: Outbox) -> Router {
    Router::new()
        .route("/orders", post(place).get(list))
        .route("/orders/{id}/payment", post(pay))
        .with_state(outbox)
}

#[derive(Deserialize)]
struct NewOrder {
    email: String,
    cents: u32,
}

async fn place(
    WebState(outbox): WebState<Outbox>,
    context: MessageContext,
    Json(new): Json<NewOrder>,
) -> Result<String> {
    let mut order = Order::place(&new.email, new.cents);
    let mut uow = outbox.begin(context).await?;
    uow.add(&mut order).await?;
    uow.commit().await?;
    Ok(order.id.to_string())
}

async fn pay(
    WebState(outbox): WebState<Outbox>,
    context: MessageContext,
    Path(id): Path<OrderId>,
) -> Result<(StatusCode, &'static str)> {
    let mut uow = outbox.begin(context).await?;
    let mut order = uow.get::<Order>(&id).await?;
    if let Err(NotOpen) = order.pay() {
        return Ok((StatusCode::CONFLICT, "the order is not open"));
    }
    uow.save(&mut order).await?;
    uow.commit().await?;
    Ok((StatusCode::OK, "paid"))
}

#[derive(Serialize, sqlx::FromRow)]
struct Listed {
    id: OrderId,
    cents: i64,
    status: String,
    version: i64,
}

async fn list(WebState(outbox): WebState<Outbox>) -> Result<Json<Vec<Listed>>> {
    let newest = sqlx::query_as("SELECT * FROM orders ORDER BY id DESC LIMIT 50");
    Ok(Json(newest.fetch_all(outbox.pool()).await?))
}

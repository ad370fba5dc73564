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
    outbox
        .transact(context, async |uow| {
            let mut order = Order::place(&new.email, new.cents);
            uow.add(&mut order).await?;
            Ok(order.id.to_string())
        })
        .await
}

async fn pay(
    WebState(outbox): WebState<Outbox>,
    context: MessageContext,
    Path(id): Path<OrderId>,
) -> Result<&'static str, CommandError<(StatusCode, &'static str)>> {
    let refusal = |NotOpen| (StatusCode::CONFLICT, "the order is not open");
    let pay = |order: &mut Order| order.pay().map_err(refusal);
    outbox.execute(context, &id, pay).await?;
    Ok("paid")
}

#[derive(Serialize, sqlx::FromRow)]
struct Listed {
    id: OrderId,
    cents: i64,
    status: String,
    version: i64,
}

async fn list(WebState(outbox): WebState<Outbox>) -> Result<Json<Vec<Listed>>> {
    let sql = "SELECT id, cents, status, version FROM orders ORDER BY id DESC LIMIT 50";
    Ok(Json(sqlx::query_as(sql).fetch_all(outbox.pool()).await?))
}

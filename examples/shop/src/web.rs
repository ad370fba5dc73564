use axum::extract::{Path, State as WebState};
use axum::http::StatusCode;
use axum::routing::post;
use axum::{Json, Router};
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, IfMatch, Once, OnceRequest};
use serde::{Deserialize, Serialize};

use crate::db::Outbox;
use crate::order::{NotOpen, Order, OrderId};

pub fn router(outbox: Outbox) -> Router {
    Router::new()
        .route("/orders", post(place).get(list))
        .route("/orders/{id}/payment", post(pay))
        .with_state(outbox)
}

#[derive(Serialize, Deserialize)]
struct NewOrder {
    email: String,
    cents: u32,
}

async fn place(
    WebState(outbox): WebState<Outbox>,
    context: MessageContext,
    key: Option<IdempotencyKey>,
    Json(new): Json<NewOrder>,
) -> Result<String> {
    // This service has no login. Yours passes the user's id instead of "anonymous".
    let request = OnceRequest::new("orders.place", "anonymous", key.as_ref(), &new)?;
    match outbox.begin_once(context, &request).await? {
        Once::Done(id) => Ok(id),
        Once::New(mut uow) => {
            let mut order = Order::place(&new.email, new.cents);
            uow.add(&mut order).await?;
            uow.commit(order.id.to_string()).await
        }
    }
}

async fn pay(
    WebState(outbox): WebState<Outbox>,
    context: MessageContext,
    Path(id): Path<OrderId>,
    seen: Option<IfMatch>,
) -> Result<(StatusCode, &'static str)> {
    let mut uow = outbox.begin(context).await?;
    let seen = seen.map(IfMatch::accept_weak);
    let mut order = uow.get_if_match::<Order>(&id, seen).await?;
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

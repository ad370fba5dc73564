//! A web service that places orders: how to use a unit of work in an axum handler.
//!
//! `POST /orders` stores an order and its event in one transaction. An event handler in the same program reacts to the
//! event. A client that sends an `Idempotency-Key` can repeat the request.

pub mod operations;

use axum::extract::{Path, State as AppState};
use axum::http::StatusCode;
use axum::routing::{get, post};
use axum::{Json, Router};
use outbox_runtime::prelude::*;
use outbox_runtime::{IdempotencyKey, Once, OnceRequest};
use serde::{Deserialize, Serialize};
use sqlx::Sqlite;

typed_id! {
    /// The id of an order.
    pub struct OrderId(String);
}

/// An order was placed.
#[domain_event(version = 1, name = "shop.order-placed")]
pub struct OrderPlaced {
    /// The order.
    pub order_id: OrderId,
    /// The total in cents.
    pub total_cents: i64,
}

/// An order.
#[aggregate(table = "orders", events(OrderPlaced))]
pub struct Order {
    id: OrderId,
    total_cents: i64,
    acknowledged: bool,
    root: AggregateRoot,
}

impl Order {
    fn place(id: OrderId, total_cents: i64) -> Self {
        let mut order = Self {
            id: id.clone(),
            total_cents,
            acknowledged: false,
            root: AggregateRoot::new(),
        };
        order.raise(OrderPlaced {
            order_id: id,
            total_cents,
        });
        order
    }
}

/// Acknowledges an order. A real service would do something useful here.
///
/// # Errors
/// If the database fails.
#[idempotent_handler(consumer = "shop.acknowledge-order", key = "{event.order_id}:v1")]
pub async fn acknowledge_order(
    event: Envelope<OrderPlaced>,
    uow: &mut UnitOfWork<'_, Sqlite>,
) -> Result<()> {
    let mut order = uow.get::<Order>(&event.order_id).await?;
    order.acknowledged = true;
    uow.save(&mut order).await
}

/// The table of this program. `Outbox::migrate` creates the outbox tables.
pub const TABLES: &str = "
    CREATE TABLE IF NOT EXISTS orders (
        id           TEXT    PRIMARY KEY,
        total_cents  INTEGER NOT NULL,
        acknowledged BOOLEAN NOT NULL,
        version      INTEGER NOT NULL
    )
";

// ANCHOR: router
/// The routes of the service, with the outbox as their state.
pub fn router(outbox: Outbox<Sqlite>) -> Router {
    Router::new()
        .route("/orders", post(place_order))
        .route("/orders/{id}", get(show_order))
        .with_state(outbox)
}
// ANCHOR_END: router

/// The body of `POST /orders`.
#[derive(Debug, Serialize, Deserialize)]
pub struct NewOrder {
    id: String,
    total_cents: i64,
}

// ANCHOR: handler
async fn place_order(
    AppState(outbox): AppState<Outbox<Sqlite>>,
    context: MessageContext,
    key: Option<IdempotencyKey>,
    Json(new): Json<NewOrder>,
) -> Result<StatusCode> {
    // This service has no login. Yours passes the authenticated user as the caller.
    let request = OnceRequest::new("orders.place", "anonymous", key.as_ref(), &new)?;
    let context = context.correlation_id(&new.id);
    if let Once::New(mut uow) = outbox.begin_once(context, &request).await? {
        let mut order = Order::place(OrderId::from(new.id), new.total_cents);
        uow.add(&mut order).await?;
        uow.commit(()).await?; // the response has no body, so the answer is `()`
    }
    Ok(StatusCode::CREATED)
}
// ANCHOR_END: handler

/// The response of `GET /orders/{id}`.
#[derive(Debug, Serialize)]
struct ShownOrder {
    id: String,
    total_cents: i64,
    acknowledged: bool,
}

async fn show_order(
    AppState(outbox): AppState<Outbox<Sqlite>>,
    Path(id): Path<String>,
) -> Result<Json<ShownOrder>> {
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let order = uow.get::<Order>(&OrderId::from(id)).await?;
    Ok(Json(ShownOrder {
        id: order.id.to_string(),
        total_cents: order.total_cents,
        acknowledged: order.acknowledged,
    }))
}

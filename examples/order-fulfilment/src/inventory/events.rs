use outbox_runtime::prelude::*;
use schemars::JsonSchema;

use crate::{OrderId, Sku};

/// Stock was reserved for the order. The business key prevents a second reservation.
#[domain_event(version = 1, key = "{order_id}:StockReserved:v1")]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct StockReserved {
    pub order_id: OrderId,
    pub sku: Sku,
    pub quantity: i64,
}

/// There is not enough stock for the order.
#[domain_event(version = 1)]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct StockRejected {
    pub order_id: OrderId,
    pub sku: Sku,
    pub quantity: i64,
    pub on_hand: i64,
}

/// The order was cancelled, and its stock was released.
#[domain_event(version = 1, key = "{order_id}:StockReleased:v1")]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct StockReleased {
    pub order_id: OrderId,
    pub sku: Sku,
    pub quantity: i64,
}

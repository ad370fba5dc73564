use std::time::Duration;

use outbox_runtime::prelude::*;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::{CustomerId, OrderId, Sku};

/// An order was placed. This starts its saga.
#[domain_event(version = 1, key = "{order_id}:OrderPlaced:v1")]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct OrderPlaced {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub sku: Sku,
    pub quantity: i64,
    pub total_cents: i64,
    /// The payment deadline, counted from the request for the payment.
    pub pay_within: Duration,
}

/// Asks inventory to reserve stock.
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct StockWanted {
    pub order_id: OrderId,
    pub sku: Sku,
    pub quantity: i64,
}

/// The compensation of [`StockWanted`].
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct StockReturnWanted {
    pub order_id: OrderId,
    pub sku: Sku,
}

/// Asks payment to charge the customer.
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct PaymentWanted {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub total_cents: i64,
}

/// The compensation of [`PaymentWanted`].
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct RefundWanted {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub total_cents: i64,
}

/// The stock is reserved and the payment is captured.
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct OrderConfirmed {
    pub order_id: OrderId,
}

/// The order has failed, and its compensations are requested.
#[domain_event(version = 1)]
#[derive(Debug, JsonSchema)]
pub struct OrderCancelled {
    pub order_id: OrderId,
    pub reason: CancelReason,
}

/// Why an order was cancelled.
#[derive(Debug, Clone, Copy, Serialize, Deserialize, JsonSchema)]
pub enum CancelReason {
    OutOfStock,
    Declined,
    DeadlineMissed,
}

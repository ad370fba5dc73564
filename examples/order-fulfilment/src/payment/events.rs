use outbox_runtime::prelude::*;
use schemars::JsonSchema;

use crate::{CustomerId, OrderId};

/// The order was paid. The business key prevents a second event for the order.
#[domain_event(version = 1, key = "{order_id}:PaymentCaptured:v1")]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct PaymentCaptured {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub amount_cents: i64,
}

/// The payment server declined the charge, because the customer's credit is not sufficient.
#[domain_event(version = 1)]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct PaymentDeclined {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub amount_cents: i64,
}

/// The order was cancelled, and the payment was refunded.
#[domain_event(version = 1, key = "{order_id}:PaymentRefunded:v1")]
#[derive(Debug, Clone, PartialEq, JsonSchema)]
pub struct PaymentRefunded {
    pub order_id: OrderId,
    pub customer_id: CustomerId,
    pub amount_cents: i64,
}

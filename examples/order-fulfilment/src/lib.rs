//! Three bounded contexts that fulfil orders together. They communicate only through events.
//!
//! Each context has the same files: `events.rs` defines its events, the aggregate's file contains the business
//! rules, and `handlers.rs` reacts to events.
//!
//! The saga [`ordering::Fulfilment`] requests the stock and the payment, and compensates them after a failure:
//!
//! ```text
//! OrderPlaced ─> StockWanted ─> StockReserved ─> PaymentWanted ─> PaymentCaptured ─> OrderConfirmed
//!                     │                               │
//!               StockRejected           PaymentDeclined, or the deadline
//!                     │                               │
//!                     │                          RefundWanted
//!                     └───────────────────────────────┴─> StockReturnWanted ─> OrderCancelled
//! ```
//!
//! [`order_file`] reads orders, [`order_placer`] places them, and [`reconciliation`] checks the results. The
//! program in this package runs all three contexts in one process. `order-fulfilment-distributed` runs the same code
//! as three services.
//!
//! Payment charges and refunds with external calls to the [`payment_server`], which runs in its own process.

// The names of the events' fields are clear without documentation.
#![allow(missing_docs)]

mod context;
mod ids;
pub mod incident;
pub mod inventory;
pub mod order_file;
pub mod order_placer;
pub mod ordering;
pub mod payment;
pub mod payment_server;
pub mod reconciliation;
mod shop;

pub use context::BoundedContext;
pub use ids::{CustomerId, OrderId, Sku};
pub use shop::{Limits, ShopDb};

/// Another crate can have its own saga beside [`ordering::Fulfilment`].
///
/// ```
/// use order_fulfilment::OrderId;
/// use order_fulfilment::ordering::{Fulfilment, OrderPlaced};
/// use outbox_runtime::prelude::*;
/// use outbox_runtime::saga::Saga;
///
/// #[saga(id = OrderId)]
/// struct Reminder {}
///
/// #[saga(consumer = "reminder", correlate = order_id)]
/// impl Reminder {
///     fn placed(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
///         Self {}
///     }
/// }
///
/// fn main() {
///     assert_ne!(Reminder::REGISTRATION.name, Fulfilment::REGISTRATION.name);
/// }
/// ```
#[cfg(doctest)]
struct SagasInTwoCrates;

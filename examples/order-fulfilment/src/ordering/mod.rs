//! Ordering: places orders, and runs the saga that confirms or cancels them.

mod events;
mod fulfilment;
mod handlers;
mod order;
mod status;

pub use events::{
    CancelReason, OrderCancelled, OrderConfirmed, OrderPlaced, PaymentWanted, RefundWanted,
    StockReturnWanted, StockWanted,
};
pub use fulfilment::Fulfilment;
pub use order::{Order, OrderError};
pub use status::OrderStatus;

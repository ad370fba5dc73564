//! Aggregates on tables that were designed for other programs. None of them has persistence by hand.

mod cargo;
mod eshop;
mod ftgo;
mod invoices;
mod order_with_children;

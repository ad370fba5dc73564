//! Each recipe with a second customer, another day and a repeated event.
#![allow(missing_docs, clippy::unwrap_used)]

mod error_tracker_recipe;
mod webhook_recipe;

use outbox_test_generics as _;

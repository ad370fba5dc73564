//! `begin_once`: a repeated request gets the first answer.
//!
//! - `request.rs` hashes the key and the body.
//! - `reserve.rs` inserts the key as the first statement of the transaction, or reads the stored answer.
//! - `work.rs` commits the answer with the changes.

mod request;
mod reserve;
mod work;

pub use request::{IdempotencyKey, OnceRequest};
pub use work::{Once, OnceUnitOfWork};

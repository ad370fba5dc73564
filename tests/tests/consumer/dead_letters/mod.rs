//! What operators see of parked messages and do with them, on both databases.

mod consumers;
mod kills;
mod operators;
mod plans;
mod reading;
mod relays;
mod retention;
mod stock;

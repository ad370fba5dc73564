//! What operators see of parked messages and do with them, on both databases.

mod consumers;
#[cfg(feature = "all-tests")]
mod kills;
#[cfg(feature = "all-tests")]
mod operators;
#[cfg(feature = "all-tests")]
mod plans;
#[cfg(feature = "all-tests")]
mod reading;
mod relays;
#[cfg(feature = "all-tests")]
mod retention;
mod stock;

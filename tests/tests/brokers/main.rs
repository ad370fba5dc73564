//! The adapters of brokers on real servers, beside clients in other languages and beside Debezium.
#![allow(
    missing_docs,
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

#[cfg(all(
    feature = "kafka",
    feature = "nats",
    feature = "rabbitmq",
    feature = "redis"
))]
mod capabilities;
mod handling;
#[cfg(feature = "kafka")]
mod kafka;
#[allow(dead_code, reason = "each broker uses a part of it")]
mod load;
#[cfg(feature = "nats")]
mod nats;
#[cfg(feature = "rabbitmq")]
mod rabbitmq;
#[cfg(feature = "redis")]
mod redis;
#[cfg(any(feature = "kafka", feature = "nats"))]
mod sequences;

#[path = ""]
mod slow {
    mod debezium;
    mod interop;
}

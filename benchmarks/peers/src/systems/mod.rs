//! The measured systems.

#[cfg(feature = "all-systems")]
mod awa;
mod graphile_worker;
#[cfg(feature = "all-systems")]
mod hexeract;
#[cfg(feature = "all-systems")]
mod outbox_postgres;
#[cfg(feature = "all-systems")]
mod pgmq;
#[cfg(feature = "all-systems")]
mod riverqueue;

use outbox_bench_harness::System;

pub(crate) fn all() -> Vec<Box<dyn System>> {
    vec![
        #[cfg(feature = "all-systems")]
        Box::new(awa::Awa),
        Box::new(graphile_worker::GraphileWorker),
        #[cfg(feature = "all-systems")]
        Box::new(hexeract::Hexeract),
        #[cfg(feature = "all-systems")]
        Box::new(outbox_postgres::OutboxPostgres),
        #[cfg(feature = "all-systems")]
        Box::new(pgmq::Pgmq),
        #[cfg(feature = "all-systems")]
        Box::new(riverqueue::Riverqueue),
    ]
}

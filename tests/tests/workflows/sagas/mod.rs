//! Sagas with duplicates, early and late messages, races, deployments and killed processes.

mod compensations;
mod deadlines;
#[cfg(feature = "nats")]
mod deadlines_on_nats;
mod kills;
mod kit;
mod operators;
mod pauses;
mod races;
mod releases;
mod renames;
mod service;
mod shop;
mod steps;
mod without_start;

//! Sagas with duplicates, early and late messages, races, deployments and killed processes.

mod kills;
mod kit;
mod operators;
mod races;
mod releases;
mod service;
mod shop;
mod steps;

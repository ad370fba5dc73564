//! The suite of brokers against Redis, and what only that has.

mod cluster;
mod consuming;
mod gaps;
mod limits;
mod losses;
mod operating;
mod replicas;
mod security;
mod sending;
mod servers;
mod support;

outbox_tests::broker_suite!(redis, outbox_tests::brokers::Redis);
crate::handling::handling_suite!(redis, outbox_tests::brokers::Redis);
crate::handling::inboxes::inboxes_suite!(redis, outbox_tests::brokers::Redis, outbox_tests::sqlite);

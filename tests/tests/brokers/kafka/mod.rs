//! The suite of brokers against Kafka, and what only that has.

mod callbacks;
mod cluster;
mod faults;
mod fetching;
mod gaps;
mod groups;
mod losses;
mod plain;
mod records;
mod security;
mod settings;
mod wire;

outbox_tests::broker_suite!(kafka, outbox_tests::brokers::Kafka);
crate::handling::handling_suite!(kafka, outbox_tests::brokers::Kafka);
crate::handling::inboxes::inboxes_suite!(kafka, outbox_tests::brokers::Kafka, outbox_tests::sqlite);

//! The suite of brokers against Kafka, and what only that has.

mod faults;
mod fetching;
mod gaps;
mod groups;
mod plain;
mod records;
mod settings;
mod wire;

#[path = ""]
mod slow {
    use super::*;

    mod callbacks;
    mod cluster;
    mod losses;
    mod security;
}

outbox_tests::broker_suite!(kafka, outbox_tests::brokers::Kafka);
crate::handling::handling_suite!(kafka, outbox_tests::brokers::Kafka);
crate::handling::inboxes::inboxes_suite!(kafka, outbox_tests::brokers::Kafka, outbox_tests::sqlite);

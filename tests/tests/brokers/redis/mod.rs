//! The suite of brokers against Redis, and what only that has.

mod consuming;
mod gaps;
mod limits;
mod losses;
mod operating;
mod replicas;
mod sending;
mod servers;
mod support;

#[path = ""]
mod slow {
    mod cluster;
    mod security;
}

outbox_tests::broker_suite!(redis, outbox_tests::brokers::Redis);
crate::handling::handling_suite!(redis, outbox_tests::brokers::Redis);
crate::handling::inboxes::inboxes_suite!(redis, outbox_tests::brokers::Redis, outbox_tests::sqlite);

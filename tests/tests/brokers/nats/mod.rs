//! The suite of brokers against NATS JetStream, and what only that has.

mod batches;
mod callbacks;
mod consuming;
mod gaps;
mod limits;
mod losses;
mod sending;
mod settings;
mod support;

#[path = ""]
mod slow {
    use super::*;

    mod cluster;
    mod current;
    mod security;
}

outbox_tests::broker_suite!(nats, outbox_tests::brokers::Nats);
crate::handling::handling_suite!(nats, outbox_tests::brokers::Nats);
crate::handling::inboxes::inboxes_suite!(nats, outbox_tests::brokers::Nats, outbox_tests::postgres);

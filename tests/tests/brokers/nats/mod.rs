//! The suite of brokers against NATS JetStream, and what only that has.

mod batches;
mod callbacks;
mod cluster;
mod consuming;
mod current;
mod gaps;
mod limits;
mod losses;
mod security;
mod sending;
mod settings;
mod support;

outbox_tests::broker_suite!(nats, outbox_tests::brokers::Nats);
crate::handling::handling_suite!(nats, outbox_tests::brokers::Nats);
crate::handling::inboxes::inboxes_suite!(nats, outbox_tests::brokers::Nats, outbox_tests::postgres);

//! The suite of brokers against NATS JetStream, and what only that has.

mod consuming;
mod gaps;
mod sending;

outbox_tests::broker_suite!(outbox_tests::brokers::Nats);
crate::handling::handling_suite!(outbox_tests::brokers::Nats);

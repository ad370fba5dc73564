//! The suite of brokers against Redis, and what only that has.

mod consuming;
mod gaps;
mod operating;
mod sending;
mod support;

outbox_tests::broker_suite!(outbox_tests::brokers::Redis);
crate::handling::handling_suite!(outbox_tests::brokers::Redis);

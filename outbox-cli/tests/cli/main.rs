//! The `outbox` command as a process, on real databases.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod backups;
mod command;
#[cfg(feature = "console")]
mod conditions;
#[cfg(feature = "console")]
mod console;
mod contracts;
mod delays;
mod deploy;
mod errors;
mod final_failures;
mod find;
mod flow;
mod hints;
mod history;
mod input;
mod job_queues;
mod jobs;
mod large_tables;
mod messages;
mod moves;
#[cfg(all(feature = "mysql", feature = "console"))]
mod mysql;
mod order;
mod other_outboxes;
mod pages;
mod parcels;
mod passwords;
mod pause;
mod progress;
mod queue_keys;
#[cfg(all(feature = "monitoring", feature = "nats"))]
mod relay;
mod released;
mod repairs;
mod replay;
mod rows;
mod schedules;
mod sequences;
mod setup;
mod status;
mod tenants;
mod terminal;
mod urls;
mod verdicts;

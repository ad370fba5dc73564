//! The program that runs the three contexts in one process.

mod args;
mod console;
mod database;
mod duplicating_broker;
#[cfg(feature = "mysql")]
mod mysql;
mod payment_process;
mod progress;
mod report;
mod restarting_relay;
mod run;
mod table;

pub(crate) use args::Args;
pub(crate) use run::run;

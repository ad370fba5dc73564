//! The fault matrix: it injects faults while workers run, and then counts lost and duplicated
//! effects in the database.
//!
//! A [`FaultRun`] has a database, a broker and worker processes (the program `faults`). A [`Fault`]
//! runs with the harness's own broker, a `real::BrokerFault` with a real one. Both return a
//! [`RunResult`].

mod accounts;
mod broker;
mod cells;
mod counts;
mod database;
mod logs;
#[cfg(feature = "mysql")]
mod on_mysql;
mod on_postgres;
mod on_sqlite;
mod plan;
#[cfg(feature = "brokers")]
pub mod real;
#[cfg(feature = "mysql")]
mod replica;
mod run;
mod run_result;
mod soak;
mod standby;
mod test_env;
mod traffic_log;
mod worker;

pub use accounts::account;
pub use broker::{Broker, BrokerClient, BrokerMode, FaultRates};
pub use cells::Fault;
pub use counts::{Progress, may_write};
pub use database::FaultDb;
pub use plan::{BrokerAddress, Commits, FAILURE_INJECTED, PLAN, Plan, Sabotage, WAY_REACHED};
pub use run::{FaultRun, OnProgress, Settings};
pub use run_result::RunResult;
pub use soak::soak;
pub use standby::{Replication, Standby, promote};
pub use test_env::{FakeClock, NotExercised, Requirement, TestEnv};
pub use traffic_log::{Direction, Traffic, TrafficLog};
pub use worker::{LaunchOptions, Worker};

//! Starts real servers on loopback for tests. Each has its own port and data.
//!
//! `cargo xtask` starts one of each [`Kind`] for all tests. A test that kills, pauses or restarts a
//! server starts its own:
//!
//! ```no_run
//! use outbox_servers::{Kind, Server, StartError};
//!
//! let mut server = match Server::start(Kind::Nats) {
//!     Ok(server) => server,
//!     Err(StartError::NotInstalled { .. }) => return Ok(()),
//!     Err(error) => return Err(error),
//! };
//! println!("{}", server.url());
//! server.kill(); // as a crash would
//! server.run()?; // the same port, the same data
//! # Ok::<(), StartError>(())
//! ```
//!
//! No server outlives the process that started it, even if that process is killed: Linux ends the
//! server (`setpriv --pdeathsig`), and the next start of any server removes its data. All calls
//! block; in async code, use `spawn_blocking`.
//!
//! A killed server keeps everything that it confirmed.

mod cluster;
pub mod command;
mod folder;
mod kind;
mod ports;
mod process;
mod recipes;
mod server;
mod setup;
mod tls;
mod tree;

pub use cluster::Cluster;
pub use kind::{Kind, kafka_folder};
pub use process::Process;
pub use server::{Server, StartError};
pub use setup::Setup;

/// Environment variable with the folder of Kafka's jars.
pub const KAFKA_JARS: &str = "OUTBOX_TEST_KAFKA_JARS";

/// Environment variable with a folder of programs that are used instead of the installed ones.
pub const PROGRAMS: &str = "OUTBOX_TEST_PROGRAMS";

/// Environment variable with the Python that has broker clients, for the interoperability tests.
pub const PYTHON: &str = "OUTBOX_TEST_PYTHON";

/// Environment variable with the folder of the npm packages in `tests/asyncapi/package-lock.json`.
pub const ASYNCAPI: &str = "OUTBOX_TEST_ASYNCAPI";

/// Environment variable with the folder of several PostgreSQL versions. The program of version 14 is
/// `postgres-14/native/bin/postgres`.
pub const POSTGRES_VERSIONS: &str = "OUTBOX_TEST_POSTGRES_VERSIONS";

/// Environment variable with the jar that starts Apicurio Registry.
pub const REGISTRY: &str = "OUTBOX_TEST_REGISTRY";

/// Environment variable with the Python environment that contains the jars of Debezium's engine.
pub const DEBEZIUM: &str = "OUTBOX_TEST_DEBEZIUM";

//! The command line.

use std::path::PathBuf;

use clap::{Args, Parser, Subcommand, ValueEnum, value_parser};
use outbox_servers::Kind;
use serde::Serialize;

use crate::steps::test::Part;

/// The tasks of this workspace.
#[derive(Debug, Parser)]
#[command(name = "cargo xtask", bin_name = "cargo xtask")]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) task: Task,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Task {
    /// Runs the unit tests and a test of each invariant, on PostgreSQL and SQLite
    ///
    /// It installs and starts PostgreSQL, unless OUTBOX_TEST_POSTGRES_URL names a server.
    Test(TestOptions),
    /// Runs everything that a change must pass: formatting, spelling, links, licences, clippy and
    /// `cargo xtask test --ci --require-all`
    Ci {
        /// Leave out the integration tests of `cargo xtask test`, because they have just run
        #[arg(long)]
        rest: bool,
    },
    /// Checks the architecture rules, such as which module may import which
    Tidy,
    /// Builds the book and checks its listings and links
    Book(BookOptions),
    /// Runs the fault matrix: each fault on each database and broker, and counts lost and duplicated messages
    Faults(FaultsOptions),
    /// Runs random faults under load, and counts lost and duplicated messages
    Soak(SoakOptions),
    /// Measures the framework against hand-written code and other crates
    Bench(BenchOptions),
    /// Runs the example order-fulfilment-distributed, kills its processes and checks the result
    Demo(DemoOptions),
    /// Starts test servers and runs a command with their addresses, or waits for Ctrl-C
    Servers(ServersOptions),
    /// Tries the newest patch of sqlx, and raises the pin of sqlx-core if the tests pass
    Sqlx,
    /// Copies the example shop into a new project, as the start of your own service
    New {
        /// A new folder outside of the repository, such as ../my-shop
        folder: PathBuf,
    },
}

/// How to handle missing servers and tools.
#[derive(Debug, Clone, Copy, Default, Args)]
pub(crate) struct Policy {
    /// Fail if a server or tool is missing [default: report it as not exercised]
    #[arg(long)]
    pub(crate) require_all: bool,

    /// Do not install missing servers and tools
    #[arg(long)]
    pub(crate) no_install: bool,
}

#[derive(Debug, Default, Args)]
pub(crate) struct TestOptions {
    /// Leave out the tests that need a server. Installs nothing
    #[arg(long, conflicts_with_all = ["ci", "full", "part", "require_all"])]
    pub(crate) quick: bool,

    /// Run the tests of CI: all crates and examples, MariaDB, four brokers and the book. Installs their servers
    #[arg(long, conflicts_with_all = ["full", "part"])]
    pub(crate) ci: bool,

    /// Run the tests of CI, and also test clusters, server versions, TLS, other languages, each feature alone and the installation, with a random seed
    #[arg(long)]
    pub(crate) full: bool,

    /// Run only this part of `--full`. Repeatable
    #[arg(long, requires = "full", value_delimiter = ',')]
    pub(crate) part: Vec<Part>,

    #[command(flatten)]
    pub(crate) policy: Policy,

    /// Run only tests whose name contains one of these words, and skip all other checks
    pub(crate) filter: Vec<String>,
}

impl TestOptions {
    /// The parts of `--full` that run.
    pub(crate) fn parts(&self) -> &[Part] {
        match self.full && self.part.is_empty() {
            true => Part::value_variants(),
            false if self.ci => &[Part::Ci],
            false => &self.part,
        }
    }

    pub(crate) fn runs(&self, part: Part) -> bool {
        self.parts().contains(&part)
    }
}

#[derive(Debug, Args)]
pub(crate) struct BookOptions {
    /// Copy the current code into the pages first
    #[arg(long)]
    pub(crate) write: bool,
}

/// Options of the fault matrix and the soak. Serialized, they are the options of the program `faults`.
#[derive(Debug, Args, Serialize)]
pub(crate) struct RunOptions {
    /// Use only this database
    #[arg(long, value_parser = ["sqlite", "postgres", "mysql"])]
    pub(crate) database: Option<String>,

    /// Repeat the random choices of an earlier run. Timing still differs
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    /// Print a JSON object for each cell instead of a table
    #[arg(long)]
    #[serde(skip)]
    pub(crate) json: bool,

    #[command(flatten)]
    #[serde(skip)]
    pub(crate) policy: Policy,
}

#[derive(Debug, Args, Serialize)]
pub(crate) struct FaultsOptions {
    /// Run only cells whose name contains this text, such as `poison`, `nats` or `kafka: killed`.
    /// Repeatable
    #[arg(long, value_name = "CELL")]
    only: Vec<String>,

    /// List the cells and exit
    #[arg(long)]
    pub(crate) list: bool,

    /// Minimum number of messages for each cell [default: depends on the fault]
    #[arg(long, value_name = "N", value_parser = value_parser!(u32).range(1..))]
    messages: Option<u32>,

    /// Break this guarantee on purpose, to show that the matrix detects it
    #[arg(long, value_name = "HOW", value_parser = [
        "forgets-inbox-rows", "drops-messages", "swaps-messages", "half-commits", "confirms-on-hope",
        "acks-before-commit",
    ])]
    sabotage: Option<String>,

    #[command(flatten)]
    #[serde(flatten)]
    pub(crate) run: RunOptions,
}

#[derive(Debug, Args, Serialize)]
pub(crate) struct SoakOptions {
    /// Duration on each database, between 0.01 and 10000 minutes
    #[arg(long, default_value_t = 10.0, value_parser = minutes)]
    minutes: f64,

    #[command(flatten)]
    #[serde(flatten)]
    pub(crate) run: RunOptions,
}

fn minutes(text: &str) -> Result<f64, String> {
    match text.parse() {
        Ok(minutes) if (0.01..=10_000.0).contains(&minutes) => Ok(minutes),
        _ => Err("must be a number between 0.01 and 10000".to_owned()),
    }
}

#[derive(Debug, Args)]
pub(crate) struct BenchOptions {
    /// Run only this section. Repeatable; an unknown name lists the sections
    #[arg(long, value_name = "SECTION")]
    pub(crate) only: Vec<String>,

    /// Run all sections with all their rows, instead of the rows of the book
    #[arg(long, conflicts_with = "only")]
    pub(crate) all: bool,

    /// Use smaller tables, and one or two short rounds. The results are less exact
    #[arg(long)]
    pub(crate) quick: bool,

    /// Write the medians of three runs into the book and the README
    #[arg(long, conflicts_with_all = ["quick", "all", "only"])]
    pub(crate) write: bool,

    /// Name each ratio that is worse than the written one by more than its spread, and then fail
    #[arg(long, conflicts_with_all = ["write", "all", "only"])]
    pub(crate) compare: bool,

    /// Skip the comparison with other crates, which takes long to build
    #[arg(long)]
    pub(crate) no_peers: bool,

    /// Do not install missing servers
    #[arg(long)]
    pub(crate) no_install: bool,
}

#[derive(Debug, Args)]
pub(crate) struct ServersOptions {
    /// Start only this server: postgres, mysql, nats, rabbitmq, redis or kafka. Repeatable
    #[arg(long, value_name = "SERVER")]
    pub(crate) only: Vec<Kind>,

    #[command(flatten)]
    pub(crate) policy: Policy,

    /// The command to run, with the addresses of the servers in its environment
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    pub(crate) command: Vec<String>,
}

#[derive(Debug, Args)]
pub(crate) struct DemoOptions {
    /// The broker: database, nats, kafka, rabbitmq or redis
    #[arg(long, default_value = "nats", value_parser = broker)]
    pub(crate) broker: Kind,

    /// Number of orders
    #[arg(long, value_name = "N", default_value_t = 300, value_parser = value_parser!(u32).range(1..=1_000_000))]
    pub(crate) orders: u32,

    /// How often a random process is killed (SIGKILL). A broker with its own server is killed once
    #[arg(long, value_name = "N", default_value_t = 8, value_parser = value_parser!(u32).range(0..=1_000))]
    pub(crate) kills: u32,

    /// Kill neither a process nor the broker
    #[arg(long)]
    pub(crate) no_kill: bool,

    /// Repeat the random choices of an earlier run. Timing still differs
    #[arg(long)]
    pub(crate) seed: Option<u64>,

    /// Keep the logs of the processes in this folder
    #[arg(long, value_name = "FOLDER")]
    pub(crate) logs: Option<PathBuf>,

    /// Do not install missing servers
    #[arg(long)]
    pub(crate) no_install: bool,
}

/// The server that delivers the events.
fn broker(text: &str) -> Result<Kind, String> {
    match text {
        "database" => Ok(Kind::Postgres),
        _ => (text.parse().ok())
            .filter(|kind| Kind::BROKERS.contains(kind))
            .ok_or_else(|| "use database, nats, kafka, rabbitmq or redis".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_valid() {
        super::Cli::command().debug_assert();
    }
}

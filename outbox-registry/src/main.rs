//! Publishes the schemas of a service's events to a schema registry. `README.md` is the manual.

mod publish;
mod registry;
mod schema;
mod subjects;

use std::io::{Write, stdout};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap::Parser;

use crate::publish::Publisher;
use crate::registry::Registry;

const RULES: [&str; 7] = [
    "NONE",
    "BACKWARD",
    "BACKWARD_TRANSITIVE",
    "FORWARD",
    "FORWARD_TRANSITIVE",
    "FULL",
    "FULL_TRANSITIVE",
];

/// Publishes the JSON Schema of each published event and version to a schema registry with Confluent's API.
///
/// The credentials are in SCHEMA_REGISTRY_USER and SCHEMA_REGISTRY_PASSWORD, or in SCHEMA_REGISTRY_TOKEN.
#[derive(Parser)]
#[command(version)]
struct Arguments {
    /// The folder of each service's contracts, which contains `publishes`
    #[arg(required = true)]
    folders: Vec<PathBuf>,

    /// The base URL of the registry's API
    #[arg(long, env = "SCHEMA_REGISTRY_URL", hide_env_values = true)]
    url: String,

    /// Ask whether the registry would accept each schema, and change nothing
    #[arg(long)]
    dry_run: bool,

    /// A text before the name of each subject
    #[arg(long, default_value = "", hide_default_value = true)]
    prefix: String,

    /// Set this compatibility rule for each subject whose schema has changed
    #[arg(long, value_name = "RULE", value_parser = RULES, ignore_case = true)]
    compatibility: Option<String>,
}

fn main() -> ExitCode {
    match run(&Arguments::parse()) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {}", printable(&format!("{error:#}")));
            ExitCode::FAILURE
        }
    }
}

/// Returns whether no schema was refused.
fn run(arguments: &Arguments) -> Result<bool> {
    let publisher = Publisher {
        registry: Registry::new(&arguments.url)?,
        rule: arguments.compatibility.as_deref().map(str::to_uppercase),
        is_dry_run: arguments.dry_run,
    };
    let mut is_accepted = true;
    for subject in subjects::read_all(&arguments.folders, &arguments.prefix)? {
        let result = publisher.publish(&subject);
        let text = match result.with_context(|| format!("publishing `{}`", subject.name))? {
            Ok(done) => done,
            Err(reason) => {
                is_accepted = false;
                format!("refused: {reason}")
            }
        };
        // A closed pipe must not stop the other subjects.
        let _ = writeln!(
            stdout(),
            "{}",
            printable(&format!("{}: {text}", subject.name))
        );
    }
    Ok(is_accepted)
}

/// Names and responses come from outside, and must not control the terminal.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

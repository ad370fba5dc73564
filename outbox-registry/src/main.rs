//! Publishes the schemas of a service's events to a schema registry. `README.md` is the manual.

mod registry;
mod subjects;

use std::io::{Write, stdout};
use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result};
use clap::Parser;

use crate::registry::{Registry, Verdict};
use crate::subjects::Subject;

const RULES: [&str; 7] = [
    "NONE",
    "BACKWARD",
    "BACKWARD_TRANSITIVE",
    "FORWARD",
    "FORWARD_TRANSITIVE",
    "FULL",
    "FULL_TRANSITIVE",
];

const INCOMPATIBLE: &str = "the subject's compatibility rule refuses it. The usual one also refuses an added optional field; \
                            if the contracts test passes, repeat with `--compatibility FORWARD`, which allows that. For \
                            another change, give the event a new version";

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
    let registry = Registry::new(&arguments.url)?;
    let mut is_accepted = true;
    for subject in subjects::read_all(&arguments.folders, &arguments.prefix)? {
        let result = publish(&registry, &subject, arguments);
        let text = match result.with_context(|| format!("publishing `{}`", subject.name))? {
            Ok(done) => done.to_owned(),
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

/// Returns what was done, or why the registry refuses the schema.
fn publish(
    registry: &Registry,
    subject: &Subject,
    arguments: &Arguments,
) -> Result<Result<&'static str, String>> {
    let (name, Some(schema)) = (&subject.name, &subject.schema) else {
        return Ok(Ok(
            "skipped, because it has no schema; derive `JsonSchema` on the event",
        ));
    };
    if registry.has(name, schema)? {
        return Ok(Ok("unchanged"));
    }
    let rule = arguments.compatibility.as_deref().map(str::to_uppercase);
    let (verdict, done) = match (arguments.dry_run, rule.as_deref()) {
        (true, None) => (registry.check(name, schema)?, "would be published"),
        (true, Some("NONE")) => (Verdict::Accepted, "would be published"),
        (true, Some(_)) => (
            Verdict::Accepted,
            "would be sent; a dry run can't check a rule that is not set",
        ),
        (false, rule) => {
            if let Some(rule) = rule
                && registry.exists(name)?
            {
                registry.set_rule(name, rule)?;
            }
            (registry.add(name, schema)?, "published")
        }
    };
    Ok(match verdict {
        Verdict::Accepted => Ok(done),
        Verdict::Incompatible => Err(INCOMPATIBLE.to_owned()),
        Verdict::Invalid(reason) => Err(format!(
            "the registry can't read it as JSON Schema draft 7: {reason}; change the event's `JsonSchema`"
        )),
    })
}

/// Names and responses come from outside, and must not control the terminal.
fn printable(text: &str) -> String {
    text.replace(char::is_control, " ")
}

//! `cargo xtask tidy`: checks the architecture rules by reading the source code.
//!
//! The rules see tokens and not types, so they can't detect every violation.

mod imports;
mod source;
mod words;

use std::fmt;
use std::fs;
use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::report::{Outcome, Report};
use crate::workspace::Workspace;
use source::Source;

/// The longest allowed file, in lines.
const MAX_LINES: usize = 500;

const RUNTIME: &str = "outbox-runtime/src";

/// The databases and brokers. Each has its own folder below `store/` or `broker/`.
const BACKENDS: [(&str, &[&str]); 2] = [
    ("store", &["sqlite", "postgres", "mysql"]),
    (
        "broker",
        &["in_process", "nats", "kafka", "rabbitmq", "redis"],
    ),
];

/// A broken rule and its place.
#[derive(Debug, PartialEq, Eq)]
struct Finding {
    line: usize,
    message: String,
}

impl Finding {
    fn new(line: usize, message: impl Into<String>) -> Self {
        let message = message.into();
        Self { line, message }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.line, self.message)
    }
}

/// Runs the task; returns whether every rule is kept.
pub(crate) fn run(workspace: &Workspace) -> Result<bool> {
    let mut report = Report::new(false);
    step(workspace, &mut report)?;
    Ok(report.finish())
}

/// Checks all rules as one step.
pub(crate) fn step(workspace: &Workspace, report: &mut Report) -> Result<()> {
    report.step("tidy: architecture rules", || {
        let (mut files, mut broken) = (0, 0);
        for file in list_files(&workspace.root)? {
            // Skips pictures and deleted files.
            let Ok(text) = fs::read_to_string(workspace.root.join(&file)) else {
                continue;
            };
            files += 1;
            for finding in check(&file, &text)? {
                println!("{file}:{finding}");
                broken += 1;
            }
        }
        ensure!(files > 0, "git lists no files");
        Ok(match broken {
            0 => Outcome::Passed(format!("{files} files")),
            _ => Outcome::Failed(format!("{broken} broken rules")),
        })
    })?;
    Ok(())
}

/// Lists all files that git tracks or would add.
pub(crate) fn list_files(root: &Path) -> Result<Vec<String>> {
    let mut git = Command::new("git");
    // In a container, the checkout often belongs to another user.
    git.args(["-c", "safe.directory=*", "ls-files", "-z"]);
    git.args(["--cached", "--others", "--exclude-standard"]);
    let list = process::capture(git.current_dir(root))?;
    Ok(list.split_terminator('\0').map(str::to_owned).collect())
}

fn check(file: &str, text: &str) -> Result<Vec<Finding>> {
    let mut findings = words::check_local_names(file, text);
    findings.extend(words::check_sql_file(file));
    // Attributes must be in the root of their crate, so their manual can't be split.
    let is_manual = |line: &&str| file == "outbox-macros/src/lib.rs" && line.starts_with("///");
    let lines = text.lines().filter(|line| !is_manual(line)).count();
    if file.ends_with(".rs") && file.contains("/src/") && lines > MAX_LINES {
        let message = format!("{lines} lines; split the file, {MAX_LINES} is the limit");
        findings.push(Finding::new(lines, message));
    }
    let is_checked = [RUNTIME, imports::MACROS]
        .iter()
        .any(|root| file.starts_with(root));
    if is_checked && file.ends_with(".rs") {
        let source = Source::parse(file, text).with_context(|| format!("cannot parse {file}"))?;
        findings.extend(imports::check_layers(&source));
        findings.extend(imports::check_backends(&source));
        findings.extend(imports::check_macros(&source));
        findings.extend(words::check_domain(&source));
        findings.extend(words::check_wall_clock(&source));
        findings.extend(words::check_sql(&source));
    }
    // A line may name the same thing twice.
    findings.dedup();
    Ok(findings)
}

/// The findings for a file with this text, for the tests of the rules.
#[cfg(test)]
fn findings(file: &str, text: &str) -> Vec<String> {
    let findings = check(file, text).unwrap();
    findings.iter().map(ToString::to_string).collect()
}

#[cfg(test)]
mod tests {
    use super::findings;

    #[test]
    fn a_long_file_is_found() {
        assert_eq!(
            findings("examples/shop/src/a.rs", &"\n".repeat(500)),
            [""; 0]
        );
        assert_eq!(
            findings("examples/shop/src/a.rs", &"\n".repeat(501)),
            ["501: 501 lines; split the file, 500 is the limit"]
        );
    }
}

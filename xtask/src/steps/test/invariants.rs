//! Checks that the run includes the tests of each invariant of `ARCHITECTURE.md`.

use std::fs;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use crate::process;
use crate::report::Outcome;
use crate::workspace::Workspace;

/// `list` is the command `nextest list`.
pub(super) fn check(workspace: &Workspace, list: &mut Command) -> Result<Outcome> {
    let list: Value =
        serde_json::from_str(&process::capture(list.args(["--message-format", "json"]))?)?;
    let programs = list.get("rust-suites").and_then(Value::as_object);
    let selected: Vec<&str> = (programs.context("nextest lists no programs")?.values())
        .filter_map(|program| program["testcases"].as_object())
        .flatten()
        .filter(|(_, test)| {
            test.pointer("/filter-match/status")
                .is_some_and(|status| status == "matches")
        })
        .map(|(name, _)| name.as_str())
        .collect();
    let page = fs::read_to_string(workspace.root.join("ARCHITECTURE.md"))?;
    let invariants = count_invariants(&page, &selected)?;
    Ok(Outcome::Passed(format!("{invariants} invariants")))
}

/// Fails if an invariant names no test, or one that is not selected.
fn count_invariants(page: &str, selected: &[&str]) -> Result<usize> {
    let (_, section) = page
        .split_once("\n## Invariants\n")
        .context("no invariants")?;
    let lines = section.lines().skip_while(|line| !line.starts_with("|-"));
    let mut count = 0;
    for row in lines.skip(1).take_while(|line| line.starts_with('|')) {
        let (invariant, tests) = row.trim_matches('|').rsplit_once('|').unwrap_or((row, ""));
        // Every second part is between backticks.
        let names = tests.split('`').skip(1).step_by(2);
        let names: Vec<_> = names.filter(|name| !name.ends_with(".rs")).collect();
        ensure!(!names.is_empty(), "an invariant has no test:{invariant}");
        for name in names {
            let is_it = |test: &&str| {
                let function = test.rsplit("::").next().unwrap_or(test);
                function == name || function.starts_with(&format!("{name}_on_"))
            };
            ensure!(
                selected.iter().any(is_it),
                "the test `{name}` of an invariant does not run; check its name and its tier"
            );
        }
        count += 1;
    }
    ensure!(count > 0, "the table of invariants is empty");
    Ok(count)
}

#[cfg(test)]
mod tests {
    use super::count_invariants;

    #[test]
    fn each_invariant_needs_tests_that_run() {
        let page = "\n## Invariants\n\n| invariant | kept by |\n|---|---|\n| `A` holds | `a.rs`: `one`, `two` |\n";
        let both = ["a::on_sqlite::one", "two_on_postgres"];
        assert_eq!(count_invariants(page, &both).unwrap(), 1);
        let error = count_invariants(page, &["one", "two_more"]).unwrap_err();
        assert!(error.to_string().contains("`two`"), "{error}");
        let error = count_invariants(&format!("{page}| B holds | `b.rs` |\n"), &both).unwrap_err();
        assert!(error.to_string().contains("B holds"), "{error}");
    }
}

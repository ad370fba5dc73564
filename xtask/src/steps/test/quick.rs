//! `cargo xtask test --quick`: the tests of `cargo xtask test` that need no server. It uses plain `cargo test`, so it
//! needs no tool either.

use anyhow::{Result, ensure};

use super::{basic, nextest};
use crate::process;
use crate::report::{Outcome, Report};
use crate::tidy;
use crate::workspace::Workspace;

pub(super) fn steps(workspace: &Workspace, filter: &[String], report: &mut Report) -> Result<()> {
    if filter.is_empty() {
        tidy::step(workspace, report)?;
    }
    let seed = super::seed(false)?;
    let name = format!("tests, with {}={seed}", outbox_test_support::SEED);
    report.step(&name, || {
        let mut cargo = workspace.cargo();
        cargo.args(["test", "--no-fail-fast", "--tests"]);
        cargo.args(basic::PACKAGES).args(["--", "--quiet"]);
        cargo.args(["--test-threads", &nextest::threads().to_string()]);
        cargo.args(filter);
        let mut counts = Counts::default();
        let status = process::run_lines(cargo, |line| {
            println!("{line}");
            counts.add(line);
        })?;
        ensure!(status.success(), "{}", process::describe(status));
        ensure!(
            counts.passed > 0,
            "no test without a server has such a name; `cargo xtask test --ci` searches more tests"
        );
        let Counts { passed, skipped } = counts;
        Ok(Outcome::Passed(format!(
            "{passed} passed, {skipped} skipped"
        )))
    })?;
    Ok(())
}

#[derive(Debug, Default, PartialEq, Eq)]
struct Counts {
    passed: usize,
    skipped: usize,
}

impl Counts {
    /// Adds the numbers of a line, if it is the result of a test program.
    fn add(&mut self, line: &str) {
        let results = line.strip_prefix("test result: ok.").unwrap_or_default();
        for (count, what) in results
            .split(';')
            .filter_map(|part| part.trim().split_once(' '))
        {
            let count: usize = count.parse().unwrap_or(0);
            match what {
                "passed" => self.passed += count,
                "ignored" | "filtered out" => self.skipped += count,
                _ => {}
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tests_that_did_not_run_count_as_skipped() {
        let mut counts = Counts::default();
        counts.add("running 7 tests");
        counts.add("test result: ok. 4 passed; 0 failed; 3 ignored; 0 measured; 2 filtered out; finished in 1s");
        assert_eq!((counts.passed, counts.skipped), (4, 5));
    }
}

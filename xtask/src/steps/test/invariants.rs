//! Checks that each invariant of `ARCHITECTURE.md` has tests that run, and has them on each database.

use std::fs;

use anyhow::{Context, Result, ensure};

use super::nextest::Test;
use crate::report::Outcome;
use crate::workspace::Workspace;

const DATABASES: [&str; 3] = ["sqlite", "postgres", "mysql"];

/// The invariants that need no test on some databases, each by its first test.
const EXEMPT: [(&str, &[&str]); 6] = [
    // It counts with triggers of PostgreSQL.
    ("a_relay_writes_no_row_for_a_message", &DATABASES),
    // It checks only generated code.
    ("names_in_scope_have_no_effect", &DATABASES),
    // These need several writers at once.
    (
        "a_position_ends_before_the_first_unfinished_event",
        &["sqlite"],
    ),
    ("each_row_is_read_once_in_any_order_of_commits", &["sqlite"]),
    (
        "a_message_that_is_parked_while_its_predecessor_waits_is_woken",
        &["sqlite"],
    ),
    (
        "a_backlog_behind_an_open_transaction_is_drained_in_bounded_memory",
        &["sqlite"],
    ),
];

/// A row of the table of invariants.
pub(super) struct Invariant {
    text: String,
    tests: Vec<String>,
}

impl Invariant {
    /// The names of its tests without a database.
    fn stems(&self) -> impl Iterator<Item = &str> {
        (self.tests.iter()).map(|name| name.strip_suffix("_on_postgres").unwrap_or(name))
    }

    fn is_exempt_on(&self, database: &str) -> bool {
        let first = self.stems().next();
        (EXEMPT.iter())
            .any(|(test, databases)| first == Some(test) && databases.contains(&database))
    }
}

impl Test {
    /// Whether it has this name, with or without a database at the end.
    fn is(&self, name: &str) -> bool {
        let function = self.name.rsplit("::").next().unwrap_or(&self.name);
        (function.strip_prefix(name)).is_some_and(|end| end.is_empty() || end.starts_with("_on_"))
    }

    /// MariaDB runs each test of MySQL, so only these count for both.
    fn is_on(&self, database: &str) -> bool {
        self.name.contains(&format!("on_{database}")) && !self.name.contains("mariadb")
    }
}

pub(super) fn read(workspace: &Workspace) -> Result<Vec<Invariant>> {
    parse(&fs::read_to_string(workspace.root.join("ARCHITECTURE.md"))?)
}

fn parse(page: &str) -> Result<Vec<Invariant>> {
    let (_, section) = page
        .split_once("\n## Invariants\n")
        .context("no invariants")?;
    let lines = section.lines().skip_while(|line| !line.starts_with("|-"));
    let mut invariants = Vec::new();
    for row in lines.skip(1).take_while(|line| line.starts_with('|')) {
        let (text, tests) = row.trim_matches('|').rsplit_once('|').unwrap_or((row, ""));
        // Every second part is between backticks.
        let names = tests.split('`').skip(1).step_by(2);
        let names = names.filter(|name| !name.ends_with(".rs"));
        let (text, tests) = (
            text.trim().to_owned(),
            Vec::from_iter(names.map(str::to_owned)),
        );
        ensure!(!tests.is_empty(), "an invariant has no test: {text}");
        invariants.push(Invariant { text, tests });
    }
    ensure!(!invariants.is_empty(), "the table of invariants is empty");
    Ok(invariants)
}

/// Fails if `cargo xtask test` runs no test of an invariant.
pub(super) fn check_basic(invariants: &[Invariant], tests: &[Test]) -> Result<Outcome> {
    for invariant in invariants {
        ensure!(
            invariant.tests.iter().any(|name| runs(tests, name)),
            "no test of an invariant runs; the module of one must not need the feature `all-tests`: {}",
            invariant.text
        );
    }
    Ok(Outcome::Passed(format!("{} invariants", invariants.len())))
}

fn runs(tests: &[Test], name: &str) -> bool {
    tests.iter().any(|test| test.is_selected && test.is(name))
}

/// Fails if a test of an invariant is not selected, or if no tier tests an invariant on one of the databases.
pub(super) fn check(invariants: &[Invariant], tests: &[Test]) -> Result<Outcome> {
    for name in invariants.iter().flat_map(|invariant| &invariant.tests) {
        ensure!(
            runs(tests, name),
            "the test `{name}` of an invariant does not run; check its name and its tier"
        );
    }
    for database in DATABASES {
        check_database(invariants, tests, database)?;
    }
    Ok(Outcome::Passed(format!("{} invariants", invariants.len())))
}

/// Fails if none of `tests` checks an invariant on this database.
fn check_database(invariants: &[Invariant], tests: &[Test], database: &str) -> Result<()> {
    let tests = Vec::from_iter(tests.iter().filter(|test| test.is_on(database)));
    for invariant in invariants.iter().filter(|one| !one.is_exempt_on(database)) {
        ensure!(
            (invariant.stems()).any(|stem| tests.iter().any(|test| test.is(stem))),
            "an invariant has no test on {database}; add or mark one as tests/WRITING.md says, or add the invariant to `EXEMPT` in {}: {}",
            file!(),
            invariant.text
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "\n## Invariants\n\n| invariant | kept by |\n|---|---|\n\
                        | `A` holds | `a.rs`: `one`, `two_on_postgres` |\n";

    /// Those in a module `slow` are not selected.
    fn tests(names: &str) -> Vec<Test> {
        Vec::from_iter(names.split(' ').map(|name| Test {
            program: String::new(),
            name: name.to_owned(),
            is_selected: !name.contains("slow::"),
        }))
    }

    fn error(page: &str, names: &str) -> Option<String> {
        let result = parse(page).and_then(|invariants| check(&invariants, &tests(names)));
        result.err().map(|error| error.to_string())
    }

    #[test]
    fn each_invariant_needs_tests_that_run() {
        let all = "a::on_sqlite::one two_on_postgres slow::two_on_mysql";
        assert_eq!(error(PAGE, all), None);
        for names in ["one two_on_postgres_more", "one slow::two_on_postgres"] {
            assert!(error(PAGE, names).unwrap().contains("`two_on_postgres`"));
        }
        let page = format!("{PAGE}| B holds | `b.rs` |\n");
        assert!(error(&page, all).unwrap().contains("B holds"));
    }

    #[test]
    fn each_invariant_needs_a_test_on_each_database() {
        for other in ["on_mysql::three", "on_mysql::slow::mariadb::one"] {
            let error = error(PAGE, &format!("on_sqlite::one two_on_postgres {other}")).unwrap();
            assert!(error.contains("no test on mysql") && error.ends_with("`A` holds"));
        }
    }

    #[test]
    fn the_basic_tests_need_one_test_of_each_invariant() {
        let invariants = parse(PAGE).unwrap();
        assert!(check_basic(&invariants, &tests("a::on_postgres::one")).is_ok());
        let error = check_basic(&invariants, &tests("slow::one three")).unwrap_err();
        assert!(error.to_string().ends_with("`A` holds"));
    }
}

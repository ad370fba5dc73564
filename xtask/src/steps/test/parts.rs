//! The parts of `cargo xtask test --full`. Each must take at most 30 minutes on two cores, after the build.

use anyhow::{Context, Result};
use clap::ValueEnum;

use super::mysql;

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Part {
    /// What `cargo xtask test` runs. The other parts leave it out
    Default,
    /// All tests that no other part has
    Core,
    /// The fault matrix, and the proofs with killed processes
    Faults,
    /// Each broker with outages, clusters, TLS and other clients, and the demo on each
    Brokers,
    /// NATS, RabbitMQ and Redis in their current versions
    Current,
    /// The tests of the feature `mysql` on MariaDB, except those of `mariadb-faults`
    Mariadb,
    /// The tests of `faults` on MariaDB
    MariadbFaults,
    /// On MySQL, the tests that can differ from MariaDB, except those of `mysql-faults`
    Mysql,
    /// On MySQL, the tests of `faults` that can differ from MariaDB
    MysqlFaults,
    /// The compile errors of the attributes
    Macros,
    /// Each benchmark, with little data
    Benchmarks,
    /// The API documentation, and each feature alone
    Features,
    /// The installation from git and from packages
    Users,
    /// The examples and listings of the releases
    Releases,
    /// SeaORM, Diesel and tokio-postgres
    Drivers,
}

pub(super) const FAULTS: &str = "binary(=faults) or binary(=deployments)";
const BENCHMARKS: &str = "package(=outbox-benchmarks)";

/// Tests as filters of nextest. All others belong to [`Part::Core`], so that no test is without a part.
const TESTS: [(Part, &str); 4] = [
    (Part::Faults, FAULTS),
    (Part::Brokers, "binary(=brokers) or binary(=life)"),
    (Part::Macros, "package(=outbox-compile-tests)"),
    (Part::Benchmarks, BENCHMARKS),
];

/// The filter for the subjects of these parts, in each tier; `None` if they have no tests on the shared servers.
fn tests_of(parts: &[Part]) -> Option<String> {
    let core = format!("not ({})", TESTS.map(|(_, tests)| tests).join(" or "));
    let all = TESTS.into_iter().chain([(Part::Core, core.as_str())]);
    let selected = all.filter_map(|(part, tests)| parts.contains(&part).then_some(tests));
    Some(Vec::from_iter(selected).join(" or ")).filter(|filter| !filter.is_empty())
}

/// The filter for the tests of `cargo xtask test`. Nextest's `default()` would be the filter of the profile `full`.
pub(super) fn default_tests() -> Result<String> {
    let settings = include_str!("../../../../.config/nextest.toml");
    let filter = (settings.split_once("[profile.default]"))
        .and_then(|(_, profile)| profile.split("\n[").next())
        .and_then(|profile| profile.split_once("default-filter = '''"))
        .and_then(|(_, rest)| rest.split_once("'''"));
    let (filter, _) =
        filter.context("nextest's profile `default` has no `default-filter` in '''")?;
    Ok(format!("({}) and not ({BENCHMARKS})", filter.trim()))
}

/// The filter for the run on the shared servers; `None` if these parts have no such tests.
///
/// Each test belongs to one part. A search by name is the exception: it also finds the default tests of a part's
/// subject, and those on MariaDB.
pub(super) fn shared_tests(parts: &[Part], is_by_name: bool) -> Result<Option<String>> {
    let default = default_tests()?;
    let others = tests_of(parts).map(|tests| match is_by_name {
        true => tests,
        false => format!("({tests}) and not ({default}) and not ({})", mysql::TESTS),
    });
    let default = parts.contains(&Part::Default).then_some(default);
    let filters = [default, others].into_iter().flatten();
    Ok(filters.reduce(|one, other| format!("({one}) or ({other})")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_their_own_part_has_the_default_tests() {
        let default = default_tests().unwrap();
        assert!(default.starts_with("(not (") && default.contains("slow::"));
        let tests = |parts: &[Part]| shared_tests(parts, false).unwrap();
        assert_eq!(tests(&[Part::Default]).unwrap(), default);
        let faults = tests(&[Part::Faults]).unwrap();
        assert!(faults.starts_with(&format!("({FAULTS}) and not ({default})")));
        let all = tests(Part::value_variants()).unwrap();
        assert!(all.starts_with(&format!("({default}) or (")));
        assert_eq!(tests(&[Part::Users]), None);
        let by_name = shared_tests(&[Part::Faults], true).unwrap();
        assert_eq!(by_name.unwrap(), FAULTS);
    }

    #[test]
    fn the_core_has_the_tests_that_no_other_part_has() {
        let mut others = Part::value_variants().to_vec();
        others.retain(|part| *part != Part::Core);
        let others = tests_of(&others).unwrap();
        assert_eq!(tests_of(&[Part::Core]).unwrap(), format!("not ({others})"));
        assert_eq!(tests_of(&[Part::Users]), None);
    }

    #[test]
    fn the_guide_for_contributors_has_each_part() {
        let guide = include_str!("../../../../CONTRIBUTING.md");
        for part in Part::value_variants() {
            let row = format!("\n| `{}` |", part.to_possible_value().unwrap().get_name());
            assert!(guide.contains(&row), "{row}");
        }
    }
}

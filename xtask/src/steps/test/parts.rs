//! The parts of `cargo xtask test --full`. Each must take at most 30 minutes on two cores, after the build.

use clap::ValueEnum;

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Part {
    /// All tests that no other part has, the documentation tests, the released API and the book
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
    /// The tests of `mariadb` on MySQL
    Mysql,
    /// The tests of `faults` on MySQL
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

/// Tests as filters of nextest. All others belong to [`Part::Core`], so that no test is without a part.
const TESTS: [(Part, &str); 4] = [
    (Part::Faults, FAULTS),
    (Part::Brokers, "binary(=brokers) or binary(=life)"),
    (Part::Macros, "package(=outbox-compile-tests)"),
    (Part::Benchmarks, "package(=outbox-benchmarks)"),
];

/// The filter for the tests of these parts on the installed servers; `None` if they have no such tests.
pub(super) fn tests_of(parts: &[Part]) -> Option<String> {
    let core = format!("not ({})", TESTS.map(|(_, tests)| tests).join(" or "));
    let all = TESTS.into_iter().chain([(Part::Core, core.as_str())]);
    let selected = all.filter_map(|(part, tests)| parts.contains(&part).then_some(tests));
    Some(Vec::from_iter(selected).join(" or ")).filter(|filter| !filter.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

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

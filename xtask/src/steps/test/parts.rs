//! The parts of `cargo xtask test --full`, and their tests as filters of nextest.
//!
//! A test's path decides where it runs, by the rules of `tests/WRITING.md`. So this file names no single test or module.

use clap::ValueEnum;

/// Each part must take at most 30 minutes on two cores, after the build.
#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub(crate) enum Part {
    /// The tests of CI. The other parts leave them out
    #[value(alias = "default")]
    Ci,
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
    /// The compile errors of the attributes, and the attributes in rust-analyzer and rustdoc
    Macros,
    /// Each benchmark, with little data
    Benchmarks,
    /// The API documentation, and each feature alone
    Features,
    /// The installation from git and from packages
    Users,
    /// The examples and listings of the previous release
    Releases,
    /// SeaORM, Diesel and tokio-postgres
    Drivers,
}

/// CI leaves them out.
const SLOW: &str = "test(/(^|::)slow::/)";
/// The programs that other tests start.
const CHILDREN: &str = "test(/::child_process$/)";
/// They need the current version of a broker.
const ONLY_CURRENT: &str = "binary(=brokers) and test(/::current::/)";
/// They need MariaDB or MySQL.
pub(super) const MYSQL_FAMILY: &str = "test(/mysql|mariadb/) or binary(=mysql)";
const ONLY_MARIADB: &str = "test(mariadb)";
const FAULTS: &str = "binary(=faults) or binary(=deployments)";

/// The programs of each part. All others belong to [`Part::Core`], so that no test is without a part.
const PROGRAMS: [(Part, &str); 4] = [
    (Part::Faults, FAULTS),
    (Part::Brokers, "binary(=brokers) or binary(=life)"),
    (Part::Macros, "package(=outbox-compile-tests)"),
    (Part::Benchmarks, "package(=outbox-benchmarks)"),
];

/// The tests that a command runs on each set of servers; `None` if it has none there.
///
/// Each test belongs to one part, apart from the repetitions on MySQL and on current brokers. A search by name is the
/// exception: it finds all tests of a part's subject.
#[derive(Debug, Clone, Copy)]
pub(super) struct Selection<'a> {
    pub(super) parts: &'a [Part],
    pub(super) is_by_name: bool,
}

impl Selection<'_> {
    /// On one shared server of each kind.
    pub(super) fn on_shared_servers(self) -> Option<String> {
        let slow = self.programs().map(|programs| match self.is_by_name {
            true => programs,
            false => format!("({programs}) and {SLOW} and not ({MYSQL_FAMILY})"),
        });
        let tests = [self.parts.contains(&Part::Ci).then(ci), slow];
        let tests = Vec::from_iter(tests.into_iter().flatten());
        let all = tests.join(") or (");
        (!tests.is_empty()).then(|| format!("(({all})) and not ({CHILDREN} or {ONLY_CURRENT})"))
    }

    pub(super) fn on_mariadb(self) -> Option<String> {
        let tests = self.halves(Part::Mariadb, Part::MariadbFaults)?;
        Some(match self.is_by_name {
            true => tests,
            false => format!("{tests} and {SLOW}"),
        })
    }

    pub(super) fn on_mysql(self) -> Option<String> {
        let tests = self.halves(Part::Mysql, Part::MysqlFaults)?;
        Some(match self.is_by_name {
            true => tests,
            false => format!("{tests} and not {ONLY_MARIADB}"),
        })
    }

    /// Whether it has tests on any of these servers.
    pub(super) fn has_tests(self) -> bool {
        let filters = [self.on_shared_servers(), self.on_mariadb(), self.on_mysql()];
        filters.iter().any(Option::is_some)
    }

    fn programs(self) -> Option<String> {
        let core = format!("not ({})", PROGRAMS.map(|(_, tests)| tests).join(" or "));
        let all = PROGRAMS.into_iter().chain([(Part::Core, core.as_str())]);
        let own = all.filter_map(|(part, tests)| self.parts.contains(&part).then_some(tests));
        Some(Vec::from_iter(own).join(" or ")).filter(|filter| !filter.is_empty())
    }

    /// MariaDB and MySQL each have a part for the tests of faults, and one for all others.
    fn halves(self, others: Part, faults: Part) -> Option<String> {
        let programs = match [others, faults].map(|half| self.parts.contains(&half)) {
            [true, true] => "all()".to_owned(),
            [true, false] => format!("not ({FAULTS})"),
            [false, true] => FAULTS.to_owned(),
            [false, false] => return None,
        };
        Some(format!(
            "({MYSQL_FAMILY}) and ({programs}) and not {CHILDREN}"
        ))
    }
}

/// The tests of CI. `cargo xtask test` runs those of them that are compiled without the feature `all-tests`.
pub(super) fn ci() -> String {
    format!("not ({SLOW} or {CHILDREN})")
}

/// The tests of the part `current`.
pub(super) fn on_current_brokers() -> String {
    format!("binary(=brokers) and test(/^(nats|rabbitmq|redis)::/) and not {CHILDREN}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn select(parts: &[Part]) -> Selection<'_> {
        let is_by_name = false;
        Selection { parts, is_by_name }
    }

    #[test]
    fn only_their_own_part_has_the_tests_of_ci() {
        let tests = |parts: &[Part]| select(parts).on_shared_servers().unwrap();
        assert!(tests(&[Part::Ci]).starts_with(&format!("(({})) and", ci())));
        assert!(tests(&[Part::Faults]).starts_with(&format!("((({FAULTS}) and {SLOW} and")));
        assert!(tests(Part::value_variants()).starts_with(&format!("(({}) or (", ci())));
        assert!(!select(&[Part::Users]).has_tests());
    }

    #[test]
    fn a_search_by_name_finds_each_tier() {
        let (parts, is_by_name) = (&[Part::Faults, Part::Mariadb, Part::Mysql][..], true);
        let search = Selection { parts, is_by_name };
        assert!(!search.on_shared_servers().unwrap().contains(SLOW));
        assert_eq!(search.on_mariadb(), search.on_mysql());
        assert_ne!(select(parts).on_mariadb(), select(parts).on_mysql());
    }

    #[test]
    fn the_core_has_the_tests_that_no_other_part_has() {
        let mut others = Part::value_variants().to_vec();
        others.retain(|part| *part != Part::Core);
        let others = select(&others).programs().unwrap();
        let core = select(&[Part::Core]).programs().unwrap();
        assert_eq!(core, format!("not ({others})"));
    }

    #[test]
    fn the_guide_for_tests_has_each_program() {
        let tests = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests");
        let guide = std::fs::read_to_string(tests.join("WRITING.md")).unwrap();
        let (_, table) = guide.split_once("\n## Programs\n").unwrap();
        let cells = table.lines().filter_map(|row| row.split('|').nth(1));
        let cells = String::from_iter(cells);
        for program in tests.join("tests").read_dir().unwrap() {
            let path = program.unwrap().path();
            let name = format!("`{}`", path.file_stem().unwrap().display());
            assert!(cells.contains(&name), "{name}");
        }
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

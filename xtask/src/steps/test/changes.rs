//! Finds the parts of `--full` that the changed paths need.

use std::path::Path;
use std::process::Command;

use clap::ValueEnum;

use super::Part::{
    self, Benchmarks, Brokers, Core, Current, Drivers, Faults, Features, Macros, Mariadb,
    MariadbFaults, Mysql, MysqlFaults, Releases, Users,
};
use crate::process;

/// The changes are counted from the first of these branches that shares a commit with `HEAD`.
const BASES: [&str; 3] = ["origin/HEAD", "origin/main", "main"];

const ON_MYSQL: [Part; 4] = [Mariadb, MariadbFaults, Mysql, MysqlFaults];

/// A path needs the parts of each row that has a piece of it. `^` is its start, and `*` is any text. CONTRIBUTING.md has
/// the rules in words.
const RULES: &[(&[&str], &[Part])] = &[
    (
        &["^outbox-", "^examples/", "^deploy/", "^book/listings/"],
        &[Core],
    ),
    (&["^tests/", "^.config/", "^Cargo."], &[Core]),
    (
        &["runtime/src/store/", "runtime/build"],
        &[Faults, Mariadb, MariadbFaults],
    ),
    (
        &["runtime/src/unit_of_work/"],
        &[Faults, Mariadb, MariadbFaults, Drivers],
    ),
    (
        &[
            "runtime/src/relay/",
            "runtime/src/inbox/",
            "/log_reader/",
            "/coordination/",
            "/database_broker/",
            "/faults/",
            "/deployments/",
        ],
        &[Faults],
    ),
    (
        &[
            "/broker/",
            "/brokers/",
            "^servers/",
            "^tests/interop/",
            "^tests/debezium/",
        ],
        &[Brokers],
    ),
    (
        &["/nats", "/rabbitmq", "/redis", "/broker/adapter/"],
        &[Current],
    ),
    // A statement has the SQL of all databases in one file.
    (&["mysql", "runtime/src/store/*/sql/"], &ON_MYSQL),
    (
        &["^outbox-*/sql/", "^examples/order-fulfilment/sql/"],
        &[Mariadb, Mysql],
    ),
    (&["^outbox-macros/", "/__private"], &[Macros, Releases]),
    (&["^tests/compile/"], &[Macros]),
    (&["^benchmarks/", "/migrations/"], &[Benchmarks]),
    (&["Cargo.toml"], &[Features, Users]),
    (
        &[
            "^examples/shop/",
            "/assistants",
            "/assistants.md",
            "/quick-start.md",
            "/tutorial/index.md",
        ],
        &[Users],
    ),
    (&["^tests/released/"], &[Releases]),
    (&["^drivers/", "^examples/layered/"], &[Drivers]),
];

/// The text with the command to run. `None` if no part is needed, or if git can't list the changes.
pub(super) fn advice(root: &Path) -> Option<String> {
    let git = |arguments: &[&str]| git(root, arguments);
    // A shallow clone can have a base branch without a shared commit.
    let base = BASES.iter().find_map(|base| {
        let commit = git(&["merge-base", "HEAD", base])?;
        Some((commit, format!("changes since {base}")))
    });
    let (commit, changes) = base.unwrap_or_else(|| ("HEAD".into(), "uncommitted changes".into()));
    let diff = ["diff", "--name-only", "--no-renames", "--relative", "-z"];
    let paths = git(&[&diff[..], &[commit.trim(), "--"]].concat())?
        + &git(&["ls-files", "--others", "--exclude-standard", "-z"])?;
    let parts = parts_of(paths.split('\0'));
    (!parts.is_empty()).then(|| {
        format!("The {changes} need `.ci/run`, and then: cargo xtask test --full --part {parts}")
    })
}

fn git(root: &Path, arguments: &[&str]) -> Option<String> {
    let mut git = Command::new("git");
    // A hook of git sets these, and they have priority over the folder.
    for variable in ["GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE"] {
        git.env_remove(variable);
    }
    process::capture(git.current_dir(root).args(arguments)).ok()
}

/// The value of `--part` for these paths.
fn parts_of<'a>(paths: impl Iterator<Item = &'a str>) -> String {
    let mut needed = Vec::new();
    for path in paths {
        let path = format!("^{path}");
        let is_of = |database| path.contains(database);
        let spares_mysql = (is_of("postgres") || is_of("sqlite")) && !is_of("mysql");
        for (pieces, parts) in RULES {
            if pieces.iter().any(|piece| has_piece(&path, piece)) {
                let is_needed = |part: &&Part| !(spares_mysql && ON_MYSQL.contains(part));
                needed.extend(parts.iter().filter(is_needed).copied());
            }
        }
    }
    let names = (Part::value_variants().iter())
        .filter(|part| needed.contains(part))
        .filter_map(|part| Some(part.to_possible_value()?.get_name().to_owned()));
    Vec::from_iter(names).join(",")
}

/// A Markdown file counts only for a piece that names it.
fn has_piece(path: &str, piece: &str) -> bool {
    let mut texts = piece.split('*');
    let rest = texts.try_fold(path, |rest, text| Some(rest.split_once(text)?.1));
    rest.is_some() && (piece.ends_with(".md") || !path.ends_with(".md"))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    fn run(root: &Path, command: &str) {
        let settings = "-c user.name=test -c user.email=test@example.com -c commit.gpgsign=false";
        let words = settings.split(' ').chain(command.split(' '));
        git(root, &Vec::from_iter(words)).expect(command);
    }

    fn write_into(root: &Path, folder: &str) {
        fs::create_dir_all(root.join(folder)).unwrap();
        fs::write(root.join(folder).join("größe.rs"), "").unwrap();
    }

    #[test]
    fn paths_select_their_parts() {
        for (paths, parts) in [
            ("drivers/README.md xtask/src/main.rs", ""),
            ("outbox-runtime/src/broker/kafka/mod.rs", "core,brokers"),
            (
                "outbox-runtime/src/broker/nats/mod.rs",
                "core,brokers,current",
            ),
            (
                "outbox-runtime/src/store/log/sql/a.sql",
                "core,faults,mariadb,mariadb-faults,mysql,mysql-faults",
            ),
            ("book/src/assistants.md outbox-cli/README.md", "users"),
            (
                "drivers/examples/a.rs drivers/b.rs servers/c.rs",
                "brokers,drivers",
            ),
        ] {
            assert_eq!(parts_of(paths.split(' ')), parts, "{paths}");
        }
    }

    #[test]
    fn only_sql_that_runs_on_mysql_needs_its_parts() {
        let all = "core,faults,mariadb,mariadb-faults,mysql,mysql-faults";
        for (paths, parts) in [
            ("outbox-runtime/src/store/postgres/sql/a.sql", "core,faults"),
            ("outbox-runtime/src/store/sqlite/dialect.rs", "core,faults"),
            ("outbox-runtime/src/store/mysql/sql/a.sql", all),
            ("outbox-runtime/src/store/mapping/sql/a.rs", all),
            (
                "outbox-runtime/src/store/sqlite/sql/a.sql outbox-runtime/src/store/log/sql/a.sql",
                all,
            ),
            (
                "outbox-runtime/src/store/log/mod.rs",
                "core,faults,mariadb,mariadb-faults",
            ),
            (
                "outbox-personal-data/src/store/sql/a.sql",
                "core,mariadb,mysql",
            ),
            ("examples/order-fulfilment/sql/a.sql", "core,mariadb,mysql"),
            ("examples/order-fulfilment/sql/postgres/a.sql", "core"),
            ("book/listings/sql/a.sql", "core"),
        ] {
            assert_eq!(parts_of(paths.split(' ')), parts, "{paths}");
        }
    }

    /// The advice names `.ci/run` instead of the part `ci`.
    #[test]
    fn each_other_part_has_a_rule() {
        for part in Part::value_variants()
            .iter()
            .filter(|part| **part != Part::Ci)
        {
            assert!(
                RULES.iter().any(|(_, parts)| parts.contains(part)),
                "{part:?}"
            );
        }
    }

    #[test]
    fn changes_are_counted_from_the_base_or_else_from_the_last_commit() {
        let folder = tempfile::tempdir().unwrap();
        let root = folder.path();
        assert_eq!(advice(&root.join("missing")), None);
        assert_eq!(advice(root), None);
        run(root, "init --initial-branch main");
        assert_eq!(advice(root), None);
        run(root, "commit --allow-empty --message first");
        assert_eq!(advice(root), None);

        run(root, "switch --create change");
        write_into(root, "servers");
        run(root, "add .");
        run(root, "commit --message second");
        write_into(root, "drivers");
        assert_eq!(
            advice(root).unwrap(),
            "The changes since main need `.ci/run`, and then: cargo xtask test --full --part brokers,drivers"
        );

        let uncommitted = "The uncommitted changes need `.ci/run`, and then: cargo xtask test --full --part drivers";
        run(
            root,
            "clone --no-local --depth 1 --no-single-branch . shallow",
        );
        let shallow = &root.join("shallow");
        run(shallow, "remote set-head origin main");
        write_into(shallow, "drivers");
        assert_eq!(advice(shallow).unwrap(), uncommitted);

        run(root, "branch --delete main");
        assert_eq!(advice(root).unwrap(), uncommitted);
    }
}

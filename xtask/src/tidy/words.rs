//! Rules about single words: what a folder must not mention.

use super::source::Source;
use super::{BACKENDS, Finding, RUNTIME};

/// Paths of a machine and hosts of package registries, in two parts, so that this file passes.
const FORBIDDEN: [(&str, &str); 9] = [
    ("/wo", "rk/"),
    ("/ro", "ot/"),
    ("/ho", "me/"),
    ("crates", ".io"),
    ("pypi", ".org"),
    ("pythonhosted", ".org"),
    ("npmjs", ".org"),
    ("deb.debian", ".org"),
    ("docker", ".io"),
];

/// Reports paths and hosts that exist only on some machines.
pub(super) fn check_local_names(file: &str, text: &str) -> Vec<Finding> {
    // Cargo writes the registry's address into it.
    if file.ends_with("Cargo.lock") {
        return Vec::new();
    }
    let mut findings = Vec::new();
    for (index, line) in text.lines().enumerate() {
        for (start, end) in FORBIDDEN {
            let name = format!("{start}{end}");
            // The end of a longer path or word is allowed.
            let is_part = |(at, _)| {
                let before = line.get(..at).and_then(|before| before.chars().next_back());
                before.is_some_and(|before| before.is_alphanumeric() || "_-~}".contains(before))
            };
            if !line.match_indices(&name).all(is_part) {
                let message = format!("`{name}` exists only on some machines");
                findings.push(Finding::new(index + 1, message));
            }
        }
    }
    findings
}

/// Reports async code, SQL and clocks in the domain.
pub(super) fn check_domain(source: &Source) -> Vec<Finding> {
    const IMPURE: [(&str, &str); 8] = [
        ("async", "async code"),
        ("await", "async code"),
        ("tokio", "async code"),
        ("sqlx", "a database"),
        ("SystemTime", "a clock"),
        ("Instant", "a clock"),
        ("now_utc", "a clock"),
        ("now_local", "a clock"),
    ];
    if source.below("outbox-runtime/src/domain").is_none() {
        return Vec::new();
    }
    find(source, |word| {
        let (_, what) = IMPURE.iter().find(|(impure, _)| *impure == word)?;
        Some(format!("`{word}`: domain/ must not use {what}"))
    })
}

/// Reports reads of the wall clock outside of `clock.rs`, because a test must be able to set it.
pub(super) fn check_wall_clock(source: &Source) -> Vec<Finding> {
    let is_checked = |path: &str| path != "clock.rs" && !path.starts_with("domain/");
    if !source.below(RUNTIME).is_some_and(is_checked) {
        return Vec::new();
    }
    let message = |call: &str| {
        format!("`{call}` reads the wall clock: use the database's time or the outbox's `Clock`")
    };
    let mut findings = find(source, |word| {
        ["now_utc", "now_local", "now_v7"]
            .contains(&word)
            .then(|| message(word))
    });
    let calls = source.paths_from("SystemTime", &[]).into_iter();
    let calls = calls.filter(|path| path.segment(0) == "now");
    findings.extend(calls.map(|path| Finding::new(path.line, message("SystemTime::now"))));
    findings
}

/// Reports SQL outside of the folder of its database.
pub(super) fn check_sql(source: &Source) -> Vec<Finding> {
    const STATEMENTS: [&str; 7] = [
        "SELECT ",
        "INSERT INTO",
        "UPDATE ",
        "DELETE FROM",
        "CREATE TABLE",
        "ALTER TABLE",
        "ON CONFLICT",
    ];
    // The tables of aggregates belong to the user, and most of their SQL is the same on each database.
    let is_generated = |file: &str| file.starts_with("store/mapping/sql/");
    if source.below(RUNTIME).is_none_or(is_generated) || is_of_database(&source.file) {
        return Vec::new();
    }
    find(source, |word| {
        let is_string = word.contains('"');
        let statement = STATEMENTS
            .iter()
            .find(|statement| is_string && word.contains(**statement))?;
        Some(format!(
            "SQL (`{}`) outside of store/<database>/",
            statement.trim()
        ))
    })
}

/// Reports an SQL file outside of the store.
pub(super) fn check_sql_file(file: &str) -> Option<Finding> {
    let path: Vec<_> = file.strip_prefix(RUNTIME)?.split('/').collect();
    let is_of_subject = matches!(path.as_slice(), ["", "store", _, "sql", _]);
    let is_misplaced = file.ends_with(".sql") && !is_of_subject && !is_of_database(file);
    is_misplaced.then(|| {
        Finding::new(
            1,
            "an SQL file outside of store/<subject>/sql/ and store/<database>/",
        )
    })
}

fn is_of_database(file: &str) -> bool {
    let [(store, databases), _] = BACKENDS;
    let mut databases = databases.iter();
    databases.any(|database| file.starts_with(&format!("{RUNTIME}/{store}/{database}/")))
}

/// Checks each token and returns the messages with their lines.
fn find(source: &Source, check: impl Fn(&str) -> Option<String>) -> Vec<Finding> {
    let tokens = source.tokens.iter();
    tokens
        .filter_map(|token| Some(Finding::new(token.line, check(&token.text)?)))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::findings;

    #[test]
    fn paths_of_a_machine_and_registries_are_found() {
        let path = ["see /wo", "rk/main"].concat();
        let host = ["from https://static.crates", ".io/x"].concat();
        assert_eq!(
            findings("README.md", &format!("fine\n{path}\n{host}")).len(),
            2
        );
        assert_eq!(findings("Cargo.lock", &host), [""; 0]);
        let longer = ["src/frame", "wo", "rk/a and new", "/wo", "rk/main"].concat();
        assert_eq!(findings("README.md", &longer), [""; 0]);
    }

    #[test]
    fn the_domain_has_no_async_database_or_clock() {
        let text = "async fn f() {}\n// sqlx is fine in a comment\nOffsetDateTime::now_utc();\n\
                    impl sqlx::Type for X {}";
        assert_eq!(
            findings("outbox-runtime/src/domain/a.rs", text),
            [
                "1: `async`: domain/ must not use async code",
                "3: `now_utc`: domain/ must not use a clock",
                "4: `sqlx`: domain/ must not use a database",
            ]
        );
        let elsewhere = findings("outbox-runtime/src/relay/a.rs", text);
        assert!(elsewhere.iter().all(|finding| !finding.contains("domain")));
    }

    #[test]
    fn only_the_clock_reads_the_wall_clock() {
        let text = "fn f() { Uuid::now_v7(); Instant::now(); }\nfn g() { SystemTime::now(); }";
        let found = findings("outbox-runtime/src/relay/a.rs", text);
        assert!(
            found[0].starts_with("1: `now_v7` reads the wall clock"),
            "{found:?}"
        );
        assert!(
            found[1].starts_with("2: `SystemTime::now` reads"),
            "{found:?}"
        );
        assert_eq!(found.len(), 2);
        assert_eq!(findings("outbox-runtime/src/clock.rs", text), [""; 0]);
        assert_eq!(findings("outbox-runtime/src/relay/tests.rs", text), [""; 0]);
        assert_eq!(findings("tests/src/a.rs", text), [""; 0]);
    }

    #[test]
    fn sql_is_only_in_the_folder_of_its_database() {
        let text = "let sql = \"SELECT 1\";";
        assert_eq!(
            findings("outbox-runtime/src/store/sqlite/outbox.rs", text),
            [""; 0]
        );
        assert_eq!(
            findings("outbox-runtime/src/store/postgres/read.sql", "SELECT 1"),
            [""; 0]
        );
        assert_eq!(
            findings("outbox-runtime/src/relay/read.rs", text),
            ["1: SQL (`SELECT`) outside of store/<database>/"]
        );
        assert_eq!(
            findings("outbox-runtime/src/relay/read.sql", "SELECT 1"),
            ["1: an SQL file outside of store/<subject>/sql/ and store/<database>/"]
        );
    }
}

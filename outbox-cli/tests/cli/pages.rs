//! The commands and the SQL of the documentation work for a service with the schema `messaging`, which the guides teach.

use std::fs;
use std::path::Path;

use outbox_test_support::postgres_url;
use outbox_tests::postgres_with_schema;

use crate::command::{outbox, with_parameter};

const PAGES: [&str; 4] = ["README.md", "outbox-cli/README.md", "deploy", "book/src"];
/// Its SQL is not for PostgreSQL.
const MYSQL: &str = "book/src/reference/mysql.md";
const STATEMENTS: [&str; 8] = [
    "SELECT ", "INSERT ", "UPDATE ", "DELETE ", "CREATE ", "ALTER ", "GRANT ", "VACUUM ",
];

/// The path and the text of each Markdown file at or below `path`.
fn pages(path: &str) -> Vec<(String, String)> {
    let full = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
    if path.ends_with(".md") {
        return vec![(path.to_owned(), fs::read_to_string(full).unwrap())];
    }
    let entries = fs::read_dir(full).into_iter().flatten();
    let paths = entries.map(|entry| format!("{path}/{}", entry.unwrap().file_name().display()));
    paths.flat_map(|path| pages(&path)).collect()
}

/// The URLs for PostgreSQL that a page assigns to `OUTBOX_DATABASE`.
fn urls(page: &str) -> Vec<&str> {
    let values = page.split("OUTBOX_DATABASE=").skip(1).map(|rest| {
        let quoted = rest
            .strip_prefix(['"', '\''])
            .map(|rest| rest.split(['"', '\'']).next());
        quoted.unwrap_or(rest.split_whitespace().next()).unwrap()
    });
    let urls = values.flat_map(str::split_whitespace);
    urls.filter(|url| !url.contains("sqlite:") && !url.contains("mysql:"))
        .collect()
}

/// The listings of a page that are not Rust, and its inline code.
fn code(page: &str) -> Vec<&str> {
    let mut all = Vec::new();
    for (index, part) in page.split("```").enumerate() {
        match index % 2 {
            0 => all.extend(part.split('`').skip(1).step_by(2)),
            _ if part.starts_with("rust") => {}
            _ => all.push(part),
        }
    }
    all
}

#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn sql_names_the_schema_of_each_table() {
    let fixture = postgres_with_schema(&postgres_url()).await;
    let tables =
        "SELECT table_name::text FROM information_schema.tables WHERE table_schema = 'messaging'";
    let tables = fixture.texts(tables).await;
    let (mut count, mut wrong) = (0, Vec::new());
    for (path, page) in PAGES
        .into_iter()
        .flat_map(pages)
        .filter(|page| page.0 != MYSQL)
    {
        for code in code(&page) {
            let is_sql = STATEMENTS.iter().any(|start| code.contains(start));
            // A catalog has the schema in a column of its own.
            let lines = code
                .lines()
                .filter(|line| !line.contains("schemaname = 'messaging'"));
            let words = lines
                .flat_map(|line| line.split(|c: char| !c.is_alphanumeric() && !"_.".contains(c)));
            for word in words {
                let (schema, name) = word.rsplit_once('.').unwrap_or(("", word));
                if tables.iter().any(|table| table == name) && (is_sql || schema == "public") {
                    count += 1;
                    wrong.extend((schema != "messaging").then(|| format!("{path}: {word}")));
                }
            }
        }
    }
    assert!(count > 10, "only {count} names were found");
    assert_eq!(wrong, [""; 0], "write `messaging.` before each name");
}

mod slow {
    use super::*;

    #[tokio::test]
    #[ignore = "needs PostgreSQL"]
    async fn each_url_finds_the_tables() {
        let fixture = postgres_with_schema(&postgres_url()).await;
        let (mut count, mut wrong) = (0, Vec::new());
        for (path, page) in PAGES.into_iter().flat_map(pages) {
            for url in urls(&page) {
                // The address and TLS are those of the test's server.
                let parameters = url
                    .split(['?', '&'])
                    .skip(1)
                    .filter(|one| one.starts_with("outbox_"));
                let own =
                    parameters.fold(fixture.url.clone(), |url, one| with_parameter(&url, one));
                if outbox(&own, "messages list").await.code != 0 {
                    wrong.push(format!("{path}: {url}"));
                }
                count += 1;
            }
        }
        assert!(count > 10, "only {count} URLs were found");
        assert_eq!(wrong, [""; 0], "add `outbox_schema=messaging`");
    }
}

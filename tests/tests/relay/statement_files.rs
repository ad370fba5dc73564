//! The files of the runtime's statements, as its build script reads them.

#[path = "../../../outbox-runtime/build/sections.rs"]
mod sections;

use std::fs;

use sections::{DATABASES, statement_for};

const STORE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../outbox-runtime/src/store");

/// The name and the SQL of each file that PostgreSQL runs.
pub(crate) fn postgres_statements() -> Vec<(String, String)> {
    let mut all = Vec::new();
    for folder in fs::read_dir(STORE).unwrap().map(Result::unwrap) {
        for file in fs::read_dir(folder.path().join("sql"))
            .into_iter()
            .flatten()
        {
            let path = file.unwrap().path();
            let text = fs::read_to_string(&path).unwrap();
            let sql = match folder.file_name().to_str().unwrap() {
                "postgres" => Some(text),
                "sqlite" | "mysql" | "mapping" => None,
                _ => statement_for("postgres", &text).unwrap(),
            };
            let name = path.file_stem().unwrap().to_str().unwrap();
            all.extend(sql.map(|sql| (name.to_owned(), sql)));
        }
    }
    all
}

#[test]
fn each_database_gets_its_section_in_any_order_and_with_any_line_ends() {
    let shared = "-- on postgres, sqlite\n-- on time\nSELECT $1, $12, '$.a'\n";
    let own = "-- on mysql\n-- @try\nDO ?1;\nDO 2\n";
    for (first, second) in [(shared, own), (own, shared)] {
        for end in ["\n", "\r\n"] {
            let file = format!("-- $1 id.\n\n{first}\n{second}").replace('\n', end);
            assert_eq!(
                DATABASES.map(|database| statement_for(database, &file).unwrap().unwrap()),
                [
                    "-- $1 id.\n-- on time\nSELECT $1, $12, '$.a'\n",
                    "-- ?1 id.\n-- on time\nSELECT ?1, ?12, '$.a'\n",
                    "-- ?1 id.\n-- @try\nDO ?1;\nDO 2\n",
                ]
            );
        }
    }
}

#[test]
fn a_line_can_be_for_some_databases_of_its_section() {
    let file =
        "-- on postgres, sqlite, mysql\r\nSELECT $1\r\nFOR UPDATE -- only postgres, mysql\r\n";
    assert_eq!(
        DATABASES.map(|database| statement_for(database, file).unwrap().unwrap()),
        [
            "SELECT $1\nFOR UPDATE\n",
            "SELECT ?1\n",
            "SELECT ?1\nFOR UPDATE\n"
        ]
    );
    for names in ["postgre", "mysql"] {
        let file = format!("-- on postgres, sqlite\nSELECT 1 -- only {names}\n");
        assert!(statement_for("sqlite", &file).unwrap_err().contains(names));
    }
}

#[test]
fn a_database_that_does_not_need_a_statement_gets_none() {
    let file = "-- $1 id.\n\n-- not on postgres\n\n-- on sqlite, mysql\nSELECT ?1\n";
    let sql = Some("-- ?1 id.\nSELECT ?1\n".to_owned());
    assert_eq!(
        DATABASES.map(|database| statement_for(database, file).unwrap()),
        [None, sql.clone(), sql]
    );
}

#[test]
fn a_missing_repeated_or_empty_section_is_an_error() {
    for file in [
        "-- on postgres\nSELECT 1",
        "-- on postgres\nSELECT 1\n-- on mariadb\nSELECT 2",
        "-- on mysql\nSELECT 1\n-- on sqlite, mysql\nSELECT 2",
        "-- on mysql\n-- later\n-- on sqlite\nSELECT 2",
        "-- not on postgres\n-- on sqlite\nSELECT 1",
        "-- not on mysql\n-- on mysql\nSELECT 1",
        "SELECT 1\n-- on mysql\nSELECT 2",
    ] {
        assert!(
            statement_for("mysql", file)
                .unwrap_err()
                .contains("`-- on mysql`"),
            "{file}"
        );
    }
}

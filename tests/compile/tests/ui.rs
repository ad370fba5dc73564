//! Compile-fail tests of the attributes: each error is on the user's token and says what to do.
//!
//! The expected errors of `ui/<attribute>/<mistake>.rs` are in the `.stderr` file next to it. After you have
//! changed messages, `TRYBUILD=overwrite cargo test -p outbox-compile-tests --test ui -- --ignored` updates these files.
//! Review the difference before you commit it.

#![allow(clippy::expect_used)]

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

/// The version of the compiler whose messages are in the `.stderr` files.
const COMPILER: &str = include_str!("compiler.txt");

#[test]
fn the_table_of_errors_in_the_book_matches_the_compiler() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let expected = compiler_output(&root.join("tests/ui"));
    let page =
        fs::read_to_string(root.join("../../book/src/attributes/errors.md")).expect("the page");
    // The first row is the head.
    let rows = Vec::from_iter(page.lines().filter(|line| line.starts_with("| ")).skip(1));
    assert!(!rows.is_empty(), "the page has no table");
    for row in rows {
        let mut cells = row.split(" | ");
        let (attribute, message) = cells.next().zip(cells.next()).expect("two cells");
        let attribute = attribute.trim_matches(['|', ' ', '`', '#', '[', ']']);
        let output = expected.get(attribute).expect("a folder in tests/ui");
        assert!(
            output.contains(message),
            "{attribute}: no test in tests/ui has the error: {message}"
        );
    }
}

/// The expected errors of all tests, by attribute.
fn compiler_output(folder: &Path) -> BTreeMap<String, String> {
    let mut output = BTreeMap::<String, String>::new();
    for attribute in fs::read_dir(folder).expect("the folder") {
        let attribute = attribute.expect("an entry");
        let name = attribute.file_name().to_string_lossy().into_owned();
        for file in fs::read_dir(attribute.path()).expect("a folder for each attribute") {
            let file = file.expect("an entry").path();
            if file
                .extension()
                .is_some_and(|extension| extension == "stderr")
            {
                let text = fs::read_to_string(file).expect("text");
                output.entry(name.clone()).or_default().push_str(&text);
            }
        }
    }
    output
}

mod slow {
    use super::*;

    #[test]
    #[ignore = "needs the compiler in compiler.txt"]
    fn mistakes_are_compile_errors() {
        let version = Command::new("rustc")
            .arg("--version")
            .output()
            .expect("rustc runs");
        let version = String::from_utf8_lossy(&version.stdout).into_owned();
        assert!(
            version.starts_with(COMPILER.trim()),
            "the expected errors are those of {COMPILER}; this is {version}"
        );
        trybuild::TestCases::new().compile_fail("tests/ui/*/*.rs");
    }
}

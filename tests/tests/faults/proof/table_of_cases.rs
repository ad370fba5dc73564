use std::fs;
use std::path::Path;

/// Checks that all tests exist that the invariants in `ARCHITECTURE.md` name.
#[test]
fn names_tests_that_exist() {
    let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let architecture = fs::read_to_string(workspace.join("ARCHITECTURE.md")).unwrap();
    let (_, invariants) = architecture.split_once("\n## Invariants\n").unwrap();
    let invariants = invariants.split("\n## ").next().unwrap();
    assert!(count_tests(invariants, &workspace) > 10);
}

/// Counts the tests in the last column of the tables in `text`. Fails if one does not exist. Paths are below `root`.
fn count_tests(text: &str, root: &Path) -> usize {
    let mut named = 0;
    for row in text.lines().filter(|line| line.starts_with("| ")) {
        let mut source = String::new();
        let tests = row.trim_end_matches('|').rsplit('|').next().unwrap();
        // Every second part is between backticks.
        for name in tests.split('`').skip(1).step_by(2) {
            if name.ends_with(".rs") {
                let path = root.join(name);
                source = fs::read_to_string(&path).unwrap_or_else(|error| {
                    panic!("{}: {error}", path.display());
                });
            } else {
                let exists = ["(", "<"].map(|next| source.contains(&format!("fn {name}{next}")));
                assert!(exists.contains(&true), "unknown test {name}");
                named += 1;
            }
        }
    }
    named
}

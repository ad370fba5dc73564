//! A released migration is never edited.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use sha2::{Digest, Sha256};

const RELEASED: &str = include_str!("../../lists/migrations.txt");

#[test]
fn released_migrations_are_unchanged() {
    let found = checksums();
    let changed = Vec::from_iter(RELEASED.lines().filter(|line| !found.contains(*line)));
    assert!(
        changed.is_empty(),
        "released migrations were edited or deleted; restore them, and add a new migration:\n{}",
        changed.join("\n")
    );
}

/// In a version such as `0.2.0-dev`, new migrations can still be edited.
#[test]
fn a_release_lists_all_its_migrations() {
    let mut new = checksums();
    new.retain(|line| !RELEASED.lines().any(|released| released == line));
    assert!(
        new.is_empty() || !env!("CARGO_PKG_VERSION_PRE").is_empty(),
        "add these lines to tests/released/lists/migrations.txt:\n{}",
        Vec::from_iter(new).join("\n")
    );
}

/// A line for each migration: its crate, database, file and checksum.
fn checksums() -> BTreeSet<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let mut found = BTreeSet::new();
    for (package, folder) in [
        ("outbox-runtime", "migrations"),
        ("outbox-personal-data", ""),
    ] {
        for database in root.join(package).join("src/store").read_dir().unwrap() {
            let database = database.unwrap();

            for file in database
                .path()
                .join(folder)
                .read_dir()
                .into_iter()
                .flatten()
            {
                let file = file.unwrap();
                let name = file.file_name().display().to_string();
                if name.starts_with(char::is_numeric) {
                    let (database, hash) = (database.file_name(), sha256(&file.path()));
                    found.insert(format!("{package} {} {name} {hash}", database.display()));
                }
            }
        }
    }
    found
}

fn sha256(file: &Path) -> String {
    // Git can check the files out with other line endings.
    let text = fs::read_to_string(file).unwrap().replace("\r\n", "\n");
    (Sha256::digest(text).iter())
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

//! A released migration is never edited.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use outbox_test_support::released::assert_listed;
use sha2::{Digest, Sha256};

#[test]
fn the_checksums_of_migrations_are_listed() {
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
    assert_listed("migrations", &found);
}

fn sha256(file: &Path) -> String {
    // Git can check the files out with other line endings.
    let text = fs::read_to_string(file).unwrap().replace("\r\n", "\n");
    (Sha256::digest(text).iter())
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

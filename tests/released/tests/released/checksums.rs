//! A released migration is never edited.

use std::fs;
use std::path::Path;

use sha2::{Digest, Sha256};

#[test]
fn each_migration_has_its_released_checksum() {
    let store = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../outbox-runtime/src/store");
    let mut found = Vec::new();
    for database in ["postgres", "sqlite"] {
        for file in fs::read_dir(store.join(database).join("migrations")).unwrap() {
            let file = file.unwrap();
            // Git can check the files out with other line endings.
            let text = fs::read_to_string(file.path())
                .unwrap()
                .replace("\r\n", "\n");
            let hash: String = (Sha256::digest(text).iter())
                .map(|byte| format!("{byte:02x}"))
                .collect();
            found.push(format!(
                "{hash}  {database}/migrations/{}",
                file.file_name().display()
            ));
        }
    }
    let mut released: Vec<_> = include_str!("../../migrations.sha256").lines().collect();
    found.sort();
    released.sort_unstable();
    assert_eq!(
        found, released,
        "add a line for a new migration; never change one"
    );
}

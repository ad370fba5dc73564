//! Reads the files in `publishes/`, which `outbox-contracts` writes.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail, ensure};
use serde::Deserialize;
use serde_json::Value;

use crate::schema::Revision;

const MAX_BYTES: u64 = 16 << 20;
const FORMAT: &str = "outbox-contracts/1";

pub(crate) struct Subject {
    pub(crate) name: String,
    /// The newest one is last. Empty for an event without `JsonSchema`.
    pub(crate) revisions: Vec<Revision>,
}

impl Subject {
    /// What the newest release writes. Two services that share a subject may read it differently.
    fn written(&self) -> Option<&Value> {
        self.revisions.last().map(|newest| &newest.encode)
    }
}

#[derive(Deserialize)]
struct Published {
    format: String,
    event: String,
    version: u32,
    #[serde(default)]
    schemas: Vec<Revision>,
}

/// Reads all files before anything is published.
pub(crate) fn read_all(folders: &[PathBuf], prefix: &str) -> Result<Vec<Subject>> {
    let mut subjects = BTreeMap::<_, Subject>::new();
    for folder in folders {
        let folder = folder.join("publishes");
        let entries = fs::read_dir(&folder).with_context(|| {
            format!(
                "cannot read {}; name the folder in which the contracts test writes `publishes`",
                folder.display()
            )
        })?;
        for entry in entries {
            let (name, path) = entry.map(|one| (one.file_name(), one.path()))?;
            let name = name.to_string_lossy().to_lowercase();
            if name.starts_with('.') || !name.ends_with(".json") {
                continue;
            }
            let subject = read(&path, prefix).with_context(|| {
                format!(
                    "cannot read {}; restore it from version control",
                    path.display()
                )
            })?;
            if subjects
                .get(&subject.name)
                .is_some_and(|other| other.written() != subject.written())
            {
                bail!(
                    "two files have different schemas for `{}`; publish each service with its own `--prefix`",
                    subject.name
                );
            }
            subjects.insert(subject.name.clone(), subject);
        }
    }
    ensure!(
        subjects.values().any(|one| !one.revisions.is_empty()),
        "no published event has a schema; derive `JsonSchema` on the events, and write the contracts again"
    );
    Ok(subjects.into_values().collect())
}

fn read(path: &Path, prefix: &str) -> Result<Subject> {
    ensure!(
        fs::metadata(path)?.len() <= MAX_BYTES,
        "it exceeds {MAX_BYTES} bytes"
    );
    let text = fs::read_to_string(path)?;
    let file: Published = serde_json::from_str(text.trim_start_matches('\u{feff}'))?;
    ensure!(
        file.format == FORMAT,
        "its format is not `{FORMAT}`, so it may need a newer outbox-registry"
    );
    Ok(Subject {
        name: format!("{prefix}{}.v{}", file.event, file.version),
        revisions: file.schemas,
    })
}

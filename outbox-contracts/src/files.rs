//! The committed files.

use std::fs;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::error::{ContractError, escape};
use crate::json::same;

const MAX_BYTES: u64 = 16 << 20;

/// The format of a file. It lets a later release change it, and tells this one to stop.
#[derive(Debug, Clone, Copy, Default, Serialize, Deserialize)]
pub(crate) enum Format {
    #[default]
    #[serde(rename = "outbox-contracts/1")]
    First,
}

/// The name of an event's file without `.json`, and its key in AsyncAPI.
pub(crate) fn stem((event, version): (&str, u32)) -> String {
    let mut stem = String::new();
    for byte in event.bytes() {
        let is_plain = byte.is_ascii_alphanumeric()
            || b"-_".contains(&byte)
            || (byte == b'.' && !stem.is_empty());
        match is_plain {
            true => stem.push(byte.into()),
            false => stem.push_str(&format!("_{byte:02x}")),
        }
    }
    format!("{stem}.v{version}")
}

pub(crate) fn invalid(path: &Path, problem: impl AsRef<str>) -> ContractError {
    ContractError::File {
        path: path.to_owned(),
        problem: escape(problem.as_ref()),
    }
}

fn failed(path: &Path, action: &str) -> impl Fn(io::Error) -> ContractError {
    move |error| {
        invalid(
            path,
            format!("can't be {action}: {error}; check the path and its permissions"),
        )
    }
}

/// Returns `None` if the file is missing.
pub(crate) fn read_text(path: &Path) -> Result<Option<String>, ContractError> {
    let file = match fs::File::open(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
        result => result.map_err(failed(path, "read"))?,
    };
    let mut bytes = Vec::new();
    let read = file.take(MAX_BYTES + 1).read_to_end(&mut bytes);
    if read.map_err(failed(path, "read"))? as u64 > MAX_BYTES {
        return Err(invalid(
            path,
            format!("exceeds {MAX_BYTES} bytes; use smaller samples"),
        ));
    }
    String::from_utf8(bytes)
        .map(Some)
        .map_err(|_| invalid(path, "is not UTF-8; save it as UTF-8"))
}

/// Reads JSON with or without a byte order mark. Returns `None` if the file is missing.
pub(crate) fn read<T: DeserializeOwned>(path: &Path) -> Result<Option<T>, ContractError> {
    let Some(text) = read_text(path)? else {
        return Ok(None);
    };
    let parsed = serde_json::from_str(text.trim_start_matches('\u{feff}'));
    parsed.map(Some).map_err(|error| {
        let remedy = match text.lines().any(|line| line.starts_with("<<<<<<<")) {
            true => "resolve the merge conflict: take the file of the deployed branch, and write it again",
            false => "restore it from version control, or upgrade outbox-contracts if a newer release wrote it",
        };
        invalid(path, format!("is invalid: {error}; {remedy}"))
    })
}

/// Reads all files of a folder, ordered by name. A missing folder has none.
pub(crate) fn read_all<T: DeserializeOwned>(
    folder: &Path,
) -> Result<Vec<(PathBuf, T)>, ContractError> {
    let entries = match fs::read_dir(folder) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
        result => result.map_err(failed(folder, "read"))?,
    };
    let paths: Result<Vec<_>, _> = entries
        .map(|entry| entry.map(|entry| entry.path()))
        .collect();
    let mut paths = paths.map_err(failed(folder, "read"))?;
    paths.sort();
    let mut files = Vec::new();
    for path in paths {
        let name = path
            .file_name()
            .unwrap_or_default()
            .to_string_lossy()
            .to_lowercase();
        if name.starts_with('.') || name.ends_with(".md") {
            continue;
        }
        // If it were skipped, its contract would go unchecked.
        if !name.ends_with(".json") {
            return Err(invalid(
                &path,
                "does not end in `.json`; rename or remove it",
            ));
        }
        let content =
            read(&path)?.ok_or_else(|| invalid(&path, "links to a missing file; fix the link"))?;
        files.push((path, content));
    }
    Ok(files)
}

/// The new content of a file.
pub(crate) struct Update {
    pub(crate) path: PathBuf,
    pub(crate) text: String,
}

impl Update {
    /// Returns `None` if the file has this content, in any formatting.
    pub(crate) fn of(
        path: PathBuf,
        content: &impl Serialize,
    ) -> Result<Option<Self>, ContractError> {
        let unwritable = |error| {
            invalid(
                &path,
                format!("can't be serialized: {error}; use simpler samples"),
            )
        };
        let text = serde_json::to_string_pretty(content).map_err(unwritable)? + "\n";
        let value: Value = serde_json::from_str(&text).map_err(unwritable)?;
        if text.len() as u64 > MAX_BYTES {
            return Err(invalid(
                &path,
                format!("would exceed {MAX_BYTES} bytes; use smaller samples"),
            ));
        }
        let is_current = read(&path)?.is_some_and(|stored| same(&stored, &value));
        Ok((!is_current).then_some(Self { path, text }))
    }

    /// Replaces the file in one step, so that an interrupted run leaves no partial file.
    pub(crate) fn write(&self) -> Result<(), ContractError> {
        let name = self.path.file_name().unwrap_or_default().to_string_lossy();
        let temporary = self.path.with_file_name(format!(".{name}.tmp"));
        let write = || {
            self.path.parent().map(fs::create_dir_all).transpose()?;
            fs::write(&temporary, &self.text)?;
            fs::rename(&temporary, &self.path)
        };
        write().map_err(failed(&self.path, "written"))
    }
}

//! `cargo xtask sqlx`: tries the newest patch of sqlx, and keeps it if the tests pass.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::process;
use crate::workspace::Workspace;

/// The files that name the version in their lines about sqlx.
const FILES: [&str; 6] = [
    "Cargo.toml",
    "outbox-runtime/Cargo.toml",
    "drivers/examples/Cargo.toml",
    "drivers/outbox-sea-orm/Cargo.toml",
    "book/src/reference/mysql.md",
    "book/src/versions.md",
];

/// The lock files that contain the runtime.
const LOCKS: [&str; 3] = [
    "Cargo.lock",
    "drivers/Cargo.lock",
    "examples/layered/Cargo.lock",
];

const PIN: &str = "sqlx-core = { version = \"=";

/// Runs the task. Unless the tests pass with a newer patch, it restores all files.
pub(crate) fn run(workspace: &Workspace) -> Result<bool> {
    let mut saved = Vec::new();
    for file in FILES
        .iter()
        .chain(&LOCKS)
        .map(|name| workspace.root.join(name))
    {
        saved.push((fs::read(&file)?, file));
    }
    let raised = raise(workspace);
    if !matches!(raised, Ok(true)) {
        saved
            .iter()
            .try_for_each(|(content, file)| fs::write(file, content))?;
    }
    raised.map(|_| true)
}

/// Returns `false` if there is no newer patch.
fn raise(workspace: &Workspace) -> Result<bool> {
    let root = &workspace.root;
    let update = |lock: &str, arguments: &[&str]| {
        let mut cargo = workspace.cargo();
        cargo
            .current_dir(root.join(lock).with_file_name(""))
            .arg("update");
        process::capture(cargo.args(arguments))
    };
    let manifest = fs::read_to_string(root.join("Cargo.toml"))?;
    let old = quoted_after(&manifest, PIN).context("Cargo.toml does not pin sqlx-core")?;
    fs::write(
        root.join("Cargo.toml"),
        manifest.replace(PIN, &PIN.replace("\"=", "\"~")),
    )?;
    update(
        "Cargo.lock",
        &[&format!("sqlx@{old}"), &format!("sqlx-core@{old}")],
    )?;
    fs::write(root.join("Cargo.toml"), &manifest)?;
    let lock = fs::read_to_string(root.join("Cargo.lock"))?;
    let new = quoted_after(&lock, "name = \"sqlx-core\"\nversion = \"")
        .context("Cargo.lock lacks sqlx-core")?;
    if new == old {
        println!("sqlx {old} is the newest patch.");
        return Ok(false);
    }
    FILES
        .iter()
        .try_for_each(|file| replace(&root.join(file), old, new))?;
    for lock in LOCKS.iter().skip(1) {
        update(lock, &[&format!("sqlx@{old}"), "--precise", new])?;
    }
    // The runtime uses the transactions and the sockets of `sqlx-core`. The tests of CI cover both.
    let tests = ["xtask", "test", "--ci", "--require-all"];
    let status = process::run(workspace.cargo().args(tests))?;
    ensure!(
        status.success(),
        "the tests fail with sqlx {new}, so the pin stays at {old}; adapt the runtime, and repeat"
    );
    println!("Raised sqlx to {new}. Raise our version too, and name the patch in CHANGELOG.md.");
    Ok(true)
}

fn quoted_after<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    Some(text.split_once(start)?.1.split_once('"')?.0)
}

fn replace(file: &Path, old: &str, new: &str) -> Result<()> {
    Ok(fs::write(
        file,
        raised(&fs::read_to_string(file)?, old, new),
    )?)
}

/// Another dependency can have the same number.
fn raised(text: &str, old: &str, new: &str) -> String {
    let line = |line: &str| match line.trim_start_matches(['|', ' ']).starts_with("sqlx") {
        true => line.replace(old, new),
        false => line.to_owned(),
    };
    text.split_inclusive('\n').map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::list_files;

    #[test]
    fn exactly_the_listed_files_name_the_pinned_patch() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let read = |file: &str| fs::read_to_string(root.join(file)).unwrap_or_default();
        let manifest = read("Cargo.toml");
        let old = quoted_after(&manifest, PIN).unwrap();
        let mut changed = list_files(&root).unwrap();
        changed.retain(|file| {
            (file.ends_with(".toml") || file.ends_with(".md"))
                && raised(&read(file), old, "0") != read(file)
        });
        changed.sort();
        let mut listed = FILES;
        listed.sort_unstable();
        assert_eq!(changed, listed);
        let text = format!("sqlx-core = \"={old}\"\nother = \"{old}\"\n");
        assert_eq!(
            raised(&text, old, "9"),
            format!("sqlx-core = \"=9\"\nother = \"{old}\"\n")
        );
    }
}

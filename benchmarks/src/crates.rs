//! Writes and compiles the crates whose compile time is measured.

use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use tokio::process::Command;

/// Creates a crate without sources, and returns its folder.
pub(crate) fn create(parent: &Path, name: &str, manifest: &str) -> Result<PathBuf> {
    let folder = parent.join(name);
    let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let runtime = workspace.join("outbox-runtime").display().to_string();
    let manifest = manifest
        .replace("THE_CRATE", name)
        .replace("THE_RUNTIME", &runtime);
    fs::create_dir_all(folder.join("src"))?;
    fs::write(folder.join("Cargo.toml"), manifest)?;
    fs::copy(workspace.join("Cargo.lock"), folder.join("Cargo.lock"))?;
    Ok(folder)
}

/// Returns its output.
pub(crate) async fn cargo(folder: &Path, arguments: &[&str]) -> Result<String> {
    // Both crates share their compiled dependencies.
    let program = std::env::current_exe()?;
    let target = program
        .parent()
        .context("no target folder")?
        .join("bench-compile");
    let output = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .args(arguments)
        .current_dir(folder)
        .env("CARGO_TARGET_DIR", target)
        .env("CARGO_INCREMENTAL", "1")
        .env("CARGO_NET_OFFLINE", "true")
        .env("CARGO_TERM_QUIET", "true")
        .kill_on_drop(true)
        .output()
        .await?;
    let errors = String::from_utf8_lossy(&output.stderr);
    // A warning would cost time as well.
    ensure!(
        output.status.success() && errors.is_empty(),
        "cargo {arguments:?}:\n{errors}"
    );
    Ok(String::from_utf8(output.stdout)?)
}

/// Replaces NN by the number of a module, and MM by that of the next one.
pub(crate) fn numbered(text: &str, number: usize, count: usize) -> String {
    let next = (number + 1) % count;
    text.replace("NN", &format!("{number:02}"))
        .replace("MM", &format!("{next:02}"))
}

/// Repeats each line with NN for each module.
pub(crate) fn repeat(text: &str, count: usize) -> String {
    let lines = text.lines().flat_map(|line| {
        let is_repeated = line.contains("NN") && !line.starts_with("//!");
        let times = if is_repeated { count } else { 1 };
        (0..times).map(move |number| numbered(line, number, count) + "\n")
    });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_with_a_number_are_repeated() {
        assert_eq!(
            repeat("a\nmod pNN; // MM\nb", 2),
            "a\nmod p00; // 01\nmod p01; // 00\nb\n"
        );
    }
}

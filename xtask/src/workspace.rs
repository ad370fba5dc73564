//! The folders of this workspace.

use std::env;
use std::ffi::OsStr;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::process;

/// The compiler with the lints of clippy.
pub(crate) const CLIPPY: &str = "clippy-driver";

/// The folders of this workspace.
#[derive(Debug, Clone)]
pub(crate) struct Workspace {
    pub(crate) root: PathBuf,
    /// Cargo's target folder.
    pub(crate) target: PathBuf,
    /// The folder for tools that only this workspace uses.
    pub(crate) tools: PathBuf,
    /// Whether clippy compiles the packages of the workspace, and a warning fails the build.
    pub(crate) is_linted: bool,
}

impl Workspace {
    /// Finds the folders with `cargo metadata`.
    pub(crate) fn locate() -> Result<Self> {
        let manifest = env::var_os("CARGO_MANIFEST_DIR")
            .map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
        let root = manifest.parent().context("xtask has no parent folder")?;
        let arguments = ["metadata", "--no-deps", "--format-version", "1"];
        let text = process::capture(cargo().args(arguments).current_dir(root))?;
        let metadata = &serde_json::from_str::<Value>(&text)?;
        let target = metadata["target_directory"].as_str();
        let target = PathBuf::from(target.context("`cargo metadata` has no target_directory")?);
        Ok(Self {
            root: root.to_owned(),
            tools: target.join("tools"),
            target,
            is_linted: false,
        })
    }

    /// A cargo command in the root of the workspace.
    pub(crate) fn cargo(&self) -> Command {
        self.prepare(cargo())
    }

    /// Sets up a command that builds the workspace for tests.
    pub(crate) fn prepare(&self, mut command: Command) -> Command {
        if self.is_linted {
            // `cargo clippy` sets the same two variables.
            command.env("RUSTC_WORKSPACE_WRAPPER", CLIPPY);
            command.env("CLIPPY_ARGS", "-Dwarnings");
        }
        // librdkafka ignores Cargo's profile, and `make` would optimize it for minutes. With `CFLAGS`, a plain `cargo test`
        // would compile all other C libraries and their dependents again.
        command.env("GNUMAKEFLAGS", r"CPPFLAGS=-fPIC\ -I.");
        command.current_dir(&self.root);
        command
    }
}

/// A cargo command for packages outside of the workspace.
pub(crate) fn cargo() -> Command {
    command(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
}

/// Creates a command for Cargo, or for a program that may run Cargo.
///
/// It does not inherit the variables with which Cargo describes the package `xtask`. Some build scripts depend on
/// them, so a `cargo test` after a `cargo xtask test` would compile most crates again.
pub(crate) fn command(program: impl AsRef<OsStr>) -> Command {
    let mut command = Command::new(program);
    for (name, _) in env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            command.env_remove(&name);
        }
    }
    command
}

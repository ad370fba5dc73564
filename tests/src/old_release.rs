//! Programs that are built with the crates of the previous release.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

const COMMIT: &str = "8b12360b";

/// All programs have the same dependencies, so they share one build of the runtime.
const MANIFEST: &str = r#"[package]
name = "old-programs"
edition = "2024"

[dependencies]
outbox-runtime = { workspace = true, features = ["nats", "sequences", "sqlx-mysql", "sqlx-postgres", "sqlx-sqlite"] }
sqlx = { workspace = true, features = ["mysql", "postgres", "sqlite"] }
tokio = { workspace = true, features = ["io-util", "macros", "net", "rt-multi-thread"] }
uuid = { workspace = true }
"#;

fn succeed(command: &mut Command) {
    assert!(command.status().unwrap().success(), "{command:?}");
}

/// Builds `released/8b12360b/{name}.rs` with version 0.1.28, and returns the program's path.
///
/// `folder` is the test's `CARGO_TARGET_TMPDIR`. `modules` are the files in `tests/` that the program shares with this
/// version.
pub fn build_old_program(folder: &str, name: &str, modules: &[&str]) -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    // With the workspace's target folder and lock file, most dependencies are already built.
    let target = Path::new(folder).parent().unwrap();
    let folder = Path::new(folder).join(COMMIT);
    let (archive, package) = (
        folder.join("release.tar"),
        folder.join("examples/old-programs"),
    );
    let program = format!("old-{name}");
    let sources = package.join("src/bin").join(&program);
    fs::create_dir_all(&sources).unwrap();
    // Other tests unpack and build in the same folder.
    let lock = File::create(folder.join("lock")).unwrap();
    lock.lock().unwrap();
    let mut git = Command::new("git");
    git.args(["-c", "safe.directory=*", "archive", COMMIT, "--output"]);
    succeed(git.arg(&archive).current_dir(tests.join("..")));
    succeed(
        Command::new("tar")
            .arg("-xf")
            .arg(archive)
            .current_dir(&folder),
    );
    let manifest = fs::read_to_string(folder.join("Cargo.toml")).unwrap();
    let (_, settings) = manifest.split_once("[workspace.package]").unwrap();
    let members =
        "[workspace]\nresolver = \"3\"\nmembers = [\"examples/old-programs\"]\n[workspace.package]";
    fs::write(folder.join("Cargo.toml"), [members, settings].concat()).unwrap();
    fs::copy(tests.join("../Cargo.lock"), folder.join("Cargo.lock")).unwrap();
    fs::write(package.join("Cargo.toml"), MANIFEST).unwrap();
    let main = tests.join(format!("released/{COMMIT}/{name}.rs"));
    copy_if_changed(&main, &sources.join("main.rs"));
    for module in modules.iter().map(|module| tests.join(module)) {
        copy_if_changed(&module, &sources.join(module.file_name().unwrap()));
    }
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--profile", "test", "--bin", &program]);
    cargo.arg("--target-dir").arg(target);
    // Build scripts watch the variables that describe the test's package, and would run again in the next build.
    for (name, _) in std::env::vars_os() {
        let text = name.to_string_lossy();
        if text.starts_with("CARGO_PKG_") || text.starts_with("CARGO_MANIFEST_") {
            cargo.env_remove(&name);
        }
    }
    cargo.env_remove("RUSTC_WORKSPACE_WRAPPER");
    succeed(cargo.current_dir(&folder));
    target.join("debug").join(program)
}

/// A new copy would make Cargo replace the program while another test starts it.
fn copy_if_changed(from: &Path, to: &Path) {
    if fs::read(to).ok() != Some(fs::read(from).unwrap()) {
        fs::copy(from, to).unwrap();
    }
}

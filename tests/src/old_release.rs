//! Programs that are built from the commit of a release.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

const COMMIT: &str = "47008b59";

const MANIFEST: &str = r#"[package]
name = "old-programs"
edition = "2024"

[dependencies]
outbox-runtime = { path = "../../outbox-runtime", default-features = false, features = ["postgres", "sequences"] }
sqlx = { workspace = true, features = ["postgres"] }
tokio = { workspace = true, features = ["io-util", "macros", "net", "rt-multi-thread"] }
uuid = { workspace = true }
"#;

fn succeed(command: &mut Command) {
    assert!(command.status().unwrap().success(), "{command:?}");
}

/// Builds `released/47008b59/{name}.rs` with version 0.1.19 below `folder`, and returns the program's path.
///
/// `module` is the file in `tests/` that it shares with the program of this version.
pub fn build_old_program(folder: &str, name: &str, module: &str) -> PathBuf {
    let (tests, folder) = (
        Path::new(env!("CARGO_MANIFEST_DIR")),
        Path::new(folder).join(COMMIT),
    );
    let (archive, package) = (
        folder.join("release.tar"),
        folder.join("examples/old-programs"),
    );
    let sources = package.join("src/bin").join(name);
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
    fs::write(package.join("Cargo.toml"), MANIFEST).unwrap();
    let (main, module) = (
        tests.join(format!("released/{COMMIT}/{name}.rs")),
        tests.join(module),
    );
    fs::copy(main, sources.join("main.rs")).unwrap();
    fs::copy(&module, sources.join(module.file_name().unwrap())).unwrap();
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--bin", name, "--target-dir", "target"]);
    succeed(
        cargo
            .env_remove("RUSTC_WORKSPACE_WRAPPER")
            .current_dir(&folder),
    );
    folder.join("target/debug").join(name)
}

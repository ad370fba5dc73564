//! A worker that is built from the commit of a release.

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

const COMMIT: &str = "47008b59";

const MANIFEST: &str = r#"[package]
name = "old-worker"
edition = "2024"

[dependencies]
outbox-runtime = { path = "../../outbox-runtime", default-features = false, features = ["postgres", "sequences"] }
sqlx = { workspace = true, features = ["postgres"] }
tokio = { workspace = true, features = ["macros", "rt-multi-thread"] }
"#;

fn succeed(command: &mut Command) {
    assert!(command.status().unwrap().success(), "{command:?}");
}

/// Builds the worker with the handlers of `program.rs`, and returns its path.
pub fn build() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(COMMIT);
    let (archive, package) = (
        folder.join("release.tar"),
        folder.join("examples/old-worker"),
    );
    fs::create_dir_all(package.join("src")).unwrap();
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
        "[workspace]\nresolver = \"3\"\nmembers = [\"examples/old-worker\"]\n[workspace.package]";
    fs::write(folder.join("Cargo.toml"), [members, settings].concat()).unwrap();
    fs::write(package.join("Cargo.toml"), MANIFEST).unwrap();
    for (from, to) in [
        (format!("released/{COMMIT}/worker.rs"), "src/main.rs"),
        ("tests/deployments/program.rs".to_owned(), "src/program.rs"),
    ] {
        fs::copy(tests.join(from), package.join(to)).unwrap();
    }
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--package", "old-worker", "--target-dir", "target"]);
    succeed(
        cargo
            .env_remove("RUSTC_WORKSPACE_WRAPPER")
            .current_dir(&folder),
    );
    folder.join("target/debug/old-worker")
}

/// Its standard input ends when it is dropped, which shuts it down.
pub struct OldWorker(Child);

impl OldWorker {
    pub fn start(program: &Path, url: &str) -> Self {
        let mut command = Command::new(program);
        command
            .env("DATABASE_URL", url)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped());
        let (mut worker, mut line) = (Self(command.spawn().unwrap()), String::new());
        let mut output = BufReader::new(worker.0.stdout.take().unwrap());
        output.read_line(&mut line).unwrap();
        assert_eq!(line, "started\n");
        worker
    }

    pub fn stop(mut self) {
        assert!(self.0.wait().unwrap().success());
    }
}

//! Calls rustc with the runtime that cargo has built for the test, because trybuild would build all dependencies again.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const BOTH_DATABASES: &str = "use outbox_runtime::{__private::sqlx, Outbox};
pub struct Both(pub Outbox<sqlx::Sqlite>, pub Outbox<sqlx::Postgres>);";

/// The newest build of the runtime with both databases.
pub(crate) fn runtime() -> PathBuf {
    let mut builds = Vec::from_iter(outputs().flat_map(|folder| entries(&folder)));
    builds.retain(|path| {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        name.starts_with("liboutbox_runtime-") && path.extension() == Some("rlib".as_ref())
    });
    builds.sort_by_key(|path| fs::metadata(path).and_then(|file| file.modified()).ok());
    let newest = builds
        .into_iter()
        .rfind(|path| build(path, BOTH_DATABASES).is_empty());
    newest.expect("a build of the runtime")
}

/// Builds a library, and returns its errors.
pub(crate) fn build(runtime: &Path, program: &str) -> Vec<String> {
    let output = command("rustc", runtime, program)
        .args(["--emit=llvm-bc", "--error-format=short", "-Awarnings"])
        .output()
        .expect("rustc runs");
    let text = String::from_utf8_lossy(&output.stderr);
    let is_error = |line: &&str| {
        line.contains(": error") || line.starts_with("error") && !line.contains("aborting due")
    };
    let errors: Vec<_> = text.lines().filter(is_error).map(str::to_owned).collect();
    assert_eq!(output.status.success(), errors.is_empty(), "{text}");
    errors
}

/// rustc or rustdoc for a library with the name `program`. It writes into its working directory.
pub(crate) fn command(tool: &str, runtime: &Path, program: &str) -> Command {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(env!("CARGO_CRATE_NAME"));
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("program.rs"), program).expect("the program");
    // The folders of all builds can exceed the length of a command line.
    let dependencies = outputs().map(|folder| format!("-Ldependency={}\n", folder.display()));
    fs::write(folder.join("arguments"), String::from_iter(dependencies)).expect("the arguments");
    let mut command = Command::new(tool);
    command
        .args(["program.rs", "--edition=2024", "--crate-type=lib"])
        .arg("@arguments")
        .arg(format!("--extern=outbox_runtime={}", runtime.display()))
        .current_dir(folder);
    command
}

/// The folders of all builds. Cargo writes each into `build/<package>/<hash>/out`, also this test.
fn outputs() -> impl Iterator<Item = PathBuf> {
    let test = std::env::current_exe().expect("the test's path");
    entries(test.ancestors().nth(4).expect("the folder `build`"))
        .flat_map(|package| entries(&package))
        .map(|build| build.join("out"))
        .filter(|folder| folder.is_dir())
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = fs::read_dir(folder).expect("a folder of builds");
    entries.map(|entry| entry.expect("an entry").path())
}

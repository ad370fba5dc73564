use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Context as _, Result, ensure};
use tokio::process::Command;

use crate::measure::{Bench, Comparison, Goal, side};

/// The parts of the measured crate. `by_hand.rs` contains what the attributes expand to, so it has to
/// follow changes of the macros.
const MANIFEST: &str = include_str!("../../compile/Cargo.toml.in");
const LIBRARY: &str = include_str!("../../compile/lib.rs");
const DESCRIBE: &str = include_str!("../../compile/describe.rs");
const SHARED: &str = include_str!("../../compile/shared.rs");
const ATTRIBUTES: &str = include_str!("../../compile/attributes.rs");
const BY_HAND: &str = include_str!("../../compile/by_hand.rs");

/// The time of `cargo check` for a crate with the attributes, compared with their expansion by hand.
pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    if bench.is_tiny() {
        eprintln!("skipped: the compiler takes minutes");
        return Ok(Vec::new());
    }
    let count = bench.rows(20, 10).unsigned_abs() as usize;
    let folder = tempfile::tempdir()?;
    let ours = &Package::write(folder.path(), "with_attributes", ATTRIBUTES, count)?;
    let theirs = &Package::write(folder.path(), "by_hand", BY_HAND, count)?;
    bench.progress.set_message("running both crates");
    let (described, expected) = (ours.describe().await?, theirs.describe().await?);
    // Four events of each aggregate are stored, and two are handled.
    let lines = described.lines().count();
    ensure!(lines == count * 6, "{lines} rows:\n{described}");
    ensure!(
        described == expected,
        "the crates differ:\n{described}\nby hand:\n{expected}"
    );

    let sides = vec![
        side("ours", || ours.measure()),
        side("the expansion by hand", || theirs.measure()),
    ];
    let measured = bench.measure(sides).await?;
    let (events, handlers) = (count * 4, count * 2);
    let cold =
        format!("cargo check, a crate of {count} aggregates, {events} events, {handlers} handlers");
    let rows = [
        (cold.as_str(), 1.3),
        ("cargo check again, a handler's body changed", 1.2),
        ("cargo check again, an event's field changed", 1.2),
    ];
    let rows = rows.into_iter().enumerate().map(|(index, (name, goal))| {
        let figures = [(0, index), (1, index)];
        let goal = Goal::AtMost(goal);
        measured.compare_figures(name, "the expansion by hand", "s", goal, figures)
    });
    rows.collect()
}

/// A crate whose compile time is measured.
struct Package {
    name: &'static str,
    folder: PathBuf,
    /// The text of its first module.
    module: String,
}

impl Package {
    fn write(parent: &Path, name: &'static str, module: &str, count: usize) -> Result<Self> {
        let folder = parent.join(name);
        let workspace = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
        let runtime = workspace.join("outbox-runtime").display().to_string();
        let manifest = MANIFEST
            .replace("THE_CRATE", name)
            .replace("THE_RUNTIME", &runtime);
        fs::create_dir_all(folder.join("src"))?;
        fs::create_dir_all(folder.join("examples"))?;
        fs::write(folder.join("Cargo.toml"), manifest)?;
        fs::copy(workspace.join("Cargo.lock"), folder.join("Cargo.lock"))?;
        fs::write(folder.join("src/lib.rs"), repeat(LIBRARY, count))?;
        let describe = repeat(&DESCRIBE.replace("THE_CRATE", name), count);
        fs::write(folder.join("examples/describe.rs"), describe)?;
        let module = format!("{module}\n{SHARED}");
        for number in 0..count {
            let file = folder.join(format!("src/parcel{number:02}.rs"));
            fs::write(file, numbered(&module, number, count))?;
        }
        let module = numbered(&module, 0, count);
        Ok(Self {
            name,
            folder,
            module,
        })
    }

    async fn describe(&self) -> Result<String> {
        let database = self.folder.join("describe.db").display().to_string();
        self.cargo(&["run", "--example", "describe", "--", &database])
            .await
    }

    /// The seconds of a first check, of one after a change in a handler, and of one after a change of an
    /// event's field.
    async fn measure(&self) -> Result<[f64; 3]> {
        let handler = self
            .module
            .replace("event.price_cents + 1", "event.price_cents + 2");
        let event = handler.replace("pub width_mm: i64", "pub width_mm: u32");
        self.cargo(&["clean", "--package", self.name]).await?;
        Ok([
            self.check(&self.module).await?,
            self.check(&handler).await?,
            self.check(&event).await?,
        ])
    }

    async fn check(&self, module: &str) -> Result<f64> {
        fs::write(self.folder.join("src/parcel00.rs"), module)?;
        let started = Instant::now();
        self.cargo(&["check", "--lib"]).await?;
        Ok(started.elapsed().as_secs_f64())
    }

    async fn cargo(&self, arguments: &[&str]) -> Result<String> {
        // Both crates share their compiled dependencies.
        let program = std::env::current_exe()?;
        let target = program
            .parent()
            .context("no target folder")?
            .join("bench-compile");
        let output = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
            .args(arguments)
            .current_dir(&self.folder)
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
}

/// Replaces NN by the number of a module, and MM by that of the next one.
fn numbered(text: &str, number: usize, count: usize) -> String {
    let next = (number + 1) % count;
    text.replace("NN", &format!("{number:02}"))
        .replace("MM", &format!("{next:02}"))
}

/// Repeats each line with NN for each module.
fn repeat(text: &str, count: usize) -> String {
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

    #[test]
    fn both_modules_can_be_changed() {
        for module in [ATTRIBUTES, BY_HAND] {
            for text in ["event.price_cents + 1", "pub width_mm: i64"] {
                assert_eq!(module.matches(text).count(), 1, "{text}");
            }
        }
    }
}

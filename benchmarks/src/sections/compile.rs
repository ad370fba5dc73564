use std::fs;
use std::path::{Path, PathBuf};
use std::time::Instant;

use anyhow::{Result, ensure};

use crate::crates::{cargo, create, numbered, repeat};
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
        let folder = create(parent, name, MANIFEST)?;
        fs::create_dir_all(folder.join("examples"))?;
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
        cargo(
            &self.folder,
            &["run", "--example", "describe", "--", &database],
        )
        .await
    }

    /// The seconds of a first check, of one after a change in a handler, and of one after a change of an
    /// event's field.
    async fn measure(&self) -> Result<[f64; 3]> {
        let handler = self
            .module
            .replace("event.price_cents + 1", "event.price_cents + 2");
        let event = handler.replace("pub width_mm: i64", "pub width_mm: u32");
        cargo(&self.folder, &["clean", "--package", self.name]).await?;
        Ok([
            self.check(&self.module).await?,
            self.check(&handler).await?,
            self.check(&event).await?,
        ])
    }

    async fn check(&self, module: &str) -> Result<f64> {
        fs::write(self.folder.join("src/parcel00.rs"), module)?;
        let started = Instant::now();
        cargo(&self.folder, &["check", "--lib"]).await?;
        Ok(started.elapsed().as_secs_f64())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_modules_can_be_changed() {
        for module in [ATTRIBUTES, BY_HAND] {
            for text in ["event.price_cents + 1", "pub width_mm: i64"] {
                assert_eq!(module.matches(text).count(), 1, "{text}");
            }
        }
    }
}

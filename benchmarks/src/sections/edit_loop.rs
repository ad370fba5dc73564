//! The time of a debug build after one changed line, beside a service with only sqlx and serde.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Instant;

use anyhow::{Result, ensure};

use crate::crates::{cargo, create, numbered, repeat};
use crate::measure::{Bench, Comparison, Goal, side};

const AGGREGATES: usize = 20;
const MANIFEST: &str = include_str!("../../edit-loop/Cargo.toml.in");
const ATTRIBUTES: [&str; 2] = [
    include_str!("../../edit-loop/attributes/main.rs"),
    include_str!("../../edit-loop/attributes/account.rs"),
];
const BY_HAND: [&str; 2] = [
    include_str!("../../edit-loop/by_hand/main.rs"),
    include_str!("../../edit-loop/by_hand/account.rs"),
];

pub(crate) async fn run(bench: &Bench) -> Result<Vec<Comparison>> {
    if bench.is_tiny() {
        eprintln!("skipped: the compiler takes minutes");
        return Ok(Vec::new());
    }
    let folder = tempfile::tempdir()?;
    let ours = &Service::build(folder.path(), "service_with_attributes", ATTRIBUTES).await?;
    let theirs = &Service::build(folder.path(), "service_by_hand", BY_HAND).await?;
    let sides = vec![
        side("ours", || ours.edit()),
        side("sqlx and serde by hand", || theirs.edit()),
    ];
    let what = format!("cargo build after a changed line, {AGGREGATES} aggregates");
    bench
        .measure(sides)
        .await?
        .compare(&what, "s", &[Goal::AtMost(1.5)])
}

struct Service {
    folder: PathBuf,
    first_module: String,
    edits: AtomicU32,
}

impl Service {
    async fn build(parent: &Path, name: &str, [main, module]: [&str; 2]) -> Result<Self> {
        let folder = create(parent, name, MANIFEST)?;
        fs::write(folder.join("src/main.rs"), repeat(main, AGGREGATES))?;
        for number in 0..AGGREGATES {
            let file = folder.join(format!("src/account{number:02}.rs"));
            fs::write(file, numbered(module, number, AGGREGATES))?;
        }
        cargo(&folder, &["build"]).await?;
        Ok(Self {
            folder,
            first_module: numbered(module, 0, AGGREGATES),
            edits: AtomicU32::new(0),
        })
    }

    /// Changes a number in one handler, and returns the seconds of the build.
    async fn edit(&self) -> Result<[f64; 1]> {
        let number = 1_001 + self.edits.fetch_add(1, Ordering::Relaxed);
        let edited = self.first_module.replacen("1000", &number.to_string(), 1);
        ensure!(
            edited != self.first_module,
            "the handler has no number to change"
        );
        fs::write(self.folder.join("src/account00.rs"), edited)?;
        let started = Instant::now();
        cargo(&self.folder, &["build"]).await?;
        Ok([started.elapsed().as_secs_f64()])
    }
}

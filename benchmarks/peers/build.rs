//! Joins the SQL migrations that a peer's package contains but does not run itself. They are read from the
//! downloaded package, so that nothing of another project is copied into this one.

use std::path::PathBuf;
use std::{env, fs};

use anyhow::{Context, Result};
use cargo_metadata::MetadataCommand;

fn main() -> Result<()> {
    println!("cargo::rerun-if-changed=Cargo.lock");
    let (package, ending) = match env::var("CARGO_PKG_NAME")?.as_str() {
        "outbox-bench-peers-obix" => ("obix", ".sql"),
        // That build has not downloaded the package.
        _ if env::var_os("CARGO_FEATURE_ALL_SYSTEMS").is_none() => return Ok(()),
        // Without the tables of an optional feature.
        _ => ("outbox-postgres", "_init.sql"),
    };
    // Only the packages for this target are certain to be downloaded.
    let platform = format!("--filter-platform={}", env::var("TARGET")?);
    let options = ["--locked".to_owned(), "--offline".to_owned(), platform];
    let metadata = MetadataCommand::new().other_options(options).exec()?;
    let mut packages = metadata.packages.iter();
    let package = packages.find(|found| found.name.as_str() == package);
    let manifest = &package
        .context("Cargo.lock lacks the package")?
        .manifest_path;
    let mut files = Vec::new();
    for file in fs::read_dir(manifest.with_file_name("migrations"))? {
        files.push(file?.path());
    }
    files.retain(|file| file.to_string_lossy().ends_with(ending));
    files.sort();
    let migrations = files
        .iter()
        .map(fs::read_to_string)
        .collect::<Result<Vec<_>, _>>()?;
    let target = PathBuf::from(env::var("OUT_DIR")?).join("migrations.sql");
    Ok(fs::write(target, migrations.join("\n"))?)
}

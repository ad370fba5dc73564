use std::fs;
use std::path::Path;

use anyhow::{Context, Result};
use clap::Command;
use clap_complete::Shell;

use crate::output::{self, Severity};

pub(super) fn print_completions(mut program: Command, shell: Shell) -> Result<Severity> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut program, "outbox", &mut script);
    output::print(&String::from_utf8_lossy(&script))?;
    Ok(Severity::Ok)
}

pub(super) fn write_man_pages(program: Command, folder: &Path) -> Result<Severity> {
    fs::create_dir_all(folder)
        .and_then(|()| clap_mangen::generate_to(program, folder))
        .with_context(|| format!("can't write to {}", folder.display()))?;
    Ok(Severity::Ok)
}

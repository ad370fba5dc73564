//! Writes the results into the book.

use std::fs;
use std::path::Path;
use std::thread::available_parallelism;

use anyhow::{Context as _, Result};

use crate::measure::{Bench, Scale};

const START: &str = "<!-- written by cargo xtask bench -->\n";
const END: &str = "<!-- end of the results -->";

/// Replaces the results in a page, and names their command and machine.
pub(crate) fn write(file: &Path, bench: &Bench, results: &str) -> Result<()> {
    let quick = if bench.scale == Scale::Full {
        ""
    } else {
        " --quick"
    };
    let peers = if bench.peers.is_some() {
        ""
    } else {
        " --no-peers"
    };
    let processors = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = processors
        .lines()
        .find_map(|line| line.strip_prefix("model name\t: "));
    let results = format!(
        "From `cargo xtask bench{quick}{peers} --write` on {} cores ({}), which also ran all servers. {results}",
        available_parallelism()?,
        model.unwrap_or(std::env::consts::ARCH),
    );
    let page = replace(&fs::read_to_string(file)?, &results);
    Ok(fs::write(
        file,
        page.context("the page has no marks for the results")?,
    )?)
}

fn replace(page: &str, results: &str) -> Option<String> {
    let (before, rest) = page.split_once(START)?;
    let (_, after) = rest.split_once(END)?;
    Some(format!("{before}{START}{results}\n\n{END}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_results_of_the_book_are_replaced() {
        let page = include_str!("../../book/src/performance.md");
        let written = replace(page, "| new |").unwrap();
        assert_eq!(
            written.lines().filter(|line| line.starts_with('|')).count(),
            1
        );
        assert!(written.contains("## Method") && written.contains("## Missed goals"));
        assert_eq!(replace(&written, "| new |").unwrap(), written);
    }
}

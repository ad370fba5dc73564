//! Writes the results into the book, and compares a run with them.

use std::fs;
use std::path::Path;
use std::process::Command;
use std::thread::available_parallelism;

use anyhow::{Context as _, Result, ensure};

use crate::RUNS;
use crate::measure::{Bench, Comparison};

const RESULTS: &str = "<!-- written by cargo xtask bench -->\n";
const END: &str = "<!-- end of the results -->";

/// A sentence with the command, the compiler and the machine.
pub(crate) fn origin(bench: &Bench) -> Result<String> {
    let peers = if bench.peers.is_some() {
        ""
    } else {
        " --no-peers"
    };
    let processors = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let model = processors
        .lines()
        .find_map(|line| line.strip_prefix("model name\t: "));
    let compiler = String::from_utf8(Command::new("rustc").arg("--version").output()?.stdout)?;
    Ok(format!(
        "The medians of {RUNS} runs, from `cargo xtask bench{peers} --write` with version {} and Rust {} on {} cores \
         ({}), which also ran all servers.",
        env!("CARGO_PKG_VERSION"),
        compiler
            .split(' ')
            .nth(1)
            .context("rustc printed no version")?,
        available_parallelism()?,
        model.unwrap_or(std::env::consts::ARCH),
    ))
}

/// Replaces the part of a page between the marks for the results.
pub(crate) fn write(file: &Path, results: &str) -> Result<()> {
    let page = replace(&fs::read_to_string(file)?, results);
    Ok(fs::write(
        file,
        page.context("the page has no marks for the results")?,
    )?)
}

/// Prints how a run compares with the results in a page. Fails if a ratio fell, or if none can be compared.
pub(crate) fn compare(file: &Path, comparisons: &[Comparison]) -> Result<()> {
    let page =
        fs::read_to_string(file).with_context(|| format!("can't read {}", file.display()))?;
    let (compared, falls) = falls(&page, comparisons);
    let all = comparisons.len();
    println!(
        "\n{compared} of {all} ratios have a row in {}.",
        file.display()
    );
    ensure!(
        compared > 0,
        "no ratio can be compared; use the options that the page names"
    );
    ensure!(
        falls.is_empty(),
        "these ratios fell by more than their spread:\n  {}",
        falls.join("\n  ")
    );
    println!("None fell by more than its spread.");
    Ok(())
}

/// The number of comparisons that the page has, and a line for each that fell.
fn falls(page: &str, comparisons: &[Comparison]) -> (usize, Vec<String>) {
    let results = page.split_once(RESULTS).map_or("", |(_, rest)| rest);
    let results = results.split(END).next().unwrap_or_default();
    let compare = |line: &str| {
        let cells = Vec::from_iter(line.split('|').map(str::trim));
        let [_, what, against, ratio, spread, ..] = cells[..] else {
            return None;
        };
        let (low, high) = spread.split_once(" to ")?;
        let spread = (low.parse().ok()?, high.parse().ok()?);
        let found = comparisons.iter().find(|one| one.is_row(what, against))?;
        Some(found.fall(ratio.parse().ok()?, spread))
    };
    let rows = Vec::from_iter(results.lines().filter_map(compare));
    (rows.len(), rows.into_iter().flatten().collect())
}

fn replace(page: &str, results: &str) -> Option<String> {
    let (before, rest) = page.split_once(RESULTS)?;
    let (_, after) = rest.split_once(END)?;
    Some(format!("{before}{RESULTS}{results}\n\n{END}{after}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::comparison::{Goal, print_without_goals};

    fn row(what: &str, goal: Goal, ours: [f64; 3]) -> Comparison {
        let (what, against) = (what.to_owned(), "by hand".to_owned());
        Comparison::new(what, against, "rows/s", goal, &ours, &[10.0; 3]).unwrap()
    }

    #[test]
    fn only_a_ratio_that_is_worse_beyond_the_spread_is_named() {
        let (rate, time) = (Goal::AtLeast(1.0), Goal::AtMost(1.0));
        let cases = [
            ("slower", rate, [7.0; 3]),
            ("within the spread", rate, [8.5; 3]),
            ("noisy", rate, [5.0, 7.0, 9.0]),
            ("faster", rate, [20.0; 3]),
            ("longer", time, [13.0; 3]),
            ("shorter", time, [5.0; 3]),
        ];
        let before = cases.map(|(what, goal, _)| row(what, goal, [9.0, 10.0, 11.0]));
        let page = format!("{RESULTS}{}\n{END}", print_without_goals(&before));
        let mut run = Vec::from(cases.map(|(what, goal, ours)| row(what, goal, ours)));
        run.push(row("new", rate, [1.0; 3]));
        let expected = [
            "slower, compared with by hand: 0.70, was 1.00; the spread is 0.20",
            "longer, compared with by hand: 1.30, was 1.00; the spread is 0.20",
        ];
        assert_eq!(falls(&page, &run), (6, expected.map(str::to_owned).into()));
        assert_eq!(falls(&page, &before), (6, Vec::new()));
    }

    #[test]
    fn only_the_results_of_the_book_are_replaced() {
        let page = include_str!("../../book/src/performance.md");
        let written = replace(page, "| new |").unwrap();
        assert!(page.contains("| compared with") && !written.contains("| compared with"));
        assert!(written.contains(&format!("{RESULTS}| new |\n\n{END}")));
        assert!(written.contains("## Method") && written.contains("## Summary"));
        assert_eq!(replace(&written, "| new |").unwrap(), written);
    }
}

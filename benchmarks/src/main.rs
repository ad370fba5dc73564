//! Measures the framework against hand-written code and other crates. `cargo xtask bench` builds it,
//! starts the servers and runs it.
//!
//! [`measure`] runs the sides of a comparison in turn, and `sections/` contains the comparisons.

// Some helpers serve only the sections that this feature adds.
#![cfg_attr(not(feature = "all-sections"), allow(dead_code, unused_imports))]

mod chart;
mod comparison;
mod crates;
mod domain;
mod load;
mod measure;
mod overview;
mod page;
mod peers;
mod postgres;
mod sections;

use std::path::PathBuf;
use std::time::Instant;

use anyhow::{Result, ensure};
use clap::Parser as _;

use crate::comparison::{Comparison, print};
use crate::measure::{Bench, Scale};

/// Number of runs whose median a page shows.
const RUNS: usize = 3;

/// Measures outbox-runtime against hand-written code and other crates.
#[derive(Debug, clap::Parser)]
#[command(name = "outbox-bench")]
struct Cli {
    /// Run only this section. Repeatable
    #[arg(long, value_name = "SECTION")]
    only: Vec<String>,

    /// Run only the rows of the book. With `--page`, also write its chart and this README
    #[arg(long, value_name = "README", conflicts_with = "only")]
    overview: Option<PathBuf>,

    /// Use smaller tables and one or two short rounds
    #[arg(long)]
    quick: bool,

    /// Run each section for an instant, to test that it works
    #[arg(long, hide = true)]
    tiny: bool,

    /// The program `outbox-bench-peers` [default: skip the comparison with other crates]
    #[arg(long, value_name = "FILE")]
    peers: Option<PathBuf>,

    /// Run three times, and write the medians into this page of the book
    #[arg(long, value_name = "FILE", conflicts_with = "quick")]
    page: Option<PathBuf>,

    /// Fail if a ratio is worse than in this page of the book by more than its spread
    #[arg(long, value_name = "FILE", conflicts_with = "page")]
    compare: Option<PathBuf>,

    /// The PostgreSQL server. The benchmarks create databases on it
    #[arg(long, value_name = "URL", env = "OUTBOX_TEST_POSTGRES_URL")]
    postgres: String,

    /// Measure the memory of a relay on this database, in its own process
    #[arg(long, hide = true)]
    memory: Option<String>,

    /// Be this process of the section `delay`, on the database of `--postgres`
    #[arg(long, hide = true)]
    role: Option<sections::delay::Role>,
}

#[tokio::main]
async fn main() -> Result<()> {
    let cli = Cli::parse();
    if let Some(role) = cli.role {
        return sections::delay::play(role, &cli.postgres).await;
    }
    let scale = match (cli.tiny, cli.quick) {
        (true, _) => Scale::Tiny,
        (_, true) => Scale::Quick,
        _ => Scale::Full,
    };
    let mut bench = Bench::new(scale, &cli.postgres, cli.peers)?;
    bench.is_overview = cli.overview.is_some();
    if let Some(arguments) = cli.memory {
        return sections::memory::relay(&bench, &arguments).await;
    }
    let names = match bench.is_overview {
        true => overview::SECTIONS.map(str::to_owned).into(),
        false => cli.only,
    };
    let mut runs = Vec::new();
    for _ in 0..if cli.page.is_some() { RUNS } else { 1 } {
        runs.push(run(&bench, &names).await?);
    }
    bench.progress.finish_and_clear();
    let all = Comparison::medians(&runs);
    let answers = overview::answers(&all);
    let rows = match bench.is_overview {
        true => Vec::from_iter(answers.iter().flat_map(|answer| answer.rows.clone())),
        false => all.clone(),
    };
    let with_goals = || rows.iter().filter(|row| row.has_goal());
    let met = with_goals().filter(|row| row.is_met()).count();
    println!("\n{met} of {} goals are met.", with_goals().count());
    if let Some(file) = cli.compare {
        page::compare(&file, &rows)?;
    }
    if let Some(file) = cli.page {
        let (origin, tables) = (page::origin(&bench)?, overview::tables(&answers));
        page::write(&file, &format!("{origin}\n\n{tables}"))?;
        if let Some(readme) = cli.overview {
            let chart = file.with_file_name("images/performance.svg");
            std::fs::write(chart, chart::svg(&answers))?;
            page::write(&readme, &overview::headlines(&all))?;
        }
    }
    Ok(())
}

/// Runs each section once, and prints its table.
async fn run(bench: &Bench, names: &[String]) -> Result<Vec<Comparison>> {
    let (mut all, mut failed) = (Vec::new(), Vec::new());
    for section in sections::select(names)? {
        let started = Instant::now();
        let comparisons = (section.run)(bench).await;
        bench.progress.set_message("");
        let comparisons = match comparisons {
            Ok(comparisons) => comparisons,
            Err(error) => {
                eprintln!("\n{}: {error:#}", section.name);
                failed.push(section.name);
                continue;
            }
        };
        // After each section, so that an interrupted run has printed its first results.
        println!(
            "\n{}: {} ({} s)\n{}",
            section.name,
            section.about,
            started.elapsed().as_secs(),
            print(&comparisons)
        );
        all.extend(comparisons);
    }
    ensure!(
        failed.is_empty(),
        "these sections failed, so nothing was compared or written: {}",
        failed.join(", ")
    );
    Ok(all)
}

use std::fmt;
use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, Result, ensure};
use comfy_table::{Table, presets};
use futures_util::future::LocalBoxFuture;
use indicatif::{ProgressBar, ProgressStyle};
use outbox_servers::Kind;
use tokio::time::timeout;

use crate::postgres::Server;

/// Time limit for one round of a side. A side that waits for a lost event would never end.
const ROUND_TIMEOUT: Duration = Duration::from_secs(600);

/// How much is measured.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scale {
    Full,
    Quick,
    /// Only to test that the benchmarks work.
    Tiny,
}

/// What all sections need.
pub(crate) struct Bench {
    pub(crate) server: Server,
    /// The URLs of the brokers.
    pub(crate) brokers: Vec<String>,
    /// The program that runs other crates.
    pub(crate) peers: Option<PathBuf>,
    /// Shows the current side on a terminal.
    pub(crate) progress: ProgressBar,
    pub(crate) scale: Scale,
    /// Whether only the rows of the book are needed.
    pub(crate) is_overview: bool,
}

impl Bench {
    pub(crate) fn new(scale: Scale, postgres: &str, peers: Option<PathBuf>) -> Result<Self> {
        let brokers = Kind::ALL.into_iter().filter(|kind| {
            matches!(
                kind,
                Kind::Nats | Kind::Kafka | Kind::RabbitMq | Kind::Redis
            )
        });
        let progress = ProgressBar::new_spinner();
        progress.set_style(ProgressStyle::with_template(
            "{spinner} {elapsed_precise} {msg}",
        )?);
        progress.enable_steady_tick(Duration::from_millis(200));
        Ok(Self {
            server: Server::new(postgres)?,
            brokers: brokers
                .filter_map(|kind| std::env::var(kind.variable()).ok())
                .collect(),
            peers,
            progress,
            scale,
            is_overview: false,
        })
    }

    pub(crate) fn is_tiny(&self) -> bool {
        self.scale == Scale::Tiny
    }

    /// All variants, or the first one for the overview.
    pub(crate) fn variants<T, const N: usize>(&self, all: [T; N]) -> impl Iterator<Item = T> {
        all.into_iter().take(if self.is_overview { 1 } else { N })
    }

    /// The number of rows or messages in a full and in a quick run.
    pub(crate) fn rows(&self, full: i64, quick: i64) -> i64 {
        match self.scale {
            Scale::Full => full,
            Scale::Quick => quick,
            Scale::Tiny => quick.min(200),
        }
    }

    /// The same number in a full and in a quick run.
    pub(crate) fn fixed_rows(&self, rows: i64) -> i64 {
        self.rows(rows, rows)
    }

    /// The duration of a measurement in a full and in a quick run, in milliseconds.
    pub(crate) fn time(&self, full: u64, quick: u64) -> Duration {
        Duration::from_millis(match self.scale {
            Scale::Full => full,
            Scale::Quick => quick,
            Scale::Tiny => 100,
        })
    }

    /// Runs all sides in turn: once to warm up, and then in five rounds, or two in a quick run.
    pub(crate) async fn measure(&self, sides: Vec<Side<'_>>) -> Result<Measured> {
        match self.scale {
            Scale::Full => self.run(0..6, sides).await,
            Scale::Quick => self.run(0..3, sides).await,
            Scale::Tiny => self.run(1..2, sides).await,
        }
    }

    /// Like [`measure`](Self::measure), for sides that take long: without warm-up, and in three rounds, or one in a
    /// quick run.
    pub(crate) async fn measure_slow(&self, sides: Vec<Side<'_>>) -> Result<Measured> {
        let end = if self.scale == Scale::Full { 4 } else { 2 };
        self.run(1..end, sides).await
    }

    async fn run(
        &self,
        rounds: std::ops::Range<usize>,
        mut sides: Vec<Side<'_>>,
    ) -> Result<Measured> {
        let names = sides.iter().map(|side| side.name.clone()).collect();
        let mut figures = vec![Vec::new(); sides.len()];
        for round in rounds {
            let mut turns: Vec<_> = sides.iter_mut().zip(&mut figures).collect();
            // Each round begins with another side, so that no side always runs after the same one.
            let first = round % turns.len().max(1);
            turns.rotate_left(first);
            for (side, figures) in turns {
                let name = format!("{}, round {round}", side.name);
                self.progress.set_message(name.clone());
                let measured = timeout(ROUND_TIMEOUT, (side.run)()).await;
                let late = || format!("{name}: no result within {ROUND_TIMEOUT:?}");
                let measured = measured.with_context(late)?.context(name)?;
                if round > 0 {
                    figures.push(measured);
                }
            }
        }
        Ok(Measured { names, figures })
    }
}

/// One side of a comparison.
pub(crate) struct Side<'a> {
    name: String,
    run: Box<dyn FnMut() -> LocalBoxFuture<'a, Result<Vec<f64>>> + 'a>,
}

/// A side that is measured by `run`. It returns one or more figures, and an error if a result is wrong.
pub(crate) fn side<'a, F, const N: usize>(
    name: impl Into<String>,
    mut run: impl FnMut() -> F + 'a,
) -> Side<'a>
where
    F: Future<Output = Result<[f64; N]>> + 'a,
{
    let run = move || -> LocalBoxFuture<'a, _> {
        let figures = run();
        Box::pin(async { Ok(figures.await?.into()) })
    };
    Side {
        name: name.into(),
        run: Box::new(run),
    }
}

/// The figures of all sides.
pub(crate) struct Measured {
    names: Vec<String>,
    /// By side and round.
    figures: Vec<Vec<Vec<f64>>>,
}

impl Measured {
    /// Compares the first side with each of the others by their first figures.
    pub(crate) fn compare(
        &self,
        what: impl Into<String>,
        unit: &'static str,
        goals: &[Goal],
    ) -> Result<Vec<Comparison>> {
        let what = what.into();
        let others = self.names.iter().enumerate().skip(1).zip(goals);
        others
            .map(|((side, name), goal)| {
                self.compare_figures(&what, name, unit, *goal, [(0, 0), (side, 0)])
            })
            .collect()
    }

    /// Compares two figures, each named by side and index.
    pub(crate) fn compare_figures(
        &self,
        what: impl Into<String>,
        against: impl Into<String>,
        unit: &'static str,
        goal: Goal,
        [ours, theirs]: [(usize, usize); 2],
    ) -> Result<Comparison> {
        let rounds = |(side, index): (usize, usize)| -> Option<Vec<f64>> {
            let rounds = self.figures.get(side)?.iter();
            rounds.map(|figures| figures.get(index).copied()).collect()
        };
        let (ours, theirs) = rounds(ours).zip(rounds(theirs)).context("no such figure")?;
        Comparison::new(what.into(), against.into(), unit, goal, &ours, &theirs)
    }
}

/// The required ratio.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Goal {
    AtLeast(f64),
    AtMost(f64),
    /// A limit for our own figure instead of the ratio.
    OursAtMost(f64),
    /// No goal, and more is better.
    More,
    /// No goal, and less is better.
    Less,
    /// No goal, because a profile has shown that the processors allow only about this ratio.
    Limit(f64),
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::AtLeast(ratio) => write!(f, "≥ {ratio}"),
            Self::More | Self::Less => Ok(()),
            Self::Limit(ratio) => write!(f, "limit: {ratio}"),
            Self::AtMost(ratio) => write!(f, "≤ {ratio}"),
            Self::OursAtMost(figure) => write!(f, "ours ≤ {figure}"),
        }
    }
}

/// A row of the result: two figures and their ratio.
#[derive(Debug, Clone)]
pub(crate) struct Comparison {
    pub(crate) what: String,
    pub(crate) against: String,
    unit: &'static str,
    /// The median of our rounds.
    ours: f64,
    /// The ratio of the medians.
    pub(crate) ratio: f64,
    /// The lowest and the highest ratio of a single round.
    spread: (f64, f64),
    pub(crate) goal: Goal,
}

impl Comparison {
    pub(crate) fn new(
        what: String,
        against: String,
        unit: &'static str,
        goal: Goal,
        ours: &[f64],
        theirs: &[f64],
    ) -> Result<Self> {
        let ratios = ours.iter().zip(theirs).map(|(ours, theirs)| ours / theirs);
        let (ours, ratio) = (median(ours), median(ours) / median(theirs));
        ensure!(
            ratio.is_finite(),
            "{what}: {ours} {unit} and a ratio of {ratio}"
        );
        let spread = ratios.fold((ratio, ratio), |(low, high), ratio| {
            (low.min(ratio), high.max(ratio))
        });
        Ok(Self {
            what,
            against,
            unit,
            ours,
            ratio,
            spread,
            goal,
        })
    }

    /// Whether this is the row with these first two cells.
    pub(crate) fn is_row(&self, what: &str, against: &str) -> bool {
        self.what == what && self.against == against
    }

    /// Describes the change if the ratio is worse than `before` by more than the wider of both spreads.
    pub(crate) fn fall(&self, before: f64, (low, high): (f64, f64)) -> Option<String> {
        let loss = match self.goal {
            Goal::AtLeast(_) | Goal::More | Goal::Limit(_) => before - self.ratio,
            Goal::AtMost(_) | Goal::OursAtMost(_) | Goal::Less => self.ratio - before,
        };
        // The table has two decimals.
        let noise = (high - low).max(self.spread.1 - self.spread.0).max(0.01);
        let (what, against, ratio) = (&self.what, &self.against, self.ratio);
        (loss > noise).then(|| {
            format!("{what}, compared with {against}: {ratio:.2}, was {before:.2}; the spread is {noise:.2}")
        })
    }

    pub(crate) const fn has_goal(&self) -> bool {
        matches!(
            self.goal,
            Goal::AtLeast(_) | Goal::AtMost(_) | Goal::OursAtMost(_)
        )
    }

    pub(crate) fn is_met(&self) -> bool {
        match self.goal {
            Goal::AtLeast(ratio) => self.ratio >= ratio,
            Goal::More | Goal::Less | Goal::Limit(_) => true,
            Goal::AtMost(ratio) => self.ratio <= ratio,
            Goal::OursAtMost(figure) => self.ours <= figure,
        }
    }
}

fn median(values: &[f64]) -> f64 {
    let mut values = values.to_vec();
    values.sort_by(f64::total_cmp);
    let middle = values.len() / 2;
    let is_even = values.len().is_multiple_of(2);
    let middle = values.get(middle - usize::from(is_even && middle > 0)..=middle);
    middle.map_or(f64::NAN, |middle| {
        middle.iter().sum::<f64>() / middle.len() as f64
    })
}

/// The comparisons as a Markdown table.
pub(crate) fn print(comparisons: &[Comparison]) -> Table {
    print_without(comparisons, &[])
}

/// The same for a page, which shows only what was measured.
pub(crate) fn print_without_goals(comparisons: &[Comparison]) -> Table {
    print_without(comparisons, &["goal", ""])
}

/// The same without the columns that have these headers.
fn print_without(comparisons: &[Comparison], hidden: &[&str]) -> Table {
    const HEADERS: [&str; 7] = [
        "what",
        "compared with",
        "ratio",
        "spread",
        "goal",
        "",
        "ours",
    ];
    let shown = |cells: [String; 7]| {
        let cells = cells.into_iter().zip(HEADERS);
        Vec::from_iter(
            cells.filter_map(|(cell, header)| (!hidden.contains(&header)).then_some(cell)),
        )
    };
    let mut table = Table::new();
    table.load_style(presets::ASCII_MARKDOWN);
    table.set_header(shown(HEADERS.map(str::to_owned)));
    for comparison in comparisons {
        let (low, high) = comparison.spread;
        table.add_row(shown([
            comparison.what.clone(),
            comparison.against.clone(),
            format!("{:.2}", comparison.ratio),
            format!("{low:.2} to {high:.2}"),
            comparison.goal.to_string(),
            if !comparison.has_goal() {
                ""
            } else if comparison.is_met() {
                "met"
            } else {
                "**missed**"
            }
            .to_owned(),
            format!(
                "{:.*} {}",
                usize::from(comparison.ours < 100.0) * 2,
                comparison.ours,
                comparison.unit
            ),
        ]));
    }
    table
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_median_is_the_middle() {
        assert_eq!(median(&[3.0, 1.0, 2.0]), 2.0);
        assert_eq!(median(&[4.0, 1.0, 2.0, 3.0]), 2.5);
        assert_eq!(median(&[7.0]), 7.0);
        assert!(median(&[]).is_nan());
    }

    #[test]
    fn medians_are_compared_and_the_spread_is_kept() {
        let new = |goal, theirs| {
            let ours = [10.0, 30.0, 20.0];
            Comparison::new(
                "x".to_owned(),
                "y".to_owned(),
                "rows/s",
                goal,
                &ours,
                &[theirs; 3],
            )
        };
        let comparison = new(Goal::AtLeast(2.0), 10.0).unwrap();
        assert_eq!(
            (comparison.ours, comparison.ratio, comparison.spread),
            (20.0, 2.0, (1.0, 3.0))
        );
        assert!(comparison.is_met());
        assert!(!new(Goal::AtMost(1.9), 10.0).unwrap().is_met());
        assert!(new(Goal::AtMost(1.9), 0.0).is_err());
        assert!(new(Goal::OursAtMost(20.0), 0.5).unwrap().is_met());
        assert!(!new(Goal::OursAtMost(19.0), 10.0).unwrap().is_met());
        let page = print_without_goals(&[comparison]).to_string();
        assert!(page.contains("2.00") && !page.contains('≥') && !page.contains("met"));
    }
}

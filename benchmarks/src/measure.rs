use std::path::PathBuf;
use std::time::Duration;

use anyhow::{Context as _, Result};
use futures_util::future::LocalBoxFuture;
use indicatif::{ProgressBar, ProgressStyle};
use outbox_servers::Kind;
use tokio::time::timeout;

pub(crate) use crate::comparison::{Comparison, Goal};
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
pub(crate) fn side<'a, F, R: Into<Vec<f64>>>(
    name: impl Into<String>,
    mut run: impl FnMut() -> F + 'a,
) -> Side<'a>
where
    F: Future<Output = Result<R>> + 'a,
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
        let (ours, theirs) = (self.rounds(ours)?, self.rounds(theirs)?);
        Comparison::new(what.into(), against.into(), unit, goal, &ours, &theirs)
    }

    /// A figure without a reference, named by side and index.
    pub(crate) fn figure(
        &self,
        what: impl Into<String>,
        unit: &'static str,
        goal: Goal,
        ours: (usize, usize),
    ) -> Result<Comparison> {
        let ours = self.rounds(ours)?;
        Comparison::new(
            what.into(),
            String::new(),
            unit,
            goal,
            &ours,
            &vec![1.0; ours.len()],
        )
    }

    fn rounds(&self, (side, index): (usize, usize)) -> Result<Vec<f64>> {
        let rounds = self.figures.get(side).context("no such side")?.iter();
        rounds
            .map(|figures| figures.get(index).copied().context("no such figure"))
            .collect()
    }
}

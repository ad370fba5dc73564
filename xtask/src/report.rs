//! Prints a heading for each step, and a summary at the end.

use std::io::IsTerminal;
use std::time::{Duration, Instant};

use anyhow::Result;

use crate::process::{self, Interrupted};

/// How one step ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Outcome {
    Passed(String),
    Failed(String),
    /// Something is missing on this machine.
    NotExercised(String),
}

/// The outcomes of the steps of a task.
#[derive(Debug)]
pub(crate) struct Report {
    rows: Vec<Row>,
    require_all: bool,
    quiet: bool,
    start: Instant,
}

#[derive(Debug)]
struct Row {
    step: String,
    outcome: Outcome,
    took: Duration,
}

impl Report {
    /// A report for which `require_all` turns "not exercised" into a failure.
    pub(crate) fn new(require_all: bool) -> Self {
        Self {
            rows: Vec::new(),
            require_all,
            quiet: false,
            start: Instant::now(),
        }
    }

    /// Prints only failures, to standard error.
    pub(crate) fn quiet(mut self, quiet: bool) -> Self {
        self.quiet = quiet;
        self
    }

    /// Whether every step has passed so far.
    pub(crate) fn has_passed(&self) -> bool {
        let missing = self.count(|outcome| matches!(outcome, Outcome::NotExercised(_)));
        let failed = self.count(|outcome| matches!(outcome, Outcome::Failed(_)));
        failed == 0 && (missing == 0 || !self.require_all)
    }

    /// Runs a step, and returns whether it passed. An error makes the step fail, and the next step still runs.
    ///
    /// # Errors
    /// Only if the task was interrupted.
    pub(crate) fn step(
        &mut self,
        name: &str,
        work: impl FnOnce() -> Result<Outcome>,
    ) -> Result<bool> {
        process::check_interrupted()?;
        if !self.quiet {
            heading(name);
        }
        let start = Instant::now();
        let outcome = match work() {
            Ok(outcome) => outcome,
            Err(error) if error.is::<Interrupted>() => return Err(error),
            Err(error) => Outcome::Failed(format!("{error:#}")),
        };
        let took = start.elapsed();
        let (word, colour, detail) = outcome.describe();
        match (self.quiet, &outcome) {
            (false, _) => println!("{} in {}: {detail}", paint(word, colour), seconds(took)),
            (true, Outcome::Failed(_)) => eprintln!("{name}: {word}: {detail}"),
            (true, _) => {}
        }
        let has_passed = matches!(outcome, Outcome::Passed(_));
        self.rows.push(Row {
            step: name.to_owned(),
            outcome,
            took,
        });
        Ok(has_passed)
    }

    /// Prints the summary; returns whether every step passed.
    pub(crate) fn finish(self) -> bool {
        heading("Summary");
        let width = self
            .rows
            .iter()
            .map(|row| row.step.chars().count())
            .max()
            .unwrap_or(0);
        for row in &self.rows {
            let (word, colour, detail) = row.outcome.describe();
            let word = paint(&format!("{word:<13}"), colour);
            // The step has printed all lines already.
            let detail = detail.lines().next().unwrap_or_default();
            let took = seconds(row.took);
            println!("  {:<width$}  {word}  {took:>8}  {detail}", row.step);
        }
        let failed = self.count(|outcome| matches!(outcome, Outcome::Failed(_)));
        let missed = self.count(|outcome| matches!(outcome, Outcome::NotExercised(_)));
        let steps = self.rows.len();
        let took = seconds(self.start.elapsed());
        println!("{steps} steps in {took}: {failed} failed, {missed} not exercised");
        if missed > 0 && self.require_all {
            println!("failed, because --require-all forbids steps that are not exercised");
        }
        self.has_passed()
    }

    fn count(&self, which: impl Fn(&Outcome) -> bool) -> usize {
        self.rows.iter().filter(|row| which(&row.outcome)).count()
    }
}

impl Outcome {
    fn describe(&self) -> (&'static str, Colour, &str) {
        match self {
            Self::Passed(detail) => ("passed", Colour::Green, detail),
            Self::Failed(detail) => ("FAILED", Colour::Red, detail),
            Self::NotExercised(detail) => ("not exercised", Colour::Yellow, detail),
        }
    }
}

fn heading(name: &str) {
    println!("\n{}", paint(&format!("== {name}"), Colour::Bold));
}

#[derive(Debug, Clone, Copy)]
enum Colour {
    Bold = 1,
    Red = 31,
    Green = 32,
    Yellow = 33,
}

fn paint(text: &str, colour: Colour) -> String {
    let plain = std::env::var_os("NO_COLOR").is_some_and(|value| !value.is_empty());
    if plain || !std::io::stdout().is_terminal() {
        return text.to_owned();
    }
    format!("\x1b[{}m{text}\x1b[0m", colour as u8)
}

fn seconds(took: Duration) -> String {
    format!("{:.1} s", took.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(require_all: bool, outcome: Outcome) -> bool {
        let mut report = Report::new(require_all);
        report.step("a step", || Ok(outcome)).unwrap();
        report.finish()
    }

    #[test]
    fn a_missing_server_fails_only_with_require_all() {
        let missing = Outcome::NotExercised("no such server".to_owned());
        assert!(report(false, missing.clone()));
        assert!(!report(true, missing));
    }

    #[test]
    fn a_failed_step_fails_the_task() {
        assert!(!report(false, Outcome::Failed("broken".to_owned())));
        assert!(report(true, Outcome::Passed(String::new())));
    }

    #[test]
    fn the_next_step_runs_after_an_error() {
        let mut report = Report::new(false);
        report.step("first", || anyhow::bail!("broken")).unwrap();
        report
            .step("second", || Ok(Outcome::Passed(String::new())))
            .unwrap();
        assert_eq!(report.rows.len(), 2);
        assert!(!report.finish());
    }
}

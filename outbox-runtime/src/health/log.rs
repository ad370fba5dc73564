//! Decides which problems are logged: one begins or has a new cause, a summary follows each minute, and it ends.
//!
//! A *topic* is either a problem of the health, or something that happens to many messages, such as a failed attempt.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Write};
use std::mem::take;
use std::time::Duration;

use tokio::time::Instant;
use tracing::dispatcher::get_default;
use tracing::subscriber::NoSubscriber;
use tracing::{Level, error, info, warn};

use crate::error::error_text::pattern;
use crate::telemetry::spans::log_parent;

/// The time between two summaries of a topic.
const PERIOD: Duration = Duration::from_secs(60);
/// Maximum number of warnings and of errors of a topic in a period. Its summary counts the others.
const MAX_WARNINGS: u32 = 3;
const MAX_ERRORS: u32 = 20;
/// Maximum number of causes that a topic remembers.
const MAX_CAUSES: usize = 100;

#[derive(Debug, Default)]
pub(super) struct ProblemLog(BTreeMap<String, Topic>);

#[derive(Debug)]
struct Topic {
    /// The latest report.
    text: String,
    /// The number of parts that have the problem now.
    parts: usize,
    /// Whether the log has the beginning of the problem, and not its end.
    is_open: bool,
    began_at: Instant,
    /// The patterns of the logged reports.
    causes: BTreeSet<String>,
    period_start: Instant,
    /// The numbers of reports in this period that were logged, and that were not.
    logged: u32,
    counted: u64,
}

/// What a report means for its topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Report {
    /// One more part has the problem.
    Begins,
    /// A part has another reason.
    Changes,
    /// It has no end.
    Happens,
}

/// A line for the log.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Line(Level, String);

impl ProblemLog {
    pub(super) fn report(
        &mut self,
        part: &str,
        report: Report,
        level: Level,
        text: String,
    ) -> Option<Line> {
        let now = Instant::now();
        let topic = self
            .0
            .entry(topic_of(part).to_owned())
            .or_insert_with(|| Topic {
                text: String::new(),
                parts: 0,
                is_open: false,
                began_at: now,
                causes: BTreeSet::new(),
                period_start: now,
                logged: 0,
                counted: 0,
            });
        let is_first = report == Report::Begins && topic.parts == 0;
        if is_first {
            topic.began_at = now;
        }
        topic.parts += usize::from(report == Report::Begins);
        let cause = pattern(&text);
        topic.text = text;
        let limit = if level == Level::ERROR {
            MAX_ERRORS
        } else {
            MAX_WARNINGS
        };
        if topic.logged >= limit || (!is_first && topic.causes.contains(&cause)) {
            topic.counted += u64::from(is_first || report == Report::Happens);
            return None;
        }
        if topic.causes.len() >= MAX_CAUSES {
            topic.causes.clear();
        }
        topic.causes.insert(cause);
        topic.logged += 1;
        topic.is_open = topic.parts > 0;
        Some(Line(level, topic.text.clone()))
    }

    /// A part no longer has its problem.
    pub(super) fn end(&mut self, part: &str) -> Option<Line> {
        let topic = self.0.get_mut(topic_of(part))?;
        topic.parts = topic.parts.saturating_sub(1);
        (topic.parts == 0 && take(&mut topic.is_open)).then(|| {
            let seconds = topic.began_at.elapsed().as_secs();
            Line(
                Level::INFO,
                format!("resolved after {seconds} s: {}", topic.text),
            )
        })
    }

    /// Returns the summaries that are due, and forgets the topics of a quiet period.
    pub(super) fn summaries(&mut self) -> Vec<Line> {
        let mut lines = Vec::new();
        self.0.retain(|_, topic| {
            if topic.period_start.elapsed() < PERIOD {
                return true;
            }
            (topic.period_start, topic.is_open) = (Instant::now(), topic.parts > 0);
            let (logged, counted) = (take(&mut topic.logged), take(&mut topic.counted));
            let summary = match (topic.is_open, counted) {
                (true, _) => format!("unresolved for {} s", topic.began_at.elapsed().as_secs()),
                (false, 1..) => format!("{counted} more in the last minute, most recently"),
                (false, 0) => return logged > 0,
            };
            lines.push(Line(Level::WARN, format!("{summary}: {}", topic.text)));
            true
        });
        lines
    }
}

/// Parts that differ only after a `#` share a topic, as the subscriptions to 16 partitions do.
fn topic_of(part: &str) -> &str {
    part.split_once('#').map_or(part, |(topic, _)| topic)
}

impl Line {
    pub(super) fn write(self) {
        let text = self.1.replace(char::is_control, " ");
        if self.0 <= Level::WARN && !has_logger() {
            // `eprintln!` panics if the stream is closed.
            let _ = writeln!(io::stderr(), "{} outbox_runtime: {text}", self.0);
        }
        match self.0 {
            Level::ERROR => error!(parent: log_parent(), "{text}"),
            Level::WARN => warn!(parent: log_parent(), "{text}"),
            _ => info!(parent: log_parent(), "{text}"),
        }
    }
}

/// Without a subscriber, `tracing` passes its events to the crate `log`, because sqlx enables that.
fn has_logger() -> bool {
    !get_default(|subscriber| subscriber.is::<NoSubscriber>())
        || log::max_level() != log::LevelFilter::Off
}

#[cfg(test)]
mod tests {
    use tokio::time::advance;

    use super::*;

    fn line(level: Level, text: &str) -> [Line; 1] {
        [Line(level, text.to_owned())]
    }

    #[tokio::test(start_paused = true)]
    async fn a_problem_of_many_parts_begins_once_has_summaries_and_ends_once() {
        let mut log = ProblemLog::default();
        let parts: Vec<_> = (0..16).map(|n| format!("subscription#{n}")).collect();
        let begin =
            |part: &String| log.report(part, Report::Begins, Level::WARN, "no broker".into());
        assert_eq!(
            Vec::from_iter(parts.iter().filter_map(begin)),
            line(Level::WARN, "no broker")
        );
        for seconds in [60, 120] {
            assert_eq!(log.summaries(), []);
            advance(PERIOD).await;
            assert_eq!(
                log.summaries(),
                line(
                    Level::WARN,
                    &format!("unresolved for {seconds} s: no broker")
                )
            );
        }
        let ends = Vec::from_iter(parts.iter().filter_map(|part| log.end(part)));
        assert_eq!(ends, line(Level::INFO, "resolved after 120 s: no broker"));
        advance(PERIOD).await;
        assert!(log.summaries().is_empty() && log.0.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn each_cause_has_one_line_and_the_summary_counts_the_others() {
        let mut log = ProblemLog::default();
        let texts = (0..1_000).map(|n| format!("order {n} has no {}", ["item", "address"][n % 2]));
        let lines =
            texts.filter_map(|text| log.report("dead", Report::Happens, Level::ERROR, text));
        assert_eq!(lines.count(), 2);
        advance(PERIOD).await;
        let summary = "998 more in the last minute, most recently: order 999 has no address";
        assert_eq!(log.summaries(), line(Level::WARN, summary));
    }

    #[tokio::test(start_paused = true)]
    async fn a_problem_that_comes_and_goes_has_few_lines() {
        let (mut log, mut lines) = (ProblemLog::default(), Vec::new());
        for _ in 0..100 {
            lines.extend(log.report("a", Report::Begins, Level::WARN, "open".into()));
            lines.extend(log.end("a"));
        }
        assert_eq!(lines.len(), 6);
        advance(PERIOD).await;
        assert_eq!(
            log.summaries(),
            line(
                Level::WARN,
                "97 more in the last minute, most recently: open"
            )
        );
    }
}

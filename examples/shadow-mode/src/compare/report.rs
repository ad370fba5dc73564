//! Compares the recorded messages. It holds one event, or the keys of one aggregate, in memory.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use anyhow::Result;
use futures_util::TryStreamExt;
use sqlx::Pool;

use super::{ComparisonDb, Recorded, SECOND, different_fields, misplaced, now};

/// The number of findings that are listed for each kind. All are counted.
const MAX_LISTED: u64 = 100;
/// How far the recorder may be behind in a successful report.
const MAX_LAG: i64 = 300 * SECOND;

/// What to compare. Times are in microseconds.
#[derive(Debug, Clone)]
pub struct ReportOptions {
    /// The time from which all instances ran in shadow mode. Events with an earlier copy are skipped.
    pub since: i64,
    /// How long the second copy of an event may take.
    pub grace: i64,
    /// The paths of fields that may differ.
    pub ignore: Vec<String>,
}

/// A kind of finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// The event is only in the direct stream.
    Missing,
    /// The event is only in the outbox's stream.
    Extra,
    /// The streams have different content for the key.
    Different,
    /// The event has another place among those of its aggregate.
    OutOfOrder,
    /// One stream has the key several times, with different content.
    Conflicting,
    /// The message can't be decoded, or has no key.
    Unreadable,
}

/// A difference between the streams. It contains no value of a field.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Finding {
    /// Its kind.
    pub kind: Kind,
    /// The event's key, or the position of an unreadable message.
    pub key: String,
    /// Type and id of the aggregate. Empty without one.
    pub aggregate: String,
    /// The stream, the fields or the cause.
    pub detail: String,
}

/// The conclusion of a report. Only `Equal` is a success.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    /// Events were compared, without findings.
    Equal,
    /// There are findings.
    Different,
    /// No event is in both streams.
    Empty,
    /// The recorder is stopped or more than five minutes behind.
    Stale,
}

/// The result of a comparison.
#[derive(Debug, Clone, Default)]
pub struct Report {
    /// The events that are in both streams.
    pub compared: u64,
    /// The events whose second copy can still arrive.
    pub in_flight: u64,
    /// The events from before [`ReportOptions::since`].
    pub earlier: u64,
    /// The number of findings of each kind.
    pub counts: BTreeMap<Kind, u64>,
    /// The first 100 findings of each kind, ordered by kind.
    pub findings: Vec<Finding>,
    read_until: i64,
}

/// The messages with one key.
#[derive(Default)]
struct Event {
    /// The first copy in each stream.
    copies: Vec<Recorded>,
    /// For each stream, the fields in which later copies differ from the first.
    conflicts: BTreeMap<String, BTreeSet<String>>,
}

impl Report {
    /// Compares the recorded messages.
    ///
    /// # Errors
    /// If the database fails.
    ///
    /// # Cancel safety
    /// It only reads.
    pub async fn read<DB: ComparisonDb>(pool: &Pool<DB>, options: &ReportOptions) -> Result<Self> {
        let mut report = Self {
            // Before the messages, so that they include all that it covers.
            read_until: DB::read_until(pool).await?,
            ..Self::default()
        };
        report.compare_content(pool, options).await?;
        report.compare_order(pool, options.since).await?;
        report.findings.sort();
        Ok(report)
    }

    /// The conclusion.
    pub fn verdict(&self) -> Verdict {
        if !self.findings.is_empty() {
            Verdict::Different
        } else if self.compared == 0 {
            Verdict::Empty
        } else if now() - self.read_until > MAX_LAG {
            Verdict::Stale
        } else {
            Verdict::Equal
        }
    }

    async fn compare_content<DB: ComparisonDb>(
        &mut self,
        pool: &Pool<DB>,
        options: &ReportOptions,
    ) -> Result<()> {
        let (mut messages, mut event) = (DB::messages_by_key(pool), Event::default());
        while let Some(message) = messages.try_next().await? {
            if let Some(problem) = &message.problem {
                if message.published_at >= options.since {
                    let detail = format!("{} stream: {problem}", message.stream);
                    self.add(Kind::Unreadable, &message.event_key, "", detail);
                }
                continue;
            }
            let first = event.copies.first();
            if first.is_some_and(|first| first.event_key != message.event_key) {
                self.judge(std::mem::take(&mut event), options)?;
            }
            match event.copies.iter().find(|it| it.stream == message.stream) {
                Some(first) => {
                    let fields = differences(first, &message, options)?;
                    if !fields.is_empty() {
                        let conflicts = event.conflicts.entry(message.stream);
                        conflicts.or_default().extend(fields);
                    }
                }
                None => event.copies.push(message),
            }
        }
        self.judge(event, options)
    }

    fn judge(&mut self, event: Event, options: &ReportOptions) -> Result<()> {
        let Some(first) = event.copies.iter().min_by_key(|copy| copy.published_at) else {
            return Ok(());
        };
        let (key, aggregate) = (&first.event_key, &first.ordering_key);
        if first.published_at < options.since {
            self.earlier += 1;
            return Ok(());
        }
        if let [a, b] = event.copies.as_slice() {
            self.compared += 1;
            let fields = differences(a, b, options)?;
            if !fields.is_empty() && event.conflicts.is_empty() {
                self.add(Kind::Different, key, aggregate, list(fields));
            }
        } else if first.published_at + options.grace >= self.read_until {
            self.in_flight += 1;
        } else {
            let kind = match first.stream.as_str() {
                "direct" => Kind::Missing,
                _ => Kind::Extra,
            };
            let detail = format!("only in the {} stream", first.stream);
            self.add(kind, key, aggregate, detail);
        }
        for (stream, fields) in event.conflicts {
            let detail = format!("{stream} stream: {}", list(fields));
            self.add(Kind::Conflicting, key, aggregate, detail);
        }
        Ok(())
    }

    async fn compare_order<DB: ComparisonDb>(&mut self, pool: &Pool<DB>, since: i64) -> Result<()> {
        let mut pairs = DB::pairs_by_aggregate(pool, since);
        let mut next = pairs.try_next().await?;
        while let Some((aggregate, ..)) = next.clone() {
            let (mut keys, mut positions) = (Vec::new(), Vec::new());
            while let Some((_, key, position)) = next.take_if(|pair| pair.0 == aggregate) {
                keys.push(key);
                positions.push(position);
                next = pairs.try_next().await?;
            }
            for key in misplaced(&positions).iter().filter_map(|&i| keys.get(i)) {
                self.add(Kind::OutOfOrder, key, &aggregate, String::new());
            }
        }
        Ok(())
    }

    fn add(&mut self, kind: Kind, key: &str, aggregate: &str, detail: String) {
        let count = self.counts.entry(kind).or_default();
        *count += 1;
        if *count <= MAX_LISTED {
            self.findings.push(Finding {
                kind,
                key: key.to_owned(),
                aggregate: aggregate.to_owned(),
                detail,
            });
        }
    }
}

fn differences(a: &Recorded, b: &Recorded, options: &ReportOptions) -> Result<BTreeSet<String>> {
    let parse = |message: &Recorded| serde_json::from_str(&message.payload);
    let mut fields = different_fields(&parse(a)?, &parse(b)?, &options.ignore);
    if a.event_type != b.event_type {
        fields.insert("(type or version)".to_owned());
    }
    if a.ordering_key != b.ordering_key {
        fields.insert("(aggregate)".to_owned());
    }
    Ok(fields)
}

fn list(fields: BTreeSet<String>) -> String {
    Vec::from_iter(fields).join(", ")
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(
            f,
            "{} events compared, {} in flight, {} from before shadow mode",
            self.compared, self.in_flight, self.earlier
        )?;
        for (kind, count) in &self.counts {
            let name = match kind {
                Kind::Missing => "missing",
                Kind::Extra => "extra",
                Kind::Different => "different",
                Kind::OutOfOrder => "out of order",
                Kind::Conflicting => "conflicting",
                Kind::Unreadable => "unreadable",
            };
            writeln!(f, "{name}: {count}")?;
            for it in self.findings.iter().filter(|it| it.kind == *kind) {
                let mut parts = vec![it.key.as_str(), &it.aggregate, &it.detail];
                parts.retain(|part| !part.is_empty());
                // Keys and names of fields can contain control characters.
                writeln!(f, "  {}", parts.join("  ").escape_debug())?;
            }
            if *count > MAX_LISTED {
                writeln!(f, "  and {} more", count - MAX_LISTED)?;
            }
        }
        f.write_str(match self.verdict() {
            Verdict::Equal => "The streams are equal.",
            Verdict::Different => "The streams differ.",
            Verdict::Empty => "Nothing was compared. Check `--since`, the relay and the recorder.",
            Verdict::Stale => "The recorder is stopped or more than 5 minutes behind.",
        })
    }
}

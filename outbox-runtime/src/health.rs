//! Health, readiness and liveness of a process.
//!
//! Start with [`App::health`](crate::App::health).
//!
//! [`Health`] is for operators and alerts: it lists all problems of the relay and the consumers. [`Readiness`]
//! and [`Liveness`] are for the probes of load balancers and orchestrators. Most problems in the health affect
//! neither of them.
//!
//! The reasons can contain host names and error texts, but no payloads. Show them only to operators.

mod log;
mod probes;
mod problems;
mod reason;
#[cfg(feature = "axum")]
mod services;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::time::Instant;
use tracing::Level;

use self::log::{Line, ProblemLog, Report};
pub(crate) use probes::{DATABASE, Milestone};
pub use probes::{Liveness, Readiness};
pub(crate) use problems::Problems;
pub(crate) use reason::HealthReason;
#[cfg(feature = "axum")]
pub(crate) use services::ServicesHealth;

/// Maximum number of reasons in a text and in a probe's response.
const MAX_REASONS: usize = 10;
/// Maximum length of a reason in a probe's response, in characters.
const MAX_REASON_CHARS: usize = 500;
/// The interval at which the log looks for due summaries.
const SUMMARY_CHECK: Duration = Duration::from_secs(2);

/// The health of a running app.
///
/// A degraded app loses no events. Units of work can still commit, but some messages are delayed.
///
/// ```
/// use outbox_runtime::health::{Health, HealthHandle};
///
/// fn report(health: &HealthHandle) {
///     if let Health::Degraded { reasons } = health.get() {
///         for reason in reasons {
///             eprintln!("{reason}");
///         }
///     }
/// }
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Health {
    /// There are no problems.
    Healthy,
    /// Some messages wait for a broker, a database or an operator, or have no consumer.
    Degraded {
        /// The problems, one sentence each. If several parts have the same problem, it is listed once with a
        /// count.
        reasons: Vec<String>,
    },
}

impl Health {
    /// Whether there are no problems.
    pub const fn is_healthy(&self) -> bool {
        matches!(self, Self::Healthy)
    }
}

/// Shows the first 10 reasons and the number of further ones.
impl fmt::Display for Health {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self::Degraded { reasons } = self else {
            return f.write_str("healthy");
        };
        let shown: Vec<_> = reasons
            .iter()
            .take(MAX_REASONS)
            .map(String::as_str)
            .collect();
        write!(f, "degraded: {}", shown.join("; "))?;
        match reasons.len().saturating_sub(MAX_REASONS) {
            0 => Ok(()),
            more => write!(f, "; and {more} more"),
        }
    }
}

/// A handle to the health of a relay, a consumer or an app. Clones share one state.
///
/// ```
/// use outbox_runtime::health::HealthHandle;
///
/// let health = HealthHandle::new();
/// assert!(health.get().is_healthy());
/// ```
#[derive(Clone, Default)]
pub struct HealthHandle {
    state: Arc<watch::Sender<State>>,
}

/// The state behind health, readiness and liveness.
#[derive(Debug, Default)]
struct State {
    /// The problems, by part.
    problems: BTreeMap<String, HealthReason>,
    log: ProblemLog,
    /// The parts whose problems `outbox status` reads from the tables.
    in_tables: BTreeSet<String>,
    /// The reasons why the process is not ready, by key.
    unready: BTreeMap<&'static str, String>,
    /// The reasons why the app could not start.
    failed_start: Vec<String>,
    /// The completed steps of the startup.
    milestones: BTreeSet<Milestone>,
    /// Running tasks: name and start time, by number.
    tasks: BTreeMap<u64, (&'static str, Instant)>,
    next_task: u64,
    /// Parts that have stopped unexpectedly.
    stopped: BTreeSet<&'static str>,
    stuck_after: Option<Duration>,
}

impl HealthHandle {
    /// Creates a handle. It is healthy until a relay or consumer that has the handle reports a problem.
    pub fn new() -> Self {
        Self::default()
    }

    /// The current health.
    pub fn get(&self) -> Health {
        let state = self.state.borrow();
        let problems = grouped(state.problems.values())
            .into_iter()
            .map(|one| one.to_string());
        let reasons = Vec::from_iter(state.failed_start.iter().cloned().chain(problems));
        if reasons.is_empty() {
            Health::Healthy
        } else {
            Health::Degraded { reasons }
        }
    }

    /// Waits until `wanted` returns `true`, and returns the health.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn wait_for(&self, wanted: impl FnMut(&Health) -> bool) -> Health {
        self.wait_until(Self::get, wanted).await
    }

    /// Waits until `wanted` returns `true` for the result of `get`.
    async fn wait_until<T>(&self, get: fn(&Self) -> T, mut wanted: impl FnMut(&T) -> bool) -> T {
        let mut changes = self.state.subscribe();
        loop {
            changes.mark_unchanged();
            let value = get(self);
            // The handle itself keeps the channel open.
            if wanted(&value) || changes.changed().await.is_err() {
                return value;
            }
        }
    }

    /// Reports a problem of `part`, also to the log. It replaces an earlier problem of the same part.
    pub(crate) fn degrade(&self, part: &str, reason: impl Into<HealthReason>) {
        self.degrade_at(Level::WARN, part, reason.into());
    }

    /// Like [`degrade`](Self::degrade), with an ERROR in the log.
    pub(crate) fn alarm(&self, part: &str, reason: impl Into<HealthReason>) {
        self.degrade_at(Level::ERROR, part, reason.into());
    }

    fn degrade_at(&self, level: Level, part: &str, reason: HealthReason) {
        self.change(|state, lines| {
            let report = match state.problems.insert(part.to_owned(), reason.clone()) {
                Some(before) if before == reason => return false,
                Some(_) => Report::Changes,
                None => Report::Begins,
            };
            lines.extend(state.log.report(part, report, level, reason.to_string()));
            true
        });
    }

    /// Logs something that can happen to many messages, if its cause is new in `topic`. The health stays.
    pub(crate) fn log(&self, level: Level, topic: &str, text: String) {
        self.change(|state, lines| {
            lines.extend(state.log.report(topic, Report::Happens, level, text));
            false
        });
    }

    /// Logs the summaries when they are due. It never returns.
    pub(crate) async fn log_summaries(&self) {
        loop {
            tokio::time::sleep(SUMMARY_CHECK).await;
            self.change(|state, lines| {
                *lines = state.log.summaries();
                false
            });
        }
    }

    /// `change` returns whether the health has changed. Its lines are written without the lock, because a subscriber
    /// can read the health.
    fn change(&self, change: impl FnOnce(&mut State, &mut Vec<Line>) -> bool) {
        let mut lines = Vec::new();
        self.state
            .send_if_modified(|state| change(state, &mut lines));
        lines.into_iter().for_each(Line::write);
    }

    /// Like [`degrade`](Self::degrade), for a problem that `outbox status` reads from the tables. It is not stored with
    /// the lease, where it would outlast its repair.
    pub(crate) fn degrade_from_tables(&self, part: &str, reason: impl Into<HealthReason>) {
        self.state
            .send_if_modified(|state| state.in_tables.insert(part.to_owned()));
        self.degrade(part, reason);
    }

    /// The problems that only this process knows. Their number and length are limited.
    pub(crate) fn reasons_for_lease(&self) -> Vec<HealthReason> {
        let state = self.state.borrow();
        let problems = state.problems.iter();
        let own = problems.filter(|(part, _)| !state.in_tables.contains(*part));
        let all = grouped(own.map(|(_, reason)| reason));
        limited(all, |reason| HealthReason {
            problem: shortened(&reason.problem),
            remedy: reason.remedy.as_deref().map(shortened),
            ..reason
        })
    }

    /// Removes the problem of `part`, and logs that it is resolved.
    pub(crate) fn recover(&self, part: &str) {
        self.remove(part, true);
    }

    /// Removes the problem of a part that has stopped.
    pub(crate) fn withdraw(&self, part: &str) {
        self.remove(part, false);
    }

    fn remove(&self, part: &str, is_resolved: bool) {
        self.change(|state, lines| {
            let existed = state.problems.remove(part).is_some();
            if existed {
                lines.extend(state.log.end(part).filter(|_| is_resolved));
            }
            existed
        });
    }
}

impl fmt::Debug for HealthHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("HealthHandle").field(&self.get()).finish()
    }
}

/// Groups equal reasons, so that the same problem of many partitions does not hide other problems.
fn grouped<'a>(reasons: impl Iterator<Item = &'a HealthReason>) -> Vec<HealthReason> {
    let mut groups: Vec<(&HealthReason, usize)> = Vec::new();
    let mut indexes = HashMap::new();
    for reason in reasons {
        let index = *indexes.entry(reason).or_insert(groups.len());
        match groups.get_mut(index) {
            Some((_, times)) => *times += 1,
            None => groups.push((reason, 1)),
        }
    }
    let counted = groups.into_iter().map(|(reason, times)| match times {
        1 => reason.clone(),
        _ => HealthReason {
            problem: format!("{} ({times} times)", reason.problem),
            ..reason.clone()
        },
    });
    counted.collect()
}

/// Limits the number of the reasons for a probe's response or a lease, and shortens each.
fn limited<R: From<String>>(reasons: Vec<R>, shorten: impl Fn(R) -> R) -> Vec<R> {
    let more = reasons.len().saturating_sub(MAX_REASONS);
    let rest = (more > 0).then(|| format!("and {more} more").into());
    let first = reasons.into_iter().take(MAX_REASONS);
    first.map(shorten).chain(rest).collect()
}

fn for_probe(reasons: Vec<String>) -> Vec<String> {
    limited(reasons, |reason| shortened(&reason))
}

/// Limits the length of a text, and removes control characters.
fn shortened(text: &str) -> String {
    let printable = |c: char| if c.is_control() { ' ' } else { c };
    text.chars().take(MAX_REASON_CHARS).map(printable).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_has_at_most_ten_reasons() {
        let reasons = |n: usize| Health::Degraded {
            reasons: (0..n).map(|n| format!("r{n}")).collect(),
        };
        assert_eq!(reasons(2).to_string(), "degraded: r0; r1");
        let many = reasons(400).to_string();
        assert!(many.ends_with("r9; and 390 more"), "{many}");
    }

    #[test]
    fn each_part_has_one_reason() {
        let health = HealthHandle::new();
        health.degrade("relay", "the broker is down");
        health.degrade("relay", "the broker is still down");
        health.degrade("consumer", "the database is down");
        assert_eq!(
            health.get().to_string(),
            "degraded: the database is down; the broker is still down"
        );
        health.recover("relay");
        health.recover("relay");
        health.recover("consumer");
        assert_eq!(health.get(), Health::Healthy);
    }

    #[test]
    fn equal_reasons_are_grouped() {
        let health = HealthHandle::new();
        for partition in 0..16 {
            health.degrade(&format!("partition {partition:02}"), "no connection");
        }
        health.degrade("relay", "no shard is free");
        assert_eq!(
            health.get().to_string(),
            "degraded: no connection (16 times); no shard is free"
        );
    }

    #[tokio::test]
    async fn wait_for_returns_after_a_change() {
        let health = HealthHandle::new();
        let waiting = tokio::spawn({
            let health = health.clone();
            async move { health.wait_for(|health| !health.is_healthy()).await }
        });
        tokio::task::yield_now().await;
        health.degrade("relay", "down");
        let seen = waiting.await.map(|health| health.is_healthy());
        assert!(matches!(seen, Ok(false)));
    }
}

use std::fmt;
use std::time::Duration;

use serde::Serialize;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::{Health, HealthHandle, State, for_probe};

/// The default of [`App::stuck_after`](crate::app::App::stuck_after).
const STUCK_AFTER: Duration = Duration::from_secs(300);

/// The readiness key of the database check.
pub(crate) const DATABASE: &str = "database";

/// Whether the process works, or needs a restart.
///
/// A broker or database that is down does not make the process stuck, because a restart would not help. It is
/// stuck if the database responds, but a task of the runtime does not finish within
/// [`App::stuck_after`](crate::app::App::stuck_after) (default: 5 minutes). The duration of your handlers does not
/// count.
///
/// ```
/// use outbox_runtime::health::{HealthHandle, Liveness};
///
/// assert_eq!(HealthHandle::new().liveness(), Liveness::Alive);
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum Liveness {
    /// The process needs no restart.
    Alive,
    /// A part of the app hangs or has stopped unexpectedly, or the app could not start.
    Stuck {
        /// The problems: at most 11 sentences of up to 500 characters.
        reasons: Vec<String>,
    },
}

/// Whether the process can handle requests that write to the database.
///
/// While the broker is down, the process is [`Degraded`](Self::Degraded), but still ready: events are stored in
/// the outbox and published later. So an outage of the broker does not become an outage of the service.
///
/// ```
/// use outbox_runtime::health::{HealthHandle, Readiness};
///
/// let readiness = HealthHandle::new().readiness();
/// assert!(readiness.is_ready());
/// assert_eq!(readiness, Readiness::Ready);
/// ```
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(tag = "status", rename_all = "snake_case")]
pub enum Readiness {
    /// The process is ready.
    Ready,
    /// The process is ready, but the [`Health`] has problems.
    Degraded {
        /// The problems: at most 11 sentences of up to 500 characters.
        reasons: Vec<String>,
    },
    /// The app is starting or stopping, could not start, or its database does not respond or is read-only.
    NotReady {
        /// The problems: at most 11 sentences of up to 500 characters.
        reasons: Vec<String>,
    },
}

impl Liveness {
    /// Whether the process needs no restart.
    pub const fn is_alive(&self) -> bool {
        matches!(self, Self::Alive)
    }
}

impl Readiness {
    /// Whether the process can handle requests.
    pub const fn is_ready(&self) -> bool {
        !matches!(self, Self::NotReady { .. })
    }
}

impl fmt::Display for Liveness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Alive => f.write_str("alive"),
            Self::Stuck { reasons } => write!(f, "stuck: {}", reasons.join("; ")),
        }
    }
}

impl fmt::Display for Readiness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ready => f.write_str("ready"),
            Self::Degraded { reasons } => write!(f, "degraded: {}", reasons.join("; ")),
            Self::NotReady { reasons } => write!(f, "not ready: {}", reasons.join("; ")),
        }
    }
}

/// A step of the startup.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Milestone {
    /// The consumers are subscribed.
    Subscribed,
    /// The relay has acquired its shards.
    Relaying,
}

/// A running task. Dropping it marks the task as finished.
#[must_use]
pub(crate) struct TaskGuard {
    health: HealthHandle,
    number: u64,
}

/// A part that must run until `stop` is cancelled. Dropping it earlier reports that the part has stopped.
#[must_use]
pub(crate) struct PartGuard {
    health: HealthHandle,
    part: &'static str,
    stop: CancellationToken,
}

impl State {
    fn has_reached(&self, milestones: &[Milestone]) -> bool {
        let mut milestones = milestones.iter();
        milestones.all(|milestone| self.milestones.contains(milestone))
    }
}

impl HealthHandle {
    /// Whether the process needs a restart. It returns immediately.
    pub fn liveness(&self) -> Liveness {
        let state = self.state.borrow();
        let limit = state.stuck_after.unwrap_or(STUCK_AFTER);
        let now = Instant::now();
        let stopped = state
            .stopped
            .iter()
            .map(|part| format!("the {part} has stopped unexpectedly"));
        let database_responds = !state.unready.contains_key(DATABASE);
        let hanging = state.tasks.values().filter_map(|&(name, start)| {
            let duration = now.duration_since(start);
            (database_responds && duration > limit)
                .then(|| format!("{name} has not finished for {} s", duration.as_secs()))
        });
        let failed_start = state.failed_start.iter().cloned();
        let reasons: Vec<_> = failed_start.chain(stopped).chain(hanging).collect();
        if reasons.is_empty() {
            return Liveness::Alive;
        }
        Liveness::Stuck {
            reasons: for_probe(reasons),
        }
    }

    /// Whether the process can handle requests. It returns the last known state immediately.
    pub fn readiness(&self) -> Readiness {
        let unready: Vec<_> = {
            let state = self.state.borrow();
            let failed_start = state.failed_start.iter();
            failed_start
                .chain(state.unready.values())
                .cloned()
                .collect()
        };
        if !unready.is_empty() {
            return Readiness::NotReady {
                reasons: for_probe(unready),
            };
        }
        match self.get() {
            Health::Healthy => Readiness::Ready,
            Health::Degraded { reasons } => Readiness::Degraded {
                reasons: for_probe(reasons),
            },
        }
    }

    /// Waits until `wanted` returns `true`, and returns the readiness.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub async fn wait_for_readiness(&self, wanted: impl FnMut(&Readiness) -> bool) -> Readiness {
        self.wait_until(Self::readiness, wanted).await
    }

    /// Sets the time after which a running task makes the process stuck.
    pub(crate) fn stuck_after(&self, limit: Duration) {
        self.state
            .send_modify(|state| state.stuck_after = Some(limit));
    }

    /// Reports that the app could not start. These reasons stay.
    pub(crate) fn fail_start(&self, reasons: Vec<String>) {
        self.state.send_modify(|state| state.failed_start = reasons);
    }

    /// Sets a reason why the process is not ready.
    pub(crate) fn make_unready(&self, key: &'static str, reason: impl Into<String>) {
        let reason = reason.into();
        self.state.send_if_modified(|state| {
            state.unready.insert(key, reason.clone()).as_ref() != Some(&reason)
        });
    }

    /// Removes the reason with this key. Without reasons, the process is ready.
    pub(crate) fn make_ready(&self, key: &'static str) {
        self.state
            .send_if_modified(|state| state.unready.remove(key).is_some());
    }

    /// Reports that a step of the startup is complete.
    pub(crate) fn reach(&self, milestone: Milestone) {
        self.state
            .send_if_modified(|state| state.milestones.insert(milestone));
    }

    /// Whether all of these steps are complete.
    pub(crate) fn has_reached(&self, milestones: &[Milestone]) -> bool {
        self.state.borrow().has_reached(milestones)
    }

    /// Waits until all of these steps are complete.
    pub(crate) async fn reached(&self, milestones: &[Milestone]) {
        let mut state = self.state.subscribe();
        // The handle itself keeps the channel open.
        let _ = state.wait_for(|state| state.has_reached(milestones)).await;
    }

    /// Starts a task. `name` is the subject of a sentence in the liveness, such as "a step of
    /// retention".
    pub(crate) fn track_task(&self, name: &'static str) -> TaskGuard {
        let mut number = 0;
        // `false`: a new task never changes the readiness, so waiting calls need not wake up.
        self.state.send_if_modified(|state| {
            number = state.next_task;
            state.next_task += 1;
            state.tasks.insert(number, (name, Instant::now()));
            false
        });
        TaskGuard {
            health: self.clone(),
            number,
        }
    }

    /// Registers a part that must run until `stop` is cancelled.
    pub(crate) fn running(&self, part: &'static str, stop: CancellationToken) -> PartGuard {
        PartGuard {
            health: self.clone(),
            part,
            stop,
        }
    }
}

impl Drop for PartGuard {
    fn drop(&mut self) {
        if !self.stop.is_cancelled() {
            self.health
                .state
                .send_if_modified(|state| state.stopped.insert(self.part));
        }
    }
}

impl Drop for TaskGuard {
    fn drop(&mut self) {
        self.health.state.send_if_modified(|state| {
            state.tasks.remove(&self.number);
            false
        });
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_task_that_does_not_finish_makes_the_process_stuck() {
        let health = HealthHandle::new();
        let short = health.track_task("the relay");
        let long = health.track_task("the cleaner");
        tokio::time::advance(STUCK_AFTER).await;
        drop(short);
        let _other = health.track_task("the relay");
        assert!(health.liveness().is_alive());
        tokio::time::advance(Duration::from_secs(1)).await;
        let stuck = health.liveness();
        let reason = "the cleaner has not finished for 301 s";
        assert_eq!(stuck.to_string(), format!("stuck: {reason}"));
        assert_eq!(
            serde_json::to_value(&stuck).unwrap(),
            serde_json::json!({"status": "stuck", "reasons": [reason]})
        );
        health.make_unready(DATABASE, "no response");
        assert!(
            health.liveness().is_alive(),
            "the database does not respond"
        );
        health.make_ready(DATABASE);
        drop(long);
        assert!(health.liveness().is_alive());
        assert!(health.readiness().is_ready());
        tokio::time::advance(Duration::from_secs(10)).await;
        health.stuck_after(Duration::from_secs(10));
        assert!(!health.liveness().is_alive(), "a shorter limit");
    }

    #[test]
    fn a_part_that_stops_unexpectedly_makes_the_process_stuck() {
        let health = HealthHandle::new();
        let stop = CancellationToken::new();
        let running = health.running("relay", stop.clone());
        assert_eq!(health.liveness(), Liveness::Alive);
        drop(running);
        stop.cancel();
        drop(health.running("consumer", stop));
        assert_eq!(
            health.liveness().to_string(),
            "stuck: the relay has stopped unexpectedly"
        );
        assert!(health.readiness().is_ready(), "writes are still possible");
    }

    #[test]
    fn a_degraded_process_is_still_ready() {
        let health = HealthHandle::new();
        health.degrade("relay", "the broker is down");
        let readiness = health.readiness();
        assert!(readiness.is_ready());
        assert_eq!(readiness.to_string(), "degraded: the broker is down");
        health.make_unready("database", "no response");
        let readiness = health.readiness();
        assert!(!readiness.is_ready());
        assert_eq!(
            serde_json::to_value(&readiness).unwrap(),
            serde_json::json!({"status": "not_ready", "reasons": ["no response"]})
        );
        health.make_ready("database");
        health.recover("relay");
        assert_eq!(
            serde_json::to_string(&health.readiness()).unwrap(),
            r#"{"status":"ready"}"#
        );
    }

    #[test]
    fn the_number_and_length_of_reasons_are_limited() {
        let health = HealthHandle::new();
        for n in 0..400 {
            health.degrade(
                &format!("part {n:03}"),
                format!("{n}: {}\u{7}", "x".repeat(9_000)),
            );
        }
        let Readiness::Degraded { reasons } = health.readiness() else {
            panic!("degraded")
        };
        assert_eq!(reasons.len(), 11);
        assert_eq!(reasons[10], "and 390 more");
        assert!(reasons.iter().all(|reason| reason.chars().count() <= 500));
        let text = health.readiness().to_string();
        assert!(!text.contains('\u{7}'), "no control characters");
    }

    #[tokio::test]
    async fn a_caller_can_wait_for_milestones_and_readiness() {
        let health = HealthHandle::new();
        let both = [Milestone::Subscribed, Milestone::Relaying];
        health.make_unready("app", "not started");
        let waiting = tokio::spawn({
            let health = health.clone();
            async move {
                health.reached(&both).await;
                health.wait_for_readiness(Readiness::is_ready).await
            }
        });
        tokio::task::yield_now().await;
        health.reach(Milestone::Subscribed);
        assert!(!health.has_reached(&both));
        health.reach(Milestone::Relaying);
        tokio::task::yield_now().await;
        assert!(!waiting.is_finished());
        health.make_ready("app");
        assert!(matches!(waiting.await, Ok(Readiness::Ready)));
    }
}

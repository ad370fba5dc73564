use std::path::PathBuf;
use std::time::Duration;

use serde::{Deserialize, Serialize};

/// Environment variable with the [`Plan`] of a worker as JSON.
pub const PLAN: &str = "OUTBOX_FAULTS_PLAN";

/// What a worker process runs, and with which options.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Plan {
    /// URL of the database.
    pub url: String,
    pub broker: BrokerAddress,
    /// Number of tasks that write.
    pub writers: usize,
    /// Number of accounts that the writers share.
    pub accounts: usize,
    /// Maximum pause of a writer between two units of work.
    pub max_pause: Duration,
    /// Whether it runs a relay.
    pub relays: bool,
    /// Whether it runs the consumers.
    pub consumes: bool,
    /// How its consumers commit. A [`FaultRun`](super::FaultRun) sets it at each start.
    pub commits: Commits,
    /// Whether it stands for an old release without the consumer `faults.audit`.
    pub is_old_release: bool,
    /// Whether it runs retention continuously for all finished rows.
    pub cleans: bool,
    /// Lease of the relay and the consumers.
    pub lease: Duration,
    pub publish_timeout: Duration,
    /// Maximum poll interval of the relay and the consumers.
    pub poll: Duration,
    /// Duration of a slow handler attempt.
    pub handler_delay: Duration,
    /// Slow handler attempts, per mille.
    pub slow_per_mille: u32,
    /// Whether `faults.audit` takes long for each message, and soon reads on its own.
    pub has_slow_consumer: bool,
    /// Offset of the wall clock in seconds.
    pub clock_offset: i64,
    /// Handler attempts that fail, per mille. Half of them fail after they wrote their effect.
    pub failures_per_mille: u32,
    /// Handler attempts that panic, per mille. Half of them panic after they wrote their effect.
    pub panics_per_mille: u32,
    /// Whether handlers fail for the accounts in the table `poison`.
    pub checks_poison: bool,
    /// The guarantee that the worker breaks, to test the counts.
    pub sabotage: Option<Sabotage>,
}

/// In the log of a worker, it precedes each way in which a handler has committed.
pub const WAY_REACHED: &str = "a message has taken the way";

/// In the log of a worker, for each attempt that [`Plan::failures_per_mille`] has failed.
pub const FAILURE_INJECTED: &str = "an attempt fails at random";

/// How the consumers of a worker commit their messages.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Commits {
    /// One transaction handles a batch of messages.
    Batches,
    /// Each message has its own transaction.
    Single,
    /// Concurrent handlers share a commit.
    Shared,
}

impl Commits {
    pub(super) const ALL: [Self; 3] = [Self::Batches, Self::Single, Self::Shared];

    /// The ways that its workers must reach, and those that they must not take.
    pub(super) fn ways(self, can_share: bool) -> [&'static [&'static str]; 2] {
        match self {
            Self::Batches => [&["batch", "grouped"], &["shared", "left_shared"]],
            Self::Single => [&["alone"], &["shared", "left_shared", "batch", "grouped"]],
            Self::Shared if can_share => [&["shared", "left_shared", "grouped"], &[]],
            Self::Shared => [&["alone", "grouped"], &["shared", "left_shared"]],
        }
    }

    /// The choice for a worker after this number of restarts. It rotates, so that a run with a few workers or restarts
    /// has each kind.
    pub(super) fn choose(seed: u64, worker: usize, restarts: u64) -> Self {
        match (seed % 4 + worker as u64 + restarts) % 4 {
            0 => Self::Batches,
            2 => Self::Single,
            _ => Self::Shared,
        }
    }
}

/// The broker of a worker.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub enum BrokerAddress {
    /// The address of the harness's own broker.
    Harness(String),
    /// `DatabaseBroker`.
    Database,
    /// A real broker.
    Real {
        url: String,
        /// Namespace of the run's topics, streams and queues.
        namespace: String,
        /// Kafka's `group.instance.id`, with which a restarted worker gets its partitions back at
        /// once.
        member: Option<String>,
        /// Path of the [`TrafficLog`](super::TrafficLog).
        traffic_log: PathBuf,
    },
}

/// A guarantee that the workers break on purpose.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Sabotage {
    /// A handler deletes its inbox row, so that a redelivery has an effect.
    ForgetsInboxRows,
    /// A publisher confirms messages that it did not send.
    DropsMessages,
    /// A publisher swaps two messages of an aggregate.
    SwapsMessages,
    /// A writer changes an aggregate without an event.
    HalfCommits,
    /// A publisher confirms all messages, even rejected ones.
    ConfirmsOnHope,
    /// A consumer acknowledges a message before it is handled.
    AcksBeforeCommit,
}

impl Plan {
    /// A worker with writers, a relay and consumers.
    pub fn all(url: &str, broker: BrokerAddress) -> Self {
        Self {
            url: url.to_owned(),
            broker,
            writers: 3,
            accounts: 40,
            max_pause: Duration::from_millis(12),
            relays: true,
            consumes: true,
            commits: Commits::Shared,
            is_old_release: false,
            cleans: false,
            lease: Duration::from_millis(600),
            publish_timeout: Duration::from_millis(1500),
            poll: Duration::from_millis(50),
            handler_delay: Duration::ZERO,
            slow_per_mille: 0,
            has_slow_consumer: false,
            clock_offset: 0,
            failures_per_mille: 0,
            panics_per_mille: 0,
            checks_poison: false,
            sabotage: None,
        }
    }

    #[must_use]
    pub fn without_writers(mut self) -> Self {
        self.writers = 0;
        self
    }

    #[must_use]
    pub fn only_writes(mut self) -> Self {
        self.relays = false;
        self.consumes = false;
        self
    }

    #[must_use]
    pub fn only_consumes(mut self) -> Self {
        self.writers = 0;
        self.relays = false;
        self
    }

    #[must_use]
    pub fn only_relays(mut self) -> Self {
        self.writers = 0;
        self.consumes = false;
        self
    }
}

#[cfg(test)]
mod tests {
    use super::Commits::{self, Batches, Shared, Single};

    #[test]
    fn the_commits_rotate_with_the_seed_the_worker_and_its_restarts() {
        let all = [Batches, Shared, Single, Shared];
        assert_eq!([0, 1, 2, 3].map(|seed| Commits::choose(seed, 0, 0)), all);
        assert_eq!([0, 1, 2, 3].map(|one| Commits::choose(0, one, 0)), all);
        assert_eq!(
            [1, 2, 3, 4].map(|one| Commits::choose(u64::MAX, 0, one)),
            all
        );
    }
}

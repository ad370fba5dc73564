//! How many replicas must have a message before it counts as published.
//!
//! All working replicas must, because a failover can promote any of them. A replica that leaves may have been promoted
//! while its primary still accepts writes, which are then lost. So publishing pauses and reconnects, until it reaches
//! the new primary or a grace period ends.

use std::time::Duration;

use tokio::time::Instant;
use tracing::warn;

use super::failure::Failure;
use super::info::Info;
use crate::broker::adapter::Host;

/// The grace period if most Sentinels or cluster nodes confirm the primary.
const CONFIRMED_GRACE: Duration = Duration::from_secs(5);

/// The grace period otherwise. Sentinel demotes a former primary some 10 s after a failover, and an isolated primary of
/// a cluster stops after `cluster-node-timeout`, by default 15 s.
const GRACE: Duration = Duration::from_secs(30);

/// The number of primaries that are remembered for one address.
const REMEMBERED: usize = 8;

/// How many replicas must have an entry before it counts as published.
#[derive(Debug, Clone, Copy)]
pub(super) struct Replication {
    pub(super) replicas: u32,
    pub(super) timeout: Duration,
}

/// The primaries that were seen at one address, the latest last. During a failover, a proxy may lead to two.
#[derive(Default)]
pub(super) struct Replicas(Vec<Primary>);

struct Primary {
    replication_id: String,
    expected: u32,
    missing_since: Option<Instant>,
}

impl Replicas {
    /// Returns the number of replicas to wait for. `info` is the latest answer over a connection that was opened at
    /// `connected_at`.
    ///
    /// # Errors
    /// [`Failure`] while a replica is missing.
    pub(super) fn required(
        &mut self,
        host: &Host,
        info: &Info,
        connected_at: Instant,
        is_confirmed: bool,
    ) -> Result<u32, Failure> {
        let mut primary = self.remove(info);
        let (working, expected) = (info.working_replicas(), primary.expected);
        let grace = if is_confirmed { CONFIRMED_GRACE } else { GRACE };
        let since = primary.missing_since.unwrap_or_else(Instant::now);
        // Only a new connection shows that the address still leads to this server.
        let required = if working < expected && connected_at < since + grace {
            primary.missing_since = Some(since);
            Err(Failure::new(format!(
                "{working} of {expected} replicas of {host} are working; publishing pauses for {grace:?}, because a \
                 failover may be in progress"
            )))
        } else {
            if working < expected {
                warn!(%host, working, expected, "a replica of Redis is missing; publishing without it");
            }
            (primary.expected, primary.missing_since) = (working, None);
            Ok(working)
        };
        if self.0.len() >= REMEMBERED {
            self.0.remove(0);
        }
        self.0.push(primary);
        required
    }

    fn remove(&mut self, info: &Info) -> Primary {
        let id = info.replication_id();
        if let Some(known) = self.0.iter().position(|it| it.replication_id == id) {
            return self.0.remove(known);
        }
        // A primary that has restarted may have been replaced while it was down.
        let restarted = self.0.last().filter(|_| info.promoted_from().is_none());
        Primary {
            replication_id: id.to_owned(),
            expected: restarted.map_or(0, |former| former.expected),
            missing_since: None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The replicas that are required over a connection that is opened after `seconds`.
    fn required(
        replicas: &mut Replicas,
        ids: (&str, &str),
        working: u32,
        seconds: u64,
    ) -> Option<u32> {
        let mut info = format!("master_replid:{}\nmaster_replid2:{}\n", ids.0, ids.1);
        for n in 0..working {
            info += &format!("slave{n}:state=online,offset=1,lag=0\n");
        }
        let host = Host {
            name: "h".to_owned(),
            port: 1,
        };
        let connected_at = Instant::now() + Duration::from_secs(seconds);
        (replicas.required(&host, &Info(info), connected_at, false)).ok()
    }

    #[tokio::test(start_paused = true)]
    async fn a_missing_replica_is_waited_for_until_the_grace_period_ends() {
        let replicas = &mut Replicas::default();
        assert_eq!(required(replicas, ("a", "0"), 2, 0), Some(2));
        assert_eq!(required(replicas, ("a", "0"), 1, 0), None);
        assert_eq!(required(replicas, ("a", "0"), 1, 29), None);
        assert_eq!(required(replicas, ("a", "0"), 1, 30), Some(1));
        // A restart.
        assert_eq!(required(replicas, ("b", "0"), 0, 0), None);
        assert_eq!(required(replicas, ("b", "0"), 1, 0), Some(1));
    }

    #[tokio::test(start_paused = true)]
    async fn a_promoted_replica_is_used_at_once_and_its_former_primary_is_not() {
        let replicas = &mut Replicas::default();
        assert_eq!(required(replicas, ("b", "a"), 1, 0), Some(1));
        assert_eq!(required(replicas, ("c", "b"), 0, 0), Some(0));
        assert_eq!(required(replicas, ("b", "a"), 0, 0), None);
    }
}

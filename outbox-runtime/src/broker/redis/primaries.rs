//! What publishers know about the primaries, and the task that keeps it up to date.

use std::collections::{BTreeMap, HashMap};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::Duration;

use futures_util::future::join_all;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};
use tracing::{debug, warn};

use super::connection::Connection;
use super::entry::EntryId;
use super::failure::Failure;
use super::info::Info;
use super::layout::Layout;
use super::pool::{Pool, Pooled};
use super::replicas::Replicas;
use super::scripts::{PUBLISH, publish_command};
use super::settings::Settings;
use crate::broker::adapter::Host;
use crate::lock::lock;

/// Interval at which the replicas are counted.
const WATCH_INTERVAL: Duration = Duration::from_secs(1);

/// The streams are checked for lost entries once in this many intervals.
const AUDIT_ROUNDS: u32 = 3;

/// The state that all clones of a broker share for publishing.
pub(super) struct Primaries {
    settings: Arc<Settings>,
    pub(super) pool: Pool<Primary>,
    /// By host and port.
    replicas: Mutex<HashMap<String, Replicas>>,
    /// The streams that were used, each with its last confirmed entry.
    confirmed: Mutex<BTreeMap<String, Option<EntryId>>>,
    watcher: Mutex<Option<JoinHandle<()>>>,
    /// Whether the server has refused `WAIT`.
    pub(super) lacks_wait: AtomicBool,
}

/// The connection for publishing to one primary.
pub(super) struct Primary {
    pub(super) connection: Arc<Connection>,
    connected_at: Instant,
    /// The latest answer to `INFO replication`.
    replication: Mutex<Info>,
    /// The name of a setting, and its number of bytes.
    pub(super) size_limit: Option<(&'static str, usize)>,
}

impl Pooled for Primary {
    async fn prepare(connection: Connection, limit: Duration) -> Result<Self, Failure> {
        let connected_at = Instant::now();
        let (replication, size_limit) = tokio::join!(
            connection.info("replication", limit),
            connection.size_limit(limit)
        );
        Ok(Self {
            connection: Arc::new(connection),
            connected_at,
            replication: Mutex::new(replication?),
            size_limit,
        })
    }

    fn connection(&self) -> &Connection {
        &self.connection
    }
}

impl Primaries {
    pub(super) fn new(settings: &Arc<Settings>) -> Self {
        Self {
            settings: Arc::clone(settings),
            pool: Pool::new(settings),
            replicas: Mutex::default(),
            confirmed: Mutex::default(),
            watcher: Mutex::default(),
            lacks_wait: AtomicBool::new(false),
        }
    }

    /// Starts the background task, unless it runs. It ends after the broker was dropped.
    pub(super) fn watch(self: &Arc<Self>) {
        let mut watcher = lock(&self.watcher);
        if watcher.as_ref().is_none_or(JoinHandle::is_finished) {
            *watcher = Some(tokio::spawn(watch(Arc::downgrade(self))));
        }
    }

    /// Connects to a primary. Also returns the number of replicas to wait for.
    pub(super) async fn connect(
        &self,
        layout: &Layout,
        host: &Host,
    ) -> Result<(Arc<Primary>, u32), Failure> {
        let primary = self.pool.of_host(host).await?;
        let required = self.required_replicas(layout, &primary)?;
        Ok((primary, required))
    }

    /// After an error the connection is retired, so that the next call looks for a new primary.
    fn required_replicas(&self, layout: &Layout, primary: &Primary) -> Result<u32, Failure> {
        let (info, host) = (lock(&primary.replication), &primary.connection.host);
        let required = if info.is_replica() {
            // With `replica-read-only no`, it would accept messages and lose them.
            Err(Failure::of_answer("READONLY a replica is not used for publishing").at(host))
        } else if !self.settings.waits_for_replicas || self.lacks_wait.load(Ordering::Relaxed) {
            Ok(0)
        } else {
            let mut replicas = lock(&self.replicas);
            let replicas = replicas.entry(host.to_string()).or_default();
            replicas.required(host, &info, primary.connected_at, layout.is_confirmed)
        };
        required.inspect_err(|_| primary.connection.retire())
    }

    /// The last confirmed entry of a stream, which is watched from now on.
    pub(super) fn last_confirmed(&self, stream: &str) -> Option<EntryId> {
        *lock(&self.confirmed).entry(stream.to_owned()).or_default()
    }

    /// Records the last entry of a call that has checked the entry `checked`.
    pub(super) fn confirm(&self, stream: &str, checked: Option<EntryId>, added: EntryId) {
        if let Some(last) = lock(&self.confirmed).get_mut(stream) {
            // Calls end in any order, and the clock of a new primary may be behind.
            if *last == checked || *last < Some(added) {
                *last = Some(added);
            }
        }
    }

    async fn inspect_all(&self, audits: bool) -> Result<(), Failure> {
        // Before the connections, so that no entry is looked for at the former primary of its server.
        let streams = lock(&self.confirmed).clone();
        let layout = self.pool.layout().await?;
        let inspections = layout.primaries().into_iter().map(|host| {
            let is_here = |stream: &str| layout.primary_of(stream).is_ok_and(|it| it == host);
            let here = streams.iter().filter(|(stream, _)| is_here(stream));
            let here = here.map(|(stream, last)| (stream.clone(), last.filter(|_| audits)));
            self.inspect(&layout, host, here.collect())
        });
        let inspections: Vec<_> = inspections.collect();
        join_all(inspections).await.into_iter().collect()
    }

    /// Counts the replicas of a primary, and marks the streams that have lost the given entry.
    async fn inspect(
        &self,
        layout: &Layout,
        host: &Host,
        streams: Vec<(String, Option<EntryId>)>,
    ) -> Result<(), Failure> {
        if streams.is_empty() {
            return Ok(());
        }
        let (primary, limit) = (self.pool.of_host(host).await?, self.settings.timeout);
        // Without the permission, each attempt would add to the server's ACL log.
        if !lock(&primary.replication).0.is_empty() {
            let info = primary.connection.info("replication", limit).await?;
            *lock(&primary.replication) = info;
        }
        self.required_replicas(layout, &primary)?;
        for (stream, last) in streams.iter().filter(|(_, last)| last.is_some()) {
            let call = publish_command(stream, Duration::ZERO, self.settings.declares, *last);
            let running = primary.connection.run_script(&PUBLISH, &call, limit);
            let (marker, _): (String, Vec<String>) = running.await?;
            if let Some(marker) = loss_marker(stream, &marker) {
                self.confirm(stream, *last, marker);
            }
        }
        Ok(())
    }
}

/// Reads the publish script's answer about lost entries. Returns the id of the marker that it has added.
pub(super) fn loss_marker(stream: &str, answer: &str) -> Option<EntryId> {
    EntryId::parse(answer).inspect(|_| {
        warn!(
            stream,
            "Redis has lost confirmed messages; consumers that have not handled them report a gap"
        );
    })
}

/// Replicas come and go, and streams are lost, also while nothing is published.
async fn watch(primaries: Weak<Primaries>) {
    for round in (1..=AUDIT_ROUNDS).cycle() {
        sleep(WATCH_INTERVAL).await;
        let Some(primaries) = primaries.upgrade() else {
            return;
        };
        // The next message reports it.
        if let Err(error) = primaries.inspect_all(round == AUDIT_ROUNDS).await {
            debug!(%error, "can't inspect a primary of Redis");
        }
    }
}

//! Detects and stores incidents. `operator/incidents/` lists and resolves them.
//!
//! `log_check.rs` detects reused ids, and `replay.rs` marks the messages of a replay.
//!
//! Some rows of `outbox_incident` are not incidents:
//!
//! - `stream ...` has how far each partition is acknowledged, and `replay ...` has the decisions about replays.
//! - `checked ...` has where the last check for lost commits ended.
//! - `reader ...` has since when the inbox reads at a broker.
//! - `address` has where the database was.

pub(crate) mod log_check;
pub(crate) mod replay;

use std::fmt;

use serde::Serialize;

pub(crate) use log_check::LogCheck;
pub(crate) use replay::Replay;

use crate::health::{HealthHandle, HealthReason};
use crate::service::{Service, store_write};
use crate::store::marks::IncidentMark;
use crate::store::{Error, IncidentRow, Session};

pub(crate) const READING: &str = "reading the incidents";
const STORING: &str = "storing an incident";

/// What has happened.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum IncidentKind {
    /// New events have got ids that count as published, while old events are still in the outbox. The relay and the
    /// retention of events have stopped.
    ReusedIds,
    /// Debezium's replication slot may have missed events. Positions and the retention of events have stopped.
    ReplacedSlot,
    /// The database has lost commits of handlers, whose messages were acknowledged. Nothing has stopped.
    LostCommits,
    /// The broker delivers acknowledged messages again, and retention may have removed their inbox keys. They are dead
    /// letters, and later messages of their aggregates wait behind them.
    Replay,
    /// The service has moved to a broker, but its relays run with `DatabaseBroker` or `InProcessBroker`. They count
    /// nothing as published. Commits and scheduled events continue.
    ChangedBroker,
}

impl IncidentKind {
    pub(crate) const ALL: [Self; 5] = [
        Self::ReusedIds,
        Self::ReplacedSlot,
        Self::LostCommits,
        Self::Replay,
        Self::ChangedBroker,
    ];

    /// The name in tables and commands, such as `reused_ids`.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::ReusedIds => "reused_ids",
            Self::ReplacedSlot => "replaced_slot",
            Self::LostCommits => "lost_commits",
            Self::Replay => "replay",
            Self::ChangedBroker => "changed_broker",
        }
    }

    /// The commands that resolve it in this service.
    pub(crate) fn remedy(self, service: &str) -> String {
        self.remedy_with(&format!("--service {service}"))
    }

    /// The commands that resolve it, each with these options.
    pub(crate) fn remedy_with(self, options: &str) -> String {
        let command = |action| format!("`outbox incidents {action} {self} {options}`");
        let backfill = command("backfill");
        let accept = command("accept");
        match self {
            Self::ReusedIds | Self::ReplacedSlot => {
                format!(
                    "publish the doubtful events with {backfill}, or go on without them with {accept}"
                )
            }
            Self::LostCommits => format!(
                "run `outbox reconcile --since 1d`, or since the backup, and the `outbox republish` commands that it \
                 prints; then confirm with {accept}"
            ),
            Self::ChangedBroker => format!(
                "give each process the service's broker; to leave that broker, let the consumers read all its messages, \
                 stop its instances, and confirm with {accept}"
            ),
            Self::Replay => format!(
                "skip all of them with {}, or handle them with {}",
                command("drop"),
                command("handle")
            ),
        }
    }
}

impl fmt::Display for IncidentKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.as_str())
    }
}

/// How to end an incident. The [module](crate::incidents) has an example.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Resolution {
    /// Publishes all doubtful events. Consumers recognise those that they have handled while they have their keys.
    Backfill,
    /// The same for the events above this log id.
    BackfillAfter(i64),
    /// Publishes nothing again, because the events are delivered or not needed.
    Accept,
    /// Handles the messages of a [replay](IncidentKind::Replay), including those that arrive later. Those that were
    /// handled before **have a second effect**.
    Handle,
    /// Skips the messages of a replay as duplicates, including those that arrive later.
    Drop,
}

impl Resolution {
    /// The action in notes and commands.
    pub(crate) const fn as_str(self) -> &'static str {
        match self {
            Self::Backfill | Self::BackfillAfter(_) => "backfill",
            Self::Accept => "accept",
            Self::Handle => "handle",
            Self::Drop => "drop",
        }
    }
}

impl Service {
    pub(crate) async fn read_incident(
        &self,
        connection: &mut dyn Session,
        kind: IncidentKind,
    ) -> Result<IncidentRow, Error> {
        let rows = self.store.read_incidents(connection).await;
        let mut rows = rows.map_err(Error::database(READING))?.into_iter();
        Ok(rows
            .find(|row| row.kind == kind.as_str())
            .unwrap_or_default())
    }

    pub(crate) async fn open_incident(
        &self,
        kind: IncidentKind,
        detail: &str,
    ) -> Result<(), Error> {
        let mut writing = self.write_connection().await?;
        self.open_incident_on(writing.connection(), kind, detail)
            .await?;
        writing.finish().await
    }

    async fn open_incident_on(
        &self,
        connection: &mut dyn Session,
        kind: IncidentKind,
        detail: &str,
    ) -> Result<(), Error> {
        let opened = self
            .store
            .open_incident(connection, kind.as_str(), detail)
            .await;
        opened.map_err(Error::database(STORING))?;
        tracing::error!(target: "outbox_runtime::incidents", "{}", self.describe_incident(kind, detail));
        Ok(())
    }

    pub(crate) async fn store_last_seen(
        &self,
        kind: IncidentKind,
        seen: &str,
    ) -> Result<(), Error> {
        self.store_last_seen_of(kind.as_str(), seen).await
    }

    pub(crate) async fn store_mark(
        &self,
        mark: IncidentMark<'_>,
        value: &str,
    ) -> Result<(), Error> {
        self.store_last_seen_of(&mark.to_string(), value).await
    }

    async fn store_last_seen_of(&self, kind: &str, seen: &str) -> Result<(), Error> {
        store_write!(self, STORING, store_last_seen(kind, seen))
    }

    /// The address of the database, and the outbox table in it.
    pub(crate) fn location(&self) -> (String, String) {
        (
            self.store.address(),
            self.names().qualified("outbox_message"),
        )
    }

    pub(crate) fn describe_incident(&self, kind: IncidentKind, detail: &str) -> HealthReason {
        HealthReason::new(detail, kind.remedy(self.name()))
    }

    /// Degrades the health while the incident is open.
    pub(crate) fn report_incident(
        &self,
        health: &HealthHandle,
        kind: IncidentKind,
        detail: Option<&str>,
    ) {
        match detail {
            Some(detail) => {
                health.degrade_from_tables(kind.as_str(), self.describe_incident(kind, detail))
            }
            None => health.recover(kind.as_str()),
        }
    }
}

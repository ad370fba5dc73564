//! Reads the open incidents.

use serde::Serialize;
use time::OffsetDateTime;

use crate::coordination::incidents::{IncidentKind, log_check};
use crate::operator::inspect::text::option;
use crate::service::Service;
use crate::store::stored_texts::REPLAY_DETAIL;
use crate::store::{BrokerKind, Session, SqlResult, from_millis};

/// An open incident. The [module](crate::incidents) has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Incident {
    /// The kind.
    pub kind: IncidentKind,
    /// When it was detected, by the database's clock. `None` if no instance has run since it happened, and for a
    /// changed broker.
    #[serde(with = "time::serde::rfc3339::option")]
    pub detected_at: Option<OffsetDateTime>,
    /// What has happened, as a sentence.
    pub detail: String,
}

impl Incident {
    pub(super) fn changed_broker() -> Self {
        Self {
            kind: IncidentKind::ChangedBroker,
            detected_at: None,
            detail:
                "the service has moved to a broker, but no running relay uses that broker, so nothing is published"
                    .to_owned(),
        }
    }

    /// What an operator of this service must do.
    pub(crate) fn remedy(&self, service: &str) -> String {
        match log_check::LogVerdict::Replaced.detail() == Some(&self.detail) {
            true => "start a relay".to_owned(),
            false => self.kind.remedy_with(&option("--service", service)),
        }
    }
}

/// The replays whose messages wait.
pub(super) struct HeldReplays {
    pub(super) incident: Incident,
    pub(super) ids: Vec<String>,
    pub(super) messages: u64,
}

impl Service {
    /// The open incidents, including reused ids that no relay has seen yet.
    pub(crate) async fn open_incidents(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<Incident>> {
        let rows = self.store.read_incidents(connection).await?;
        let open = rows.into_iter().filter_map(|row| {
            Some(Incident {
                kind: row.kind.parse().ok()?,
                detected_at: Some(row.detected_at?),
                detail: row.detail,
            })
        });
        let mut open: Vec<_> = open.collect();
        let state = self.store.log_state(connection, None).await?;
        if state.incident.is_none()
            && let Some(detail) = log_check::verdict(&state).detail()
        {
            open.push(Incident {
                kind: IncidentKind::ReusedIds,
                detected_at: None,
                detail: detail.to_owned(),
            });
        }
        let replays = self.held_replays(connection, 1).await?;
        open.extend(replays.map(|held| held.incident));
        // While one relay has the broker, it takes all shards, and no event waits.
        if let (1.., 0) = self.store.count_relays(connection).await? {
            let stored = self.store.stored_broker(connection).await?;
            if stored.is_some_and(BrokerKind::is_external) {
                open.push(Incident::changed_broker());
            }
        }
        Ok(open)
    }

    /// Reads up to `lanes` dead letters. Returns `None` if no replay has one.
    pub(super) async fn held_replays(
        &self,
        connection: &mut dyn Session,
        lanes: i64,
    ) -> SqlResult<Option<HeldReplays>> {
        let held = self.store.held_replays(connection, lanes).await?;
        let since = held.iter().filter_map(|row| row.2).min();
        Ok((!held.is_empty()).then(|| HeldReplays {
            incident: Incident {
                kind: IncidentKind::Replay,
                detected_at: since.map(|millis| OffsetDateTime::UNIX_EPOCH + from_millis(millis)),
                detail: REPLAY_DETAIL.to_owned(),
            },
            messages: held.iter().map(|row| row.1.unsigned_abs()).sum(),
            ids: held
                .into_iter()
                .map(|row| row.0)
                .filter(|id| !id.is_empty())
                .collect(),
        }))
    }
}

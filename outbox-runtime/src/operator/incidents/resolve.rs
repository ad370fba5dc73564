//! What operators do about incidents.

use std::str::FromStr;

use serde::Serialize;

use super::open::Incident;
use crate::coordination::incidents::{IncidentKind, Replay, Resolution};
use crate::operator::inspect::text::option;
use crate::operator::mode::Mode;
use crate::operator::operations::{OperationError, Operations};
use crate::store::{BrokerKind, Error, NoteRow, Session, Signal};

const RESOLVING: &str = "resolving an incident";

/// What resolving an incident did or would do. The [module](crate::incidents) has an example.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Resolved {
    /// The incident.
    pub incident: Incident,
    /// The number of doubtful events. A backfill publishes them. For a replay: its messages that are parked so far.
    pub events: u64,
    /// For reused ids: the events up to this log id occurred before the last position was stored. They are published,
    /// unless they were scheduled, republished or inserted with an earlier time.
    pub old_up_to: Option<i64>,
}

impl Operations {
    /// Ends an [incident](crate::incidents) in one transaction. Fails if no such incident is open, or if its cause is
    /// still there.
    ///
    /// After reused ids, a backfill publishes the outbox from its start, in the order of its ids. After a replaced
    /// slot, it copies the unconfirmed events to the end of the outbox, so they arrive after newer ones. After a
    /// replay, the consumers apply the decision to its messages, in their order.
    pub async fn resolve_incident(
        &self,
        kind: IncidentKind,
        resolution: Resolution,
        mode: Mode,
    ) -> Result<Resolved, OperationError> {
        let Mode::Apply(note) = mode else {
            let mut connection = self.service.connection().await?;
            return Ok(self
                .plan_resolution(&mut *connection, kind, resolution)
                .await?
                .report);
        };
        let failed = Error::database(RESOLVING);
        let mut transaction = self.service.begin_with_lock_timeout().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        match kind {
            IncidentKind::Replay => store.add_failure_codes(connection).await,
            IncidentKind::ChangedBroker => Ok(()),
            _ => store.lock_log(connection).await.map(drop),
        }
        .map_err(failed)?;
        let plan = self.plan_resolution(connection, kind, resolution).await?;
        let is_accepted = resolution == Resolution::Accept;
        match (kind, is_accepted) {
            (IncidentKind::ReusedIds, true) => store.rewind(connection, plan.last_id).await,
            (IncidentKind::ReusedIds, false) => store.rewind(connection, plan.after).await,
            (IncidentKind::ReplacedSlot, false) => store.backfill(connection, plan.after).await,
            (IncidentKind::ChangedBroker, _) => store.forget_broker(connection).await,
            _ => Ok(()),
        }
        .map_err(failed)?;
        for id in &plan.replays {
            let decided = Replay(id)
                .decide(&self.service, connection, resolution)
                .await;
            decided.map_err(failed)?;
        }
        store
            .close_incident(connection, kind.as_str())
            .await
            .map_err(failed)?;
        let action = resolution.as_str();
        let reason = format!("{} ({kind}, {} events)", note.reason(), plan.report.events);
        let row = NoteRow {
            reason: &reason,
            ..note.row(self.service.clock.new_id())
        };
        store
            .add_note(connection, action, "", row)
            .await
            .map_err(failed)?;
        transaction.commit().await?;
        tracing::info!(
            target: "outbox_runtime::incidents::resolve",
            %kind,
            operator = note.operator(),
            action,
            "an operator resolved an incident"
        );
        self.service.signal_now(Signal::Released).await;
        self.service.signal_now(Signal::Consumers).await;
        self.service.signal_now(Signal::Parked).await;
        Ok(plan.report)
    }

    async fn plan_resolution(
        &self,
        connection: &mut dyn Session,
        kind: IncidentKind,
        resolution: Resolution,
    ) -> Result<Plan, OperationError> {
        let failed = Error::database(RESOLVING);
        let store = &*self.service.store;
        let is_decision = matches!(resolution, Resolution::Handle | Resolution::Drop);
        let fits = match kind {
            IncidentKind::Replay => is_decision,
            IncidentKind::ChangedBroker => resolution == Resolution::Accept,
            _ => !is_decision,
        };
        if !fits {
            let remedy = kind.remedy_with(&option("--service", self.service.name()));
            return Err(OperationError::Invalid(format!(
                "this action does not resolve the incident `{kind}`; {remedy}"
            )));
        }
        if kind == IncidentKind::ChangedBroker {
            return self.plan_return(connection).await;
        }
        if is_decision {
            let held = self.service.held_replays(connection, i64::MAX).await;
            let held = held.map_err(failed)?.ok_or_else(|| not_open(kind))?;
            return Ok(Plan {
                report: Resolved {
                    incident: held.incident,
                    events: held.messages,
                    old_up_to: None,
                },
                after: 0,
                last_id: 0,
                replays: held.ids,
            });
        }
        let open = self
            .service
            .open_incidents(connection)
            .await
            .map_err(failed)?;
        let incident = open.into_iter().find(|incident| incident.kind == kind);
        let incident = incident.ok_or_else(|| not_open(kind))?;
        let row = self.service.read_incident(connection, kind).await?;
        let after = match (kind, resolution) {
            (IncidentKind::LostCommits, Resolution::Accept) => i64::MAX,
            (IncidentKind::LostCommits | IncidentKind::Replay | IncidentKind::ChangedBroker, _) => {
                let text = "lost commits have no backfill; repair them with `outbox reconcile` and `outbox republish`, \
                            then accept";
                return Err(OperationError::Invalid(text.to_owned()));
            }
            (_, Resolution::BackfillAfter(id)) => id.max(0),
            (IncidentKind::ReusedIds, _) => 0,
            (IncidentKind::ReplacedSlot, _) => row.position,
        };
        self.require_repair(connection, kind, &row.last_seen)
            .await?;
        let doubtful = store
            .doubtful_events(connection, after, kind == IncidentKind::ReusedIds)
            .await;
        let (events, last_id, old_up_to) = doubtful.map_err(failed)?;
        let report = Resolved {
            incident,
            events: events.unsigned_abs(),
            old_up_to: old_up_to.filter(|&id| id > after),
        };
        Ok(Plan {
            report,
            after,
            last_id,
            replays: Vec::new(),
        })
    }

    /// A return from a broker can also be confirmed before the new instances start, or after an older release has made it.
    async fn plan_return(&self, connection: &mut dyn Session) -> Result<Plan, OperationError> {
        let failed = Error::database(RESOLVING);
        let store = &*self.service.store;
        let stored = store.stored_broker(connection).await.map_err(failed)?;
        if stored.is_some_and(BrokerKind::is_external) {
            if store.count_relays(connection).await.map_err(failed)?.1 > 0 {
                return Err(not_repaired(
                    "a relay still publishes events",
                    "stop the instances that have the broker",
                ));
            }
            // They are below the positions, so no reader would get them.
            let parked = store.parked_summary(connection, 1).await.map_err(failed)?;
            if parked.iter().any(|one| one.consumer.is_none()) {
                return Err(not_repaired(
                    "the relay has parked events",
                    "publish them with the former broker, or discard them",
                ));
            }
        } else if store.routing(connection).await.map_err(failed)?.is_none() {
            return Err(not_open(IncidentKind::ChangedBroker));
        }
        Ok(Plan {
            report: Resolved {
                incident: Incident::changed_broker(),
                events: 0,
                old_up_to: None,
            },
            after: 0,
            last_id: 0,
            replays: Vec::new(),
        })
    }

    /// Fails while the same would happen again.
    async fn require_repair(
        &self,
        connection: &mut dyn Session,
        kind: IncidentKind,
        last_seen: &str,
    ) -> Result<(), OperationError> {
        let found = match kind {
            IncidentKind::LostCommits | IncidentKind::Replay | IncidentKind::ChangedBroker => None,
            IncidentKind::ReusedIds => {
                let settings = self.service.store.unsafe_settings(connection).await;
                let mut settings = settings.map_err(Error::database(RESOLVING))?.into_iter();
                let critical = settings.find(|setting| setting.is_critical);
                critical.map(|setting| (setting.problem, setting.remedy))
            }
            IncidentKind::ReplacedSlot => {
                let slot = last_seen.split(' ').next().unwrap_or_default();
                let state = self.service.store.replication(connection, slot).await?;
                let is_missing =
                    !slot.is_empty() && state.is_some_and(|state| state.confirmed.is_none());
                let problem = format!("the replication slot `{slot}` is missing or invalid");
                is_missing.then(|| (problem, "start Debezium, which creates it".to_owned()))
            }
        };
        found.map_or(Ok(()), |(problem, remedy)| {
            Err(not_repaired(&problem, &remedy))
        })
    }
}

struct Plan {
    report: Resolved,
    /// The events above this id are doubtful.
    after: i64,
    /// The highest id of the outbox.
    last_id: i64,
    /// The ids of the replays to decide about.
    replays: Vec<String>,
}

fn not_open(kind: IncidentKind) -> OperationError {
    OperationError::NotFound(format!(
        "no incident `{kind}` is open; `outbox status` lists the open ones"
    ))
}

fn not_repaired(problem: &str, remedy: &str) -> OperationError {
    OperationError::Refused(format!("{problem}; first: {remedy}"))
}

/// Also accepts upper case, and `-` instead of `_`.
impl FromStr for IncidentKind {
    type Err = OperationError;

    fn from_str(text: &str) -> Result<Self, OperationError> {
        const UNKNOWN: &str = "unknown kind of incident; use reused_ids, replaced_slot, lost_commits, replay or changed_broker";
        let name = text.trim().to_ascii_lowercase().replace('-', "_");
        let found = Self::ALL.into_iter().find(|kind| kind.as_str() == name);
        found.ok_or_else(|| OperationError::Invalid(UNKNOWN.to_owned()))
    }
}

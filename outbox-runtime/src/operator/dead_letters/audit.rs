use std::collections::BTreeSet;

use serde::Serialize;
use time::OffsetDateTime;
use uuid::Uuid;

use super::messages::MAX_COUNT;
use crate::operator::operations::{OperationError, Operations};
use crate::service::store_read;
use crate::store::Error;

const READING: &str = "reading the notes of operators";

/// One run of an operator, see [`Operations::audit`](crate::operations::Operations::audit).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct AuditEntry {
    /// The column `run` of its notes.
    pub run: Uuid,
    /// The time of its last note, by the database's clock.
    #[serde(with = "time::serde::rfc3339")]
    pub at: OffsetDateTime,
    /// The column `action` of its notes, such as `requeue`.
    pub action: String,
    /// The operator's name.
    pub operator: String,
    /// The reason.
    pub reason: String,
    /// The number of messages, up to [`MAX_COUNT`]. 0 if the action is not about messages.
    pub messages: u64,
    /// The consumers of the counted messages, or the name of the saga. The relay is `@relay`.
    pub consumers: BTreeSet<String>,
    /// The event types of the counted messages.
    pub event_types: BTreeSet<String>,
    /// The aggregates of the first 5 messages. Version 0.1.28 has not stored them.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub aggregates: BTreeSet<AuditedAggregate>,
    /// The id of the saga.
    pub saga_id: Option<String>,
    /// The external calls that it has settled, until retention removes them.
    pub calls: Vec<SettledCall>,
}

/// An aggregate in an [`AuditEntry`].
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[non_exhaustive]
pub struct AuditedAggregate {
    /// Its type.
    pub aggregate_type: String,
    /// Its id.
    pub aggregate_id: String,
}

/// An external call in an [`AuditEntry`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct SettledCall {
    /// The id of the call.
    pub id: i64,
    /// The name in `#[external_call]`.
    pub name: String,
    /// The handler's key, such as `order-17:charge`.
    pub idempotency_key: String,
}

impl Operations {
    /// Whether the audit has a change with this [id](super::Note::with_run).
    pub async fn has_run(&self, run: Uuid) -> Result<bool, Error> {
        Ok(!store_read!(self.service, READING, audit_subjects(run, 1))?.is_empty())
    }

    /// Lists what all operators or one have done, newest first. `limit` is the maximum number of runs, 1 to 10,000.
    pub async fn audit(
        &self,
        since: OffsetDateTime,
        operator: Option<&str>,
        limit: u32,
    ) -> Result<Vec<AuditEntry>, OperationError> {
        Error::check_range("limit", limit, MAX_COUNT)?;
        let mut connection = self.service.connection().await?;
        let store = &*self.service.store;
        let runs = store
            .audit_runs(&mut *connection, since, operator, limit)
            .await
            .map_err(Error::database(READING))?;
        let mut entries = Vec::new();
        for (run, at, action, operator, reason, saga_id) in runs {
            let subjects = store
                .audit_subjects(&mut *connection, run, MAX_COUNT)
                .await
                .map_err(Error::database(READING))?;
            let mut messages = 0;
            let mut consumers = BTreeSet::new();
            let mut event_types = BTreeSet::new();
            for (consumer, event_type, notes) in subjects {
                if !consumer.is_empty() {
                    consumers.insert(consumer);
                }
                if !event_type.is_empty() {
                    event_types.insert(event_type);
                    messages += notes.unsigned_abs();
                }
            }
            let mut calls = Vec::new();
            if matches!(action.as_str(), "happened" | "did_not_happen") {
                let rows = store.audit_calls(&mut *connection, run).await;
                let rows = rows.map_err(Error::database(READING))?.into_iter();
                calls.extend(rows.map(|(id, name, idempotency_key)| SettledCall {
                    id,
                    name,
                    idempotency_key,
                }));
            }
            let aggregates = store.audit_aggregates(&mut *connection, run).await;
            let aggregates = aggregates.map_err(Error::database(READING))?.into_iter();
            let aggregates = aggregates.map(|(aggregate_type, aggregate_id)| AuditedAggregate {
                aggregate_type,
                aggregate_id,
            });
            entries.push(AuditEntry {
                aggregates: aggregates.collect(),
                run,
                at,
                action,
                operator,
                reason,
                messages,
                consumers,
                event_types,
                saga_id,
                calls,
            });
        }
        Ok(entries)
    }
}

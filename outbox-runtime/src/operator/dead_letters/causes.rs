use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use time::OffsetDateTime;

use super::READING;
use super::final_causes::FinalCause;
use super::messages::MAX_COUNT;
use super::next_step::NextStep;
use crate::operator::operations::{OperationError, Operations};
use crate::store::{CauseId, Error, FailureCode, OpenCall, ParkedId, RELAY, Session, SqlResult};

/// The result of [`Operations::message_causes`](crate::operations::Operations::message_causes).
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Causes {
    /// The causes, the most frequent first.
    pub causes: Vec<Cause>,
    /// Whether the limit left out causes. They can be more frequent than the listed ones.
    pub has_more: bool,
    /// The causes of the final failures of the last 24 hours, the most frequent first. The limit does not apply to them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub final_failures: Vec<FinalCause>,
}

/// The failed messages of one consumer with the same kind of error.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Cause {
    /// The fingerprint, for [`ParkedFilter::cause_id`](super::ParkedFilter::cause_id).
    pub id: CauseId,
    /// The consumer. Empty for events without a handler; `None` for the relay.
    pub consumer: Option<String>,
    /// The number of dead messages, up to [`MAX_COUNT`].
    pub dead: u64,
    /// The number of retrying messages, up to [`MAX_COUNT`].
    pub retrying: u64,
    /// When the first of them began to fail. Both times are from the 100 oldest and the 100 newest messages.
    #[serde(with = "time::serde::rfc3339::option")]
    pub first_at: Option<OffsetDateTime>,
    /// When one of them last failed.
    #[serde(with = "time::serde::rfc3339::option")]
    pub last_at: Option<OffsetDateTime>,
    /// The [tenants](crate::Tenants) of the 100 oldest and the 100 newest messages.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub tenants: BTreeSet<String>,
    /// One of the messages.
    pub example_id: ParkedId,
    /// Its last error.
    pub example: String,
    #[serde(skip)]
    code: Option<FailureCode>,
    #[serde(skip)]
    call: Option<OpenCall>,
    #[serde(skip)]
    has_failure_event: bool,
}

impl Cause {
    /// What an operator should do about its example. The id of a call is that of the example.
    pub fn next_step(&self) -> NextStep {
        match self.dead {
            0 => NextStep::Retrying,
            _ => NextStep::of_dead(self.code, self.call, self.has_failure_event),
        }
    }
}

impl Operations {
    /// Groups dead and retrying messages by cause and consumer. `limit` is the maximum number of groups, 1 to 10,000.
    /// The result also has the recent [final failures](crate::dead_letters::FinalCause).
    pub async fn message_causes(&self, limit: u32) -> Result<Causes, OperationError> {
        Error::check_range("limit", limit, MAX_COUNT)?;
        let mut connection = self.service.connection().await?;
        let causes = self.read_causes(&mut *connection, limit).await;
        Ok(causes.map_err(Error::database(READING))?)
    }

    async fn read_causes(&self, connection: &mut dyn Session, limit: u32) -> SqlResult<Causes> {
        let store = &*self.service.store;
        let tenants = self.service.known_tenants(connection).await?;
        let mut causes = BTreeMap::new();
        let mut after = (i64::MIN, String::new(), String::new());
        let has_more = loop {
            let next = store.next_cause(connection, &after, MAX_COUNT).await?;
            let Some((id, consumer, waits_for, count, example_id, (example, code, call))) = next
            else {
                break false;
            };
            after = (id, consumer.clone(), waits_for.clone());
            if waits_for == "program" {
                continue;
            }
            let key = (id, consumer.clone());
            if causes.len() == limit as usize && !causes.contains_key(&key) {
                break true;
            }
            let cause = causes.entry(key).or_insert(Cause {
                id: CauseId(id),
                consumer: (consumer != RELAY).then_some(consumer),
                dead: 0,
                retrying: 0,
                first_at: None,
                last_at: None,
                tenants: BTreeSet::new(),
                example_id: ParkedId::new(example_id),
                example: example.unwrap_or_default(),
                code: code.as_deref().and_then(FailureCode::parse),
                call,
                has_failure_event: false,
            });
            let (first_at, last_at) = store.cause_times(connection, &after).await?;
            cause.first_at = cause.first_at.into_iter().chain(first_at).min();
            cause.last_at = cause.last_at.max(last_at);
            if let Some(tenants) = &tenants {
                let found = store.cause_tenants(connection, tenants, &after).await?;
                cause.tenants.extend(found.into_values());
            }
            match waits_for.as_str() {
                "retry" => cause.retrying = count.unsigned_abs(),
                _ => cause.dead = (cause.dead + count.unsigned_abs()).min(MAX_COUNT.into()),
            }
        };
        let mut causes: Vec<_> = causes.into_values().collect();
        let names = store.consumer_list(connection).await?.names;
        let examples = Vec::from_iter(causes.iter().map(|cause| cause.example_id.number()));
        let mut failures = store.failures(connection, &examples).await?;
        for cause in &mut causes {
            let failure = failures.remove(&cause.example_id.number());
            let failure = failure.unwrap_or_default();
            cause.call = cause.call.filter(|call| call.needs_operator(&failure));
            cause.has_failure_event = failure.event_type.is_some();
            names.show(&mut cause.consumer);
        }
        causes.sort_by_key(|cause| Reverse(cause.dead + cause.retrying));
        Ok(Causes {
            causes,
            has_more,
            final_failures: FinalCause::read(store, connection).await?,
        })
    }
}

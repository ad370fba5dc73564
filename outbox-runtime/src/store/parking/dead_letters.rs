use serde::de::DeserializeOwned;
use time::OffsetDateTime;
use uuid::Uuid;

use super::message::{
    FailedAttempt, OpenCall, OperatorAction, OperatorNote, ParkedContent, ParkedId, ParkedMessage,
};
use crate::domain::MessageId;
use crate::store::driver::query::{Query, Statement, queries};
use crate::store::driver::row::{Column, FromRow, Row, RowReader, from_row};
use crate::store::{
    CauseId, Criteria, Dialect, FailureCode, JobCondition, JobRef, NoteRow, ParkReason,
    ParkedLookup, RELAY, Session, SqlResult, Store, TypedStore, Value,
};

/// Selects parked messages to read.
#[derive(Debug, Clone)]
pub(crate) struct ParkedRequest<'a> {
    /// Maximum number of messages.
    pub limit: i64,
    /// Only these ids.
    pub ids: &'a [i64],
    /// The criteria of the filter.
    pub criteria: &'a Criteria,
}

/// Changes parked messages for operators.
///
/// Call `lock_parked`, [`Store::list_parked`] and `change_parked` in one transaction.
pub trait DeadLetterStore: Dialect {
    /// Returns the first `most` messages behind each message, as pairs of ids.
    fn parked_behind(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        ids: &[i64],
        most: i64,
    ) -> impl Future<Output = SqlResult<Vec<(i64, i64)>>> + Send;

    /// Locks the lanes of these messages until the transaction ends, so that relays and consumers can't change them.
    /// Returns the ids of the messages whose lanes could be locked.
    fn lock_parked(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        ids: &[i64],
    ) -> impl Future<Output = SqlResult<Vec<i64>>> + Send;

    /// Requeues or discards messages and writes the notes. Returns the number of changed messages.
    fn change_parked(
        connection: &mut Self::Connection,
        store: &TypedStore<Self>,
        action: OperatorAction,
        ids: &[i64],
        note: NoteRow<'_>,
    ) -> impl Future<Output = SqlResult<u64>> + Send;
}

/// Parked messages for operators.
impl Store {
    queries! {
        /// Reads the database's clock.
        pub(crate) fn current_time() -> OffsetDateTime = now.one;

        /// Returns the last note of each run, newest first.
        pub(crate) fn audit_runs(since: OffsetDateTime, operator: Option<&str>, limit: u32) -> Vec<RunColumns>
            = audit_runs.all;

        /// Returns id, name and idempotency key of the calls that a run has settled.
        pub(crate) fn audit_calls(run: Uuid) -> Vec<(i64, String, String)> = audit_calls.all;
    }

    /// Returns ascending positions above `after`, each with the id of its message. A lane can be empty. A lookup without
    /// an index ends at `scan_up_to`.
    pub(crate) async fn parked_candidates(
        &self,
        connection: &mut dyn Session,
        lookup: ParkedLookup<'_>,
        after: i64,
        scan_up_to: i64,
        limit: i64,
    ) -> SqlResult<Vec<(i64, Option<i64>)>> {
        let criteria = lookup.criteria;
        let query = self
            .sql
            .parked_candidates
            .bind(lookup.name)
            .bind(after)
            .bind(limit)
            .bind(lookup.text)
            .bind(criteria.message_id.as_ref().map(MessageId::as_uuid))
            .bind(criteria.cause_id.map(CauseId::number))
            .bind(criteria.older_than)
            .bind(criteria.newer_than)
            .bind(criteria.is_discarded())
            .bind(scan_up_to);
        query.all(connection).await
    }

    /// Returns the id of the message that is `rows` messages after `after`; `None` if there are fewer.
    pub(crate) async fn parked_window(
        &self,
        connection: &mut dyn Session,
        after: i64,
        rows: i64,
    ) -> SqlResult<Option<i64>> {
        let lookup = ParkedLookup {
            name: "window",
            text: None,
            criteria: &Criteria::default(),
        };
        let found = self.parked_candidates(connection, lookup, after, i64::MAX, rows);
        Ok(found.await?.first().map(|&(id, _)| id))
    }

    /// Returns the next group of failed lanes. `after` has the first three columns of the previous one.
    pub(crate) async fn next_cause(
        &self,
        connection: &mut dyn Session,
        (cause, consumer, waits_for): &(i64, String, String),
        ceiling: u32,
    ) -> SqlResult<Option<CauseColumns>> {
        let query = self.sql.parked_next_cause.bind(*cause);
        let query = query.bind(consumer).bind(waits_for).bind(ceiling);
        query.optional(connection).await
    }

    /// Returns the first and the last failure of a group of failed lanes.
    pub(crate) async fn cause_times(
        &self,
        connection: &mut dyn Session,
        (cause, consumer, waits_for): &(i64, String, String),
    ) -> SqlResult<(Option<OffsetDateTime>, Option<OffsetDateTime>)> {
        let query = self.sql.parked_cause_times.bind(*cause);
        query.bind(consumer).bind(waits_for).one(connection).await
    }

    /// Counts the first notes of a run by consumer and event type.
    pub(crate) async fn audit_subjects(
        &self,
        connection: &mut dyn Session,
        run: Uuid,
        ceiling: u32,
    ) -> SqlResult<Vec<(String, String, i64)>> {
        let query = self.sql.audit_subjects.bind(run).bind(ceiling);
        let rows: Vec<(_, LossyText, _)> = query.all(connection).await?;
        Ok(rows.into_iter().map(|it| (it.0, it.1.0, it.2)).collect())
    }

    /// Returns the type and the id of the aggregates in the first notes of a run.
    pub(crate) async fn audit_aggregates(
        &self,
        connection: &mut dyn Session,
        run: Uuid,
    ) -> SqlResult<Vec<(String, String)>> {
        let query = self.sql.audit_aggregates.bind(run);
        let rows: Vec<(LossyText, LossyText)> = query.all(connection).await?;
        Ok(rows.into_iter().map(|(kind, id)| (kind.0, id.0)).collect())
    }

    /// Returns the kind and the text of the names in recent rows.
    pub(crate) async fn recent_names(
        &self,
        connection: &mut dyn Session,
    ) -> SqlResult<Vec<(String, String)>> {
        let rows: Vec<(_, LossyText)> = self.sql.recent_names.query().all(connection).await?;
        Ok(rows.into_iter().map(|it| (it.0, it.1.0)).collect())
    }

    /// Returns parked and discarded messages, ordered by id, without their tenants.
    pub(crate) async fn list_parked(
        &self,
        connection: &mut dyn Session,
        request: &ParkedRequest<'_>,
    ) -> SqlResult<Vec<ParkedMessage>> {
        let query = request.query(&self.sql.parked_list);
        let mut all: Vec<ParkedMessage> = query.all(connection).await?;
        if all.is_empty() {
            return Ok(all);
        }
        let failed = all
            .iter()
            .filter(|one| one.consumer.is_some() && one.last_cause.is_some());
        let failed = Vec::from_iter(failed.map(|one| one.id.number()));
        let mut failures = self.failures(connection, &failed).await?;
        let list = self.consumer_list(connection).await?;
        let jobs = Vec::from_iter(all.iter().map(|one| JobRef {
            parked: Some(one.id),
            ..JobRef::new(
                one.consumer.as_deref().unwrap_or(RELAY),
                one.message_id.as_uuid(),
            )
        }));
        let jobs = self.job_facts(connection, &list, &jobs).await?;
        for (message, mut job) in all.iter_mut().zip(jobs) {
            let failure = failures.remove(&message.id.number()).unwrap_or_default();
            message.call = message.call.filter(|call| call.needs_operator(&failure));
            message.failure_event = failure.event_type;
            message.waits_for_rate = job.lane.waits_for_rate && !job.is_behind;
            // A list describes this row, even if another copy was handled or the consumer has ended.
            job.has_key = false;
            job.is_absent = false;
            message.condition = JobCondition::of(&job);
            message.running_since = job
                .run
                .since
                .filter(|_| message.condition == JobCondition::Running);
        }
        Ok(all)
    }

    /// The id of each listed message, and its last error.
    pub(crate) async fn parked_errors(
        &self,
        connection: &mut dyn Session,
        request: &ParkedRequest<'_>,
    ) -> SqlResult<Vec<(i64, Option<String>)>> {
        let errors = self.sql.parked_errors.around(&self.sql.parked_list);
        request.query(&errors).all(connection).await
    }

    /// Counts parked and discarded messages.
    pub(crate) async fn count_parked(
        &self,
        connection: &mut dyn Session,
        request: &ParkedRequest<'_>,
    ) -> SqlResult<i64> {
        let count = self.sql.count_rows.around(&self.sql.parked_list);
        request.query(&count).one(connection).await
    }

    /// Returns the columns that [`list_parked`](Self::list_parked) leaves out.
    pub(crate) async fn parked_content(
        &self,
        connection: &mut dyn Session,
        id: ParkedId,
    ) -> SqlResult<Option<ParkedContent>> {
        let query = self.sql.parked_content.bind(id.number());
        query.optional(connection).await
    }

    /// Returns the stored failed attempts, oldest first.
    pub(crate) async fn parked_attempts(
        &self,
        connection: &mut dyn Session,
        id: ParkedId,
    ) -> SqlResult<Vec<FailedAttempt>> {
        let query = self.sql.parked_attempts.bind(id.number());
        query.all(connection).await
    }

    /// Returns the newest notes about a message, newest first.
    pub(crate) async fn parked_notes(
        &self,
        connection: &mut dyn Session,
        message: &ParkedMessage,
        most: i64,
    ) -> SqlResult<Vec<OperatorNote>> {
        let query = self
            .sql
            .parked_notes
            .bind(message.message_id.as_uuid())
            .bind(message.consumer.as_deref().unwrap_or(RELAY))
            .bind(most);
        query.all(connection).await
    }
}

impl ParkedRequest<'_> {
    /// Binds the arguments of `parked_list.sql`.
    fn query<'a>(&'a self, statement: &'a Statement) -> Query<'a> {
        let criteria = self.criteria;
        statement
            .bind(self.ids)
            .bind(criteria.as_of)
            .bind(self.limit)
            .bind(Value::texts(
                criteria.states.iter().map(|state| state.as_str()),
            ))
            .bind(criteria.cause_id.map(CauseId::number))
            .bind(&criteria.event_type)
            .bind(&criteria.aggregate_type)
            .bind(&criteria.aggregate_id)
            .bind(&criteria.consumer)
            .bind(&criteria.correlation_id)
            .bind(criteria.message_id.as_ref().map(MessageId::as_uuid))
            .bind(criteria.older_than)
            .bind(criteria.newer_than)
            .bind(&criteria.cause)
    }
}

// A row of `parked_list.sql`.
from_row!(|row| ParkedMessage {
    id: ParkedId::new(row.read()?),
    consumer,
    state: read_name(row)?,
    condition: JobCondition::Unknown,
    running_since: None,
    attempts: u32::try_from(row.read::<i64>()?).unwrap_or_default(),
    parked_at,
    failing_since,
    next_attempt_at,
    discarded_at,
    last_cause,
    message_id: MessageId::from_uuid(row.read_if_valid().unwrap_or_default()),
    event_type: row.read_lossy()?.unwrap_or_default(),
    schema_version,
    aggregate_type: row.read_lossy()?,
    aggregate_id: row.read_lossy()?,
    sequence,
    correlation_id: row.read_lossy()?,
    tenant: None,
    producer: row.read_lossy()?,
    occurred_at: read_exact_time(row)?,
    payload_bytes,
    waits_behind: row.read::<Option<_>>()?.map(ParkedId::new),
    behind,
    failure_event: None,
    waits_for_rate: false,
    is_settled,
    waits_for_program,
    cause_id: row.read::<Option<_>>()?.map(CauseId),
    call,
    reason: row.read_lossy()?.as_deref().and_then(ParkReason::parse),
    code: row.read_lossy()?.as_deref().and_then(FailureCode::parse),
});

impl Column for OpenCall {
    fn get(row: &dyn Row, column: usize) -> SqlResult<Self> {
        Ok(match row.integer(column)? {
            id @ ..0 => Self::Settled(id.saturating_neg()),
            id => Self::Unknown(id),
        })
    }
}

/// Reads a time that may be invalid, and the fraction of its second in nanoseconds.
fn read_exact_time(row: &mut RowReader<'_>) -> SqlResult<Option<OffsetDateTime>> {
    let time: Option<OffsetDateTime> = row.read_if_valid();
    let nanos: Option<i64> = row.read()?;
    let exact = || time?.replace_nanosecond(nanos?.try_into().ok()?).ok();
    Ok(exact().or(time))
}

/// Reads a state or an action by its name.
fn read_name<T: DeserializeOwned>(row: &mut RowReader<'_>) -> SqlResult<T> {
    let name: String = row.read()?;
    serde_json::from_value(name.into()).map_err(sqlx::Error::decode)
}

// A row of `parked_content.sql`.
from_row!(|row| ParkedContent {
    causation_id: row.read_lossy()?,
    traceparent: row.read_lossy()?,
    tracestate: row.read_lossy()?,
    headers: row.read_lossy()?,
    business_key: row.read_lossy()?,
    idempotency_key: row.read_lossy()?,
    payload: row.read_lossy()?.unwrap_or_default(),
});

/// The columns of `parked_next_cause.sql`.
type CauseColumns = (i64, String, String, i64, i64, Example);

/// The error, its code and the call of a cause's example.
type Example = (Option<String>, Option<String>, Option<OpenCall>);

/// The columns of `audit_runs.sql`.
type RunColumns = (Uuid, OffsetDateTime, String, String, String, Option<String>);

/// A text that a writer in another language may have stored with invalid UTF-8.
struct LossyText(String);

impl FromRow for LossyText {
    fn from_row(row: &mut RowReader<'_>) -> SqlResult<Self> {
        Ok(Self(row.read_lossy()?.unwrap_or_default()))
    }
}

// A row of `parked_attempts.sql`.
from_row!(|row| FailedAttempt {
    attempt: u32::try_from(row.read::<i64>()?).unwrap_or_default(),
    failed_at,
    cause,
});

// A row of `parked_notes.sql`.
from_row!(|row| OperatorNote {
    run,
    action: read_name(row)?,
    parked_id: ParkedId::new(row.read()?),
    operator,
    reason,
    noted_at,
});

//! Lists the schedules of recurring events, raises a tick out of turn, and ends schedules. Start with
//! [`Operations::list_schedules`](crate::operations::Operations::list_schedules).

mod end;

use serde::Serialize;
use time::OffsetDateTime;

use super::mode::Mode;
use crate::operator::operations::{OperationError, Operations};
use crate::service::store_read;
use crate::store::{Advance, Backend, Error, OVERDUE_AFTER, RecurringRow, Signal, time_of_millis};
use crate::unit_of_work::Outbox;

/// The maximum `limit` of a list.
pub const MAX_LIMIT: u32 = 1_000;
const READING: &str = "reading the schedules";
const RAISING: &str = "raising a tick";

/// The schedule of a recurring event.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct Schedule {
    /// The declared name, or the event type, a slash and the business key.
    pub name: String,
    /// The cron expression.
    pub expression: String,
    /// The IANA name of its time zone.
    pub time_zone: String,
    /// The type of its events.
    pub event_type: String,
    /// Whether it ticks.
    pub state: ScheduleState,
    /// Whether a running instance declares it. It can't be ended then.
    pub is_declared: bool,
    /// The planned time of its last tick.
    #[serde(with = "time::serde::rfc3339::option")]
    pub last_at: Option<OffsetDateTime>,
    /// The planned time of its next tick.
    #[serde(with = "time::serde::rfc3339")]
    pub next_at: OffsetDateTime,
    /// Why it is invalid.
    pub problem: Option<String>,
}

/// Whether a [`Schedule`] ticks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum ScheduleState {
    /// It waits for its next tick.
    Active,
    /// Its next tick is more than a minute late.
    Overdue,
    /// No running instance declares it.
    Stopped,
    /// Its expression or its time zone can't be evaluated.
    Invalid,
}

impl ScheduleState {
    /// The name in JSON.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Active => "active",
            Self::Overdue => "overdue",
            Self::Stopped => "stopped",
            Self::Invalid => "invalid",
        }
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Raises a tick now, in addition to the planned ones. Returns the schedule with that tick as its last one.
    ///
    /// # Errors
    /// [`OperationError`] if the schedule does not exist, a planned tick is due, or the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call has its whole effect or none. The schedule's last tick shows which.
    pub async fn raise_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, OperationError> {
        self.operations().raise_schedule(name, mode).await
    }
}

impl Operations {
    /// Lists up to `limit` schedules, 1 to 1,000, in the order of their names, beginning with `from`.
    pub async fn list_schedules(&self, from: &str, limit: u32) -> Result<Vec<Schedule>, Error> {
        Error::check_range("limit", limit, MAX_LIMIT)?;
        let mut connection = self.service.connection().await?;
        let store = &*self.service.store;
        let connection = &mut *connection;
        let from = from.replace('\0', "");
        let read = async {
            let now = store.current_time(connection).await?;
            let rows = store.list_recurring(connection, &from, limit).await?;
            let schedules = rows.into_iter().map(|row| self.schedule(row, now));
            Ok(schedules.collect())
        };
        read.await.map_err(Error::database(READING))
    }

    async fn find_schedule(&self, name: &str) -> Result<Schedule, OperationError> {
        let first = self.list_schedules(name, 1).await?.pop();
        first
            .filter(|schedule| schedule.name == name)
            .ok_or_else(|| not_found(name))
    }

    /// See [`Outbox::raise_schedule`].
    pub async fn raise_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, OperationError> {
        let failed = Error::database(RAISING);
        let listed = self.find_schedule(name).await?;
        let Mode::Apply(note) = mode else {
            let now = store_read!(self.service, RAISING, current_time())?;
            return self.with_extra_tick(listed, now);
        };
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        let row = store.lock_recurring(connection, name).await;
        let row = row.map_err(failed)?.ok_or_else(|| not_found(name))?;
        let now = store.current_time(connection).await.map_err(failed)?;
        let note = note.row(self.service.clock.new_id());
        // The same request has reached two instances at once.
        if !store
            .audit_subjects(connection, note.run, 1)
            .await
            .map_err(failed)?
            .is_empty()
        {
            transaction.rollback().await?;
            return Ok(self.schedule(row, now));
        }
        let schedule = self.with_extra_tick(self.schedule(row.clone(), now), now)?;
        let mut advance = Advance::of(&row);
        advance
            .ticks
            .extend(schedule.last_at.map(OffsetDateTime::unix_timestamp));
        let ahead = self.service.test_time.calendar_offset();
        store
            .raise_ticks(connection, &[advance], ahead)
            .await
            .map_err(failed)?;
        store
            .add_note(connection, "raise_schedule", name, note)
            .await
            .map_err(failed)?;
        transaction.commit().await?;
        self.service.signal_now(Signal::Events).await;
        Ok(schedule)
    }

    /// Each tick has its own second, which is its sequence.
    fn with_extra_tick(
        &self,
        schedule: Schedule,
        now: OffsetDateTime,
    ) -> Result<Schedule, OperationError> {
        let now = now
            .saturating_add(self.service.test_time.calendar_offset())
            .unix_timestamp();
        let second = schedule
            .last_at
            .map_or(now, |last| now.max(last.unix_timestamp() + 1));
        if second >= schedule.next_at.unix_timestamp() {
            return Err(OperationError::Refused(format!(
                "a tick of the schedule {:?} is already due; wait for it, or start an instance that has the schedule and the \
                 feature `recurring`",
                schedule.name
            )));
        }
        Ok(Schedule {
            last_at: Some(time_of_millis(second * 1_000)),
            ..schedule
        })
    }

    fn schedule(&self, row: RecurringRow, now: OffsetDateTime) -> Schedule {
        let state = if row.problem.is_some() {
            ScheduleState::Invalid
        } else if row.declared_until.is_some_and(|end| end <= now) {
            ScheduleState::Stopped
        } else if now.saturating_add(self.service.test_time.calendar_offset()) - row.next_at
            > OVERDUE_AFTER
        {
            ScheduleState::Overdue
        } else {
            ScheduleState::Active
        };
        Schedule {
            name: row.name,
            expression: row.expression,
            time_zone: row.time_zone,
            event_type: row.event_type,
            state,
            is_declared: row.declared_until.is_some_and(|end| end > now),
            last_at: row.last_at,
            next_at: row.next_at,
            problem: row.problem,
        }
    }
}

fn not_found(name: &str) -> OperationError {
    OperationError::NotFound(format!(
        "unknown schedule {name:?}; see `outbox schedules list`"
    ))
}

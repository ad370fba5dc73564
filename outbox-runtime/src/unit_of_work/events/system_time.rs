//! Times of chrono and jiff. Both convert from and to `SystemTime`, so the runtime depends on neither for them.

use std::any::type_name;
use std::time::{SystemTime, UNIX_EPOCH};

use time::{Duration, OffsetDateTime};

use crate::domain::{EventSet, Metadata};
use crate::store::{Backend, Error};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::work::UnitOfWork;

/// Times of chrono and jiff.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Like [`raise_at`](Self::raise_at), with a time of chrono, jiff or the standard library.
    ///
    /// # Errors
    /// The errors of [`raise_at`](Self::raise_at).
    pub fn raise_at_time<E: EventSet>(
        &mut self,
        event: E,
        at: impl TryInto<SystemTime>,
    ) -> Result<(), Error> {
        self.raise_at(event, from_system_time(at)?)
    }

    /// Like [`reschedule_at`](Self::reschedule_at), with a time of chrono, jiff or the standard library.
    ///
    /// # Errors
    /// The errors of [`reschedule_at`](Self::reschedule_at).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn reschedule_at_time<E: EventSet>(
        &mut self,
        event: E,
        at: impl TryInto<SystemTime>,
    ) -> Result<bool, Error> {
        self.reschedule_at(event, from_system_time(at)?).await
    }

    /// The current time, see [`Outbox::now_as`].
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the time is outside of the range of `T`.
    pub fn now_as<T: TryFrom<SystemTime>>(&self) -> Result<T, Error> {
        convert(self.now())
    }
}

impl<DB: Backend> Outbox<DB> {
    /// [`now`](Self::now) as chrono's `DateTime<Utc>` or jiff's `Timestamp`.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the time is outside of the range of `T`.
    pub fn now_as<T: TryFrom<SystemTime>>(&self) -> Result<T, Error> {
        convert(self.now())
    }
}

impl Metadata {
    /// [`occurred_at`](Self::occurred_at) as chrono's `DateTime<Utc>` or jiff's `Timestamp`.
    ///
    /// # Errors
    /// [`Error::InvalidArgument`] if the time is outside of the range of `T`.
    pub fn occurred_at_as<T: TryFrom<SystemTime>>(&self) -> Result<T, Error> {
        convert(self.occurred_at)
    }
}

/// The nearest time. `From` would panic after the year 9999, which chrono's "never" is.
pub(crate) fn from_system_time(time: impl TryInto<SystemTime>) -> Result<OffsetDateTime, Error> {
    let invalid = "the time is outside of the range of `SystemTime`; choose a nearer one";
    let time = time
        .try_into()
        .map_err(|_| Error::InvalidArgument(invalid.to_owned()))?;
    let signed = |distance| Duration::try_from(distance).unwrap_or(Duration::MAX);
    Ok(match time.duration_since(UNIX_EPOCH) {
        Ok(after) => OffsetDateTime::UNIX_EPOCH.saturating_add(signed(after)),
        Err(before) => OffsetDateTime::UNIX_EPOCH.saturating_sub(signed(before.duration())),
    })
}

fn convert<T: TryFrom<SystemTime>>(time: OffsetDateTime) -> Result<T, Error> {
    let distance = time - OffsetDateTime::UNIX_EPOCH;
    let system = match distance.is_negative() {
        true => UNIX_EPOCH.checked_sub(distance.unsigned_abs()),
        false => UNIX_EPOCH.checked_add(distance.unsigned_abs()),
    };
    system
        .and_then(|system| system.try_into().ok())
        .ok_or_else(|| {
            Error::InvalidArgument(format!(
                "{time} is outside of the range of {}; use `OffsetDateTime`",
                type_name::<T>()
            ))
        })
}

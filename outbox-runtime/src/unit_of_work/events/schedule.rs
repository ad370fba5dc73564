use std::time::Duration;

use time::OffsetDateTime;

use crate::domain::{DomainEvent, EventSet, KeyLookup};
use crate::service::Service;
use crate::store::{Backend, Due, Error, REPEATED_KEY, in_utc};
use crate::unit_of_work::work::UnitOfWork;

/// Maximum number of years until a scheduled event is due.
const MAX_YEARS: u32 = 1_000;
const MAX_SECONDS: u64 = 366 * 24 * 3_600 * MAX_YEARS as u64;

/// Scheduled events.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Schedules an event without an aggregate for a time of the database's clock.
    ///
    /// The commit stores the event. A relay publishes it when it is due. A time in the past is due
    /// immediately. If the event has a business key, you can [cancel](Self::cancel_scheduled_event) or
    /// [reschedule](Self::reschedule_at) it.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # use time::OffsetDateTime;
    /// #[domain_event(version = 1, key = "{order_id}")]
    /// pub struct ReminderDue { pub order_id: i64 }
    ///
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// async fn remind(outbox: &Outbox<sqlx::Sqlite>, at: OffsetDateTime) -> Result<()> {
    ///     let mut uow = outbox.begin(MessageContext::new()).await?;
    ///     uow.raise_at(ReminderDue { order_id: 7 }, at)?;
    ///     uow.commit().await
    /// }
    /// ```
    ///
    /// # Errors
    /// The errors of [`raise`](Self::raise). If the business key is already stored or scheduled, a later
    /// operation or the commit returns [`Error::DuplicateEvent`], unless this unit of work has cancelled the key.
    // For another type of time, rustc shows the line with the name. A generic argument would break calls with `.into()`.
    #[rustfmt::skip]
    pub fn raise_at<E: EventSet>( // for chrono, jiff or `SystemTime`, call `raise_at_time`
        &mut self, event: E, at: OffsetDateTime,
    ) -> Result<(), Error> {
        self.schedule(&event, due_at(&self.outbox.inner, at))
    }

    /// Schedules an event without an aggregate. The delay begins when the commit writes the event. See
    /// [`raise_at`](Self::raise_at).
    ///
    /// # Errors
    /// [`Error::TooFarAhead`], and the errors of [`raise_at`](Self::raise_at).
    pub fn raise_after<E: EventSet>(&mut self, event: E, wait: Duration) -> Result<(), Error> {
        self.schedule(&event, due_after(wait)?)
    }

    /// Schedules an event, and cancels the scheduled one with the same [business key](DomainEvent::business_key).
    /// Returns `true` if it has replaced an event.
    ///
    /// If an event with this key was already published, the new one is published too.
    ///
    /// # Errors
    /// The errors of [`cancel_scheduled_event`](Self::cancel_scheduled_event) and [`raise`](Self::raise).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    #[rustfmt::skip]
    pub async fn reschedule_at<E: EventSet>( // for chrono, jiff or `SystemTime`, call `reschedule_at_time`
        &mut self, event: E, at: OffsetDateTime,
    ) -> Result<bool, Error> {
        let is_replaced = self.cancel_scheduled_event(&event).await?;
        self.raise_at(event, at)?;
        Ok(is_replaced)
    }

    /// Like [`reschedule_at`](Self::reschedule_at), with a delay that begins when the commit writes the event.
    ///
    /// ```
    /// # use std::time::Duration;
    /// # use outbox_runtime::prelude::*;
    /// #[domain_event(version = 1, key = "{cart_id}")]
    /// pub struct CartAbandoned { pub cart_id: i64 }
    ///
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// async fn changed(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, cart_id: i64) -> Result<bool> {
    ///     uow.reschedule_after(CartAbandoned { cart_id }, Duration::from_secs(3600)).await
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::TooFarAhead`], and the errors of [`reschedule_at`](Self::reschedule_at).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn reschedule_after<E: EventSet>(
        &mut self,
        event: E,
        wait: Duration,
    ) -> Result<bool, Error> {
        let due = due_after(wait)?;
        let is_replaced = self.cancel_scheduled_event(&event).await?;
        self.schedule(&event, due)?;
        Ok(is_replaced)
    }

    /// Cancels the scheduled event with the [business key](DomainEvent::business_key) of `event`. Other fields are
    /// ignored. The cancellation takes effect when this unit of work is committed.
    ///
    /// Returns `true` if the event was cancelled. Returns `false` if no such event is scheduled: it does not
    /// exist, was already cancelled, or was already due.
    ///
    /// Like [`connection`](Self::connection), it opens the transaction and writes the staged changes.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1, key = "{order_id}")]
    /// # pub struct ReminderDue { pub order_id: i64 }
    /// # #[cfg(feature = "sqlx-sqlite")]
    /// async fn paid(outbox: &Outbox<sqlx::Sqlite>) -> Result<bool> {
    ///     let mut uow = outbox.begin(MessageContext::new()).await?;
    ///     let is_cancelled = uow.cancel_scheduled_event(&ReminderDue { order_id: 7 }).await?;
    ///     uow.commit().await?;
    ///     Ok(is_cancelled)
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::NoBusinessKey`], [`Error::Key`], and the errors of [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn cancel_scheduled_event<E: EventSet>(&mut self, event: &E) -> Result<bool, Error> {
        self.step.begin()?;
        let event_type = event.__inner().event_type();
        let key = event.__inner().business_key()?;
        let key = key.ok_or(Error::NoBusinessKey { event_type })?;
        self.step.finish();
        self.cancel(event_type, KeyLookup::exact(key)).await
    }

    /// Like [`cancel_scheduled_event`](Self::cancel_scheduled_event), with the key as text.
    ///
    /// For the template `"{user}:due"`, these texts name the same event:
    ///
    /// - the result of [`DomainEvent::business_key`], such as `"ada%40example.com:due"`
    /// - the template with plain values, such as `"ada@example.com:due"`
    /// - the value of the only placeholder, such as `"ada@example.com"`
    ///
    /// The first form that fits applies. So pass the event itself if a value can contain `%` or a part of the template.
    ///
    /// # Errors
    /// [`Error::AmbiguousKey`] if the text can mean several keys, and an event with one of them would stay scheduled.
    /// Also the errors of [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn cancel_scheduled<E: DomainEvent>(
        &mut self,
        business_key: &str,
    ) -> Result<bool, Error> {
        self.step.begin()?;
        let lookup = KeyLookup::of_text(E::KEY_LITERALS, business_key);
        let lookup = lookup.ok_or(Error::AmbiguousKey {
            event_type: E::NAME,
        })?;
        self.step.finish();
        self.cancel(E::NAME, lookup).await
    }

    async fn cancel(&mut self, event_type: &'static str, lookup: KeyLookup) -> Result<bool, Error> {
        const CANCELLING: &str = "cancelling a scheduled event";
        self.flush().await?;
        self.step.begin()?;
        let connection = self.access.outbox_writer(&self.outbox).await?;
        let store = &self.outbox.inner.store;
        let scoped = |key| self.stage.scope.apply_to_event(event_type, key);
        let [mut keys, ambiguous] = [lookup.certain, lookup.ambiguous]
            .map(|keys| Vec::from_iter(keys.into_iter().map(scoped)));
        let is_cancelled = store
            .cancel_scheduled(connection, event_type, &with_repeated(&keys))
            .await
            .map_err(Error::database(CANCELLING))?;
        if !is_cancelled && !ambiguous.is_empty() {
            let is_missed = store
                .is_scheduled(connection, event_type, &with_repeated(&ambiguous))
                .await
                .map_err(Error::database(CANCELLING))?;
            if is_missed {
                return Err(Error::AmbiguousKey { event_type });
            }
            keys.extend(ambiguous);
        }
        for key in keys {
            self.stage.cancelled(event_type, key);
        }
        if is_cancelled {
            self.step.tracker.changed(event_type);
            self.step.tracker.flushed();
        }
        self.step.finish();
        Ok(is_cancelled)
    }

    fn schedule<E: EventSet>(&mut self, event: &E, due: Due) -> Result<(), Error> {
        self.step.begin()?;
        self.stage.schedule(event.__inner(), due)?;
        self.has_scheduled = true;
        self.step.tracker.changed(event.__inner().event_type());
        self.step.finish();
        Ok(())
    }
}

pub(super) fn due_at(service: &Service, at: OffsetDateTime) -> Due {
    let at = service.test_time.to_stored(in_utc(at));
    // Not all databases support times before 1970.
    Due::At(at.max(OffsetDateTime::UNIX_EPOCH))
}

pub(super) fn due_after(wait: Duration) -> Result<Due, Error> {
    match wait.as_secs() > MAX_SECONDS {
        true => Err(Error::TooFarAhead { years: MAX_YEARS }),
        false => Ok(Due::After(wait)),
    }
}

/// The keys, and the form that each has if its event was rescheduled after it had been published.
fn with_repeated(keys: &[String]) -> Vec<String> {
    let forms = |key: &String| [key.clone(), format!("{key}{REPEATED_KEY}")];
    keys.iter().flat_map(forms).collect()
}

use crate::domain::{AnyEvent, EventSet, MessageContext};
use crate::policy::cron::{Cron, Missed};
use crate::store::{Backend, Error, RecurringEvent};
use crate::unit_of_work::outbox::Outbox;
use crate::unit_of_work::stage::Stage;
use crate::unit_of_work::work::UnitOfWork;

const CHANGING: &str = "changing a schedule";

/// Recurring events.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Raises an event at each tick of `cron`, from the commit on. It needs the cargo feature `recurring`.
    ///
    /// The event's type and [business key](crate::DomainEvent::business_key) name the schedule, and an earlier one with that name
    /// is replaced. A tick that is already due is still raised. The ticks have the headers of this unit of work.
    ///
    /// Like [`connection`](Self::connection), it opens the transaction and writes the staged changes.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// use outbox_runtime::recurring::Cron;
    ///
    /// #[domain_event(version = 1, key = "{customer}")]
    /// pub struct ReportDue { pub customer: i64 }
    ///
    /// async fn subscribe<DB: Backend>(uow: &mut UnitOfWork<'_, DB>, customer: i64, cron: Cron) -> Result<()> {
    ///     uow.raise_every(ReportDue { customer }, cron).await
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::NoBusinessKey`], [`Error::EventTooLarge`], and the errors of
    /// [`raise`](Self::raise) and [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn raise_every<E: EventSet>(&mut self, event: E, cron: Cron) -> Result<(), Error> {
        self.step.begin()?;
        let name = self.schedule_name(event.__inner())?;
        let event_type = event.__inner().event_type();
        let event = self
            .outbox
            .encode_recurring(&mut self.stage, event.__inner(), &cron)?;
        self.has_scheduled = true;
        self.step.tracker.changed(event_type);
        self.step.finish();
        self.begin_schedule_change().await?;
        let connection = self.access.outbox_writer(&self.outbox).await?;
        let service = &self.outbox.inner;
        let now = service.store.current_time(connection).await;
        let now = now
            .map_err(Error::database(CHANGING))?
            .saturating_add(service.test_time.calendar_offset());
        let next = cron
            .next_after(now)
            .ok_or(Error::TooFarAhead { years: 1_000 })?;
        let put = service
            .store
            .put_recurring(connection, &name, &event, (next, Some(now)), None);
        put.await.map_err(Error::database(CHANGING))?;
        self.step.finish();
        Ok(())
    }

    /// Ends the schedule with the type and the business key of `event`, when this unit of work is committed. Ticks that
    /// were raised before are still delivered. Returns whether the schedule existed.
    ///
    /// # Errors
    /// [`Error::NoBusinessKey`], and the errors of
    /// [`connection`](Self::connection).
    ///
    /// # Cancel safety
    /// See [`UnitOfWork`].
    pub async fn cancel_recurring<E: EventSet>(&mut self, event: &E) -> Result<bool, Error> {
        self.step.begin()?;
        let name = self.schedule_name(event.__inner())?;
        self.step.finish();
        self.begin_schedule_change().await?;
        let connection = self.access.outbox_writer(&self.outbox).await?;
        let existed = self
            .outbox
            .inner
            .store
            .remove_recurring(connection, &name)
            .await;
        let existed = existed.map_err(Error::database(CHANGING))?;
        if existed {
            self.step.tracker.changed(event.__inner().event_type());
            self.step.tracker.flushed();
        }
        self.step.finish();
        Ok(existed)
    }

    /// The name of a declared schedule has no slash.
    fn schedule_name(&self, event: &dyn AnyEvent) -> Result<String, Error> {
        let event_type = event.event_type();
        let key = event
            .business_key()?
            .ok_or(Error::NoBusinessKey { event_type })?;
        Ok(format!(
            "{event_type}/{}",
            self.stage.scope.apply_to_event(event_type, key)
        ))
    }

    async fn begin_schedule_change(&mut self) -> Result<(), Error> {
        self.flush().await?;
        self.step.begin()?;
        self.check_transaction().await
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Encodes the event of a schedule that the program declares.
    pub(crate) fn encode_declared(
        &self,
        event: &dyn AnyEvent,
        cron: &Cron,
    ) -> Result<RecurringEvent, Error> {
        self.encode_recurring(
            &mut Stage::new(&self.inner, &MessageContext::new()),
            event,
            cron,
        )
    }

    fn encode_recurring(
        &self,
        stage: &mut Stage<DB>,
        event: &dyn AnyEvent,
        cron: &Cron,
    ) -> Result<RecurringEvent, Error> {
        let mut batch = stage.unstaged(event)?;
        self.inner.limits.check(&batch)?;
        Ok(RecurringEvent {
            expression: cron.expression.clone(),
            time_zone: cron.time_zone.clone(),
            raises_missed: cron.missed == Missed::All,
            event_type: event.event_type().to_owned(),
            schema_version: event.schema_version(),
            payload: batch
                .events
                .pop()
                .map(|row| row.payload)
                .unwrap_or_default(),
            headers: batch.shared.scheduled_headers(),
            producer: self.service().to_owned(),
        })
    }
}

//! The rules for the ticks of schedules, and for the events that follow from them.

use tracing::Level;

use super::context::Context;
use super::keys::KeyedMessage;
use crate::domain::{Message, Metadata, SCHEDULE_HEADER, TICK_DAY_HEADER};
use crate::error::error_text;
use crate::service::WriteTransaction;
use crate::store::{Error, Session};

const CHECKING: &str = "reading the schedule of a tick";

impl KeyedMessage<'_> {
    /// Whether it is another service's tick for a job that has its own schedule in this service.
    pub(super) async fn is_foreign_tick(
        self,
        context: &Context,
        transaction: &mut WriteTransaction,
    ) -> Result<bool, Error> {
        let tick = &self.message.metadata;
        let Some(schedule) = tick
            .schedule()
            .filter(|_| tick.producer != context.service.name())
        else {
            return Ok(false);
        };
        let found = context
            .store()
            .rival_schedule(transaction.connection(), schedule, tick);
        let Some(is_running) = Box::pin(found).await.map_err(Error::database(CHECKING))? else {
            return Ok(false);
        };
        // A stopped schedule may have moved to the other service.
        let (action, remedy) = match is_running {
            true => (
                "skips",
                "runs; give the events of the two schedules different names",
            ),
            false => (
                "handles",
                "has stopped; if that returns, the job runs twice, so rename one event, or run `outbox schedules end`",
            ),
        };
        let text = format!(
            "consumer `{}` {action} a tick of the service {}, because its own schedule for {} {remedy}",
            self.handler.name,
            error_text::cause(&tick.producer, None),
            tick.event_type
        );
        self.warn(context, "foreign ticks", text);
        Ok(is_running)
    }

    /// Prepares the call of a job. Returns the tick with the header of its schedule, if its producer has left that out.
    pub(super) async fn complete_tick(
        self,
        context: &Context,
        transaction: &mut WriteTransaction,
    ) -> Result<Option<Message>, Error> {
        let tick = &self.message.metadata;
        let Some(schedule) = tick.schedule() else {
            return Ok(None);
        };
        self.report_default_tenant(context, schedule);
        if tick.headers.contains_key(SCHEDULE_HEADER) {
            return Ok(None);
        }
        let found = context
            .store()
            .calendar_of_tick(transaction.connection(), schedule, tick);
        let calendar = Box::pin(found).await.map_err(Error::database(CHECKING))?;
        Ok(calendar.map(|(zone, expression)| {
            let mut completed = self.message.clone();
            let headers = &mut completed.metadata.headers;
            headers.insert(SCHEDULE_HEADER.to_owned(), format!("{zone} {expression}"));
            completed
        }))
    }

    /// The check at startup misses a job whose schedule another program declares.
    fn report_default_tenant(self, context: &Context, schedule: &str) {
        let is_declared = !schedule.contains('/');
        if let Some(tenant) = self.handler.tenant(self.message).filter(|_| is_declared) {
            let text = format!(
                "the job of consumer `{}` runs only for the default tenant {tenant:?}; add `without_tenant` to its handler, \
                 and call `raise_for_tenant` for each tenant",
                self.handler.name
            );
            self.warn(context, "jobs of tenants", text);
        }
    }

    /// Whether the message follows from a tick, and one of another day can have its key.
    pub(super) fn lacks_tick_day(self) -> bool {
        let template = self.handler.registration.template;
        template.is_some_and(|key| !key.is_shared) && self.message.metadata.lacks_tick_day(self.key)
    }

    /// Warns about such a duplicate, unless it is a redelivery. The health stays, because a job may mean to repeat its
    /// events until one is handled.
    pub(super) async fn report_repeated_key(
        self,
        context: &Context,
        connection: &mut dyn Session,
    ) -> Result<(), Error> {
        let found = context.store().is_key_reused(connection, self.claim(None));
        if found
            .await
            .map_err(Error::database("checking an idempotency key"))?
        {
            let Metadata {
                event_type,
                message_id,
                ..
            } = &self.message.metadata;
            let text = format!(
                "consumer `{}` has dropped a new {event_type} of a recurring job, because an earlier event had its key; put \
                 the day into the event and the key, or add `shared_key` to the handler if you mean it (message {message_id})",
                self.handler.name
            );
            self.warn(context, "keys of jobs", text);
        }
        Ok(())
    }

    /// Each consumer has its own topic, because the log takes texts that differ in a name for one cause.
    fn warn(self, context: &Context, subject: &str, text: String) {
        let topic = format!("{subject} in {}", self.handler.name);
        context.health.log(Level::WARN, &topic, text);
    }
}

/// The local day of a tick, or of the tick from which an event follows.
pub(super) fn tick_day(metadata: &Metadata) -> Option<String> {
    let Some(planned_at) = metadata.planned_at() else {
        return metadata.headers.get(TICK_DAY_HEADER).cloned();
    };
    #[cfg(feature = "recurring")]
    let planned_at = metadata.local_time().unwrap_or(planned_at);
    Some(planned_at.date().to_string())
}

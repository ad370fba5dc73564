//! The checks for the ticks of schedules.

use crate::domain::{Message, SCHEDULE_HEADER};
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::Error;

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
        let Some(is_running) = found.await.map_err(Error::database(CHECKING))? else {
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
    ) -> Result<Option<Box<Message>>, Error> {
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
        let calendar = found.await.map_err(Error::database(CHECKING))?;
        Ok(calendar.map(|(zone, expression)| {
            let mut completed = Box::new(self.message.clone());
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
}

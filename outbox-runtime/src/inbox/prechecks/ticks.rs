//! The checks for the ticks of schedules.

use super::PrecheckVerdict;
use crate::domain::SCHEDULE_HEADER;
use crate::error::error_text;
use crate::inbox::context::Context;
use crate::inbox::failure::Failure;
use crate::inbox::keys::KeyedMessage;
use crate::service::WriteTransaction;
use crate::store::Error;

const CHECKING: &str = "reading the schedule of a tick";

impl KeyedMessage<'_> {
    /// Skips another service's tick for a job that has its own schedule in this service. Adds the header of its schedule
    /// to a tick whose producer has left that out.
    pub(super) async fn check_tick(
        self,
        context: &Context,
        transaction: &mut WriteTransaction,
    ) -> Result<PrecheckVerdict, Failure> {
        let tick = &self.message.metadata;
        let store = context.store();
        let schedule = tick.schedule().unwrap_or_default();
        let connection = transaction.connection();
        if tick.producer != context.service.name() {
            let rival = store.rival_schedule(connection, schedule, tick).await;
            if let Some(is_running) = rival.map_err(Error::database(CHECKING))? {
                self.report_foreign_tick(context, is_running);
                if is_running {
                    return Ok(PrecheckVerdict::Duplicate);
                }
            }
        }
        if tick.headers.contains_key(SCHEDULE_HEADER) {
            return Ok(PrecheckVerdict::Run(None));
        }
        let calendar = store.calendar_of_tick(connection, schedule, tick).await;
        let calendar = calendar.map_err(Error::database(CHECKING))?;
        Ok(PrecheckVerdict::Run(calendar.map(|(zone, expression)| {
            let mut completed = Box::new(self.message.clone());
            let headers = &mut completed.metadata.headers;
            headers.insert(SCHEDULE_HEADER.to_owned(), format!("{zone} {expression}"));
            completed
        })))
    }

    fn report_foreign_tick(self, context: &Context, is_running: bool) {
        let tick = &self.message.metadata;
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
            error_text::cause(&tick.producer, &[], &[]),
            tick.event_type
        );
        self.warn(context, "foreign ticks", text);
    }
}

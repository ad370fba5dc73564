//! What the schedules of a service say about a tick that it has received.

use crate::domain::Metadata;
use crate::store::{Session, SqlResult, Store};

impl Store {
    /// If another service has raised a tick, and this one has a schedule for its event, returns whether that runs. A
    /// schedule keeps its producer when its service is renamed.
    pub(crate) async fn rival_schedule(
        &self,
        connection: &mut dyn Session,
        schedule: &str,
        tick: &Metadata,
    ) -> SqlResult<Option<bool>> {
        // A service can have many schedules of `raise_every`, whose names begin with the event type and a slash.
        let (from, until) = match schedule.contains('/') {
            true => (
                format!("{}/", tick.event_type),
                format!("{}0", tick.event_type),
            ),
            false => (String::new(), "~".to_owned()),
        };
        let query = self
            .sql
            .recurring_foreign
            .bind(&tick.event_type)
            .bind(&tick.producer);
        query.bind(&from).bind(&until).optional(connection).await
    }

    /// The time zone and the expression of the schedule that has raised a tick, if this service has it.
    pub(crate) async fn calendar_of_tick(
        &self,
        connection: &mut dyn Session,
        schedule: &str,
        tick: &Metadata,
    ) -> SqlResult<Option<(String, String)>> {
        let query = self.sql.recurring_calendar.bind(schedule);
        query.bind(&tick.producer).optional(connection).await
    }
}

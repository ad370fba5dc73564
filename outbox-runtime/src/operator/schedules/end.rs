//! Ends one schedule, or those of a tenant.

use super::{Schedule, not_found};
use crate::domain::Tenants;
use crate::operator::mode::Mode;
use crate::operator::operations::{OperationError, Operations};
use crate::operator::tenants::no_tenants;
use crate::store::{Error, NoteRow};
use crate::unit_of_work::retry;

/// The number of schedules in one query, and in one transaction.
const CHUNK: usize = 200;

impl Operations {
    /// Deletes a schedule, and returns it. Its due ticks are not raised; those that were raised are still handled.
    ///
    /// Fails if the schedule is unknown, or a running instance declares it. A cancelled call has its whole effect or none.
    pub async fn end_schedule(&self, name: &str, mode: Mode) -> Result<Schedule, OperationError> {
        let listed = unless_declared(self.find_schedule(name).await?)?;
        let Mode::Apply(note) = mode else {
            return Ok(listed);
        };
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        let row = store.lock_recurring(connection, name).await;
        let row = row.map_err(failed)?.ok_or_else(|| not_found(name))?;
        let now = store.current_time(connection).await.map_err(failed)?;
        let schedule = unless_declared(self.schedule(row, now))?;
        store
            .remove_recurring(connection, name)
            .await
            .map_err(failed)?;
        let note = note.row(self.service.clock.new_id());
        store
            .add_note(connection, "end_schedule", name, note)
            .await
            .map_err(failed)?;
        transaction.commit().await?;
        Ok(schedule)
    }

    /// Deletes all schedules of `raise_every` whose headers name this [tenant](crate::Tenants), and returns their names.
    /// Fails if the service has no tenants.
    ///
    /// Each transaction ends up to 200 schedules. After an error or a cancellation, another call ends the rest.
    pub async fn end_tenant_schedules(
        &self,
        tenant: &str,
        mode: Mode,
    ) -> Result<Vec<String>, OperationError> {
        let mut connection = self.service.connection().await?;
        let store = &*self.service.store;
        let tenants = self
            .service
            .known_tenants(&mut *connection)
            .await
            .map_err(failed)?;
        let tenants = tenants.ok_or_else(no_tenants)?;
        let mut names = Vec::new();
        let mut next = Some(String::new());
        while let Some(from) = next {
            let rows = store.recurring_tenants(&mut *connection, &tenants, &from, CHUNK + 1);
            let rows = rows.await.map_err(failed)?;
            next = rows.get(CHUNK).map(|(name, _)| name.clone());
            let rows = rows.into_iter().take(CHUNK);
            names.extend(rows.filter_map(|(name, own)| (own? == tenant).then_some(name)));
        }
        drop(connection);
        let Mode::Apply(note) = mode else {
            return Ok(names);
        };
        let mut ended = Vec::new();
        let note = note.row(self.service.clock.new_id());
        for chunk in names.chunks(CHUNK) {
            ended.extend(retry(|| self.end_chunk(chunk, &tenants, tenant, note)).await?);
        }
        Ok(ended)
    }

    async fn end_chunk(
        &self,
        names: &[String],
        tenants: &Tenants,
        tenant: &str,
        note: NoteRow<'_>,
    ) -> Result<Vec<String>, Error> {
        let mut transaction = self.service.begin_write().await?;
        let connection = transaction.connection();
        let store = &*self.service.store;
        let mut ended = Vec::new();
        let end = async {
            for name in names {
                // If tenants share their keys, another one can have replaced the schedule.
                store.lock_recurring(connection, name).await?;
                let locked = store.recurring_tenants(connection, tenants, name, 1);
                if locked.await? == [(name.clone(), Some(tenant.to_owned()))] {
                    store.remove_recurring(connection, name).await?;
                    ended.push(name.clone());
                }
            }
            store
                .add_note(connection, "end_tenant_schedules", tenant, note)
                .await
        };
        end.await.map_err(failed)?;
        transaction.commit().await?;
        Ok(ended)
    }
}

fn unless_declared(schedule: Schedule) -> Result<Schedule, OperationError> {
    match schedule.is_declared {
        true => Err(OperationError::Refused(format!(
            "can't end the schedule {:?}, because an instance declares it; remove its `App::recurring`, and try again \
             30 seconds after the last such instance has stopped",
            schedule.name
        ))),
        false => Ok(schedule),
    }
}

fn failed(error: sqlx::Error) -> Error {
    Error::database("ending a schedule")(error)
}

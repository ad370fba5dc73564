use crate::domain::{ContextError, check_correlation_id, check_header, is_reserved_header};
use crate::store::{Backend, Error};
use crate::unit_of_work::work::UnitOfWork;

/// The headers and the correlation id of the events.
impl<DB: Backend> UnitOfWork<'_, DB> {
    /// Sets a header of all events of this unit of work. The name has 1 to 255 bytes, the value up to 4,096.
    ///
    /// It replaces a [propagated](crate::OutboxBuilder::propagate_headers) value. Call it before the first event is
    /// raised, scheduled or saved, and outside of savepoints. Headers that the runtime sets are ignored, so a handler
    /// can copy all headers of its message.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct TenantCreated { pub tenant: String }
    /// # #[domain_event(version = 1)] pub struct TrialStarted {}
    /// #[idempotent_handler(consumer = "trials.start", key = "{event.tenant}")]
    /// async fn start<DB: Backend>(event: Envelope<TenantCreated>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    ///     uow.set_header("tenant", &event.tenant)?;
    ///     uow.raise(TrialStarted {})
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Context`] if the name or the value is invalid, or if the header would change after an event or within a
    /// savepoint, or if it would replace the [tenant](crate::Tenants) after a load, or set one after a save.
    /// [`Error::MustRollBack`] after an earlier failure.
    pub fn set_header(
        &mut self,
        name: impl Into<String>,
        value: impl Into<String>,
    ) -> Result<(), Error> {
        let name = name.into();
        let value = value.into();
        self.step.begin()?;
        if !is_reserved_header(&name) && self.context.headers.get(&name) != Some(&value) {
            check_header(&name, &value)?;
            // The earlier events would get the new value, and a rollback to the savepoint would keep it.
            if self.stage.had_events() || !self.savepoints.is_empty() {
                return Err(ContextError::HeaderTooLate { name }.into());
            }
            self.change_tenant(&name, &value)?;
            self.stage.set_header(name.clone(), value.clone());
            self.context.headers.insert(name, value);
        }
        self.step.finish();
        Ok(())
    }

    /// Sets the correlation id of the events that are raised, saved or scheduled from now on: 1 to 255 bytes. They keep
    /// their cause. So a job can start a business process for each item.
    ///
    /// ```
    /// # use outbox_runtime::prelude::*;
    /// # #[domain_event(version = 1)] pub struct RenewalDue { pub subscription: i64 }
    /// fn renew<DB: Backend>(uow: &mut UnitOfWork<'_, DB>, month: &str, due: &[i64]) -> Result<()> {
    ///     for &subscription in due {
    ///         uow.set_correlation_id(format!("renewal-{month}-{subscription}"))?;
    ///         uow.raise(RenewalDue { subscription })?;
    ///     }
    ///     Ok(())
    /// }
    /// ```
    ///
    /// # Errors
    /// [`Error::Context`] if the id is invalid, [`Error::MustRollBack`] after an earlier failure.
    pub fn set_correlation_id(&mut self, id: impl Into<String>) -> Result<(), Error> {
        let id = id.into();
        self.step.begin()?;
        check_correlation_id(&id)?;
        self.stage.correlation_id = Some(id.clone());
        self.context.correlation_id = Some(id);
        self.step.finish();
        Ok(())
    }
}

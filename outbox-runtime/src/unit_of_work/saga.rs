use super::outbox::Outbox;
use super::saga_effects::SagaEffects;
use super::work::UnitOfWork;
use crate::store::{Backend, Driver, EncodedEvent, Error, SagaRow, Session};

impl<DB: Backend> UnitOfWork<'_, DB> {
    /// The connection of the transaction for the runtime's own statements, which need no check afterwards.
    pub(crate) async fn store(&mut self) -> Result<(&mut dyn Session, &dyn Driver), Error> {
        self.step.begin()?;
        let connection = self.access.writer(&self.outbox).await?;
        self.step.finish();
        Ok((connection, &*self.outbox.inner.store))
    }

    pub(crate) const fn outbox(&self) -> &Outbox<DB> {
        &self.outbox
    }

    /// Stages the change of a locked saga with its events.
    pub(crate) fn save_saga(
        &mut self,
        row: SagaRow,
        events: Vec<EncodedEvent>,
        effects: SagaEffects,
    ) -> Result<(), Error> {
        self.step.begin()?;
        self.stage.saga(self.outbox.inner.saga_table, row, events)?;
        self.saga = Some(effects);
        self.step.finish();
        Ok(())
    }

    /// Whether a saga has parked the message of this unit of work.
    pub(crate) fn has_parked(&self) -> bool {
        self.saga.as_ref().is_some_and(|effects| effects.is_parked)
    }
}

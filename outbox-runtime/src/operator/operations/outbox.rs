//! The operations that need an [`Outbox`]. The trait passes the others on to the service.

use async_trait::async_trait;

use super::Operations;
use crate::broker::Routing;
use crate::operator::dead_letters::{DeadLetterError, ParkedDetails, ParkedId};
use crate::operator::mode::Mode;
use crate::operator::pause::{PauseError, PauseReport};
use crate::operator::purge::PurgeError;
use crate::operator::sagas::{SagaAction, SagaReport, SagasError};
use crate::retention::{Cleaner, Removed, Retention};
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;

#[async_trait]
impl<DB: Backend> Operations for Outbox<DB> {
    fn service(&self) -> &str {
        Outbox::service(self)
    }

    async fn show_message(&self, id: ParkedId) -> Result<Option<ParkedDetails>, DeadLetterError> {
        self.dead_letters().show(id).await
    }

    async fn change_saga(
        &self,
        saga: &str,
        id: &str,
        action: &SagaAction,
        mode: Mode,
    ) -> Result<SagaReport, SagasError> {
        self.sagas().change(saga, id, action, mode).await
    }

    async fn pause_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError> {
        Outbox::pause_consumer(self, consumer, mode).await
    }

    async fn resume_consumer(&self, consumer: &str, mode: Mode) -> Result<PauseReport, PauseError> {
        Outbox::resume_consumer(self, consumer, mode).await
    }

    async fn purge(
        &self,
        mut retention: Retention,
        mode: Mode,
        progress: &mut (dyn FnMut(u64) + Send),
    ) -> Result<Removed, PurgeError> {
        // A purge removes only what its dry run counts.
        retention.keeps_contents = true;
        let cleaner = Cleaner::new(self.clone(), retention)?;
        Ok(cleaner.part.change(mode, progress).await?)
    }

    async fn migrate(&self) -> Result<(), Error> {
        Outbox::migrate(self).await
    }

    async fn stored_routing(&self) -> Result<Option<Routing>, Error> {
        Outbox::stored_routing(self).await
    }

    async fn store_relay_routing(&self, routing: &Routing) -> Result<(), Error> {
        Outbox::store_relay_routing(self, routing).await
    }
}

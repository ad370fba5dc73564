//! An event whose refusal must not end its transaction.

use crate::domain::{AnyEvent, MessageContext};
use crate::service::WriteTransaction;
use crate::store::{Backend, Error};
use crate::unit_of_work::Outbox;
use crate::unit_of_work::stage::Stage;

impl<DB: Backend> Outbox<DB> {
    /// Writes an event without an aggregate. After the inner error, the transaction can continue without the event.
    pub(crate) async fn write_optional_event(
        &self,
        transaction: &mut WriteTransaction,
        cause: &MessageContext,
        event: &dyn AnyEvent,
    ) -> Result<Result<(), Error>, Error> {
        let failed = Error::database("writing an event");
        let connection = transaction.connection().typed::<DB>().map_err(failed)?;
        let begin = "SAVEPOINT outbox_event";
        DB::run(connection, begin.to_owned())
            .await
            .map_err(failed)?;
        let write = async {
            let mut stage = Stage::<DB>::new(&self.inner, cause);
            stage.event(event, None)?;
            let batch = stage.take();
            self.inner.limits.check(&batch)?;
            batch.write(&mut *connection, &self.inner.typed.store).await
        };
        let written = write.await;
        let end = match written {
            Ok(()) => "RELEASE SAVEPOINT outbox_event",
            Err(_) => "ROLLBACK TO SAVEPOINT outbox_event; RELEASE SAVEPOINT outbox_event",
        };
        DB::run(connection, end.to_owned()).await.map_err(failed)?;
        Ok(written)
    }
}

use std::time::Duration;

use super::note::Note;
use crate::operator::operations::Operations;
use crate::store::{Backend, Error, Signal};
use crate::unit_of_work::Outbox;

impl<DB: Backend> Outbox<DB> {
    /// Ends a consumer that was removed: it gets no more messages, and those that wait for it become dead
    /// letters.
    ///
    /// Without this call, a consumer ends when no instance has had it for 7 days. Handlers that a running instance has
    /// are kept. So you can also end the handler of one event type that was removed from a consumer. A later release
    /// can have the consumer again.
    ///
    /// `consumer` can also be the group of a removed module, from [`Status::subscribers`](crate::inspect::Status). The
    /// events that wait for it are then published to the other groups.
    ///
    /// It can also be a [reader](crate::inspect::ReaderStatus) of this outbox that does not run. Retention then no longer
    /// waits for it. If a forgotten group returns, it can miss events, and its health reports that. A reader that the
    /// service [needs](crate::inspect::Status::needs_reader) stays.
    ///
    /// A [pause](Self::pause_consumer) stays: the messages become dead letters when the consumer is resumed.
    ///
    /// Returns `false` if there was nothing to end. Otherwise, the note is stored with the change.
    ///
    /// # Errors
    /// [`Error::Database`] if the database fails.
    ///
    /// # Cancel safety
    /// A cancelled call has its whole effect or none, and can be repeated.
    pub async fn forget_consumer(&self, consumer: &str, note: Note) -> Result<bool, Error> {
        self.operations().forget_consumer(consumer, note).await
    }
}

impl Operations {
    async fn needs_reader(&self, name: &str) -> Result<bool, Error> {
        let status = Box::pin(self.service.short_status()).await?;
        let mut readers = status.readers.iter();
        Ok(readers.any(|one| one.name() == name && status.needs_reader(one)))
    }

    /// See [`Outbox::forget_consumer`].
    pub async fn forget_consumer(&self, consumer: &str, note: Note) -> Result<bool, Error> {
        let is_needed = self.needs_reader(consumer).await?;
        let mut writing = self.service.begin_write().await?;
        let connection = writing.connection();
        let store = &*self.service.store;
        let list = store.consumer_list(connection).await;
        let names = list.map_err(Error::database("ending a consumer"))?.names;
        let stored = names.stored(consumer);
        let ended = store
            .end_handlers(connection, Some(stored), Duration::ZERO)
            .await
            .map_err(Error::database("ending a consumer"))?;
        // If both have the name, each needs a call.
        let ending = Error::database("ending a consumer group");
        let was_reader = store
            .forget_reader(connection, stored, !ended && !is_needed)
            .await;
        let was_reader = was_reader.map_err(ending)?;
        let ended = ended
            || store
                .end_subscriber(connection, consumer, Duration::ZERO)
                .await
                .map_err(ending)?
            || was_reader;
        if ended {
            let note = note.row(self.service.clock.new_id());
            store
                .add_note(connection, "forget_consumer", consumer, note)
                .await
                .map_err(Error::database("writing an operator's note"))?;
        }
        writing.commit().await?;
        if ended {
            self.service.signal_now(Signal::Consumers).await;
        }
        Ok(ended)
    }
}

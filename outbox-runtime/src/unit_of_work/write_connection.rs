use sqlx::Database;

use super::connection::Connection;
use super::outbox::Outbox;
use super::session::WriteTransaction;
use crate::store::{Backend, Error, ParkedSummary};

/// A connection for writing outside of a unit of work. On SQLite it has a transaction, which holds the permit
/// to write.
pub(crate) enum WriteConnection<DB: Backend> {
    Connection(Connection<DB>),
    Transaction(WriteTransaction<DB>),
}

impl<DB: Backend> WriteConnection<DB> {
    pub(crate) fn connection(&mut self) -> &mut <DB as Database>::Connection {
        match self {
            Self::Connection(connection) => connection,
            Self::Transaction(transaction) => transaction.connection(),
        }
    }

    pub(crate) async fn finish(self) -> Result<(), Error> {
        match self {
            Self::Connection(connection) => connection.commit().await.map_err(Error::committing),
            Self::Transaction(transaction) => transaction.commit().await,
        }
    }
}

impl<DB: Backend> Outbox<DB> {
    /// Counts the parked messages of each consumer. A message counts as failing after `failing` attempts.
    pub(crate) async fn parked_summary(&self, failing: u32) -> Result<Vec<ParkedSummary>, Error> {
        let mut connection = self.connection().await?;
        self.inner
            .store
            .parked_summary(&mut connection, failing)
            .await
            .map_err(Error::database("counting parked messages"))
    }

    /// Acquires a connection for writing outside of a unit of work.
    pub(crate) async fn write_connection(&self) -> Result<WriteConnection<DB>, Error> {
        if DB::SINGLE_WRITER {
            return self.begin_write().await.map(WriteConnection::Transaction);
        }
        self.connection().await.map(WriteConnection::Connection)
    }
}

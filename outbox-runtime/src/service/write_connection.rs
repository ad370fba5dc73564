use super::Service;
use super::connection::Connection;
use super::store_read;
use super::transaction::WriteTransaction;
use crate::store::{Error, ParkedSummary, Session};

/// A connection for writing outside of a unit of work. It has a transaction unless the database's operations are
/// atomic. On SQLite that holds the permit to write.
pub(crate) enum WriteConnection {
    Connection(Connection),
    Transaction(WriteTransaction),
}

impl WriteConnection {
    pub(crate) fn connection(&mut self) -> &mut dyn Session {
        match self {
            Self::Connection(connection) => &mut **connection,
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

impl Service {
    /// Counts the parked messages of each consumer. A message counts as failing after `failing` attempts.
    pub(crate) async fn parked_summary(&self, failing: u32) -> Result<Vec<ParkedSummary>, Error> {
        store_read!(self, "counting parked messages", parked_summary(failing))
    }

    /// Acquires a connection for writing outside of a unit of work.
    pub(crate) async fn write_connection(&self) -> Result<WriteConnection, Error> {
        if !self.database.has_atomic_operations {
            return self.begin_own().await.map(WriteConnection::Transaction);
        }
        self.connection().await.map(WriteConnection::Connection)
    }
}

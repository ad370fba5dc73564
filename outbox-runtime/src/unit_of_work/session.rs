use super::outbox::Outbox;
use crate::service::{Connection, WriteTransaction};
use crate::store::{Backend, Error};

/// The database connection of a unit of work.
pub(crate) enum Session<'a, DB: Backend> {
    /// No connection.
    Idle,
    /// A connection for reading, without a transaction.
    Reading(Connection),
    /// The unit of work's own transaction.
    Transaction(WriteTransaction),
    /// The user's transaction, which the unit of work has joined.
    Joined(&'a mut DB::Connection),
}

impl<DB: Backend> Session<'_, DB> {
    /// A connection for reading.
    pub(crate) async fn reader(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if let Self::Idle = self {
            let connection = outbox.inner.acquire().await?;
            *self = Self::Reading(connection);
        }
        self.connection()
    }

    /// The connection of the transaction. It begins the transaction if necessary.
    pub(crate) async fn writer(
        &mut self,
        outbox: &Outbox<DB>,
    ) -> Result<&mut DB::Connection, Error> {
        if let Self::Idle | Self::Reading(_) = self {
            // Return the connection before the transaction acquires one, so that a pool with one
            // connection is enough.
            *self = Self::Idle;
            *self = Self::Transaction(outbox.inner.begin_write().await?);
        }
        self.connection()
    }

    /// Waits until the connection that the session has or acquires next is found dead.
    pub(super) fn lost<'o>(
        &self,
        outbox: &'o Outbox<DB>,
    ) -> impl Future<Output = ()> + use<'o, DB> {
        let pool = &outbox.inner.pool_state;
        pool.lost(match self {
            Self::Reading(connection) => connection.generation,
            Self::Transaction(transaction) => transaction.generation(),
            Self::Idle | Self::Joined(_) => pool.generation(),
        })
    }

    pub(crate) fn in_transaction(&self) -> bool {
        matches!(self, Self::Transaction(_) | Self::Joined(_))
    }

    fn connection(&mut self) -> Result<&mut DB::Connection, Error> {
        match self {
            Self::Idle => Err(Error::MustRollBack),
            Self::Reading(connection) => Ok(connection.typed::<DB>()?),
            Self::Transaction(transaction) => Ok(transaction.connection().typed::<DB>()?),
            Self::Joined(connection) => Ok(connection),
        }
    }
}

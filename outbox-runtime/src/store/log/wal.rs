//! The port for following the write-ahead log.

use std::time::Duration;

use async_trait::async_trait;

use crate::store::{Names, Session, Snapshot, SqlResult, WalError, WalOptions, WalStream};

/// What the database offers for following its log.
#[derive(Debug)]
pub struct WalSetup {
    /// The OID of the outbox table.
    pub table: u32,
    /// The settings that are missing or wrong, each with its remedy.
    pub problems: Vec<String>,
    /// The state of the relay's slot.
    pub slot: SlotState,
    /// The value of `max_wal_senders`.
    pub max_senders: i32,
    /// The value of `max_replication_slots`.
    pub max_slots: i32,
    /// The ids of the transactions of all databases that have written something, and have not ended.
    pub transactions: Vec<String>,
}

/// The state of a replication slot, as the connections of the outbox see it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SlotState {
    /// The database has no such slot.
    Missing,
    /// Its creation waits for open transactions.
    Waiting,
    /// It can stream.
    Created,
}

/// The operations of a database whose log can be followed.
#[async_trait]
pub trait WalStore: Send + Sync {
    /// Reads the settings, the publication and the state of `slot`.
    async fn setup(
        &self,
        connection: &mut dyn Session,
        names: &Names,
        options: &WalOptions,
        slot: &str,
    ) -> SqlResult<WalSetup>;

    /// The transactions whose rows a read would not see.
    async fn snapshot(&self, connection: &mut dyn Session) -> SqlResult<Option<Box<dyn Snapshot>>>;

    /// Opens a replication connection. The server ends it if it receives nothing for `timeout`.
    async fn connect(
        &self,
        options: &WalOptions,
        setup: &WalSetup,
        timeout: Duration,
    ) -> Result<WalStream, WalError>;
}

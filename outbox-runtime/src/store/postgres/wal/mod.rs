//! A client of logical replication that only reports commits to the outbox.
//!
//! `socket.rs` connects as sqlx does, `connection.rs` logs in and exchanges messages, `stream.rs` has the commands, and
//! `decoder.rs` finds the commits.

mod connection;
mod decoder;
mod error;
mod options;
mod socket;
mod stream;

use std::time::Duration;

use async_trait::async_trait;
use sqlx::postgres::types::Oid;
use sqlx::{PgPool, Postgres};

use super::restore::LOG;
use crate::store::{Names, Session, SlotState, Snapshot, SqlResult, WalSetup, WalStore};

pub(crate) use decoder::WalMessage;
pub(crate) use error::WalError;
pub use options::WalOptions;
pub(crate) use stream::WalStream;

/// The `application_name` of replication connections.
const APPLICATION: &str = "outbox_wake";

pub(super) struct PostgresWal(pub(super) PgPool);

#[async_trait]
impl WalStore for PostgresWal {
    async fn setup(
        &self,
        connection: &mut dyn Session,
        names: &Names,
        options: &WalOptions,
        slot: &str,
    ) -> SqlResult<WalSetup> {
        let (Oid(table), problems, is_waiting, max_senders, max_slots, transactions) =
            sqlx::query_as(include_str!("../sql/wal_setup.sql"))
                .bind(names.qualified(LOG))
                .bind(&options.publication)
                .bind(slot)
                .bind(APPLICATION)
                .fetch_one(connection.typed::<Postgres>()?)
                .await?;
        let slot = match is_waiting {
            None => SlotState::Missing,
            Some(true) => SlotState::Waiting,
            Some(false) => SlotState::Created,
        };
        Ok(WalSetup {
            table,
            problems,
            slot,
            max_senders,
            max_slots,
            transactions,
        })
    }

    async fn snapshot(&self, connection: &mut dyn Session) -> SqlResult<Option<Box<dyn Snapshot>>> {
        let query = sqlx::query_scalar(include_str!("../sql/wal_snapshot.sql"));
        let text: String = query.fetch_one(connection.typed::<Postgres>()?).await?;
        Ok(super::transactions::parse_snapshot(&text))
    }

    async fn connect(
        &self,
        options: &WalOptions,
        setup: &WalSetup,
        timeout: Duration,
    ) -> Result<WalStream, WalError> {
        let target = match options.parse_url() {
            Some(parsed) => parsed?,
            None => (*self.0.connect_options()).clone(),
        };
        WalStream::connect(&target, &options.publication, setup, timeout).await
    }
}

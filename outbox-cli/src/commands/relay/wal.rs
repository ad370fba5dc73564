//! The flags of log tailing.

use anyhow::Result;
use clap::builder::BoolishValueParser;
use outbox_runtime::relay::RelayOptions;

#[derive(clap::Args)]
#[command(next_help_heading = "Log tailing")]
pub(super) struct WalArgs {
    /// Follow the write-ahead log of PostgreSQL, to publish new rows within milliseconds
    #[arg(long, env = "OUTBOX_RELAY_WAKE_FROM_WAL", value_parser = BoolishValueParser::new())]
    wake_from_wal: bool,
    /// The URL for replication; implies --wake-from-wal [default: that of the database]
    #[arg(
        long,
        value_name = "URL",
        env = "OUTBOX_WAL_URL",
        hide_env_values = true
    )]
    wal_url: Option<String>,
    /// The publication of the outbox table; implies --wake-from-wal [default: outbox_wake]
    #[arg(long, value_name = "NAME", env = "OUTBOX_RELAY_WAL_PUBLICATION")]
    wal_publication: Option<String>,
}

impl WalArgs {
    /// An empty variable counts as not set.
    pub(super) fn url(&self) -> Option<&str> {
        self.wal_url.as_deref().filter(|url| !url.trim().is_empty())
    }

    pub(super) fn is_on(&self) -> bool {
        self.wake_from_wal || self.url().is_some() || self.wal_publication.is_some()
    }

    #[cfg(feature = "postgres-wal")]
    pub(super) fn add_to(&self, options: RelayOptions) -> Result<RelayOptions> {
        let mut wal = outbox_runtime::relay::WalOptions::new();
        if let Some(url) = self.url() {
            wal = wal.url(url);
        }
        if let Some(name) = &self.wal_publication {
            wal = wal.publication(name);
        }
        Ok(options.wake_from_wal(wal))
    }

    #[cfg(not(feature = "postgres-wal"))]
    pub(super) fn add_to(&self, _: RelayOptions) -> Result<RelayOptions> {
        anyhow::bail!(
            "this build has no log tailing; install the command with `--features postgres-wal`"
        )
    }
}

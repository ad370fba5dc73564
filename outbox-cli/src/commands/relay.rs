use std::io;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use futures_util::future::try_join_all;
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::broker::cloud_events::ContentMode;
use outbox_runtime::broker::{Broker, BrokerOptions};
use outbox_runtime::health::HealthHandle;
use outbox_runtime::operations::Operations;
use outbox_runtime::relay::RelayOptions;
use tracing::Instrument;
use tracing_subscriber::EnvFilter;

use crate::args::BrokerArgs;
use crate::errors::explain;
use crate::output::Severity;
use crate::session::Session;

const MIN_POLL: Duration = Duration::from_millis(10);
const NO_BROKER: &str = "the relay needs a broker; pass `--broker URL`";

#[derive(clap::Args)]
#[command(
    after_help = "It runs until SIGINT or SIGTERM. Several relays share the work. RUST_LOG sets the level of its log.
It deletes nothing; run `outbox purge` regularly."
)]
pub(crate) struct Args {
    /// Maximum time between two reads, for writers that send no notification
    #[arg(long, value_name = "TIME", default_value = "250ms", value_parser = humantime::parse_duration)]
    poll_interval: Duration,
    /// Maximum number of messages per second and database [default: no limit]
    #[arg(long, value_name = "N")]
    rate_limit: Option<u32>,
    /// Publish CloudEvents in structured mode instead of binary mode
    #[arg(long)]
    structured: bool,
    /// Do not create topics, streams or exchanges
    #[arg(long)]
    no_declare: bool,
    /// Allow another namespace, topic or number of partitions than the service has
    #[arg(long)]
    change_routing: bool,
    #[command(flatten)]
    broker: BrokerArgs,
    #[command(flatten)]
    wal: WalArgs,
}

#[derive(clap::Args)]
#[command(next_help_heading = "Log tailing")]
struct WalArgs {
    /// Follow the write-ahead log of PostgreSQL, to publish new rows within milliseconds
    #[arg(long)]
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
    #[arg(long, value_name = "NAME")]
    wal_publication: Option<String>,
}

impl WalArgs {
    /// An empty variable counts as not set.
    fn url(&self) -> Option<&str> {
        self.wal_url.as_deref().filter(|url| !url.trim().is_empty())
    }

    fn is_on(&self) -> bool {
        self.wake_from_wal || self.url().is_some() || self.wal_publication.is_some()
    }

    #[cfg(feature = "postgres-wal")]
    fn add_to(&self, options: RelayOptions) -> Result<RelayOptions> {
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
    fn add_to(&self, _: RelayOptions) -> Result<RelayOptions> {
        anyhow::bail!(
            "this build has no log tailing; install the command with `--features postgres-wal`"
        )
    }
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        ensure!(self.broker.validate()?, NO_BROKER);
        // Invalid options must not change the stored routing.
        let options = self.options()?;
        let databases = session.databases()?;
        ensure!(
            self.wal.url().is_none() || databases.len() == 1,
            "`--wal-url` is for one database; run a relay for each, or use `--wake-from-wal` without a URL"
        );
        let mut opened = Vec::new();
        for database in databases {
            let open = async {
                let outbox = database.open().await?;
                let broker = self.open_broker(&*outbox).await?;
                anyhow::Ok((outbox, broker))
            };
            opened.push(open.await.with_context(|| database.name.clone())?);
        }
        let filter =
            EnvFilter::try_from_default_env().unwrap_or_else(|_| "warn,outbox=info".into());
        // A service that has mounted the command keeps its own subscriber.
        let _ = tracing_subscriber::fmt()
            .with_env_filter(filter)
            .with_ansi(false)
            .with_writer(io::stderr)
            .try_init();
        let relays = opened
            .into_iter()
            .map(|(outbox, broker)| Self::relay(outbox, broker, options.clone()));
        try_join_all(relays).await?;
        Ok(Severity::Ok)
    }

    /// Opens the broker with the routing of a service.
    async fn open_broker(&self, outbox: &dyn Operations) -> Result<Arc<dyn Broker>> {
        outbox.check_migrations().await?;
        let mode = match self.structured {
            true => ContentMode::Structured,
            false => ContentMode::Binary,
        };
        let options = BrokerOptions::new()
            .content_mode(mode)
            .declare(!self.no_declare);
        let stored = outbox.stored_routing().await?;
        let broker = self
            .broker
            .open(options, stored.as_ref())?
            .context(NO_BROKER)?;
        if let Some((wanted, stored)) = broker.routing().zip(stored) {
            ensure!(
                self.change_routing || wanted.agrees_with(&stored),
                "the service publishes to ({stored}), so its consumers would miss events in ({wanted}); leave out \
                 `--namespace`, `--topic`, `--partitions` and their variables, or pass `--change-routing`"
            );
        }
        Ok(broker)
    }

    fn options(&self) -> Result<RelayOptions> {
        let mut options =
            RelayOptions::new().poll_interval(MIN_POLL.min(self.poll_interval), self.poll_interval);
        if let Some(rate) = self.rate_limit {
            options = options.rate_limit(rate, rate);
        }
        if self.wal.is_on() {
            options = self.wal.add_to(options)?;
        }
        options.check()?;
        Ok(options)
    }

    async fn relay(
        outbox: Arc<dyn Operations>,
        broker: Arc<dyn Broker>,
        options: RelayOptions,
    ) -> Result<()> {
        let span = tracing::info_span!("relay", service = outbox.service());
        if let Some(routing) = broker.routing() {
            outbox.store_relay_routing(&routing).await?;
            tracing::info!(parent: &span, "publishing to {routing}");
        }
        let check = tokio::spawn(log_problems(Arc::clone(&broker)).instrument(span.clone()));
        let relay = outbox.run_relay(
            broker,
            options,
            HealthHandle::new(),
            Box::pin(shutdown_signal()),
        );
        let result = relay.instrument(span).await;
        check.abort();
        Ok(result?)
    }
}

/// The relay waits for an unreachable broker, but would report it only with the first event.
async fn log_problems(broker: Arc<dyn Broker>) {
    match broker.check().await {
        Ok(check) => {
            for finding in check.findings.iter().filter(|it| it.is_critical) {
                tracing::error!("{}; {}", finding.problem, finding.remedy);
            }
        }
        Err(error) => tracing::warn!("{}", explain(&error.into())),
    }
}

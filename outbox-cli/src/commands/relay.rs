mod log;
mod options;
#[cfg_attr(not(feature = "monitoring"), path = "relay/no_server.rs")]
mod server;
mod wal;

use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use clap::builder::BoolishValueParser;
use futures_util::FutureExt;
use futures_util::future::{OptionFuture, try_join_all};
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::broker::cloud_events::ContentMode;
use outbox_runtime::broker::{Broker, BrokerOptions};
use outbox_runtime::health::HealthHandle;
use outbox_runtime::operations::Operations;
use outbox_runtime::relay::RelayOptions;
use tracing::Instrument;

use self::log::LogFormat;
use self::options::OptionArgs;
use self::server::Server;
use self::wal::WalArgs;
use crate::args::BrokerArgs;
use crate::database::Database;
use crate::errors::explain;
use crate::output::Severity;
use crate::session::Session;

const NO_BROKER: &str = "the relay needs a broker; pass `--broker URL`";

#[derive(clap::Args)]
#[command(
    after_help = "It runs until SIGINT or SIGTERM. Several relays share the work. RUST_LOG sets the level of its log.
It deletes nothing; run `outbox purge` regularly."
)]
pub(crate) struct Args {
    /// Serve /health, /health/live, /health/ready and /metrics, without authentication [default: off]
    #[arg(long, value_name = "IP:PORT", env = "OUTBOX_RELAY_LISTEN", value_parser = parse_address)]
    listen: Option<SocketAddr>,
    /// The format of the log
    #[arg(long, value_name = "FORMAT", env = "OUTBOX_RELAY_LOG_FORMAT")]
    #[arg(default_value = "text")]
    log_format: LogFormat,
    /// Publish CloudEvents in structured mode instead of binary mode
    #[arg(long, env = "OUTBOX_RELAY_STRUCTURED", value_parser = BoolishValueParser::new())]
    structured: bool,
    /// Do not create topics, streams or exchanges
    #[arg(long, env = "OUTBOX_RELAY_NO_DECLARE", value_parser = BoolishValueParser::new())]
    no_declare: bool,
    /// Allow another namespace, topic or number of partitions than the service has
    #[arg(long)]
    change_routing: bool,
    #[command(flatten)]
    broker: BrokerArgs,
    #[command(flatten)]
    options: OptionArgs,
    #[command(flatten)]
    wal: WalArgs,
}

/// The relay of one database.
struct Relay {
    outbox: Operations,
    broker: Arc<dyn Broker>,
    health: HealthHandle,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        // Before anything waits: the first process of a container ignores signals that have no handler.
        let stop = shutdown_signal().shared();
        ensure!(self.broker.validate()?, NO_BROKER);
        // Invalid options and a port in use must not change the stored routing.
        let options = self.relay_options()?;
        let databases = session.databases()?;
        ensure!(
            self.wal.url().is_none() || databases.len() == 1,
            "`--wal-url` is for one database; run a relay for each, or use `--wake-from-wal` without a URL"
        );
        let server = OptionFuture::from(self.listen.map(Server::bind));
        let server = server.await.transpose()?;
        let relays = tokio::select! {
            relays = self.open(databases) => relays?,
            () = stop.clone() => return Ok(Severity::Ok),
        };
        self.log_format.install();
        tracing::debug!("{options:?}");
        let services = relays
            .iter()
            .map(|relay| (relay.outbox.service().to_owned(), relay.health.clone()));
        let server = server.map(|server| server.start(services.collect()));
        let serving = OptionFuture::from(server.transpose()?);
        let relays = relays
            .into_iter()
            .map(|relay| relay.run(options.clone(), stop.clone()));
        // The server answers until the last relay has stopped.
        tokio::select! {
            stopped = try_join_all(relays) => stopped.map(|_| Severity::Ok),
            Some(never) = serving => match never {},
        }
    }

    fn relay_options(&self) -> Result<RelayOptions> {
        let mut options = self.options.to_options()?;
        if self.wal.is_on() {
            options = self.wal.add_to(options)?;
        }
        options.check()?;
        Ok(options)
    }

    async fn open(&self, databases: &[Database]) -> Result<Vec<Relay>> {
        let mut relays = Vec::new();
        for database in databases {
            let open = async {
                let outbox = database.open().await?;
                anyhow::Ok(Relay {
                    broker: self.open_broker(&outbox).await?,
                    outbox,
                    health: HealthHandle::new(),
                })
            };
            relays.push(open.await.with_context(|| database.name.clone())?);
        }
        Ok(relays)
    }

    /// Opens the broker with the routing of a service.
    async fn open_broker(&self, outbox: &Operations) -> Result<Arc<dyn Broker>> {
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
}

impl Relay {
    async fn run(
        self,
        options: RelayOptions,
        stop: impl Future<Output = ()> + Send + 'static,
    ) -> Result<()> {
        let Self {
            outbox,
            broker,
            health,
        } = self;
        // At this level, the span also names the service when only warnings or errors are logged.
        let span = tracing::error_span!("relay", service = outbox.service());
        if let Some(routing) = broker.routing() {
            outbox.store_relay_routing(&routing).await?;
            tracing::info!(parent: &span, "publishing to {routing}");
        }
        let check = tokio::spawn(warn_if_unreachable(Arc::clone(&broker)).instrument(span.clone()));
        let relay = outbox.run_relay(broker, options, health, Box::pin(stop));
        let result = relay.instrument(span).await;
        check.abort();
        Ok(result?)
    }
}

/// The relay waits for an unreachable broker, but would report it only with the first event.
async fn warn_if_unreachable(broker: Arc<dyn Broker>) {
    if let Err(error) = broker.check().await {
        tracing::warn!("{}", explain(&error.into()));
    }
}

fn parse_address(text: &str) -> Result<SocketAddr, &'static str> {
    text.trim().parse().map_err(|_| {
        "use an IP address and a port: 127.0.0.1:9464 for this machine, or 0.0.0.0:9464 for all networks"
    })
}

use std::io;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result};
use futures_util::future::try_join_all;
use outbox_runtime::app::shutdown_signal;
use outbox_runtime::broker::cloud_events::ContentMode;
use outbox_runtime::broker::{Broker, BrokerOptions};
use outbox_runtime::relay::{Relay, RelayOptions};
use outbox_runtime::{Backend, Outbox};
use tracing::Instrument;
use tracing_subscriber::EnvFilter;

use crate::args::BrokerArgs;
use crate::database::with_outbox;
use crate::errors::explain;
use crate::session::{Session, Severity};

const MIN_POLL: Duration = Duration::from_millis(10);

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
    #[command(flatten)]
    broker: BrokerArgs,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let mode = if self.structured {
            ContentMode::Structured
        } else {
            ContentMode::Binary
        };
        let options = BrokerOptions::new()
            .content_mode(mode)
            .declare(!self.no_declare);
        let broker = self
            .broker
            .open(options)?
            .context("the relay needs a broker; pass `--broker URL`")?;
        let mut relays = Vec::new();
        for database in session.databases()? {
            let any = database
                .open()
                .await
                .with_context(|| database.name.clone())?;
            with_outbox!(any, outbox => outbox.check_migrations().await)
                .with_context(|| database.name.clone())?;
            let (args, broker) = (&self, Arc::clone(&broker));
            relays
                .push(async move { with_outbox!(any, outbox => args.relay(outbox, broker).await) });
        }
        let filter =
            EnvFilter::try_from_default_env().unwrap_or_else(|_| "warn,outbox=info".into());
        // A service that has mounted the command keeps its own subscriber.
        let _ = tracing_subscriber::fmt()
            .with_env_filter(filter)
            .with_ansi(false)
            .with_writer(io::stderr)
            .try_init();
        // The relays wait for an unreachable broker, but would report it only with the first event.
        let check = tokio::spawn(async move {
            if let Err(error) = broker.check().await {
                tracing::warn!("{}", explain(&error.into()));
            }
        });
        let stopped = try_join_all(relays).await;
        check.abort();
        stopped?;
        Ok(Severity::Ok)
    }

    async fn relay<DB: Backend>(&self, outbox: &Outbox<DB>, broker: Arc<dyn Broker>) -> Result<()> {
        let mut options =
            RelayOptions::new().poll_interval(MIN_POLL.min(self.poll_interval), self.poll_interval);
        if let Some(rate) = self.rate_limit {
            options = options.rate_limit(rate, rate);
        }
        let relay = Relay::new(outbox.clone(), broker).with_options(options)?;
        let span = tracing::info_span!("relay", service = outbox.service());
        Box::pin(relay.run_until(shutdown_signal()))
            .instrument(span)
            .await;
        Ok(())
    }
}

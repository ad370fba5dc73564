//! Arguments that several commands have.

mod answer;
mod times;

use std::env;
use std::num::NonZeroU16;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context, Result, ensure};
use outbox_runtime::broker::{self, Broker, BrokerOptions, Routing, Topics};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::MessageRef;

pub(crate) use self::answer::{is_standard_input, read_answer};
pub(crate) use self::times::{parse_duration, parse_end_time, parse_min_age, parse_time};
use crate::database::Database;
use crate::errors::in_time;
use crate::quotes::unquote;

#[derive(clap::Args)]
#[command(next_help_heading = "Confirmation")]
pub(crate) struct ChangeArgs {
    /// Why you make the change; `outbox audit` shows it
    #[arg(long, required_unless_present = "dry_run")]
    reason: Option<String>,
    /// Your name [default: the system's user]
    #[arg(long, value_name = "NAME")]
    by: Option<String>,
    /// Only show what would happen
    #[arg(long)]
    pub(crate) dry_run: bool,
    /// Do not ask for confirmation
    #[arg(short, long)]
    pub(crate) yes: bool,
}

impl ChangeArgs {
    pub(crate) fn note(&self) -> Result<Note> {
        let operator = operator_name(self.by.as_deref())?;
        Ok(Note::new(
            &operator,
            self.reason.as_deref().unwrap_or_default(),
        )?)
    }
}

/// The value of `--by`, or the system's user.
pub(crate) fn operator_name(by: Option<&str>) -> Result<String> {
    let user = || env::var("SUDO_USER").or_else(|_| whoami::username()).ok();
    let name = by.map(str::to_owned).or_else(user);
    name.context("the system's user has no name; pass `--by NAME`")
}

#[derive(clap::Args)]
#[command(next_help_heading = "Broker")]
pub(crate) struct BrokerArgs {
    /// The broker: nats://, kafka://, amqp:// or redis://
    #[arg(
        long,
        value_name = "URL",
        env = "OUTBOX_BROKER",
        hide_env_values = true
    )]
    broker: Option<String>,
    /// The namespace of the topics [default: that of the service]
    #[arg(long, env = "OUTBOX_NAMESPACE")]
    namespace: Option<String>,
    /// The topic of an event type; can be repeated [default: those of the service]
    #[arg(long, value_name = "EVENT_TYPE=TOPIC")]
    topic: Vec<String>,
    /// The number of partitions [default: that of the service]
    #[arg(long, value_name = "N", env = "OUTBOX_PARTITIONS")]
    partitions: Option<String>,
    /// A PEM file with the root certificate of the broker
    #[arg(long, value_name = "FILE")]
    root_certificate: Option<PathBuf>,
    /// A PEM file with a client certificate, for mutual TLS
    #[arg(long, value_name = "FILE")]
    client_certificate: Option<PathBuf>,
    /// A PEM file with the key of the client certificate [default: the same file]
    #[arg(long, value_name = "FILE", requires = "client_certificate")]
    client_key: Option<PathBuf>,
}

impl BrokerArgs {
    /// Returns `None` without `--broker`. The flags have priority over the `stored` routing.
    pub(crate) fn open(
        &self,
        mut options: BrokerOptions,
        stored: Option<&Routing>,
    ) -> Result<Option<Arc<dyn Broker>>> {
        let Some(url) = setting(&self.broker) else {
            return Ok(None);
        };
        ensure!(
            !url.starts_with("in-process:"),
            "the in-process broker exists only in the process of its service; leave out `--broker`"
        );
        let namespace = setting(&self.namespace).or(stored.map(|it| it.namespace.as_str()));
        let mut topics = namespace.map(Topics::new).transpose()?.unwrap_or_default();
        for (event_type, topic) in stored.into_iter().flat_map(|it| &it.topics) {
            topics = topics.topic(event_type, topic)?;
        }
        for pair in &self.topic {
            let (event_type, topic) = pair
                .split_once('=')
                .context("`--topic` must be EVENT_TYPE=TOPIC")?;
            topics = topics.topic(event_type, topic)?;
        }
        let partitions = setting(&self.partitions)
            .map(str::parse::<NonZeroU16>)
            .transpose();
        let partitions = partitions
            .ok()
            .context("`--partitions` must be between 1 and 65535")?;
        if let Some(partitions) = partitions.or(stored.and_then(|it| it.partitions)) {
            options = options.partitions(partitions);
        }
        if let Some(file) = &self.root_certificate {
            options = options.root_certificate(file);
        }
        if let Some(file) = &self.client_certificate {
            options = options.client_certificate(file, self.client_key.as_ref().unwrap_or(file));
        }
        Ok(Some(broker::open(url, options.topics(topics))?))
    }

    /// Like [`open`](Self::open), for a command that only reads. It uses the routing that is stored in a database.
    pub(crate) async fn open_for(&self, database: &Database) -> Result<Option<Arc<dyn Broker>>> {
        if setting(&self.broker).is_none() {
            return Ok(None);
        }
        let stored = in_time(database.connect().await?.stored_routing()).await?;
        self.open(BrokerOptions::new().declare(false), stored.as_ref())
    }

    /// Checks the URL and the flags, and connects to nothing. Returns whether there is a `--broker`.
    pub(crate) fn validate(&self) -> Result<bool> {
        Ok(self.open(BrokerOptions::new(), None)?.is_some())
    }
}

/// The value of an option with a variable. An empty one counts as not set.
fn setting(value: &Option<String>) -> Option<&str> {
    value
        .as_deref()
        .map(unquote)
        .filter(|text| !text.is_empty())
}

pub(crate) fn parse_message(text: &str) -> Result<MessageRef, &'static str> {
    MessageRef::parse(text).ok_or("use a number from a list, or a message id from the log")
}

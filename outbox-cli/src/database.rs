//! From `NAME=URL` to an outbox.

use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use outbox_runtime::operations::Operations;
use outbox_runtime::{Backend, Outbox};
use sqlx::pool::PoolOptions;
use sqlx::{ConnectOptions, Connection};
use tokio::sync::OnceCell;
use tokio::time::timeout;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
const DEFAULT_NAME: &str = "default";

/// The database of one service. It is connected when it is first needed.
pub(crate) struct Database {
    pub(crate) name: String,
    url: String,
    schema: Option<String>,
    prefix: Option<String>,
    outbox: OnceCell<Arc<dyn Operations>>,
}

impl Database {
    /// Parses `NAME=URL` or `URL`. clap does not do it, because its errors would show the password.
    pub(crate) fn parse(text: &str) -> Self {
        let is_name = |name: &str| {
            !name.is_empty()
                && name
                    .chars()
                    .all(|c| c.is_alphanumeric() || "-_.".contains(c))
        };
        let named = text.split_once('=').filter(|(name, _)| is_name(name));
        let (name, url) = named.unwrap_or((DEFAULT_NAME, text));
        let (base, query) = url.split_once('?').unwrap_or((url, ""));
        let (mut schema, mut prefix, mut others) = (None, None, Vec::new());
        for parameter in query.split_terminator('&') {
            match parameter.split_once('=') {
                Some(("outbox_schema", value)) => schema = Some(value.to_owned()),
                Some(("outbox_prefix", value)) => prefix = Some(value.to_owned()),
                _ => others.push(parameter),
            }
        }
        let url = match others.is_empty() {
            true => base.to_owned(),
            false => format!("{base}?{}", others.join("&")),
        };
        Self {
            name: name.to_owned(),
            url,
            schema,
            prefix,
            outbox: OnceCell::new(),
        }
    }

    pub(crate) fn of_service(outbox: Arc<dyn Operations>) -> Self {
        Self {
            name: outbox.service().to_owned(),
            outbox: outbox.into(),
            ..Self::parse("")
        }
    }

    /// Whether it is the outbox of the program that mounts the command.
    pub(crate) fn is_own(&self) -> bool {
        self.url.is_empty() && self.outbox.initialized()
    }

    /// Connects, and checks that this program knows the tables.
    pub(crate) async fn open(&self) -> Result<Arc<dyn Operations>> {
        let outbox = self.connect().await?;
        outbox.check_tables().await?;
        Ok(outbox)
    }

    /// Connects, whatever the state of the tables.
    pub(crate) async fn connect(&self) -> Result<Arc<dyn Operations>> {
        let connect = async {
            match self.url.split(':').next() {
                #[cfg(feature = "sqlite")]
                Some("sqlite") => self.connect_to::<sqlx::Sqlite>().await,
                #[cfg(feature = "postgres")]
                Some("postgres" | "postgresql") => self.connect_to::<sqlx::Postgres>().await,
                _ => bail!(
                    "unsupported database URL; use postgres://USER@HOST/DATABASE or sqlite://FILE"
                ),
            }
        };
        self.outbox.get_or_try_init(|| connect).await.cloned()
    }

    async fn connect_to<DB: Backend>(&self) -> Result<Arc<dyn Operations>> {
        // The error of the parser can contain a part of the password.
        let invalid = |_| {
            anyhow!(
                "invalid database URL; check its port and parameters, and percent-encode the password"
            )
        };
        let options: <DB::Connection as Connection>::Options = self.url.parse().map_err(invalid)?;
        // A pool would retry until its timeout, and hide the cause.
        let connection = timeout(CONNECT_TIMEOUT, options.connect())
            .await
            .unwrap_or(Err(sqlx::Error::PoolTimedOut));
        let _ = connection.context("can't connect")?.close().await;
        let pool = PoolOptions::new()
            .acquire_timeout(CONNECT_TIMEOUT)
            .connect_lazy_with(options);
        let mut builder = Outbox::<DB>::builder(&self.name, pool)
            .prefix(self.prefix.as_deref().unwrap_or_default());
        if let Some(schema) = &self.schema {
            builder = builder.schema(schema);
        }
        Ok(builder.build()?.operations())
    }
}

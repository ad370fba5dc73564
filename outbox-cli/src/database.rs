//! From `NAME=URL` to an outbox.

mod entries;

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
const UNSUPPORTED: &str = "unsupported database URL; use postgres://USER@HOST/DATABASE, sqlite://FILE, or libpq's \
                           `host=HOST dbname=DATABASE`, with single quotes around values that have spaces";
const ENCODE: &str = "percent-encode the password: / as %2F, ? as %3F, # as %23, and % as %25";

/// The database of one service. It is connected when it is first needed.
#[derive(Clone)]
pub(crate) struct Database {
    pub(crate) name: String,
    url: String,
    schema: Option<String>,
    prefix: Option<String>,
    outbox: OnceCell<Arc<dyn Operations>>,
}

impl Database {
    /// Parses one or more of `NAME=URL` and `URL`. clap does not do it, because its errors would show the password.
    pub(crate) fn parse(text: &str) -> Vec<Self> {
        let entries = entries::split(text).into_iter();
        entries
            .map(|(name, url)| Self::new(name.unwrap_or(DEFAULT_NAME), &url))
            .collect()
    }

    fn new(name: &str, url: &str) -> Self {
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
            ..Self::new("", "")
        }
    }

    /// Whether it is the outbox of the program that mounts the command.
    pub(crate) fn is_own(&self) -> bool {
        self.url.is_empty() && self.outbox.initialized()
    }

    /// The outbox, if it is connected.
    pub(crate) fn connected(&self) -> Option<Arc<dyn Operations>> {
        self.outbox.get().cloned()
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
                #[cfg(not(feature = "sqlite"))]
                Some("sqlite") => {
                    bail!("this build has no SQLite; install it with `--features sqlite`")
                }
                #[cfg(not(feature = "postgres"))]
                Some("postgres" | "postgresql") => {
                    bail!("this build has no PostgreSQL; install it with `--features postgres`")
                }
                _ => bail!(UNSUPPORTED),
            }
        };
        self.outbox.get_or_try_init(|| connect).await.cloned()
    }

    async fn connect_to<DB: Backend>(&self) -> Result<Arc<dyn Operations>> {
        // The error of the parser can contain a part of the password.
        let invalid =
            |_| anyhow!("invalid database URL; check its port and parameters, and {ENCODE}");
        let options: <DB::Connection as Connection>::Options = self.url.parse().map_err(invalid)?;
        // A pool would retry until its timeout, and hide the cause.
        let connection = timeout(CONNECT_TIMEOUT, options.connect())
            .await
            .unwrap_or(Err(sqlx::Error::PoolTimedOut));
        if connection.is_err() && self.has_late_at_sign() {
            // The error can name a part of the password as the host or the database.
            bail!("can't connect, and the URL has an @ after its host; {ENCODE}");
        }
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

    /// Whether the host may have ended within a password, at a character that is not encoded.
    fn has_late_at_sign(&self) -> bool {
        let rest = self
            .url
            .split_once("://")
            .filter(|(scheme, _)| *scheme != "sqlite");
        let parts = rest.and_then(|(_, rest)| rest.split_once(['/', '?', '#']));
        parts.is_some_and(|(authority, rest)| {
            let before_parameters = rest.split('=').next().unwrap_or_default();
            authority.contains(':') && before_parameters.contains('@')
        })
    }
}

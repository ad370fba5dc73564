//! From `NAME=URL` to an outbox.

mod entries;
pub(crate) mod other_outboxes;
mod parameters;

use std::str::FromStr;
use std::time::Duration;

use anyhow::{Context, Result, anyhow, bail};
use outbox_runtime::operations::Operations;
use outbox_runtime::{Backend, Error, Outbox};
use sqlx::pool::PoolOptions;
use sqlx::{ConnectOptions, Connection};
use tokio::sync::OnceCell;
use tokio::time::timeout;

use self::other_outboxes::OtherOutboxes;
use self::parameters::Url;
use crate::errors::mysql_tls_problem;
use crate::output::warn;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);
pub(crate) const DEFAULT_NAME: &str = "default";
/// The name of the migration that creates the tables. Its number depends on the database.
pub(crate) const FIRST_MIGRATION: &str = "outbox";
const UNSUPPORTED: &str = "unsupported database URL; use postgres://USER@HOST/DATABASE, sqlite://FILE, or libpq's \
                           `host=HOST dbname=DATABASE`, with single quotes around values that have spaces";
const MYSQL_MODES: &str =
    " (`ssl-mode` is disabled, preferred, required, verify_ca or verify_identity)";
const ENCODE: &str = "percent-encode the password: / as %2F, ? as %3F, # as %23, and % as %25";

/// The database of one service. It is connected when it is first needed.
#[derive(Clone)]
pub(crate) struct Database {
    pub(crate) name: String,
    url: Url,
    outbox: OnceCell<Operations>,
    /// Set after the search for other outboxes, whose warning is printed once.
    searched: OnceCell<()>,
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
        Self {
            name: name.to_owned(),
            url: Url::parse(url),
            outbox: OnceCell::new(),
            searched: OnceCell::new(),
        }
    }

    pub(crate) fn of_service(outbox: Operations) -> Self {
        Self {
            name: outbox.service().to_owned(),
            outbox: outbox.into(),
            ..Self::new("", "")
        }
    }

    /// Whether it is the outbox of the program that mounts the command.
    pub(crate) fn is_own(&self) -> bool {
        self.url.base.is_empty() && self.outbox.initialized()
    }

    /// The outbox, if it is connected.
    pub(crate) fn connected(&self) -> Option<Operations> {
        self.outbox.get().cloned()
    }

    /// Connects, and checks that this program knows the tables. Warns if the service seems to use other ones.
    pub(crate) async fn open(&self) -> Result<Operations> {
        let outbox = self.open_without_warning().await?;
        let search = || async {
            if let Some(others) = OtherOutboxes::find(&outbox).await.likely() {
                warn(others);
            }
        };
        self.searched.get_or_init(search).await;
        Ok(outbox)
    }

    /// Like [`open`](Self::open), for a command that has the other outboxes in its result.
    pub(crate) async fn open_without_warning(&self) -> Result<Operations> {
        let outbox = self.connect().await?;
        let checked = outbox.check_migrations().await;
        if let Err(Error::NotMigrated { found: 0, .. }) = checked
            && let Some(remedy) = OtherOutboxes::find(&outbox)
                .await
                .remedy_for_missing_tables()
        {
            bail!("the database has no outbox tables for this URL, but {remedy}");
        }
        checked?;
        Ok(outbox)
    }

    /// Connects, whatever the state of the tables.
    pub(crate) async fn connect(&self) -> Result<Operations> {
        let connect = async {
            let outbox = self.connect_quietly().await?;
            // Only now is it certain that no parameter is a part of the password.
            for warning in self.url.warnings() {
                warn(format!(
                    "in the URL of {}, {warning}",
                    outbox.shown_name().await
                ));
            }
            Ok(outbox)
        };
        self.outbox.get_or_try_init(|| connect).await.cloned()
    }

    /// Fails if an ignored parameter names a schema that has outbox tables. New ones would split the service's events.
    pub(crate) async fn refuse_second_outbox(&self) -> Result<()> {
        let Some((parameter, schema)) = self.url.ignored_schema() else {
            return Ok(());
        };
        let mut other = self.clone();
        other.url.schema = Some(schema.clone());
        if let Ok(outbox) = other.connect_quietly().await
            && let Ok(missing) = outbox.missing_migrations().await
            && missing
                .first()
                .is_none_or(|first| first.name != FIRST_MIGRATION)
        {
            bail!(
                "this would create a second outbox beside that in the schema {schema}, because `{parameter}` has no effect; write `outbox_schema={schema}` in the URL"
            );
        }
        Ok(())
    }

    /// The name in texts for people.
    pub(crate) async fn shown_name(&self) -> String {
        match self.outbox.get() {
            Some(outbox) => timeout(CONNECT_TIMEOUT, outbox.shown_name())
                .await
                .unwrap_or_else(|_| self.name.clone()),
            None => self.name.clone(),
        }
    }

    async fn connect_quietly(&self) -> Result<Operations> {
        match self.url.base.split(':').next() {
            #[cfg(feature = "sqlite")]
            Some("sqlite") => self.connect_to::<sqlx::Sqlite>(self.options()?).await,
            #[cfg(feature = "postgres")]
            Some("postgres" | "postgresql") => {
                self.connect_to::<sqlx::Postgres>(self.url.with_system_roots(self.options()?))
                    .await
            }
            #[cfg(feature = "mysql")]
            Some("mysql" | "mariadb") => {
                let options: sqlx::mysql::MySqlConnectOptions = self.options()?;
                if options.get_database().is_none() {
                    bail!(
                        "the URL names no database; write mysql://USER@HOST/DATABASE, and {ENCODE}"
                    );
                }
                self.connect_to::<sqlx::MySql>(options).await
            }
            #[cfg(not(feature = "sqlite"))]
            Some("sqlite") => {
                bail!("this build has no SQLite; install it with `--features sqlite`")
            }
            #[cfg(not(feature = "postgres"))]
            Some("postgres" | "postgresql") => {
                bail!("this build has no PostgreSQL; install it with `--features postgres`")
            }
            #[cfg(not(feature = "mysql"))]
            Some("mysql" | "mariadb") => {
                bail!("this build has no MySQL; install the command with `--features mysql`")
            }
            _ => bail!(UNSUPPORTED),
        }
    }

    fn options<T: FromStr>(&self) -> Result<T> {
        let modes = if self.url.is_mysql() { MYSQL_MODES } else { "" };
        // The error of the parser can contain a part of the password.
        let invalid =
            |_| anyhow!("invalid database URL; check its port and parameters{modes}, and {ENCODE}");
        self.url.text().parse().map_err(invalid)
    }

    async fn connect_to<DB: Backend>(
        &self,
        options: <DB::Connection as Connection>::Options,
    ) -> Result<Operations> {
        // A pool would retry until its timeout, and hide the cause.
        let connection = timeout(CONNECT_TIMEOUT, options.connect())
            .await
            .unwrap_or(Err(sqlx::Error::PoolTimedOut));
        if connection.is_err() && self.has_late_at_sign() {
            // The error can name a part of the password as the host or the database.
            bail!("can't connect, and the URL has an @ after its host; {ENCODE}");
        }
        if let Err(sqlx::Error::Io(_)) = connection
            && let Some(problem) = self.url.unreadable_file()
        {
            bail!(problem);
        }
        if let Err(error) = &connection
            && self.url.is_mysql()
            && let Some(problem) = mysql_tls_problem(error)
        {
            bail!("can't connect: {problem}");
        }
        let _ = connection.context("can't connect")?.close().await;
        let pool = PoolOptions::new()
            .acquire_timeout(CONNECT_TIMEOUT)
            .connect_lazy_with(options);
        let mut builder = Outbox::<DB>::builder(&self.name, pool)
            .prefix(self.url.prefix.as_deref().unwrap_or_default());
        if let Some(schema) = &self.url.schema {
            builder = builder.schema(schema);
        }
        Ok(builder.build()?.operations())
    }

    /// Whether the host may have ended within a password, at a character that is not encoded.
    fn has_late_at_sign(&self) -> bool {
        let url = self.url.text();
        let rest = url
            .split_once("://")
            .filter(|(scheme, _)| *scheme != "sqlite");
        let parts = rest.and_then(|(_, rest)| rest.split_once(['/', '?', '#']));
        parts.is_some_and(|(authority, rest)| {
            let before_parameters = rest.split('=').next().unwrap_or_default();
            authority.contains(':') && before_parameters.contains('@')
        })
    }
}

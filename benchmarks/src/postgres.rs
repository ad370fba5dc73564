use std::io::{self, BufReader, Read as _, Write as _};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

use anyhow::{Context as _, Result};
use outbox_runtime::prelude::*;
use sqlx::postgres::{PgConnectOptions, PgConnection, PgPool, PgPoolOptions, PgSslMode};
use sqlx::{AssertSqlSafe, ConnectOptions as _, Connection as _, Executor as _, Postgres};

use crate::domain::CREATE_ACCOUNTS;

/// The default size of a pool of sqlx.
pub(crate) const DEFAULT_POOL: u32 = 10;

/// The PostgreSQL server of the benchmarks.
pub(crate) struct Server {
    options: PgConnectOptions,
    pub(crate) url: String,
}

impl Server {
    pub(crate) fn new(url: &str) -> Result<Self> {
        let options: PgConnectOptions = url.parse().context("invalid PostgreSQL URL")?;
        Ok(Self {
            options: options.disable_statement_logging(),
            url: url.to_owned(),
        })
    }

    /// Creates a database. One that an earlier run has left is dropped first.
    pub(crate) async fn database(&self, name: &str) -> Result<Database> {
        let name = format!("outbox_bench_{name}");
        let mut connection = PgConnection::connect_with(&self.options).await?;
        for sql in [
            format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)"),
            format!("CREATE DATABASE {name}"),
        ] {
            connection.execute(AssertSqlSafe(sql)).await?;
        }
        Ok(self.existing_database(&name))
    }

    pub(crate) fn existing_database(&self, name: &str) -> Database {
        Database(self.options.clone().database(name))
    }
}

/// A database of a section.
#[derive(Clone)]
pub(crate) struct Database(PgConnectOptions);

impl Database {
    pub(crate) fn name(&self) -> &str {
        self.0.get_database().unwrap_or_default()
    }

    pub(crate) fn url(&self) -> String {
        self.0.to_url_lossy().to_string()
    }

    /// The same database, with this name for its connections in `pg_stat_activity`.
    pub(crate) fn as_application(&self, name: &str) -> Self {
        Self(self.0.clone().application_name(name))
    }

    /// A pool with sqlx's default settings and this number of open connections.
    pub(crate) async fn pool(&self, connections: u32) -> Result<PgPool> {
        self.pool_with(connections, PgPoolOptions::new()).await
    }

    pub(crate) async fn pool_with(
        &self,
        connections: u32,
        options: PgPoolOptions,
    ) -> Result<PgPool> {
        let options = options
            .min_connections(connections)
            .max_connections(connections);
        Ok(options.connect_with(self.0.clone()).await?)
    }

    /// An outbox with its own pool. Its tables are created if they are missing.
    pub(crate) async fn outbox(&self, connections: u32) -> Result<Outbox<Postgres>> {
        let outbox = Outbox::new("bench", self.pool(connections).await?);
        outbox.migrate().await?;
        Ok(outbox)
    }

    /// The same database behind a proxy that delays each direction by 0.5 ms.
    pub(crate) fn one_ms_away(&self) -> Result<Self> {
        self.behind_proxy(forward, forward)
    }

    /// The same database behind a proxy, and the number of statements that it has completed for that proxy.
    pub(crate) fn counting_statements(&self) -> Result<(Self, Arc<AtomicU64>)> {
        let statements = Arc::new(AtomicU64::new(0));
        let counter = Arc::clone(&statements);
        let proxy = self.behind_proxy(forward, move |server, client| {
            let _closed = count_statements(&server, &client, &counter);
            let _closed = client.shutdown(Shutdown::Both);
        })?;
        Ok((Self(proxy.0.ssl_mode(PgSslMode::Disable)), statements))
    }

    /// Both functions copy from their first stream to the second one.
    fn behind_proxy(
        &self,
        requests: fn(TcpStream, TcpStream),
        answers: impl Fn(TcpStream, TcpStream) + Clone + Send + 'static,
    ) -> Result<Self> {
        let server = format!("{}:{}", self.0.get_host(), self.0.get_port());
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let port = listener.local_addr()?.port();
        // Threads, since Tokio's timers are not exact enough for less than a millisecond.
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let Ok(server) = TcpStream::connect(&server) else {
                    continue;
                };
                if let (Ok(from_client), Ok(from_server)) = (client.try_clone(), server.try_clone())
                {
                    let answers = answers.clone();
                    thread::spawn(move || requests(from_client, server));
                    thread::spawn(move || answers(from_server, client));
                }
            }
        });
        Ok(Self(self.0.clone().host("127.0.0.1").port(port)))
    }
}

fn forward(mut from: TcpStream, mut to: TcpStream) {
    let _slower = to.set_nodelay(true);
    let mut buffer = vec![0; 1 << 16];
    while let Ok(length @ 1..) = from.read(&mut buffer) {
        thread::sleep(Duration::from_micros(500));
        if to
            .write_all(buffer.get(..length).unwrap_or_default())
            .is_err()
        {
            break;
        }
    }
    let _closed = to.shutdown(Shutdown::Both);
}

/// Forwards the messages of a server until it closes, and counts each `CommandComplete`.
fn count_statements(
    server: &TcpStream,
    mut client: &TcpStream,
    count: &AtomicU64,
) -> io::Result<()> {
    client.set_nodelay(true)?;
    let (mut server, mut header) = (BufReader::new(server), [0; 5]);
    loop {
        server.read_exact(&mut header)?;
        let [kind, length @ ..] = header;
        count.fetch_add(u64::from(kind == b'C'), Ordering::Relaxed);
        client.write_all(&header)?;
        // The length includes its own four bytes.
        let body = u32::from_be_bytes(length).saturating_sub(4);
        io::copy(&mut server.by_ref().take(body.into()), &mut client)?;
    }
}

/// Otherwise, the next app would also park each message for the consumer of the last one.
pub(crate) const FORGET_CONSUMERS: &str = "DELETE FROM inbox_consumer; DELETE FROM inbox_group";

/// Runs statements without parameters.
pub(crate) async fn script(pool: &PgPool, sql: &'static str) -> Result<()> {
    sqlx::raw_sql(sql).execute(pool).await?;
    Ok(())
}

/// Creates accounts with these ids and version, and deletes all events. Flushes earlier writes to
/// disk, so that they do not slow down the next round.
pub(crate) async fn create_accounts(
    pool: &PgPool,
    ids: std::ops::Range<i64>,
    version: i64,
) -> Result<()> {
    script(
        pool,
        "DROP TABLE IF EXISTS accounts; TRUNCATE outbox_message, inbox_message",
    )
    .await?;
    script(pool, FORGET_CONSUMERS).await?;
    script(pool, CREATE_ACCOUNTS).await?;
    let insert =
        "INSERT INTO accounts SELECT n, 0, 'somebody', $3 FROM generate_series($1, $2 - 1) AS n";
    let insert = sqlx::query(insert)
        .bind(ids.start)
        .bind(ids.end)
        .bind(version);
    insert.execute(pool).await?;
    script(pool, "VACUUM ANALYZE accounts").await?;
    script(pool, "CHECKPOINT").await
}

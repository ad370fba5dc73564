//! A proxy for PostgreSQL that behaves like PgBouncer in transaction mode, with `max_prepared_statements`.
//!
//! PgBouncer takes a server connection back whenever the server reports that no transaction is open. The client's next
//! statement can reach another one, and only named prepared statements follow it there. That happens by chance, so the
//! proxy always plays the worst case: after each transaction, it resets everything else in the session, and it delivers
//! no notification.
//!
//! PgBouncer resets nothing, so the next client would get that state. The proxy records it as a *leftover*.
//!
//! Unlike PgBouncer, the proxy keeps one server connection for each client, and has no limit on their number.

use std::collections::{BTreeSet, HashSet};
use std::io;
use std::sync::{Arc, Mutex};

use sqlx::postgres::{PgConnectOptions, PgPoolOptions, PgSslMode};
use sqlx::{ConnectOptions, Postgres};
use tokio::io::{AsyncReadExt, AsyncWriteExt, BufStream};
use tokio::net::{TcpListener, TcpStream};

use crate::{Fixture, postgres};

/// `DISCARD ALL` without `DEALLOCATE ALL` and `DISCARD PLANS`. Like each simple query, it drops the unnamed statement.
const RESET: &str = "CLOSE ALL; SET SESSION AUTHORIZATION DEFAULT; RESET ALL; UNLISTEN *;
    SELECT pg_advisory_unlock_all(); DISCARD TEMP; DISCARD SEQUENCES";

const LEFTOVERS: &str = "SELECT 'SET ' || name FROM pg_settings WHERE source = 'session' AND setting <> reset_val
    UNION ALL SELECT 'SET ROLE' WHERE current_user <> session_user
    UNION ALL SELECT 'LISTEN' FROM pg_listening_channels()
    UNION ALL SELECT 'advisory lock' FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()
    UNION ALL SELECT 'temporary ' || relname FROM pg_class WHERE relnamespace = pg_my_temp_schema()
    UNION ALL SELECT 'cursor ' || name FROM pg_cursors WHERE is_holdable";

// The types of messages, from the chapter "Frontend/Backend Protocol" of PostgreSQL's documentation.
const BIND: u8 = b'B';
const QUERY: u8 = b'Q';
const SYNC: u8 = b'S';
const AUTHENTICATION: u8 = b'R';
const DATA_ROW: u8 = b'D';
const NOTIFICATION: u8 = b'A';
const READY_FOR_QUERY: u8 = b'Z';

type Leftovers = Arc<Mutex<BTreeSet<String>>>;

/// Runs a test whose connections all go through a [`Pooler`], and checks that they leave no state to other clients.
pub async fn behind_pooler(test: impl AsyncFnOnce(Fixture<Postgres>)) {
    let pooler = Pooler::start(&postgres().await.url).await;
    test(pooler.fixture().await).await;
    let mut leftovers = pooler.leftovers();
    // A relay must try it to learn that it does not work. Other clients ignore the notifications.
    leftovers.retain(|leftover| leftover != "LISTEN");
    assert!(leftovers.is_empty(), "sessions have kept {leftovers:?}");
}

/// The proxy in front of one database. It runs until the test ends.
pub struct Pooler {
    /// The URL of the database through the proxy.
    pub url: String,
    leftovers: Leftovers,
}

impl Pooler {
    /// Starts a proxy for the database with this URL.
    pub async fn start(url: &str) -> Self {
        let options: PgConnectOptions = url.parse().expect("a PostgreSQL URL");
        let address = (options.get_host().to_owned(), options.get_port());
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a free port");
        let port = listener.local_addr().expect("an address").port();
        let leftovers = Leftovers::default();
        let shared = Arc::clone(&leftovers);
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                let server = TcpStream::connect(&address).await;
                let session = Session {
                    client: Peer::new(client),
                    server: Peer::new(server.expect("the server accepts connections")),
                    leftovers: Arc::clone(&shared),
                };
                tokio::spawn(session.run());
            }
        });
        let options = options.host("127.0.0.1").port(port);
        let url = options.ssl_mode(PgSslMode::Disable).to_url_lossy().into();
        Self { url, leftovers }
    }

    /// Opens a pool through the proxy, and migrates the database if necessary.
    pub async fn fixture(&self) -> Fixture<Postgres> {
        let pool = PgPoolOptions::new().max_connections(40).connect(&self.url);
        let pool = pool.await.expect("the proxy accepts connections");
        Fixture::new(pool, self.url.clone()).await
    }

    /// The state that has outlasted a transaction, such as `SET lock_timeout`, in alphabetical order.
    pub fn leftovers(&self) -> Vec<String> {
        Vec::from_iter(self.leftovers.lock().unwrap().iter().cloned())
    }
}

/// A client with its server connection.
struct Session {
    client: Peer,
    server: Peer,
    leftovers: Leftovers,
}

impl Session {
    /// Forwards requests and responses in turns, until one side closes its connection.
    async fn run(mut self) -> io::Result<()> {
        let startup = self.client.read_body().await?;
        self.server.write_body(&startup).await?;
        let mut ready = self.forward_response().await?;
        let mut known = HashSet::new();
        // The search for leftovers is slow, so it only follows a transaction with a new statement.
        let mut has_new_statement = false;
        loop {
            self.client.write(&ready).await?;
            self.client.0.flush().await?;
            for statement in self.forward_request().await? {
                has_new_statement |= statement.is_empty() || known.insert(statement);
            }
            ready = self.forward_response().await?;
            let is_idle = ready.body == b"I";
            if is_idle {
                if std::mem::take(&mut has_new_statement) {
                    let found = self.query(LEFTOVERS).await?;
                    self.leftovers.lock().unwrap().extend(found);
                }
                self.query(RESET).await?;
            }
        }
    }

    /// Returns the text of each simple query, and the name of each prepared statement that runs.
    async fn forward_request(&mut self) -> io::Result<Vec<Vec<u8>>> {
        let mut statements = Vec::new();
        loop {
            let message = self.client.read().await?;
            self.server.write(&message).await?;
            let mut texts = message.body.split(|&byte| byte == 0).map(<[u8]>::to_vec);
            match message.kind {
                QUERY => statements.extend(texts.next()),
                BIND => statements.extend(texts.nth(1)),
                _ => {}
            }
            if matches!(message.kind, QUERY | SYNC) {
                return Ok(statements);
            }
        }
    }

    /// Returns the last message of the response without forwarding it.
    async fn forward_response(&mut self) -> io::Result<Message> {
        self.server.0.flush().await?;
        loop {
            let message = match self.server.read().await {
                Ok(message) => message,
                // The client must get the error with which the server has ended the session.
                Err(error) => return self.client.0.flush().await.and(Err(error)),
            };
            match message.kind {
                READY_FOR_QUERY => return Ok(message),
                NOTIFICATION => {}
                _ => self.client.write(&message).await?,
            }
            if message.asks_for_credentials() {
                self.client.0.flush().await?;
                let credentials = self.client.read().await?;
                self.server.write(&credentials).await?;
                self.server.0.flush().await?;
            }
        }
    }

    /// Runs SQL of the proxy, and returns the only column of its rows.
    async fn query(&mut self, sql: &str) -> io::Result<Vec<String>> {
        let body = [sql.as_bytes(), b"\0"].concat();
        self.server.write(&Message { kind: QUERY, body }).await?;
        self.server.0.flush().await?;
        let mut rows = Vec::new();
        loop {
            let message = self.server.read().await?;
            match message.kind {
                // The value follows the number of columns and its length.
                DATA_ROW => rows.push(String::from_utf8_lossy(&message.body[6..]).into_owned()),
                READY_FOR_QUERY => return Ok(rows),
                _ => {}
            }
        }
    }
}

struct Message {
    kind: u8,
    body: Vec<u8>,
}

impl Message {
    /// Only `AuthenticationOk` (0) and `AuthenticationSASLFinal` (12) need no answer.
    fn asks_for_credentials(&self) -> bool {
        self.kind == AUTHENTICATION && !matches!(self.body[3], 0 | 12)
    }
}

/// One end of a connection.
struct Peer(BufStream<TcpStream>);

impl Peer {
    fn new(stream: TcpStream) -> Self {
        stream.set_nodelay(true).expect("a TCP socket");
        Self(BufStream::new(stream))
    }

    async fn read(&mut self) -> io::Result<Message> {
        let kind = self.0.read_u8().await?;
        let body = self.read_body().await?;
        Ok(Message { kind, body })
    }

    /// A body follows its length, which includes its own four bytes.
    async fn read_body(&mut self) -> io::Result<Vec<u8>> {
        let mut body = vec![0; self.0.read_u32().await? as usize - 4];
        self.0.read_exact(&mut body).await?;
        Ok(body)
    }

    async fn write(&mut self, message: &Message) -> io::Result<()> {
        self.0.write_u8(message.kind).await?;
        self.write_body(&message.body).await
    }

    async fn write_body(&mut self, body: &[u8]) -> io::Result<()> {
        let length = u32::try_from(body.len() + 4).expect("a length that was read");
        self.0.write_u32(length).await?;
        self.0.write_all(body).await
    }
}

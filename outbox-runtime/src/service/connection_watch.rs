//! Finds connections that died without a reset, as they do when the server's host vanishes.
//!
//! A statement that gets no answer may be waiting for a lock, so it proves nothing. The watch has a connection of its
//! own that only gets pings. If that one is silent while a new one works, or if the new one reaches another server,
//! all older connections count as dead.

use std::future::pending;
use std::time::Duration;

use tokio::time::{sleep, timeout};

use super::Service;
use super::pool_state::ANSWER_TIMEOUT;
use crate::store::Session;

const CONNECT_TIMEOUT: Duration = Duration::from_secs(5);

impl Service {
    /// Like [`watch_connections`](Self::watch_connections), but lets the watch of an app go first.
    pub(crate) async fn watch_connections_later(&self, interval: Duration) {
        sleep(interval).await;
        Box::pin(self.watch_connections(interval)).await;
    }

    /// Pings the database at this interval, and never returns. Only one call at a time has a connection.
    pub(crate) async fn watch_connections(&self, interval: Duration) {
        if !self.database.has_server {
            return pending().await;
        }
        let _only = self.pool_state.watching.lock().await;
        let mut known_server = None;
        loop {
            let (mut connection, server) = self.connect_apart().await;
            if known_server.is_some_and(|known| known != server) {
                self.lose_connections("the database server was restarted or replaced");
            }
            known_server = Some(server);
            loop {
                sleep(interval).await;
                self.signals.ping_listener.notify_waiters();
                tokio::select! {
                    biased;
                    answer = self.store.ping(&mut *connection) => if answer.is_err() { break },
                    server = self.new_connection_answers() => {
                        self.lose_connections("open connections to the database no longer answer");
                        known_server = Some(server);
                        break;
                    }
                }
            }
        }
    }

    /// Waits until a new connection has answered, with enough time before and after it for an old one to do so.
    async fn new_connection_answers(&self) -> String {
        sleep(ANSWER_TIMEOUT).await;
        let (connection, server) = self.connect_apart().await;
        let _ = timeout(ANSWER_TIMEOUT, self.store.close(connection)).await;
        sleep(ANSWER_TIMEOUT).await;
        server
    }

    /// Opens a connection outside of the pool, which may be full. Returns it with the start time of its server.
    async fn connect_apart(&self) -> (Box<dyn Session>, String) {
        loop {
            let connect = async {
                let mut connection = self.store.connect().await?;
                let server = self.store.server_state(&mut *connection).await?;
                Ok::<_, sqlx::Error>((connection, server.started_at))
            };
            match timeout(CONNECT_TIMEOUT, connect).await {
                Ok(Ok(connected)) => return connected,
                // The health has the other errors from the pool's connections.
                Ok(Err(error)) => self.note_refusal(&error),
                Err(_) => {}
            }
            sleep(ANSWER_TIMEOUT).await;
        }
    }

    fn lose_connections(&self, why: &str) {
        tracing::warn!("{why}; replacing the connections of the pool");
        self.store.close_idle();
        self.pool_state.lose_connections();
    }
}

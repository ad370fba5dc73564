//! The messages and the login of a replication connection. sqlx can neither open one nor read its stream.

use std::io;
use std::ops::ControlFlow;

use futures_util::FutureExt;
use postgres_protocol::authentication::md5_hash;
use postgres_protocol::authentication::sasl::{ChannelBinding, SCRAM_SHA_256, ScramSha256};
use postgres_protocol::message::backend::Header;
use postgres_protocol::message::frontend;
use sqlx::postgres::PgConnectOptions;
use sqlx_core::bytes::BytesMut;
use sqlx_core::net::{BufferedSocket, Socket};

use super::APPLICATION;
use super::error::WalError;
use super::socket::{self, Secrets};

/// The rest of a longer message is discarded as it arrives, so that a large payload needs no memory.
const KEPT_BYTES: usize = 16 << 10;
/// The type and the length of a message.
const HEADER_BYTES: usize = 5;

// The types of the server's messages.
const AUTHENTICATION: u8 = b'R';
const ERROR: u8 = b'E';
const READY: u8 = b'Z';

// The kinds of `AUTHENTICATION`.
const ACCEPTED: u32 = 0;
const CLEARTEXT: u32 = 3;
const MD5: u32 = 5;
const SASL: u32 = 10;
const SASL_CONTINUE: u32 = 11;
const SASL_FINAL: u32 = 12;

pub(super) struct Connection {
    socket: BufferedSocket<Box<dyn Socket>>,
    /// The bytes of the last message that must still be discarded.
    unread: usize,
}

impl Connection {
    /// Connects and logs in.
    pub(super) async fn open(options: &PgConnectOptions) -> Result<Self, WalError> {
        let secrets = Secrets::of(options);
        let socket = BufferedSocket::new(socket::open(options, &secrets).await?);
        let mut connection = Self { socket, unread: 0 };
        let user = options.get_username();
        let mut parameters = vec![
            ("user", user),
            ("replication", "database"),
            ("application_name", APPLICATION),
            ("client_encoding", "UTF8"),
        ];
        parameters.extend(options.get_database().map(|name| ("database", name)));
        parameters.extend(options.get_options().map(|text| ("options", text)));
        connection
            .send(|out| frontend::startup_message(parameters, out))
            .await?;
        connection.log_in(user, &secrets.password()).await?;
        connection.wait_for(READY).await?;
        Ok(connection)
    }

    async fn log_in(&mut self, user: &str, password: &[u8]) -> Result<(), WalError> {
        let (kind, data) = self.authentication().await?;
        match (kind, <[u8; 4]>::try_from(&*data)) {
            (ACCEPTED, _) => return Ok(()),
            (CLEARTEXT, _) => self.send_password(password).await?,
            (MD5, Ok(salt)) => {
                let hash = md5_hash(user.as_bytes(), password, salt);
                self.send_password(hash.as_bytes()).await?;
            }
            (SASL, _) => self.scram(password).await?,
            _ => {
                return Err(WalError::connection(
                    "unsupported authentication method; use `scram-sha-256` in `pg_hba.conf`",
                ));
            }
        }
        self.login_step(ACCEPTED).await.map(drop)
    }

    async fn send_password(&mut self, password: &[u8]) -> Result<(), WalError> {
        self.send(|out| frontend::password_message(password, out))
            .await
    }

    async fn scram(&mut self, password: &[u8]) -> Result<(), WalError> {
        let mut scram = ScramSha256::new(password, ChannelBinding::unsupported());
        self.send(|out| frontend::sasl_initial_response(SCRAM_SHA_256, scram.message(), out))
            .await?;
        scram.update(&self.login_step(SASL_CONTINUE).await?)?;
        self.send(|out| frontend::sasl_response(scram.message(), out))
            .await?;
        Ok(scram.finish(&self.login_step(SASL_FINAL).await?)?)
    }

    async fn login_step(&mut self, expected: u32) -> Result<Vec<u8>, WalError> {
        match self.authentication().await? {
            (kind, data) if kind == expected => Ok(data),
            _ => Err(WalError::connection("unexpected message during the login")),
        }
    }

    /// The kind and the data of the next `AUTHENTICATION`.
    async fn authentication(&mut self) -> Result<(u32, Vec<u8>), WalError> {
        let body = self.wait_for(AUTHENTICATION).await?;
        let (kind, data) = body
            .split_first_chunk()
            .ok_or_else(|| WalError::connection("invalid message during the login"))?;
        Ok((u32::from_be_bytes(*kind), data.to_vec()))
    }

    /// Runs statements, and ignores their rows. The connection stays usable after an error of the server.
    pub(super) async fn execute(&mut self, sql: &str) -> Result<(), WalError> {
        self.send(|out| frontend::query(sql, out)).await?;
        let result = self.wait_for(READY).await;
        if matches!(result, Err(WalError::Server { .. })) {
            // After a fatal error, the server closes the connection instead.
            let _ = self.wait_for(READY).await;
        }
        result.map(drop)
    }

    pub(super) async fn send(
        &mut self,
        encode: impl FnOnce(&mut BytesMut) -> io::Result<()>,
    ) -> Result<(), WalError> {
        let mut message = BytesMut::new();
        encode(&mut message)?;
        self.socket.write_buffer_mut().put_slice(&message);
        Ok(self.socket.flush().await?)
    }

    /// Skips messages until one has this type, and returns its body.
    pub(super) async fn wait_for(&mut self, wanted: u8) -> Result<BytesMut, WalError> {
        loop {
            let (kind, body) = self.receive().await?;
            if kind == wanted {
                return Ok(body);
            }
        }
    }

    /// The type and the start of the body of the next message.
    ///
    /// # Cancel safety
    /// Cancelling it loses no message.
    pub(super) async fn receive(&mut self) -> Result<(u8, BytesMut), WalError> {
        while self.unread > 0 {
            // The sockets of sqlx never yield while they have data.
            tokio::task::coop::consume_budget().await;
            let bytes = self.unread.min(KEPT_BYTES);
            self.socket.read_buffered(bytes).await?;
            self.unread -= bytes;
        }
        tokio::task::coop::consume_budget().await;
        let read = self.socket.try_read(|buffer| {
            let Some(header) = Header::parse(buffer)? else {
                return Ok(ControlFlow::Continue(HEADER_BYTES));
            };
            // The length does not count the type.
            let length = header.len().unsigned_abs() as usize + 1;
            let kept = length.min(KEPT_BYTES);
            if buffer.len() < kept {
                return Ok(ControlFlow::Continue(kept));
            }
            let body = buffer.split_to(kept).split_off(HEADER_BYTES);
            Ok(ControlFlow::Break((header.tag(), body, length - kept)))
        });
        let (kind, body, unread) = read.await?;
        self.unread = unread;
        match kind {
            ERROR => Err(WalError::of_response(&body)),
            _ => Ok((kind, body)),
        }
    }
}

/// Ends the session if that needs no wait. Otherwise, the server logs a lost connection.
impl Drop for Connection {
    fn drop(&mut self) {
        let terminate = |out: &mut BytesMut| {
            frontend::terminate(out);
            Ok(())
        };
        let _ = self.send(terminate).now_or_never();
    }
}

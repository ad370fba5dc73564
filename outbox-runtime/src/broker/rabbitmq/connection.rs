use std::collections::{BTreeSet, HashMap};
use std::ops::Deref;
use std::sync::{Arc, Mutex};

use futures_util::future::FutureExt;
use lapin::options::ConfirmSelectOptions;
use lapin::tcp::AMQPUriTcpExt;
use lapin::uri::AMQPUri;
use lapin::{Channel, ConnectionProperties};
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;
use tracing::info;
use tracing::subscriber::{DefaultGuard, NoSubscriber, set_default};

use super::failure::Failure;
use super::settings::Settings;
use super::unroutable::UnroutableEvents;
use crate::broker::adapter::SharedConnection;
use crate::lock::lock;

/// How many messages are published at the same time, each on its own channel.
const CHANNELS: usize = 64;

pub(super) struct Connection {
    connection: lapin::Connection,
    permits: Semaphore,
    /// Channels for publishing that are not in use.
    idle: Mutex<Vec<ChannelGuard>>,
    /// The event types of the groups whose queues were declared over this connection. Locked while
    /// queues are declared, so that it is done once.
    pub(super) declared: tokio::sync::Mutex<HashMap<String, BTreeSet<String>>>,
    pub(super) unroutable: UnroutableEvents,
}

/// A connection that operators see by this name.
///
/// Publishing and consuming have one each: RabbitMQ blocks the connection of a publisher that is too
/// fast, which must not delay acknowledgements.
pub(super) fn connect(
    settings: &Arc<Settings>,
    name: &'static str,
) -> SharedConnection<Connection> {
    let settings = Arc::clone(settings);
    let connect = move || connect_to_any(Arc::clone(&settings), name);
    SharedConnection::new("RabbitMQ", connect, |it| it.connection.status().connected())
}

async fn connect_to_any(
    settings: Arc<Settings>,
    name: &'static str,
) -> Result<Connection, Failure> {
    let mut result = Err(Failure::Closed);
    for address in settings.addresses() {
        result = connect_to(&settings, address, name).await;
        if result.is_ok() {
            info!(name, "connected to RabbitMQ");
            break;
        }
    }
    result
}

async fn connect_to(
    settings: &Settings,
    address: AMQPUri,
    name: &'static str,
) -> Result<Connection, Failure> {
    let (tls, limit) = (settings.tls(), settings.connect_timeout);
    let connecting = lapin::Connection::connector(
        address,
        lapin::runtime::default_runtime()?,
        // It runs in a thread of the client, which would stay without this timeout.
        async move |address: AMQPUri, runtime| {
            silence_this_thread();
            let stream = address.connect_with_config_async(tls.as_ref(), &runtime);
            match timeout(limit, stream).await {
                Ok(stream) => Ok(stream?),
                Err(elapsed) => Err(std::io::Error::from(elapsed).into()),
            }
        },
        ConnectionProperties::default().with_connection_name(name.into()),
    );
    let connection = timeout(limit, connecting)
        .await
        .map_err(|_| Failure::NoAnswer(limit))??;
    Ok(Connection {
        connection,
        permits: Semaphore::new(CHANNELS),
        idle: Mutex::default(),
        declared: tokio::sync::Mutex::default(),
        unroutable: UnroutableEvents::default(),
    })
}

/// Disables logging in lapin's thread, which would log returned messages with their content. Its
/// errors are returned to the callers.
fn silence_this_thread() {
    thread_local! {
        static SILENT: DefaultGuard = set_default(NoSubscriber::default());
    }
    if std::thread::current().name() == Some("lapin-io-loop") {
        SILENT.with(|_| {});
    }
}

impl Connection {
    /// A new channel.
    pub(super) async fn channel(&self) -> Result<ChannelGuard, Failure> {
        Ok(ChannelGuard(self.connection.create_channel().await?))
    }

    /// A channel for one message, with publisher confirms.
    ///
    /// Each channel has only one message in flight. So if the server returns a message or closes
    /// the channel, it is known which message caused it.
    ///
    /// [`keep`](Self::keep) the channel after the confirmation. The permit limits the number of
    /// channels.
    pub(super) async fn publishing_channel(
        &self,
    ) -> Result<(ChannelGuard, SemaphorePermit<'_>), Failure> {
        if self.connection.status().blocked() {
            return Err(Failure::Blocked);
        }
        let permit = self.permits.acquire().await.map_err(|_| Failure::Closed)?;
        Ok((self.confirming_channel().await?, permit))
    }

    /// A channel with publisher confirms, for the holder of a permit.
    pub(super) async fn confirming_channel(&self) -> Result<ChannelGuard, Failure> {
        if let Some(channel) = self.take_idle() {
            return Ok(channel);
        }
        let channel = self.channel().await?;
        channel
            .confirm_select(ConfirmSelectOptions::default())
            .await?;
        Ok(channel)
    }

    /// Keeps a channel for another message.
    pub(super) fn keep(&self, channel: ChannelGuard) {
        lock(&self.idle).push(channel);
    }

    /// The largest frame, which a message's properties have to fit into.
    pub(super) fn frame_bytes(&self) -> usize {
        usize::try_from(self.connection.configuration().frame_max()).unwrap_or(usize::MAX)
    }

    fn take_idle(&self) -> Option<ChannelGuard> {
        let mut idle = lock(&self.idle);
        std::iter::from_fn(|| idle.pop()).find(|channel| channel.status().connected())
    }
}

/// A channel that is closed when it is dropped.
///
/// lapin would cancel the channel's consumers first. RabbitMQ would then deliver to the next consumer
/// before it has requeued the unacknowledged messages.
pub(super) struct ChannelGuard(Channel);

impl Deref for ChannelGuard {
    type Target = Channel;

    fn deref(&self) -> &Channel {
        &self.0
    }
}

impl Drop for ChannelGuard {
    fn drop(&mut self) {
        // The first poll sends it. It fails if the channel is closed already.
        let _ = self.0.close(200, "OK".into()).now_or_never();
    }
}

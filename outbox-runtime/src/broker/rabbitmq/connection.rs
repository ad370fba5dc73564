use std::collections::{BTreeSet, HashMap, HashSet};
use std::ops::Deref;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::future::FutureExt;
use futures_util::stream::{FuturesUnordered, StreamExt};
use lapin::options::ConfirmSelectOptions;
use lapin::tcp::AMQPUriTcpExt;
use lapin::uri::AMQPUri;
use lapin::{Channel, ConnectionProperties, ErrorKind};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep, timeout};
use tracing::info;
use tracing::subscriber::{DefaultGuard, NoSubscriber, set_default};

use super::failure::Failure;
use super::settings::Settings;
use super::socket::{self, Socket};
use super::unroutable::UnroutableEvents;
use crate::broker::adapter::LazyConnection;
use crate::lock::lock;

/// How many messages are published at the same time, each on its own channel.
const CHANNELS: usize = 64;
/// How long a host can be silent before the next one is tried too.
const NEXT_HOST_AFTER: Duration = Duration::from_secs(1);
/// How long to wait for a free channel, and the interval of the attempts. The client reports no closed channels.
const CHANNEL_TIMEOUT: Duration = Duration::from_secs(20);
const CHANNEL_INTERVAL: Duration = Duration::from_millis(10);

pub(super) struct Connection {
    connection: lapin::Connection,
    /// The channels for publishing and for subscriptions. The rest of `channel_max` is for declarations and checks.
    permits: Semaphore,
    subscriptions: Arc<Semaphore>,
    /// Channels for publishing that are not in use.
    idle: Mutex<Vec<ChannelGuard>>,
    /// The event types of the groups whose queues were declared over this connection. Locked while
    /// queues are declared, so that it is done once.
    pub(super) declared: tokio::sync::Mutex<HashMap<String, BTreeSet<String>>>,
    /// The queues that exist with other arguments than a new queue gets. The server logs an error for each attempt to
    /// declare them.
    pub(super) kept_queues: Mutex<HashSet<String>>,
    /// Whether the URL has several hosts.
    pub(super) is_cluster: bool,
    pub(super) unroutable: UnroutableEvents,
}

/// The connections of the subscriptions. Several are needed if `channel_max` is low.
#[derive(Debug)]
pub(super) struct ConsumingConnections {
    settings: Arc<Settings>,
    all: Mutex<Vec<LazyConnection<Connection>>>,
}

impl ConsumingConnections {
    pub(super) fn new(settings: Arc<Settings>) -> Self {
        let all = Mutex::default();
        Self { settings, all }
    }

    /// A connection for checks.
    pub(super) async fn first(&self) -> Result<Arc<Connection>, Failure> {
        self.get(0).await
    }

    /// A connection with a channel for a subscription, which must keep the permit.
    pub(super) async fn reserve(&self) -> Result<(Arc<Connection>, OwnedSemaphorePermit), Failure> {
        let mut index = 0;
        // It ends, because a new connection has at least one permit.
        loop {
            let connection = self.get(index).await?;
            if let Ok(permit) = Arc::clone(&connection.subscriptions).try_acquire_owned() {
                return Ok((connection, permit));
            }
            index += 1;
        }
    }

    async fn get(&self, index: usize) -> Result<Arc<Connection>, Failure> {
        let held = {
            let mut all = lock(&self.all);
            let known = all.get(index).cloned();
            known.unwrap_or_else(|| {
                let new = connect(&self.settings, "outbox consuming");
                all.push(new.clone());
                new
            })
        };
        held.get().await.map_err(Failure::Unreachable)
    }
}

/// A connection that operators see by this name.
///
/// Publishing and consuming have their own: RabbitMQ blocks the connection of a publisher that is too
/// fast, which must not delay acknowledgements.
pub(super) fn connect(settings: &Arc<Settings>, name: &'static str) -> LazyConnection<Connection> {
    let settings = Arc::clone(settings);
    let connect = move || connect_to_any(Arc::clone(&settings), name);
    LazyConnection::new("RabbitMQ", connect, |it| it.connection.status().connected())
}

async fn connect_to_any(
    settings: Arc<Settings>,
    name: &'static str,
) -> Result<Connection, Failure> {
    let mut addresses = Vec::from_iter(settings.addresses()).into_iter();
    let (mut attempts, mut failure) = (FuturesUnordered::new(), Failure::Closed);
    loop {
        if let Some(address) = addresses.next() {
            attempts.push(connect_to(&settings, address, name));
        }
        match timeout(NEXT_HOST_AFTER, attempts.next()).await {
            Ok(Some(Ok(connection))) => {
                info!(name, "connected to RabbitMQ");
                return Ok(connection);
            }
            Ok(Some(Err(error))) => failure = error,
            Ok(None) => return Err(failure),
            Err(_) => {}
        }
    }
}

async fn connect_to(
    settings: &Settings,
    address: AMQPUri,
    name: &'static str,
) -> Result<Connection, Failure> {
    let (tls, limit) = (settings.tls()?, settings.connect_timeout);
    let runtime = lapin::runtime::default_runtime()?;
    let connecting = lapin::Connection::connector(
        address,
        socket::runtime(),
        // It runs in a thread of the client, which would stay without this timeout.
        async move |address: AMQPUri, _| {
            silence_this_thread();
            let stream = address.connect_with_config_async(tls.as_ref(), &runtime);
            match timeout(limit, stream).await {
                Ok(stream) => Ok(Socket::wrap(stream?)),
                Err(elapsed) => Err(std::io::Error::from(elapsed).into()),
            }
        },
        ConnectionProperties::default().with_connection_name(name.into()),
    );
    let connection = timeout(limit, connecting)
        .await
        .map_err(|_| Failure::NoAnswer(limit))??;
    let channel_max = usize::from(connection.configuration().channel_max());
    let channels = (channel_max * 3 / 4).max(1);
    Ok(Connection {
        connection,
        permits: Semaphore::new(channels.min(CHANNELS)),
        subscriptions: Arc::new(Semaphore::new(channels)),
        kept_queues: Mutex::default(),
        is_cluster: settings.is_cluster(),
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
    /// A new channel. It waits while `channel_max` channels are open.
    pub(super) async fn channel(&self) -> Result<ChannelGuard, Failure> {
        let start = Instant::now();
        loop {
            match self.connection.create_channel().await {
                Err(error) if matches!(error.kind(), ErrorKind::ChannelsLimitReached) => {}
                created => return Ok(ChannelGuard(created?)),
            }
            if start.elapsed() > CHANNEL_TIMEOUT {
                let channel_max = self.connection.configuration().channel_max();
                return Err(Failure::ChannelLimit(channel_max));
            }
            sleep(CHANNEL_INTERVAL).await;
        }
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
        close(&self.0);
    }
}

/// Closes a channel without waiting for the server.
pub(super) fn close(channel: &Channel) {
    // The first poll sends it. It fails if the channel is closed already.
    let _ = channel.close(200, "OK".into()).now_or_never();
}

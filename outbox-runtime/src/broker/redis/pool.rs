//! One shared connection to each primary.

use std::collections::HashMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;
use tracing::{debug, info};

use super::connection::Connection;
use super::discovery::discover;
use super::failure::Failure;
use super::layout::{Layout, Mode};
use super::settings::Settings;
use crate::broker::adapter::{Host, LazyConnection};
use crate::lock::lock;

/// A connection with the state that its users need.
pub(super) trait Pooled: Sized + Send + Sync + 'static {
    fn prepare(
        connection: Connection,
        limit: Duration,
    ) -> impl Future<Output = Result<Self, Failure>> + Send;

    fn connection(&self) -> &Connection;
}

impl Pooled for Connection {
    async fn prepare(connection: Connection, _: Duration) -> Result<Self, Failure> {
        Ok(connection)
    }

    fn connection(&self) -> &Connection {
        self
    }
}

/// Connects to the primaries. After any connection has failed, it finds them again.
pub(super) struct Pool<C> {
    settings: Arc<Settings>,
    discovered: LazyConnection<Discovered>,
    latest: Arc<Mutex<Option<Arc<Layout>>>>,
    is_outdated: Arc<AtomicBool>,
    /// By host and port.
    connections: Mutex<HashMap<String, LazyConnection<C>>>,
}

struct Discovered {
    layout: Arc<Layout>,
    at: Instant,
    is_outdated: Arc<AtomicBool>,
}

impl<C: Pooled> Pool<C> {
    pub(super) fn new(settings: &Arc<Settings>) -> Self {
        let is_outdated = Arc::new(AtomicBool::new(false));
        let held = (Arc::clone(settings), Arc::clone(&is_outdated));
        let latest = Arc::new(Mutex::new(None));
        let former = Arc::clone(&latest);
        let discover = move || {
            let (settings, is_outdated) = held.clone();
            let former = Arc::clone(&former);
            async move {
                is_outdated.store(false, Ordering::Relaxed);
                let layout = rediscover(&settings, &former).await?;
                Ok::<_, Failure>(Discovered {
                    layout,
                    at: Instant::now(),
                    is_outdated,
                })
            }
        };
        let is_current = |it: &Discovered| !it.is_outdated.load(Ordering::Relaxed);
        Self {
            settings: Arc::clone(settings),
            discovered: LazyConnection::new("Redis", discover, is_current),
            latest,
            is_outdated,
            connections: Mutex::default(),
        }
    }

    pub(super) async fn layout(&self) -> Result<Arc<Layout>, Failure> {
        let discovered = self.discovered.get().await.map_err(Failure::new)?;
        Ok(Arc::clone(&discovered.layout))
    }

    /// The layout that was last found, without a request.
    pub(super) fn latest(&self) -> Option<Arc<Layout>> {
        lock(&self.latest).clone()
    }

    /// A layout that is at most `max_age` old.
    pub(super) async fn recent_layout(&self, max_age: Duration) -> Result<Arc<Layout>, Failure> {
        let discovered = self.discovered.get().await.map_err(Failure::new)?;
        if discovered.at.elapsed() > max_age {
            self.is_outdated.store(true, Ordering::Relaxed);
        }
        self.layout().await
    }

    pub(super) fn primary_of(&self, layout: &Layout, stream: &str) -> Result<Host, Failure> {
        let primary = layout.primary_of(stream).cloned();
        primary.inspect_err(|_| self.is_outdated.store(true, Ordering::Relaxed))
    }

    /// The connection to the primary of a stream.
    pub(super) async fn of_stream(&self, stream: &str) -> Result<Arc<C>, Failure> {
        let layout = self.layout().await?;
        self.of_host(&self.primary_of(&layout, stream)?).await
    }

    pub(super) async fn of_host(&self, host: &Host) -> Result<Arc<C>, Failure> {
        let held = lock(&self.connections)
            .entry(host.to_string())
            .or_insert_with(|| self.connect(host))
            .clone();
        held.get().await.map_err(Failure::new)
    }

    fn connect(&self, host: &Host) -> LazyConnection<C> {
        let held = (
            Arc::clone(&self.settings),
            host.clone(),
            Arc::clone(&self.is_outdated),
        );
        let connect = move || {
            let (settings, host, is_outdated) = held.clone();
            async move {
                let failed = Arc::clone(&is_outdated);
                let opened =
                    Connection::open_reporting(&settings, &host, &settings.sign_in, failed);
                let connection = opened.await;
                let connection =
                    connection.inspect_err(|_| is_outdated.store(true, Ordering::Relaxed))?;
                let prepared = C::prepare(connection, settings.timeout).await;
                let prepared = prepared.map_err(|failure| failure.at(&host))?;
                info!(%host, "connected to Redis");
                Ok::<_, Failure>(prepared)
            }
        };
        LazyConnection::new("Redis", connect, |it: &C| it.connection().is_usable())
    }
}

async fn rediscover(
    settings: &Settings,
    latest: &Mutex<Option<Arc<Layout>>>,
) -> Result<Arc<Layout>, Failure> {
    let former = lock(latest).clone();
    let layout = match (discover(settings, former.as_deref()).await, former) {
        (Ok(layout), _) => layout,
        // A primary works without its Sentinels.
        (Err(error), Some(former)) if former.mode == Mode::Sentinel => {
            debug!(%error, "no Sentinel answers; using the last known primary");
            Layout {
                is_confirmed: false,
                ..Layout::clone(&former)
            }
        }
        (Err(error), _) => return Err(error),
    };
    Ok(Arc::clone(lock(latest).insert(Arc::new(layout))))
}

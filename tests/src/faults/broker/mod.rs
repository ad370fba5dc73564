//! The harness's own broker, which workers reach over TCP.
//!
//! It runs in the process of the test, so it survives killed workers. Like a durable broker, it
//! keeps messages until they are acknowledged. It can reject messages, not answer, be slow or down,
//! lose answers and acknowledgements, and redeliver messages.

mod client;
mod frames;
mod queue;
mod server;

use std::collections::HashMap;
use std::net::SocketAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::net::TcpListener;
use tokio::sync::Notify;
use tokio_util::sync::{CancellationToken, DropGuard};

pub use client::BrokerClient;
use queue::{ConnectionId, Queue};
use server::{close_stalled, serve};

const ACK_TIMEOUT: Duration = Duration::from_secs(5);

/// How the broker treats requests.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum BrokerMode {
    /// Handles all requests.
    #[default]
    Normal,
    /// Rejects all requests.
    Rejecting,
    /// Reads requests, but neither handles nor answers them.
    BlackHole,
}

/// Probabilities of faults, per mille.
#[derive(Debug, Clone, Copy, Default)]
pub struct FaultRates {
    /// A publish is rejected.
    pub rejected: u32,
    /// A publish is stored, but the connection breaks before the answer.
    pub lost_answers: u32,
    /// An acknowledgement is lost, so the message is redelivered.
    pub lost_acks: u32,
}

pub struct Broker {
    shared: Arc<Shared>,
    address: SocketAddr,
    running: Option<DropGuard>,
}

/// The state that all connections share.
struct Shared {
    queue: Mutex<Queue>,
    config: Mutex<BrokerConfig>,
    /// Notified when there may be something to deliver.
    queue_changed: Notify,
    connections: Mutex<HashMap<ConnectionId, CancellationToken>>,
    next_connection: AtomicU64,
    failed_publishes: AtomicU64,
    slow_publishes: AtomicU64,
}

#[derive(Clone, Copy)]
struct BrokerConfig {
    mode: BrokerMode,
    rates: FaultRates,
    /// Duration of a publish.
    delay: Duration,
    /// Closes a connection that holds a message for longer.
    ack_timeout: Duration,
}

impl Broker {
    /// Starts a broker.
    pub async fn start() -> Self {
        let shared = Arc::new(Shared {
            queue: Mutex::default(),
            config: Mutex::new(BrokerConfig {
                mode: BrokerMode::Normal,
                rates: FaultRates::default(),
                delay: Duration::ZERO,
                ack_timeout: ACK_TIMEOUT,
            }),
            queue_changed: Notify::new(),
            connections: Mutex::default(),
            next_connection: AtomicU64::new(0),
            failed_publishes: AtomicU64::new(0),
            slow_publishes: AtomicU64::new(0),
        });
        let listener = TcpListener::bind(("127.0.0.1", 0)).await;
        let listener = listener.expect("a free port");
        let address = listener.local_addr().expect("a bound socket");
        let running = run(&shared, listener);
        Self {
            shared,
            address,
            running: Some(running),
        }
    }

    /// The address. It stays the same while the broker is down.
    pub fn address(&self) -> String {
        self.address.to_string()
    }

    /// Closes all connections and refuses new ones.
    pub fn stop(&mut self) {
        self.running = None;
    }

    /// Restarts the broker with the same address and messages.
    pub async fn restart(&mut self) {
        while self.running.is_none() {
            match TcpListener::bind(self.address).await {
                Ok(listener) => self.running = Some(run(&self.shared, listener)),
                // Old connections may still use the port.
                Err(_) => tokio::time::sleep(Duration::from_millis(20)).await,
            }
        }
    }

    pub fn set_mode(&self, mode: BrokerMode) {
        self.configure(|config| config.mode = mode);
        self.shared.queue_changed.notify_waiters();
    }

    pub fn set_rates(&self, rates: FaultRates) {
        self.configure(|config| config.rates = rates);
    }

    /// Restores the rates and the ack timeout. On a slow machine, a short one would redeliver the last messages for ever.
    pub fn end_faults(&self) {
        self.set_rates(FaultRates::default());
        self.set_ack_timeout(ACK_TIMEOUT);
    }

    /// Sets the duration of a publish.
    pub fn set_publish_delay(&self, delay: Duration) {
        self.configure(|config| config.delay = delay);
    }

    /// Sets how long a connection may hold a message before it is closed. Default: 5 s.
    pub fn set_ack_timeout(&self, ack_timeout: Duration) {
        self.configure(|config| config.ack_timeout = ack_timeout);
    }

    /// Number of publishes that failed on purpose.
    pub fn failed_publishes(&self) -> u64 {
        self.shared.failed_publishes.load(Ordering::SeqCst)
    }

    /// Number of delayed publishes.
    pub fn slow_publishes(&self) -> u64 {
        self.shared.slow_publishes.load(Ordering::SeqCst)
    }

    /// Number of messages that were published or delivered again.
    pub fn repeats(&self) -> u64 {
        let queue = self.shared.queue.lock().expect("the lock is not poisoned");
        queue.republished + queue.redelivered
    }

    fn configure(&self, change: impl FnOnce(&mut BrokerConfig)) {
        change(&mut self.shared.config.lock().expect("the lock is not poisoned"));
    }
}

fn run(shared: &Arc<Shared>, listener: TcpListener) -> DropGuard {
    let up = CancellationToken::new();
    tokio::spawn(serve(Arc::clone(shared), listener, up.clone()));
    tokio::spawn(close_stalled(Arc::clone(shared), up.clone()));
    up.drop_guard()
}

use outbox_servers::{Kind, Server, Setup};

use crate::faults::NotExercised;
use crate::faults::test_env::start_server;

/// The brokers with their names on the command line.
pub const BROKERS: [(&str, Kind); 4] = [
    ("nats", Kind::Nats),
    ("kafka", Kind::Kafka),
    ("rabbitmq", Kind::RabbitMq),
    ("redis", Kind::Redis),
];

/// A broker that only the fault matrix uses. All calls block.
pub struct BrokerServer {
    server: Server,
    name: &'static str,
}

impl BrokerServer {
    /// Starts the broker with this name.
    ///
    /// # Errors
    /// [`NotExercised`] if the server is not installed or its adapter is not compiled in.
    ///
    /// # Panics
    /// If the name is unknown or the server does not start.
    pub fn start(name: &str) -> Result<Self, NotExercised> {
        let named = BROKERS.into_iter().find(|(known, _)| *known == name);
        let (name, kind) = named.expect("a known broker");
        if !is_built_in(kind) {
            let why = format!("this program was built without the feature `{name}`");
            return Err(NotExercised(why));
        }
        let server = start_server(kind, Setup::default())?;
        Ok(Self { server, name })
    }

    /// The name on the command line.
    pub fn name(&self) -> &'static str {
        self.name
    }

    /// The URL, with short timeouts for dead clients. It stays the same while the server is down.
    pub fn url(&self) -> String {
        let url = self.server.url();
        let parameters = match self.server.kind() {
            // The lowest values that the server accepts by default.
            Kind::Kafka => {
                "?session.timeout.ms=6000&heartbeat.interval.ms=500&max.poll.interval.ms=6000"
            }
            Kind::RabbitMq => "?heartbeat=2",
            _ => "",
        };
        format!("{url}{parameters}")
    }

    /// Whether a group gets only messages that are published after its first consumer has joined.
    pub(super) fn requires_consumer_first(&self) -> bool {
        self.server.kind() == Kind::RabbitMq
    }

    pub fn kill(&mut self) {
        self.server.kill();
    }

    /// Resumes or restarts the server if necessary.
    ///
    /// # Panics
    /// If the server does not start.
    pub fn ensure_running(&mut self) {
        self.server.resume();
        self.server.run().expect("the server restarts");
    }

    /// Pauses the server: connections stay open, and nothing answers.
    pub fn pause(&self) {
        self.server.pause();
    }

    pub fn resume(&self) {
        self.server.resume();
    }
}

const fn is_built_in(kind: Kind) -> bool {
    match kind {
        Kind::Nats => cfg!(feature = "nats"),
        Kind::Kafka => cfg!(feature = "kafka"),
        Kind::RabbitMq => cfg!(feature = "rabbitmq"),
        Kind::Redis => cfg!(feature = "redis"),
        Kind::Postgres | Kind::MySql => false,
    }
}

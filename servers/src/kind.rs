use std::fmt;
use std::path::{Path, PathBuf};
use std::str::FromStr;

use crate::{StartError, recipes};

/// The kind of a server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Kind {
    /// PostgreSQL.
    Postgres,
    /// MariaDB, or MySQL if its `mysqld` is found first.
    MySql,
    /// `nats-server` with JetStream on files.
    Nats,
    /// RabbitMQ without plugins, with its own `epmd`.
    RabbitMq,
    /// `redis-server` that appends each command to its file before it answers.
    Redis,
    /// Apache Kafka, one node.
    Kafka,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Self; 6] = [
        Self::Postgres,
        Self::MySql,
        Self::Nats,
        Self::RabbitMq,
        Self::Redis,
        Self::Kafka,
    ];

    /// The kinds that are message brokers.
    pub const BROKERS: [Self; 4] = [Self::Nats, Self::RabbitMq, Self::Redis, Self::Kafka];

    /// The product's name. In lower case, it is the kind's name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Postgres => "PostgreSQL",
            Self::MySql => "MySQL",
            Self::Nats => "NATS",
            Self::RabbitMq => "RabbitMQ",
            Self::Redis => "Redis",
            Self::Kafka => "Kafka",
        }
    }

    /// The environment variable with the server's URL for the tests.
    #[must_use]
    pub const fn variable(self) -> &'static str {
        match self {
            Self::Postgres => "OUTBOX_TEST_POSTGRES_URL",
            Self::MySql => "OUTBOX_TEST_MYSQL_URL",
            Self::Nats => "OUTBOX_TEST_NATS_URL",
            Self::RabbitMq => "OUTBOX_TEST_RABBITMQ_URL",
            Self::Redis => "OUTBOX_TEST_REDIS_URL",
            Self::Kafka => "OUTBOX_TEST_KAFKA_URL",
        }
    }

    /// The Debian packages that contain the server. Debian has none for Kafka.
    #[must_use]
    pub const fn debian_packages(self) -> &'static [&'static str] {
        match self {
            Self::Postgres => &["postgresql"],
            Self::MySql => &["mariadb-server-core", "mariadb-client-core"],
            Self::Nats => &["nats-server"],
            Self::RabbitMq => &["rabbitmq-server"],
            Self::Redis => &["redis-server"],
            Self::Kafka => &[],
        }
    }

    /// Path of the program that starts the server. For Kafka, it is the folder with its jars.
    ///
    /// # Errors
    /// [`StartError::NotInstalled`] with the name of what is missing.
    pub fn program(self) -> Result<PathBuf, StartError> {
        let found = recipes::of(self).find();
        found.map_err(|error| StartError::not_installed(self, &error))
    }
}

/// The folder for Kafka's jars below `target/tools`, with the version in its name.
#[must_use]
pub fn kafka_folder() -> PathBuf {
    Path::new(&format!("kafka-{}", recipes::KAFKA_VERSION)).join("jars")
}

impl fmt::Display for Kind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Kind {
    type Err = String;

    /// Reads names such as `nats`; `postgres` is short for `postgresql`.
    fn from_str(text: &str) -> Result<Self, String> {
        let is_named = |kind: &Self| {
            kind.name().eq_ignore_ascii_case(text)
                || (*kind == Self::Postgres && text == "postgres")
        };
        let found = Self::ALL.into_iter().find(is_named);
        found.ok_or_else(|| "use postgres, mysql, nats, rabbitmq, redis or kafka".to_owned())
    }
}

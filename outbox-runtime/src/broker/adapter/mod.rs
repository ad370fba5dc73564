//! Code that the adapters of NATS, Kafka, RabbitMQ and Redis share.
//!
//! All parse their URL with [`BrokerUrl`]. NATS, RabbitMQ and Redis also have these parts in common:
//!
//! - A [`LazyConnection`] is opened at its first use, and replaced after a failure.
//! - A subscription is a [`TopicReader`] with a stream of deliveries for each [`Source`]. It retries sources that
//!   can't be opened. If a message is not acknowledged, [`Redelivery`] ends the subscription, and the next one starts
//!   there.
//!
//! Kafka's client does both itself.

mod connection;
mod findings;
mod names;
mod removals;
mod root_certificate;
mod sources;
mod topic_reader;
mod unreadable;
mod url;

pub(crate) use connection::LazyConnection;
pub(crate) use names::name_part;
pub(crate) use removals::{Gaps, RemovalWarnings};
pub(crate) use root_certificate::RootCertificate;
pub(crate) use sources::Source;
pub(crate) use topic_reader::{Redelivery, TopicReader, TopicStream};
pub(crate) use unreadable::UnreadableTopics;
pub(crate) use url::{BrokerUrl, Host, UrlFormat};

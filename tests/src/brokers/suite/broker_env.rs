use std::marker::PhantomData;
use std::num::NonZeroU16;
use std::sync::Arc;
use std::time::Duration;

use outbox_runtime::broker::{Broker, BrokerOptions, Topics, open};
use outbox_servers::{Server, Setup};
use outbox_test_support::required;
use uuid::Uuid;

use crate::brokers::TestBroker;

/// A server and a namespace for one test.
pub struct BrokerEnv<B> {
    pub url: String,
    /// The namespace.
    pub topics: Topics,
    /// Whether the test makes the broker fail, and so waits for timeouts. Default: only with a private server.
    pub has_outages: bool,
    /// The server, if no other test uses it.
    pub server: Option<Server>,
    kind: PhantomData<B>,
}

impl<B: TestBroker> BrokerEnv<B> {
    /// Uses the server that all tests share.
    pub fn shared() -> Self {
        Self::at(required(B::KIND.variable()), None)
    }

    /// Starts a server for this test, which may kill it.
    pub fn private() -> Self {
        Self::with(Setup::default())
    }

    /// Starts a server with these options.
    pub fn with(setup: Setup) -> Self {
        let server = Server::start_with(B::KIND, setup).unwrap();
        Self::at(server.url().to_owned(), Some(server))
    }

    /// For a private server that always answers: the confirm timeout is as long as with the shared one.
    #[must_use]
    pub fn without_outages(mut self) -> Self {
        self.has_outages = false;
        self
    }

    fn at(url: String, server: Option<Server>) -> Self {
        Self {
            url,
            topics: Topics::new(format!("t{}", Uuid::new_v4().simple())).unwrap(),
            has_outages: server.is_some(),
            server,
            kind: PhantomData,
        }
    }

    /// Options with this namespace and 4 partitions. Only with outages is the confirm timeout short, so that no other
    /// test depends on the speed of the broker.
    pub fn options(&self) -> BrokerOptions {
        BrokerOptions::new()
            .topics(self.topics.clone())
            .partitions(NonZeroU16::new(4).unwrap())
            .confirm_within(Duration::from_secs(if self.has_outages { 2 } else { 30 }))
    }

    /// Opens a broker with the default [`options`](Self::options).
    pub fn broker(&self) -> Arc<dyn Broker> {
        self.broker_with(self.options())
    }

    /// Opens a broker with other options.
    pub fn broker_with(&self, options: BrokerOptions) -> Arc<dyn Broker> {
        open(&self.url, options).unwrap()
    }

    /// The server of a private environment.
    pub fn server(&mut self) -> &mut Server {
        self.server.as_mut().expect("a private server")
    }
}

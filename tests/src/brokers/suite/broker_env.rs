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

    fn at(url: String, server: Option<Server>) -> Self {
        Self {
            url,
            topics: Topics::new(format!("t{}", Uuid::new_v4().simple())).unwrap(),
            server,
            kind: PhantomData,
        }
    }

    /// Options with this namespace, 4 partitions and a confirm timeout of 2 s.
    pub fn options(&self) -> BrokerOptions {
        BrokerOptions::new()
            .topics(self.topics.clone())
            .partitions(NonZeroU16::new(4).unwrap())
            .confirm_within(Duration::from_secs(2))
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

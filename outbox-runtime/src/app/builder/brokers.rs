//! What the start of an app needs to know about its publisher and its subscriber.

use crate::broker::group::GroupStorage;
use crate::broker::{DatabaseBroker, InProcessBroker, Publisher, StartingApp, Subscriber};

/// The kinds of an app's publisher and subscriber.
pub(super) struct BrokerPair<'a> {
    /// Whether the publisher is a [`DatabaseBroker`].
    pub(super) publishes_to_database: bool,
    pub(super) in_process_publisher: Option<&'a InProcessBroker>,
    pub(super) database_subscriber: Option<&'a DatabaseBroker>,
    /// Whether a relay on the database or in this process delivers to the app's own consumers. It does unless they have
    /// another kind of broker.
    pub(super) serves_own_inbox: bool,
}

impl<'a> BrokerPair<'a> {
    pub(super) fn new(
        publisher: Option<&'a dyn Publisher>,
        subscriber: Option<&'a dyn Subscriber>,
    ) -> Self {
        let publishes_to_database = publisher.is_some_and(Publisher::__is_database);
        let storage = subscriber.map(Subscriber::__group_storage);
        let serves_own_inbox = match storage {
            None => true,
            Some(GroupStorage::Database(_)) => publishes_to_database,
            Some(GroupStorage::InProcess(_)) => !publishes_to_database,
            Some(GroupStorage::Broker(_) | GroupStorage::Unknown) => false,
        };
        Self {
            publishes_to_database,
            in_process_publisher: publisher.and_then(Publisher::__in_process_destination),
            database_subscriber: storage.and_then(GroupStorage::database),
            serves_own_inbox,
        }
    }
}

/// Reports to an in-process broker that an app is going to subscribe. Returns `None` for other brokers.
pub(super) fn expect_app(subscriber: &dyn Subscriber) -> Option<StartingApp> {
    let broker = subscriber.__group_storage().in_process();
    broker.map(InProcessBroker::expect_app)
}

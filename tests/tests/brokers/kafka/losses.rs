//! Partitions that lose their end, as after a power cut.

use std::fs::File;
use std::num::NonZeroU16;
use std::sync::Arc;

use outbox_runtime::broker::{
    Broker, BrokerOptions, Deliveries, Gap, Subscriber, Subscription, Topics, open,
};
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use tokio::task::block_in_place;

use super::plain;
use crate::sequences::{publish, take_until};

/// A topic with one partition, which has the events 1 to 6. Only the first three are synced.
struct Partition {
    url: String,
    namespace: &'static str,
    /// It has published the events.
    broker: Arc<dyn Broker>,
    segment: File,
    synced: u64,
}

fn connect(url: &str, namespace: &str) -> Arc<dyn Broker> {
    let options = BrokerOptions::new().topics(Topics::new(namespace).unwrap());
    open(url, options.partitions(NonZeroU16::MIN)).unwrap()
}

/// Like [`take_until`], without duplicates in a row.
async fn take_deduplicated(deliveries: &mut Box<dyn Deliveries>, last: i64) -> Vec<i64> {
    let mut sequences = take_until(deliveries, last).await;
    sequences.dedup();
    sequences
}

impl Partition {
    async fn new(server: &Server, namespace: &'static str) -> Self {
        let broker = connect(server.url(), namespace);
        publish(&broker, "1", 1..=3).await;
        let segment = format!("data/{namespace}.events-0/{:020}.log", 0);
        let segment = File::options()
            .write(true)
            .open(server.folder().join(segment));
        let segment = segment.unwrap();
        let synced = segment.metadata().unwrap().len();
        publish(&broker, "1", 4..=6).await;
        Self {
            url: server.url().to_owned(),
            namespace,
            broker,
            segment,
            synced,
        }
    }

    /// The adapter of a process that has just started.
    fn restarted(&self) -> Arc<dyn Broker> {
        connect(&self.url, self.namespace)
    }

    async fn subscribe(&self) -> Box<dyn Deliveries> {
        let subscription = Subscription::new("group", ["Happened"]);
        self.restarted().subscribe(subscription).await.unwrap()
    }

    /// Reads up to this event, and waits for the commit.
    async fn read(&self, last: i64) -> Box<dyn Deliveries> {
        let mut deliveries = self.subscribe().await;
        take_until(&mut deliveries, last).await;
        let (group, topic) = (format!("{}.group", self.namespace), self.gap().topic);
        eventually!(plain::committed(&self.url, &group, &topic, 1).await >= vec![(0, last)]);
        deliveries
    }

    fn gap(&self) -> Gap {
        Gap {
            topic: format!("{}.events", self.namespace),
            partition: Some(0),
            messages: None,
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Kafka"]
async fn no_new_message_is_skipped_and_the_loss_is_reported() {
    let mut server = block_in_place(|| Server::start(Kind::Kafka)).unwrap();
    let names = ["refilled", "short", "running", "unread"];
    let partitions = names.map(|name| Partition::new(&server, name));
    let partitions = futures_util::future::join_all(partitions).await;
    let [refilled, short, running, unread] = &partitions[..] else {
        panic!("four partitions");
    };
    let (.., mut member) = tokio::join!(
        async { drop(refilled.read(6).await) },
        async { drop(short.read(6).await) },
        async { drop(unread.read(3).await) },
        running.read(6)
    );
    server.kill();
    for partition in &partitions {
        partition.segment.set_len(partition.synced).unwrap();
    }
    block_in_place(|| server.run()).unwrap();

    // Only the checkpoint shows the loss. The partition ends after the group's offset, or before it.
    for (partition, last) in [(refilled, 12), (short, 7)] {
        publish(&partition.restarted(), "1", 7..=last).await;
        let mut deliveries = partition.subscribe().await;
        let all = Vec::from_iter((1..=3).chain(7..=last));
        assert_eq!(take_deduplicated(&mut deliveries, last).await, all);
        assert_eq!(deliveries.take_gaps(), [partition.gap()]);
    }

    publish(&running.restarted(), "1", 7..=12).await;
    let mut received = take_deduplicated(&mut member, 12).await;
    received.retain(|sequence| *sequence > 3);
    assert_eq!(received, Vec::from_iter(7..=12));

    // Only the publisher knows the lost messages.
    publish(&unread.broker, "1", 7..=8).await;
    let mut deliveries = unread.subscribe().await;
    assert_eq!(take_deduplicated(&mut deliveries, 8).await, [7, 8]);
    assert_eq!(deliveries.take_gaps(), [unread.gap()]);
}

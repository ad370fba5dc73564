//! Three nodes with default options, whose leader fails under load.

use std::time::Instant;

use outbox_runtime::broker::{
    BrokerOptions, Publisher, RabbitMqBroker, Subscriber, Subscription, Topics,
};
use outbox_servers::{Cluster, Kind};
use outbox_test_support::eventually;
use outbox_tests::brokers::suite::event;
use tokio::task::block_in_place;

use crate::load::Load;

#[derive(Debug, Clone, Copy)]
enum Fault {
    Killed,
    Paused,
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs RabbitMQ"]
async fn each_event_has_its_effect_once_and_in_order_while_the_leader_fails() {
    let mut cluster = block_in_place(|| Cluster::start(Kind::RabbitMq, 3)).unwrap();
    for fault in [Fault::Killed, Fault::Paused] {
        fail_first_node(&mut cluster, fault).await;
    }
}

/// The node of the declaring connection leads a new queue. So each fault has its own queues.
async fn fail_first_node(cluster: &mut Cluster, fault: Fault) {
    let topics = Topics::new(format!("{fault:?}")).unwrap();
    let options = BrokerOptions::new().topics(topics.clone());
    let open = |url: &str| RabbitMqBroker::new(url, options.clone()).unwrap();
    for (group, event_type) in [("test", "Happened"), ("probe", "Probed")] {
        let first = open(cluster.nodes()[0].url());
        let subscribed = first.subscribe(Subscription::new(group, [event_type]));
        drop(subscribed.await.unwrap());
    }
    let load = Load::start_in(&cluster.url(), topics).await;
    let survivor = open(cluster.nodes()[2].url());
    let node = &mut cluster.nodes()[0];
    match fault {
        Fault::Killed => node.kill(),
        Fault::Paused => node.pause(),
    }
    let (failed, probe) = (Instant::now(), [event("Probed", "1", 1)]);
    eventually!(survivor.publish(&probe).await[0].is_ok());
    load.catch_up(&format!(
        "{fault:?}, new leader after {:.1?}",
        failed.elapsed()
    ))
    .await;
    match fault {
        Fault::Killed => block_in_place(|| node.run()).unwrap(),
        Fault::Paused => node.resume(),
    }
    load.catch_up("the node is back").await;
    load.finish().await;
}

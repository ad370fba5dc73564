//! Clusters whose nodes fail or are missing.

mod incomplete;

use std::sync::Arc;
use std::time::{Duration, Instant};

use outbox_runtime::broker::{Broker, BrokerOptions, Subscriber, Topics, open};
use outbox_servers::{Cluster, Kind, Setup};
use outbox_test_support::eventually;
use rdkafka::consumer::{BaseConsumer, Consumer as _};
use tokio::task::block_in_place;

use super::plain;
use crate::load::Load;

const TOPIC: &str = "outbox.events";

/// How a node fails.
#[derive(Debug, Clone, Copy)]
enum Fault {
    Killed,
    Paused,
    Stopped,
}

/// The leader and the number of in-sync replicas of each partition, according to a node. Empty without an answer.
fn partitions(url: &str) -> Vec<(i32, usize)> {
    block_in_place(|| {
        let client: BaseConsumer = plain::config(url).create().unwrap();
        let metadata = client.fetch_metadata(Some(TOPIC), Duration::from_secs(2));
        // A new client for each request is expensive.
        std::thread::sleep(Duration::from_millis(200));
        let topics = metadata.iter().flat_map(|metadata| metadata.topics());
        let partitions = topics.flat_map(|topic| topic.partitions());
        partitions.map(|it| (it.leader(), it.isr().len())).collect()
    })
}

/// Waits until 3 replicas of each partition are in sync. Returns the id of the node that leads the most.
async fn leader_of_complete_cluster(url: &str) -> i32 {
    let mut found;
    eventually!({
        found = partitions(url);
        found.len() == 16 && found.iter().all(|(_, in_sync)| *in_sync == 3)
    });
    let led_by = |id: &i32| found.iter().filter(|(leader, _)| leader == id).count();
    (1..=3).max_by_key(led_by).unwrap()
}

async fn problems(broker: &Arc<dyn Broker>) -> Vec<String> {
    let findings = match broker.check().await {
        Ok(check) => check.findings,
        Err(error) => return vec![error.to_string()],
    };
    assert!(findings.iter().all(|finding| !finding.is_critical));
    findings.into_iter().map(|it| it.problem).collect()
}

/// The cluster's defaults for topics are unsafe. Adapter, relay and consumer have their default options.
#[tokio::test(flavor = "multi_thread", worker_threads = 3)]
#[ignore = "needs Kafka"]
async fn each_event_has_its_effect_once_and_in_order_while_leaders_fail() {
    let setup = Setup::default()
        .setting("default.replication.factor=1")
        .setting("min.insync.replicas=1")
        .setting("unclean.leader.election.enable=true");
    let mut cluster = block_in_place(|| Cluster::start_with(Kind::Kafka, 3, &setup)).unwrap();
    let url = cluster.url();
    let load = Load::start(&url).await;
    for fault in [Fault::Killed, Fault::Paused, Fault::Stopped] {
        let leader = leader_of_complete_cluster(&url).await;
        let index = usize::try_from(leader - 1).unwrap();
        let other = cluster.nodes()[(index + 1) % 3].url().to_owned();
        let node = &mut cluster.nodes()[index];
        let failed_at = Instant::now();
        match fault {
            Fault::Killed => node.kill(),
            Fault::Paused => node.pause(),
            Fault::Stopped => block_in_place(|| node.stop()),
        }
        eventually!({
            let found = partitions(&other);
            !found.is_empty()
                && found
                    .iter()
                    .all(|&(id, in_sync)| id > 0 && id != leader && in_sync == 2)
        });
        load.catch_up(&format!(
            "{fault:?}, new leaders after {:.1?}",
            failed_at.elapsed()
        ))
        .await;
        load.wait_until_healthy().await;
        match fault {
            Fault::Paused => node.resume(),
            Fault::Killed | Fault::Stopped => block_in_place(|| node.run()).unwrap(),
        }
    }
    leader_of_complete_cluster(&url).await;
    load.finish().await;
    let broker = open(&url, BrokerOptions::new()).unwrap();
    eventually!(problems(&broker).await.is_empty(), "our topic is safe");
    unsafe_topics_of_others_are_reported(&url).await;
}

async fn unsafe_topics_of_others_are_reported(url: &str) {
    for (namespace, settings, expected) in [
        (
            "defaults",
            &[][..],
            &[
                "defaults.events can elect a leader that lacks confirmed messages",
                "defaults.events can confirm messages that only one replica has",
            ][..],
        ),
        (
            "strict",
            &[
                ("min.insync.replicas", "3"),
                ("unclean.leader.election.enable", "false"),
            ],
            &[
                "strict.events rejects messages while one broker is down (replicas: 3, min.insync.replicas: 3)",
            ],
        ),
    ] {
        let topics = Topics::new(namespace).unwrap();
        plain::create(&plain::config(url), &plain::events(&topics), 3, settings).await;
        let broker = open(url, BrokerOptions::new().topics(topics)).unwrap();
        eventually!(problems(&broker).await == expected, "{namespace}");
    }
}

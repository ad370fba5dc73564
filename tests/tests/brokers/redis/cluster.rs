//! Sentinel and Redis Cluster with default options, while nodes fail under load.

use outbox_runtime::broker::{BrokerOptions, RedisBroker, Subscriber, Subscription, Topics};
use outbox_servers::{Kind, Server};
use outbox_test_support::eventually;
use outbox_tests::brokers::Redis;
use outbox_tests::brokers::suite::{BrokerEnv, event};

use crate::load::Load;
use crate::redis::servers::{
    Monitored, Switch, has_replicas, node, owner, promote, quick_sync, replica_of, sentinel,
    start_cluster, try_ask, wait_until_complete,
};
use crate::redis::support::{
    end, next, one_stream, publish_range, published, reported, subscribed, take,
};

/// The stream of the first partition with default options.
const STREAM: &str = "{outbox.events.0}";

#[derive(Debug, Clone, Copy)]
enum Fault {
    Killed,
    Paused,
}

impl Fault {
    fn begin(self, server: &mut Server) {
        match self {
            Self::Killed => server.kill(),
            Self::Paused => server.pause(),
        }
    }

    fn end(self, server: &mut Server) {
        match self {
            Self::Killed => server.run().unwrap(),
            Self::Paused => server.resume(),
        }
    }
}

/// With one replica, the new primary has none until the former one returns.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis"]
async fn with_sentinel_the_primary_is_killed_and_paused() {
    let mut servers = Monitored::start(1).await;
    let load = Load::start(&servers.url()).await;
    for fault in [Fault::Killed, Fault::Paused] {
        let former = servers.primary().await;
        fault.begin(node(&mut servers.nodes, former));
        eventually!(servers.primary().await != former);
        load.catch_up(&format!("{fault:?}")).await;
        fault.end(node(&mut servers.nodes, former));
        servers.wait_until_complete().await;
        load.catch_up("the node is back").await;
    }
    load.finish().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis"]
async fn with_sentinel_a_failover_is_planned_and_other_nodes_fail() {
    let mut servers = Monitored::start(2).await;
    let load = Load::start(&servers.url()).await;
    let former = servers.primary().await;
    servers.fail_over().await;
    load.catch_up("planned").await;
    servers.wait_until_complete().await;
    servers.sentinels[0].pause();
    node(&mut servers.nodes, former).kill();
    load.catch_up("a replica is killed, a Sentinel paused")
        .await;
    servers.sentinels.iter_mut().for_each(Server::kill);
    load.catch_up("no Sentinel").await;
    load.finish().await;
}

/// The former primary accepts writes until Sentinel demotes it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis"]
async fn behind_a_proxy_a_failover_is_planned_and_the_primary_is_killed() {
    let mut servers = Monitored::start(1).await;
    let proxy = Switch::start(servers.primary().await).await;
    let load = Load::start(&proxy.url).await;
    proxy.switch_to(servers.fail_over().await);
    load.catch_up("planned").await;
    servers.wait_until_complete().await;
    load.catch_up("the node is back").await;
    let former = servers.primary().await;
    node(&mut servers.nodes, former).kill();
    eventually!(servers.primary().await != former);
    proxy.switch_to(servers.primary().await);
    load.catch_up("Killed").await;
    load.finish().await;
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_consumer_leaves_a_former_primary_that_is_never_demoted() {
    let mut env = BrokerEnv::<Redis>::with(quick_sync());
    let replica = replica_of(env.server()).await;
    let proxy = Switch::start(env.server().port()).await;
    let broker = RedisBroker::new(&proxy.url, one_stream(&env)).unwrap();
    let mut deliveries = subscribed(&broker).await;
    promote(&replica).await;
    proxy.switch_to(replica.port());
    let error = end(&mut deliveries).await;
    assert!(error.contains("has become the primary"), "{error}");
    publish_range(&broker, 1..=1).await;
    take(&mut subscribed(&broker).await, 1..=1).await;
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_sentinel_needs_a_name_unless_it_monitors_one_primary() {
    let mut env = BrokerEnv::<Redis>::private();
    let port = env.server().port();
    let sentinel = Server::start_with(Kind::Redis, sentinel(port, 1)).unwrap();
    let open = |rest: &str| {
        RedisBroker::new(&format!("{}{rest}", sentinel.url()), one_stream(&env)).unwrap()
    };
    publish_range(&open("/2"), 1..=1).await;
    take(&mut subscribed(&open("/2?sentinel=main")).await, 1..=1).await;
    let findings = open("").check().await.unwrap().findings;
    assert!(
        matches!(&findings[..], [one] if !one.is_critical && one.problem.contains("no working replica")),
        "{findings:?}"
    );
    let error = open("?sentinel=other")
        .check()
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("no primary with the name `other`"),
        "{error}"
    );
    let _: () = reported(sentinel.url(), &["SENTINEL", "REMOVE", "main"]).await;
    let error = open("").check().await.unwrap_err().to_string();
    assert!(error.contains("?sentinel=<name>"), "{error}");
}

/// The URL names only the node that fails first.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis"]
async fn in_a_cluster_a_primary_is_killed_and_paused() {
    let mut cluster = start_cluster(1).await;
    let nodes = cluster.nodes();
    let (url, witness) = (nodes[0].url().to_owned(), nodes[2].port());
    let load = Load::start(&url).await;
    let primary = async || Some(owner(witness, 0).await?.1);
    for fault in [Fault::Killed, Fault::Paused] {
        let former = primary().await.unwrap();
        fault.begin(node(nodes, former));
        eventually!(primary().await.is_some_and(|port| port != former));
        load.catch_up(&format!("{fault:?}")).await;
        fault.end(node(nodes, former));
        wait_until_complete(nodes).await;
        load.catch_up("the node is back").await;
    }
    load.finish().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs Redis"]
async fn in_a_cluster_a_slot_moves_a_failover_is_planned_and_a_replica_is_killed() {
    let mut cluster = start_cluster(1).await;
    let load = Load::start(&cluster.url()).await;
    let nodes = cluster.nodes();
    let witness = nodes[2].port();
    let slot: u16 = try_ask(witness, &["CLUSTER", "KEYSLOT", STREAM])
        .await
        .unwrap();
    let (source_id, source) = owner(witness, slot).await.unwrap();
    let (target_id, target) = owner(witness, (slot + 8_192) % 16_384).await.unwrap();
    let (number, port) = (slot.to_string(), target.to_string());
    for (at, words) in [
        (
            target,
            &["CLUSTER", "SETSLOT", &number, "IMPORTING", &source_id][..],
        ),
        (
            source,
            &["CLUSTER", "SETSLOT", &number, "MIGRATING", &target_id],
        ),
        (
            source,
            &["MIGRATE", "127.0.0.1", &port, STREAM, "0", "30000"],
        ),
        (target, &["CLUSTER", "SETSLOT", &number, "NODE", &target_id]),
        (source, &["CLUSTER", "SETSLOT", &number, "NODE", &target_id]),
    ] {
        let _: () = reported(node(nodes, at).url(), words).await;
    }
    let length = async || try_ask::<u64>(target, &["XLEN", STREAM]).await;
    let moved = length().await.unwrap();
    load.catch_up("a slot has moved").await;
    eventually!(length().await > Some(moved));

    let (former, promoted) = (nodes[0].port(), nodes[3].port());
    let _: () = reported(nodes[3].url(), &["CLUSTER", "FAILOVER"]).await;
    eventually!(has_replicas(promoted, 1).await);
    load.catch_up("planned").await;
    node(nodes, former).kill();
    load.catch_up("a replica is killed").await;
    load.finish().await;
}

#[tokio::test]
#[ignore = "needs Redis"]
async fn a_cluster_is_read_counted_and_checked_across_its_nodes() {
    let mut cluster = start_cluster(0).await;
    let topics = Topics::new("shop").unwrap().topic("Billed", "billing");
    let options = BrokerOptions::new().topics(topics.unwrap());
    let broker = RedisBroker::new(cluster.nodes()[0].url(), options).unwrap();
    let everything = Subscription::new("group", ["Happened", "Billed"]);
    let mut deliveries = broker.subscribe(everything.clone()).await.unwrap();
    let messages: Vec<_> = (0..100)
        .map(|n| event(["Happened", "Billed"][n % 2], &n.to_string(), 1))
        .collect();
    published(&broker, &messages).await;
    assert_eq!(broker.unread(&everything).await.unwrap(), Some(100));
    for _ in &messages {
        next(&mut deliveries).await.ack().await.unwrap();
    }
    assert_eq!(broker.unread(&everything).await.unwrap(), Some(0));

    for (name, value) in [("maxmemory-policy", "allkeys-lfu"), ("maxmemory", "1gb")] {
        let _: () = reported(cluster.nodes()[2].url(), &["CONFIG", "SET", name, value]).await;
    }
    let findings = broker.check().await.unwrap().findings;
    let found: Vec<_> = findings
        .iter()
        .map(|it| (&*it.remedy, it.is_critical))
        .collect();
    let alone = ("add or repair a replica", false);
    assert_eq!(
        found,
        [
            alone,
            alone,
            ("set `maxmemory-policy noeviction`", true),
            alone
        ]
    );
}

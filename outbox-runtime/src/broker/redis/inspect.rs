//! Unread messages and settings, for operators.

use std::collections::HashMap;

use ::redis::cmd;

use super::RedisBroker;
use super::connection::Connection;
use super::discovery::discover;
use super::failure::Failure;
use super::info::Info;
use super::layout::Mode;
use crate::broker::{BrokerCheck, Subscription};

pub(super) type Fields = HashMap<String, Option<String>>;

pub(super) async fn unread(
    broker: &RedisBroker,
    subscription: &Subscription,
) -> Result<Option<u64>, Failure> {
    let mut unread = None;
    for topic in broker.options.topics.of_all(&subscription.event_types) {
        for partition in broker.options.partitions_of(subscription) {
            let stream = broker.stream(topic, partition);
            let connection = broker.consuming.of_stream(&stream).await?;
            let mut info = cmd("XINFO");
            info.arg("GROUPS").arg(&stream);
            let groups: Vec<Fields> = match connection.run(&info, broker.settings.timeout).await {
                Err(failure) if failure.to_string().contains("no such key") => continue,
                groups => groups?,
            };
            let Some(count) = unread_of(&groups, &subscription.group) else {
                return Ok(None);
            };
            *unread.get_or_insert(0) += count;
        }
    }
    Ok(unread)
}

/// Checks each primary over a new connection, because an open one may lead to a former primary.
pub(super) async fn check(broker: &RedisBroker) -> Result<BrokerCheck, Failure> {
    let settings = &broker.settings;
    let former = (broker.consuming.latest()).or_else(|| broker.publishing.pool.latest());
    let layout = discover(settings, former.as_deref()).await?;
    let mut check = BrokerCheck::default();
    check.limit_size(broker.max_message_bytes);
    if layout.ranges.is_empty() {
        check.report_critical(
            "no node of the Redis Cluster has slots, so it accepts no messages",
            "create the cluster with `redis-cli --cluster create`",
        );
    }
    for host in layout.primaries() {
        let connection = Connection::open(settings, host, &settings.sign_in).await?;
        let info = connection.run(&cmd("INFO"), settings.timeout).await;
        let info = Info(info.map_err(|failure| failure.at(host))?);
        check_storage(broker, &connection, &info, &mut check).await;
        check_replicas(broker, &connection, &info, &layout.mode, &mut check).await;
    }
    // The nodes of a cluster usually have the same settings.
    for finding in std::mem::take(&mut check.findings) {
        if !check.findings.contains(&finding) {
            check.findings.push(finding);
        }
    }
    Ok(check)
}

async fn check_storage(
    broker: &RedisBroker,
    connection: &Connection,
    info: &Info,
    check: &mut BrokerCheck,
) {
    let limit = broker.settings.timeout;
    let (size_limit, sync, skips_sync) = tokio::join!(
        connection.size_limit(limit),
        connection.setting("appendfsync", limit),
        connection.setting("no-appendfsync-on-rewrite", limit),
    );
    if let Some((_, bytes)) = size_limit {
        check.limit_size(bytes);
    }
    if info.has("aof_enabled", "0") {
        check.report(
            "a crash of Redis loses all messages since its last snapshot",
            "set `appendonly yes` and `appendfsync always`",
        );
    } else if let Some(sync) = sync.filter(|sync| sync != "always") {
        check.report(
            format!("a crash of Redis can lose the latest messages (appendfsync: {sync})"),
            "set `appendfsync always`",
        );
    } else if skips_sync.as_deref() == Some("yes") {
        check.report(
            "a crash of Redis can lose the latest messages while it rewrites its file",
            "set `no-appendfsync-on-rewrite no`",
        );
    }
    if let Some(policy) = info.evicting_policy() {
        check.report_critical(
            format!("Redis removes streams when its memory is full (maxmemory-policy: {policy})"),
            "set `maxmemory-policy noeviction`",
        );
    }
}

async fn check_replicas(
    broker: &RedisBroker,
    connection: &Connection,
    info: &Info,
    mode: &Mode,
    check: &mut BrokerCheck,
) {
    const LOSES: &str = "a failover of Redis can lose confirmed messages";
    let (host, settings) = (&connection.host, &broker.settings);
    let working = info.working_replicas();
    if info.is_replica() {
        check.report_critical(
            "this Redis server is a replica",
            "use the address of the primary, or those of the Sentinels",
        );
    } else if let Some(wanted) = broker.replication.filter(|it| it.replicas > working) {
        check.report_critical(
            format!(
                "nothing is published, because {host} has {working} of the {} replicas that \
                 RedisBroker::wait_for requires",
                wanted.replicas
            ),
            "start the replicas, or require fewer",
        );
    } else if working == 0 {
        let primary = match mode {
            Mode::Single { .. } => return,
            Mode::Sentinel => "the primary that Sentinel monitors",
            Mode::Cluster => "a primary of the Redis Cluster",
        };
        check.report(
            format!("{host}, {primary}, has no working replica, so it can't fail over"),
            "add or repair a replica",
        );
    } else if !settings.waits_for_replicas {
        check.report(LOSES, "remove `wait_for_replicas=false` from the URL");
    } else {
        let mut wait = cmd("WAIT");
        wait.arg(0).arg(1);
        let waited = connection.run::<u32>(&wait, settings.timeout).await;
        if waited.is_err_and(|failure| failure.is_unavailable()) {
            check.report(LOSES, "allow publishers to run WAIT");
        }
    }
}

/// Redis has no `lag` before version 7, and after an unread entry was deleted.
fn unread_of(groups: &[Fields], name: &str) -> Option<u64> {
    let group = groups
        .iter()
        .find(|group| field(group, "name") == Some(name))?;
    let number = |name| field(group, name)?.parse::<u64>().ok();
    Some(number("lag")? + number("pending")?)
}

pub(super) fn field<'a>(fields: &'a Fields, name: &str) -> Option<&'a str> {
    fields.get(name)?.as_deref()
}

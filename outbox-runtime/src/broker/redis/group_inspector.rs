//! The readers of a group, and the entries that it has acknowledged.

use std::collections::HashSet;
use std::time::Duration;

use ::redis::cmd;
use async_trait::async_trait;
use futures_util::future::join_all;

use super::entry::{Entry, lost_entry, offset_of, view};
use super::failure::Failure;
use super::inspect::{Fields, field};
use super::scripts::{POSITION, script_call};
use super::{RedisBroker, reader};
use crate::broker::adapter::Source;
use crate::broker::cloud_events::{Binding, Decoded, Decoder};
use crate::broker::group::{Acknowledged, GroupInspector, GroupReader, InboxLabel, Search};
use crate::broker::{BoxError, BrokerError, Deliveries, Subscription};

/// A reader with room for messages reads twice in this time.
const ACTIVE: Duration = reader::MAX_WAIT.saturating_mul(2);
/// How long a reader with unacknowledged entries counts as active, because it may have no room.
const BUSY: Duration = Duration::from_secs(30);
/// The number of entries in one request.
const PAGE: u32 = 64;

#[async_trait]
impl GroupInspector for RedisBroker {
    fn address(&self) -> String {
        self.options.address(&self.settings.hosts)
    }

    async fn subscribe_as(
        &self,
        subscription: Subscription,
        label: Option<InboxLabel>,
    ) -> Result<Box<dyn Deliveries>, BrokerError> {
        self.options.check_partition(&subscription)?;
        let subscribed = reader::subscribe(self, &subscription, label).await;
        subscribed.map_err(|error| BrokerError::new("subscribing", error))
    }

    async fn other_readers(
        &self,
        subscription: &Subscription,
        own: u64,
    ) -> Result<Vec<GroupReader>, BoxError> {
        self.consuming.layout().await?;
        let sources = self.options.sources(subscription);
        let lists = sources
            .iter()
            .map(|it| self.consumers(&subscription.group, it));
        let mut readers = Vec::new();
        for list in join_all(lists).await {
            match list {
                Ok(list) => readers.extend(list.iter().filter_map(|it| other_reader(it, own))),
                Err(failure) if failure.is_of_connection() => return Err(failure.into()),
                // The stream or the group is missing. The subscription reports other errors.
                Err(_) => {}
            }
        }
        Ok(readers)
    }

    async fn acknowledged(
        &self,
        subscription: &Subscription,
        search: &Search,
    ) -> Result<Vec<Acknowledged>, BoxError> {
        let decoder = Decoder::new(Binding::REDIS, subscription, &self.options.foreign);
        let mut all = Vec::new();
        for source in self.options.sources(subscription) {
            all.push(
                self.search(&subscription.group, &source, &decoder, search)
                    .await?,
            );
        }
        Ok(all)
    }
}

impl RedisBroker {
    /// The stream of a source, and the group's name there.
    pub(super) fn names_of(&self, group: &str, source: &Source) -> (String, String) {
        let namespace = self.options.topics.namespace();
        match source.partition {
            Some(partition) => (self.stream(&source.topic, partition), group.to_owned()),
            // Services of several namespaces may read a foreign stream.
            None => (source.topic.clone(), format!("{namespace}.{group}")),
        }
    }

    async fn consumers(&self, group: &str, source: &Source) -> Result<Vec<Fields>, Failure> {
        let (key, group) = self.names_of(group, source);
        let connection = self.consuming.of_stream(&key).await?;
        let mut info = cmd("XINFO");
        info.arg("CONSUMERS").arg(&key).arg(group);
        connection.run(&info, self.settings.timeout).await
    }

    /// Reads a stream backwards from the last entry that the group has read.
    async fn search(
        &self,
        group: &str,
        source: &Source,
        decoder: &Decoder,
        search: &Search,
    ) -> Result<Acknowledged, Failure> {
        let ((key, group), limit) = (self.names_of(group, source), self.settings.timeout);
        let connection = self.consuming.of_stream(&key).await?;
        let mut call = script_call(&POSITION, &key);
        call.arg(group);
        let (mut last, done, pending, has_all): (String, String, HashSet<String>, bool) =
            connection.run_script(&POSITION, &call, limit).await?;
        let after = |id: &str| offset_of(id).map_or(0, |offset| offset.saturating_add(1));
        let mut found = search.begin(key.clone(), after(&last));
        found.position = after(&done);
        if !found.has_offsets() {
            return Ok(found);
        }
        found.is_complete = false;
        for _ in 0..search.max_scanned() / PAGE {
            let mut range = cmd("XREVRANGE");
            range.arg(&key).arg(&last).arg("-").arg("COUNT").arg(PAGE);
            let entries: Vec<Entry> = connection.run(&range, limit).await?;
            let Some((oldest, _)) = entries.last() else {
                found.is_complete = has_all;
                break;
            };
            last = format!("({oldest}");
            for (id, fields) in entries {
                found.is_complete = after(&id) <= found.from;
                if found.is_complete || found.messages.len() >= search.max_messages() {
                    return Ok(found);
                }
                let fields = fields.filter(|it| !pending.contains(&id) && lost_entry(it).is_none());
                let decoded =
                    fields.and_then(|it| decoder.decode_view(view(&key, &id, &it), || id.clone()));
                found.messages.extend(decoded.map(Decoded::with_time));
            }
        }
        Ok(found)
    }
}

fn other_reader(consumer: &Fields, own: u64) -> Option<GroupReader> {
    let Some(label) = InboxLabel::of_name(field(consumer, "name")?) else {
        return Some(GroupReader::Unlabelled);
    };
    let number = |name| field(consumer, name)?.parse::<u64>().ok();
    let limit = if number("pending")? > 0 { BUSY } else { ACTIVE };
    let reader = match Duration::from_millis(number("idle")?) < limit {
        true => GroupReader::Active(label),
        false => GroupReader::Idle,
    };
    (label.id != own).then_some(reader)
}

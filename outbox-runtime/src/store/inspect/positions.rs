//! How far the events of an outbox have got.

use crate::domain::Shard;
use crate::store::{BrokerKind, FlowEvent, Session, SqlResult, Store, partition_of};

/// The positions of the relay, and of the groups that it follows.
pub(crate) struct Positions {
    shards: Vec<(Shard, i64)>,
    /// Each group with a partition and its position there. Empty without a `DatabaseBroker`.
    readers: Vec<(String, i16, i64)>,
}

impl Positions {
    pub(crate) fn has_relay_passed(&self, event: &FlowEvent) -> bool {
        let has_passed = |&(shard, position)| event.shard == shard && event.position <= position;
        self.shards.iter().any(has_passed)
    }

    /// The groups that have passed the event, and those that have not.
    pub(crate) fn readers_of(&self, event: &FlowEvent) -> (Vec<String>, Vec<String>) {
        let mut passed = Vec::new();
        let mut behind = Vec::new();
        for (group, partition, position) in &self.readers {
            match event.position <= *position {
                _ if *partition != partition_of(event.shard) => {}
                true => passed.push(group.clone()),
                false => behind.push(group.clone()),
            }
        }
        (passed, behind)
    }

    pub(crate) fn all(&self) -> impl Iterator<Item = i64> {
        let readers = self.readers.iter().map(|one| one.2);
        self.shards.iter().map(|one| one.1).chain(readers)
    }
}

impl Store {
    pub(crate) async fn all_positions(&self, connection: &mut dyn Session) -> SqlResult<Positions> {
        let shards = self.list_shards(connection).await?.into_iter();
        let shards = Vec::from_iter(shards.map(|(shard, position, _)| (shard, position)));
        let mut readers = Vec::new();
        if self.stored_broker(connection).await? == Some(BrokerKind::Database) {
            let known = self.readers(connection).await?;
            for (name, ..) in known.iter().filter(|one| one.0.consumer.is_empty()) {
                let all = self.lowest_positions(connection, Some(&name.group)).await?;
                let all = all.into_iter();
                readers.extend(all.filter_map(|one| Some((name.group.clone(), one.0, one.1?))));
            }
        }
        Ok(Positions { shards, readers })
    }
}

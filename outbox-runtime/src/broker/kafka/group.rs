//! Events of a consumer group.

use rdkafka::Offset;
use rdkafka::consumer::{BaseConsumer, CommitMode, Consumer, ConsumerContext, Rebalance};
use rdkafka::error::KafkaResult;
use rdkafka::topic_partition_list::TopicPartitionList;
use tracing::{debug, info};

use super::checkpoint::Position;
use super::config::SOCKET_TIMEOUT;
use super::consume::list_of;
use super::context::Context;
use crate::broker::BrokerError;

/// Handles rebalances, in the member's thread.
impl ConsumerContext for Context {
    fn pre_rebalance(&self, consumer: &BaseConsumer<Self>, rebalance: &Rebalance<'_>) {
        match rebalance {
            Rebalance::Assign(partitions) => {
                info!(partitions = partitions.count(), "partitions were assigned");
                let keys = partitions.to_topic_map().into_keys();
                self.assignment.assign(keys);
                if let Err(error) = self.start_at_checkpoints(consumer, partitions) {
                    let error = BrokerError::new("reading the offsets", self.explain(error));
                    self.assignment.fail(error);
                }
            }
            Rebalance::Revoke(partitions) => {
                info!(partitions = partitions.count(), "partitions were revoked");
                let keys = partitions.to_topic_map().into_keys();
                let positions = self.assignment.revoke(keys);
                // Lost partitions already have new readers, and a commit would set them back.
                if !positions.is_empty() && !consumer.assignment_lost() {
                    let committed = consumer.commit(&list_of(&positions), CommitMode::Sync);
                    if let Err(error) = committed {
                        debug!(%error, "can't commit the offsets of revoked partitions");
                    }
                }
            }
            Rebalance::Error(error) => debug!(%error, "rebalancing failed"),
        }
    }

    /// A partition that was revoked while it was paused is still paused when it is assigned again.
    fn post_rebalance(&self, consumer: &BaseConsumer<Self>, rebalance: &Rebalance<'_>) {
        if let Rebalance::Assign(partitions) = rebalance
            && let Err(error) = consumer.resume(partitions)
        {
            let error = BrokerError::new("resuming partitions", error);
            self.assignment.fail(error);
        }
    }
}

impl Context {
    /// Sets the offsets at which librdkafka starts to read. It finds those of partitions without a checkpoint itself.
    fn start_at_checkpoints(
        &self,
        consumer: &BaseConsumer<Self>,
        assigned: &TopicPartitionList,
    ) -> KafkaResult<()> {
        if assigned.count() == 0 || self.assignment.has_ended() {
            return Ok(());
        }
        let committed = consumer.committed_offsets(assigned.clone(), SOCKET_TIMEOUT)?;
        for element in committed.elements() {
            let (topic, partition) = (element.topic(), element.partition());
            let Offset::Offset(offset) = element.offset() else {
                continue;
            };
            let position = Position::committed(offset, element.metadata());
            if let Some(checkpoint) = position.checkpoint
                && let Some(mut start) = assigned.find_partition(topic, partition)
            {
                start.set_offset(Offset::Offset(checkpoint.offset))?;
                self.assignment
                    .verify(&(topic.to_owned(), partition), position);
            }
        }
        Ok(())
    }
}

//! Streams that lose their end, or are purged or created again.

use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures_util::TryStreamExt;
use outbox_runtime::broker::{Broker, Deliveries};
use outbox_test_support::eventually;
use serde_json::json;
use tokio::task::block_in_place;

use super::support::{
    Env, configure, jetstream, open, publish, stream, stream_name, subscribe, take_until,
};

/// A server that has synced the events 1 to 3.
struct PowerCut {
    env: Env,
    messages: PathBuf,
    synced: PathBuf,
}

impl PowerCut {
    async fn new() -> Self {
        let mut env = Env::private();
        publish(&open(&env), "1", 1..=3).await;
        let folder = env.server().folder().to_owned();
        let streams = folder.join("jetstream/jetstream/$G/streams");
        let messages = streams.join(stream_name(&env)).join("msgs");
        let mut cut = Self {
            env,
            messages,
            synced: folder.join("synced"),
        };
        restart(&mut cut.env, || copy(&cut.messages, &cut.synced));
        cut
    }

    /// Reads the events 1 to 6.
    async fn read(&self, broker: &Arc<dyn Broker>) -> Box<dyn Deliveries> {
        let mut deliveries = subscribe(broker).await;
        publish(broker, "1", 4..=6).await;
        assert_eq!(take_until(&mut deliveries, 6).await, [1, 2, 3, 4, 5, 6]);
        deliveries
    }

    /// The stream loses the events after 3, but the consumers keep their positions.
    fn lose_end(&mut self) {
        restart(&mut self.env, || {
            fs::remove_dir_all(&self.messages).unwrap();
            copy(&self.synced, &self.messages);
        });
    }

    /// The events that the group must get. The server writes acknowledgements to its disk after it has confirmed them,
    /// so a restart can also bring back the events 1 to 3.
    async fn expected(&self, new: RangeInclusive<i64>) -> Vec<i64> {
        let stream = stream(&self.env).await;
        let consumers: Vec<_> = stream.consumers().try_collect().await.unwrap();
        let acknowledged = i64::try_from(consumers[0].ack_floor.stream_sequence).unwrap();
        println!("the server has kept {acknowledged} acknowledgements");
        (acknowledged + 1..=3).chain(new).collect()
    }
}

fn restart(env: &mut Env, while_down: impl FnOnce()) {
    block_in_place(|| {
        env.server().stop();
        while_down();
        env.server().run().unwrap();
    });
}

fn copy(from: &Path, to: &Path) {
    fs::create_dir(to).unwrap();
    for file in fs::read_dir(from).unwrap() {
        let file = file.unwrap();
        fs::copy(file.path(), to.join(file.file_name())).unwrap();
    }
}

async fn wait_for_checkpoint(env: &Env, sequence: u64) {
    let (stream, expected) = (stream(env).await, format!("checkpoint {sequence} "));
    eventually!({
        let consumers: Vec<_> = stream.consumers().try_collect().await.unwrap();
        let description = consumers[0].config.description.as_ref().unwrap();
        description.contains(&expected)
    });
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn a_running_service_skips_nothing_after_the_stream_lost_its_end() {
    // The stream ends before the group's position, and after it.
    for last in [8, 12] {
        let mut cut = PowerCut::new().await;
        let broker = open(&cut.env);
        drop(cut.read(&broker).await);
        cut.lose_end();
        publish(&open(&cut.env), "1", 7..=last).await;
        let expected = cut.expected(7..=last).await;
        let mut deliveries = subscribe(&broker).await;
        assert_eq!(take_until(&mut deliveries, last).await, expected);
        assert_eq!(deliveries.take_gaps().len(), 1);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn a_new_process_finds_the_loss_by_the_checkpoint() {
    let mut cut = PowerCut::new().await;
    let deliveries = cut.read(&open(&cut.env)).await;
    wait_for_checkpoint(&cut.env, 6).await;
    drop(deliveries);
    // A restart without a loss repeats and reports nothing.
    restart(&mut cut.env, || {});
    let broker = open(&cut.env);
    let mut deliveries = subscribe(&broker).await;
    publish(&broker, "1", 7..=7).await;
    assert_eq!(take_until(&mut deliveries, 7).await, [7]);
    assert_eq!(deliveries.take_gaps(), []);
    drop(deliveries);

    cut.lose_end();
    let broker = open(&cut.env);
    publish(&broker, "1", 8..=13).await;
    let mut deliveries = subscribe(&broker).await;
    let new = [8, 9, 10, 11, 12, 13];
    assert_eq!(take_until(&mut deliveries, 13).await, new);
    assert_eq!(deliveries.take_gaps().len(), 1);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn a_loss_after_the_last_checkpoint_skips_nothing() {
    let mut cut = PowerCut::new().await;
    drop(cut.read(&open(&cut.env)).await);
    cut.lose_end();
    let broker = open(&cut.env);
    publish(&broker, "1", 7..=12).await;
    let mut arrived = take_until(&mut subscribe(&broker).await, 12).await;
    arrived.retain(|sequence| *sequence > 3);
    assert_eq!(arrived, [7, 8, 9, 10, 11, 12]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs NATS"]
async fn a_lost_end_that_the_group_has_not_read_is_a_gap() {
    let mut cut = PowerCut::new().await;
    let broker = open(&cut.env);
    take_until(&mut subscribe(&broker).await, 3).await;
    publish(&broker, "1", 4..=6).await;
    cut.lose_end();
    // Another partition gets the numbers of the lost messages.
    let other = format!("{}.events.1.Other.1", cut.env.topics.namespace());
    let jetstream = jetstream(&cut.env).await;
    for _ in 0..5 {
        let sent = jetstream.publish(other.clone(), "".into()).await;
        sent.unwrap().await.unwrap();
    }
    publish(&broker, "1", 7..=8).await;
    let expected = cut.expected(7..=8).await;
    let mut deliveries = subscribe(&broker).await;
    assert_eq!(take_until(&mut deliveries, 8).await, expected);
    assert_eq!(deliveries.take_gaps().len(), 1);
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_stream_that_was_created_again_is_a_gap_only_if_it_had_unread_messages() {
    for (published, gaps) in [(5, 1), (3, 0)] {
        let env = Env::shared();
        let (publisher, reader) = (open(&env), open(&env));
        publish(&publisher, "1", 1..=published).await;
        take_until(&mut subscribe(&reader).await, 3).await;
        let jetstream = jetstream(&env).await;
        jetstream.delete_stream(stream_name(&env)).await.unwrap();
        publish(&publisher, "1", 6..=9).await;
        let mut deliveries = subscribe(&reader).await;
        assert_eq!(take_until(&mut deliveries, 9).await, [6, 7, 8, 9]);
        assert_eq!(deliveries.take_gaps().len(), gaps);
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn a_purge_is_a_gap_only_if_it_removes_unread_messages() {
    for (read, gaps) in [(3, 1), (5, 0)] {
        let env = Env::shared();
        let broker = open(&env);
        publish(&broker, "1", 1..=5).await;
        take_until(&mut subscribe(&broker).await, read).await;
        stream(&env).await.purge().await.unwrap();
        publish(&broker, "1", 6..=6).await;
        let mut deliveries = subscribe(&broker).await;
        assert_eq!(take_until(&mut deliveries, 6).await, [6]);
        assert_eq!(deliveries.take_gaps().len(), gaps);
    }
}

#[tokio::test]
#[ignore = "needs NATS"]
async fn messages_that_a_limit_per_subject_removes_are_a_gap() {
    let env = Env::shared();
    configure(&env, "CREATE", json!({ "max_msgs_per_subject": 1 })).await;
    let broker = open(&env);
    publish(&broker, "first", 1..=1).await;
    take_until(&mut subscribe(&broker).await, 1).await;
    publish(&broker, "second", 1..=3).await;
    let mut deliveries = subscribe(&broker).await;
    assert_eq!(take_until(&mut deliveries, 3).await, [3]);
    assert_eq!(deliveries.take_gaps().len(), 1);
}

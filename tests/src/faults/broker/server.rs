use std::collections::HashMap;
use std::sync::atomic::Ordering;
use std::sync::{Arc, MutexGuard};
use std::time::Duration;

use outbox_test_support::next_rng;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::frames::{Reply, Request, line};
use super::queue::{ConnectionId, Queue};
use super::{BrokerConfig, BrokerMode, Shared};

/// Maximum number of messages in flight per connection.
const PREFETCH: usize = 64;

/// Accepts connections while the broker runs.
pub(super) async fn serve(shared: Arc<Shared>, listener: TcpListener, up: CancellationToken) {
    while let Some(accepted) = up.run_until_cancelled(listener.accept()).await {
        let Ok((stream, _)) = accepted else { continue };
        let _ = stream.set_nodelay(true);
        tokio::spawn(connection(Arc::clone(&shared), stream, up.child_token()));
    }
}

/// Closes connections that hold a message for longer than the ack timeout.
pub(super) async fn close_stalled(shared: Arc<Shared>, up: CancellationToken) {
    let pause = Duration::from_millis(50);
    while up
        .run_until_cancelled(tokio::time::sleep(pause))
        .await
        .is_some()
    {
        let ack_timeout = shared.config().ack_timeout;
        let stalled = shared.queue().timed_out(ack_timeout);
        let connections = shared.connections();
        for connection in stalled {
            if let Some(open) = connections.get(&connection) {
                open.cancel();
            }
        }
    }
}

async fn connection(shared: Arc<Shared>, stream: TcpStream, open: CancellationToken) {
    let id = shared.next_connection.fetch_add(1, Ordering::SeqCst);
    let (input, output) = stream.into_split();
    let (replies, to_send) = mpsc::channel(PREFETCH);
    let guard = open.clone().drop_guard();
    shared.connections().insert(id, open.clone());
    tokio::spawn(send(output, to_send, open.clone()));
    let reading = read(&shared, id, input, &replies, &open);
    open.run_until_cancelled(reading).await;
    drop(guard);
    shared.connections().remove(&id);
    shared.queue().disconnect(id);
    shared.queue_changed.notify_waiters();
}

async fn send(
    mut output: OwnedWriteHalf,
    mut replies: mpsc::Receiver<Reply>,
    open: CancellationToken,
) {
    let sending = async {
        while let Some(reply) = replies.recv().await {
            if output.write_all(&line(&reply)).await.is_err() {
                return;
            }
        }
    };
    open.run_until_cancelled(sending).await;
    open.cancel();
}

/// Handles the requests of a client.
async fn read(
    shared: &Arc<Shared>,
    id: ConnectionId,
    input: OwnedReadHalf,
    replies: &mpsc::Sender<Reply>,
    open: &CancellationToken,
) {
    let mut lines = BufReader::new(input).lines();
    while let Ok(Some(line)) = lines.next_line().await {
        let Ok(request) = serde_json::from_str(&line) else {
            return;
        };
        let config = shared.config();
        if config.mode == BrokerMode::BlackHole {
            if matches!(request, Request::Publish(_)) {
                shared.failed_publishes.fetch_add(1, Ordering::SeqCst);
            }
            continue;
        }
        match request {
            Request::Publish(messages) => {
                if !config.delay.is_zero() {
                    tokio::time::sleep(config.delay).await;
                    shared.slow_publishes.fetch_add(1, Ordering::SeqCst);
                }
                if config.mode == BrokerMode::Rejecting || happens(config.rates.rejected) {
                    shared.failed_publishes.fetch_add(1, Ordering::SeqCst);
                    let rejected = Err("rejected by the broker".to_owned());
                    if replies.send(Reply::Published(rejected)).await.is_err() {
                        return;
                    }
                    continue;
                }
                messages
                    .into_iter()
                    .for_each(|message| shared.queue().push(message));
                shared.queue_changed.notify_waiters();
                if happens(config.rates.lost_answers) {
                    shared.failed_publishes.fetch_add(1, Ordering::SeqCst);
                    return;
                }
                if replies.send(Reply::Published(Ok(()))).await.is_err() {
                    return;
                }
            }
            Request::Subscribe if config.mode == BrokerMode::Rejecting => return,
            Request::Subscribe => {
                if replies.send(Reply::Subscribed).await.is_err() {
                    return;
                }
                let delivering = deliver(Arc::clone(shared), id, replies.clone());
                let open = open.clone();
                tokio::spawn(async move { open.run_until_cancelled(delivering).await });
            }
            Request::Ack(_) if happens(config.rates.lost_acks) => {}
            Request::Ack(tag) => {
                shared.queue().ack(tag);
                shared.queue_changed.notify_waiters();
            }
        }
    }
}

async fn deliver(shared: Arc<Shared>, id: ConnectionId, replies: mpsc::Sender<Reply>) {
    loop {
        // Created before the queue is checked, so that no notification is missed.
        let queue_changed = shared.queue_changed.notified();
        let next = shared.next_delivery(id);
        match next {
            Some(reply) => {
                if replies.send(reply).await.is_err() {
                    return;
                }
            }
            None => queue_changed.await,
        }
    }
}

impl Shared {
    fn queue(&self) -> MutexGuard<'_, Queue> {
        self.queue.lock().expect("the lock is not poisoned")
    }

    fn connections(&self) -> MutexGuard<'_, HashMap<ConnectionId, CancellationToken>> {
        self.connections.lock().expect("the lock is not poisoned")
    }

    fn config(&self) -> BrokerConfig {
        *self.config.lock().expect("the lock is not poisoned")
    }

    fn next_delivery(&self, id: ConnectionId) -> Option<Reply> {
        if self.config().mode == BrokerMode::BlackHole {
            return None;
        }
        let mut queue = self.queue();
        // Nothing would return the messages of a closed connection to the queue.
        if !self.connections().contains_key(&id) {
            return None;
        }
        if queue.in_flight(id) >= PREFETCH {
            return None;
        }
        let (tag, message) = queue.take(id)?;
        Some(Reply::Delivery(tag, Box::new(message)))
    }
}

fn happens(per_mille: u32) -> bool {
    next_rng().u32(0..1000) < per_mille
}

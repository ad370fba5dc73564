//! Stores how far a reader has got. The statement runs in a task, so that reading continues.

use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::Instant;

use super::limits::{ACTIVE_FOR, TIMEOUT};
use crate::fault::Point;
use crate::log_reader::{Context, PeriodicTask, result_of_task};
use crate::service::{Service, fault_point};
use crate::store::{Anchor, Error, Progress, ReaderName};

/// The shortest pause between two statements. After a crash, the events since the last one are redelivered.
const PAUSE: Duration = Duration::from_millis(100);
/// The pause while the positions have moved by fewer than `MANY_IDS`. Each statement writes up to 16 rows, which cost
/// more than a few events.
const QUIET_PAUSE: Duration = Duration::from_secs(2);
const MANY_IDS: i64 = 100;
/// How long the shortest pause applies after a signal. A task that still waits repeats its signal sooner.
const HURRY_FOR: Duration = Duration::from_secs(1);

const STORING: &str = "storing the positions of a consumer group";

pub(super) struct Positions {
    pub(super) task: PeriodicTask,
    /// When the server on which the partitions were taken over started.
    pub(super) server: String,
    /// The last progress of the partitions that were left.
    pub(super) left: Vec<Progress>,
    statement: JoinSet<Result<Vec<i16>, Error>>,
    /// The request of the running statement.
    request: Vec<Progress>,
    stored_at: Instant,
    /// Until when another task waits for the stored positions.
    awaited_until: Instant,
}

impl Positions {
    pub(super) fn new() -> Self {
        Self {
            task: PeriodicTask::new("can't store the positions", Instant::now()),
            server: String::new(),
            left: Vec::new(),
            statement: JoinSet::new(),
            request: Vec::new(),
            stored_at: Instant::now(),
            awaited_until: Instant::now(),
        }
    }

    pub(super) fn is_storing(&self) -> bool {
        !self.statement.is_empty()
    }

    /// Uses the shortest pause for a while.
    pub(super) fn hurry(&mut self) {
        self.awaited_until = Instant::now() + HURRY_FOR;
    }

    /// When the next statement is due, if the positions have moved by up to `ids`. Without changes, it only shows that the
    /// reader runs.
    pub(super) fn due(&self, ids: i64) -> Instant {
        let pause = match ids {
            _ if !self.left.is_empty() => Duration::ZERO,
            ..=0 => ACTIVE_FOR / 3,
            1..MANY_IDS if self.awaited_until <= self.stored_at => QUIET_PAUSE,
            _ => Duration::ZERO,
        };
        self.task.due().max(self.stored_at + pause)
    }

    /// Starts to store the progress of the open partitions, and of those that were left.
    pub(super) fn start(
        &mut self,
        service: &Service,
        name: &ReaderName,
        anchor: Anchor,
        open: Vec<Progress>,
    ) {
        self.request = open;
        self.request.append(&mut self.left);
        let (service, name) = (service.clone(), name.clone());
        let (server, all) = (self.server.clone(), self.request.clone());
        self.statement.spawn(async move {
            let store = async {
                fault_point(Point::BeforeSettle, Error::database(STORING)).await?;
                let (store, failed) = (&service.store, Error::database(STORING));
                if all.iter().any(|one| one.ahead.is_some()) {
                    let mut transaction = service.begin_with_lock_timeout().await?;
                    let stored = store.store_progress(
                        transaction.connection(),
                        &name,
                        anchor,
                        &server,
                        &all,
                    );
                    let stored = stored.await.map_err(failed)?;
                    return transaction.commit().await.map(|()| stored);
                }
                let mut writing = service.write_connection().await?;
                let stored =
                    store.store_progress(writing.connection(), &name, anchor, &server, &all);
                let stored = stored.await.map_err(failed)?;
                writing.finish().await.map(|()| stored)
            };
            service.in_time(TIMEOUT, STORING, store).await
        });
    }

    /// Waits for the running statement. Returns each progress that it was given, and whether that is stored; nothing after
    /// a failure. `None` if no statement runs.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub(super) async fn finish(&mut self, context: &Context) -> Option<Vec<(bool, Progress)>> {
        let result = result_of_task(STORING, self.statement.join_next().await?);
        let request = std::mem::take(&mut self.request).into_iter();
        let stored = match result {
            Ok(stored) => stored,
            Err(error) => {
                self.task.failed(&error, context);
                return Some(Vec::new());
            }
        };
        self.stored_at = Instant::now();
        self.task.succeeded(self.stored_at + PAUSE, context);
        Some(
            request
                .map(|one| (stored.contains(&one.partition), one))
                .collect(),
        )
    }
}

/// Ends the history of a consumer in a partition, unless another instance has it or its group.
pub(super) async fn join_group(
    service: &Service,
    name: &ReaderName,
    group_epoch: i64,
    history: &Progress,
) -> Result<(), Error> {
    let mut transaction = service.begin_with_lock_timeout().await?;
    let joined = service
        .store
        .join_group(transaction.connection(), name, group_epoch, history);
    match joined.await.map_err(Error::database(STORING))? {
        true => transaction.commit().await,
        false => transaction.rollback().await,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_few_events_are_stored_every_two_seconds_unless_a_timeout_waits() {
        let (mut positions, start) = (Positions::new(), Instant::now());
        let seconds = |positions: &Positions| {
            [0, 1, 99, 100].map(|ids| (positions.due(ids) - start).as_secs())
        };
        assert_eq!(seconds(&positions), [10, 2, 2, 0]);
        positions.hurry();
        assert_eq!(seconds(&positions), [10, 0, 0, 0]);
        positions.stored_at += HURRY_FOR;
        assert_eq!(seconds(&positions), [11, 3, 3, 1]);
    }
}

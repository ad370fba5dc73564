use std::time::Duration;

use tokio::task::JoinSet;
use tokio::time::Instant;

use super::context::Context;
use super::source::Source;
use crate::fault::Point;
use crate::log_reader::{Cursors, PeriodicTask, Shards, result_of_task};
use crate::service::fault_point;
use crate::store::{Error, JournalEntry, ShardLease, ShardSet};

/// Minimum pause between two statements that store positions. After a crash, messages since the last one are published
/// again.
const PAUSE: Duration = Duration::from_millis(10);
/// The pause is this many times longer than the last statement took, up to `MAX_PAUSE`. While an old snapshot is open,
/// the database keeps all versions of the 64 rows, and the statements get slower.
const PAUSE_FACTOR: u32 = 4;
const MAX_PAUSE: Duration = Duration::from_millis(200);
/// Interval at which positions advance where nothing was published, so that a restart does not read
/// the same rows again.
const ADVANCE_ALL: Duration = Duration::from_secs(5);

/// A relay that only follows readers moves all positions at once, after this many of its longest poll intervals. No event
/// waits for them, and a crash repeats none.
const FOLLOWING_POLLS: u32 = 5;

const STORING: &str = "storing the relay's positions";

/// Stores how far each shard is published. The statement runs in a task.
#[derive(Debug)]
pub(super) struct Positions {
    pub(super) task: PeriodicTask,
    statement: JoinSet<Result<StoredPositions, Error>>,
    /// The request of the running statement.
    request: Option<Request>,
    /// When to store the positions of all shards.
    next_for_all: Instant,
}

#[derive(Debug)]
struct Request {
    positions: Vec<ShardLease>,
    journal: Option<JournalEntry>,
    for_all: bool,
}

#[derive(Debug)]
pub(super) struct StoredPositions {
    /// The shards whose positions were stored. The others belong to another relay.
    moved: ShardSet,
    /// The time that the statement took, without the wait for a connection.
    duration: Duration,
}

impl Positions {
    pub(super) fn new() -> Self {
        let now = Instant::now();
        Self {
            task: PeriodicTask::new("the relay can't store its positions", now),
            statement: JoinSet::new(),
            request: None,
            next_for_all: now,
        }
    }

    /// Whether a statement is running.
    pub(super) const fn is_storing(&self) -> bool {
        self.request.is_some()
    }

    /// Waits for the result of the running statement. Returns `None` if no statement is running.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub(super) async fn result(&mut self) -> Option<Result<StoredPositions, Error>> {
        let result = self.statement.join_next().await?;
        Some(result_of_task(STORING, result))
    }

    /// Starts to store the positions that changed since the last time, if there are any.
    pub(super) fn store(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        cursors: &Cursors,
        source: &Source,
    ) {
        let is_time_for_all = self.next_for_all <= Instant::now();
        let has_changes = is_time_for_all || shards.have_changes();
        let for_all = is_time_for_all || context.follows_readers();
        if has_changes && !self.start(context, shards, cursors, source, for_all) {
            self.succeeded(context, for_all, PAUSE);
        }
    }

    /// Starts to store positions. Returns `false` if there is nothing to store.
    pub(super) fn start(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        cursors: &Cursors,
        source: &Source,
        for_all: bool,
    ) -> bool {
        let positions = shards.positions(for_all, |shard| {
            let read = cursors.settled(shard)?;
            Some(read.min(source.max_position(shard)))
        });
        let journal = shards.take_changes();
        if positions.is_empty() && journal.is_none() {
            // Nothing changed, or an unpublished event before the parked ones holds back the position.
            return false;
        }
        let service = context.service.clone();
        let (instance, anchor) = (context.instance, cursors.anchor());
        let (stored, furthest) = (positions.clone(), shards.furthest());
        let store = async move {
            fault_point(Point::BeforeSettle, Error::database(STORING)).await?;
            let mut writing = service.write_connection().await?;
            let start = Instant::now();
            let store = &*service.store;
            let moved = store
                .advance(
                    writing.connection(),
                    instance,
                    &stored,
                    journal,
                    anchor,
                    furthest,
                )
                .await
                .map_err(Error::database(STORING))?;
            writing.finish().await?;
            let duration = start.elapsed();
            Ok(StoredPositions { moved, duration })
        };
        let (service, time) = (context.service.clone(), context.limits.time);
        self.statement
            .spawn(async move { service.in_time(time, STORING, store).await });
        self.request = Some(Request {
            positions,
            journal,
            for_all,
        });
        true
    }

    /// Receives the result of a statement, and plans the next one. Returns the shards that belong to another relay. The
    /// caller reports an error to `task`.
    pub(super) fn finish(
        &mut self,
        context: &Context,
        shards: &mut Shards,
        result: Result<StoredPositions, Error>,
    ) -> Result<ShardSet, Error> {
        let Some(request) = self.request.take() else {
            return Ok(ShardSet::EMPTY);
        };
        let stored = result.inspect_err(|_| shards.add_changes(request.journal))?;
        shards.stored(&request.positions);
        let pause = stored.duration.saturating_mul(PAUSE_FACTOR);
        let mut pause = pause.clamp(PAUSE, MAX_PAUSE);
        if context.follows_readers() && !request.positions.is_empty() {
            pause = (context.limits.poll_max * FOLLOWING_POLLS).clamp(pause, ADVANCE_ALL);
        }
        self.succeeded(context, request.for_all, pause);
        let refused = request.positions.iter().filter(|lease| {
            // Shards that were lost since the start are not counted again.
            !stored.moved.contains(lease.shard) && shards.epoch(lease.shard) == Some(lease.epoch)
        });
        Ok(refused.map(|lease| lease.shard).collect())
    }

    fn succeeded(&mut self, context: &Context, for_all: bool, pause: Duration) {
        let now = Instant::now();
        if for_all {
            self.next_for_all = now + ADVANCE_ALL;
        }
        self.task.succeeded(now + pause, context);
    }
}

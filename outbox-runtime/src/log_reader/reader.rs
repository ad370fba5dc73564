//! Runs the statements that read the outbox, within a limit of memory.
//!
//! A backlog can be larger than the memory, and a single row can be too. So a read asks for only as many rows as fit, and the
//! database measures them first if earlier ones were large. `mod.rs` explains why no row is skipped.

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::Instant;

use super::context::{Context, Memory, result_of_task};
use super::cursors::{Cursors, ReadRange};
use super::periodic_task::PeriodicTask;
use super::read_connection::{READING, ReadConnection};
use super::shards::Shards;
use super::size_limits::SizeLimits;
use crate::domain::SHARDS;
use crate::store::{Error, LogRead, LogRequest, LogRow, ShardSet, Signal};

/// Maximum pause while an id is missing. Its transaction may end at any time, and writers in other
/// languages may send no notification.
const GAP_PAUSE: Duration = Duration::from_millis(100);
/// A reader with this number of unfinished messages is busy. A new message would wait anyway, so it need not be read at once.
const BUSY: usize = 32;
/// Minimum time between two rounds of a busy reader. Each handler that raises an event signals it, and would otherwise cause
/// a read.
const BUSY_PAUSE: Duration = Duration::from_millis(10);
/// Minimum number of rows of a read, even if messages are large.
const MIN_ROWS: usize = 8;
/// Maximum factor by which a read asks for more rows because it needs only some shards.
const MAX_WIDENING: usize = 8;

/// Reads new events from the outbox in rounds. Each round continues with every cursor, one after
/// another.
///
/// The statement runs in a task, so that the database reads the next rows while the engine distributes the last ones.
#[derive(Debug)]
pub(crate) struct LogReader {
    pub(crate) task: PeriodicTask,
    /// Signals new events.
    events: Option<watch::Receiver<u64>>,
    poll_pause: Duration,
    /// While its owner is busy, the time before which a signal starts no round.
    earliest_read: Option<Instant>,
    connection: Arc<ReadConnection>,
    pub(crate) cursors: Cursors,
    /// If it is set, the next reads may leave out the rows of other event types.
    pub(crate) event_types: Option<Vec<String>>,
    round: Option<Round>,
    statement: JoinSet<Result<(ReadRange, LogRead), Error>>,
    result: Option<Result<(ReadRange, LogRead), Error>>,
    sizes: Sizes,
    limits: SizeLimits,
    /// Whether the last round has left rows.
    has_more_rows: bool,
    /// The index of the cursor whose read failed last.
    failed_cursor: usize,
    /// When the running statement was started.
    started: Instant,
    rows: NewRows,
}

/// A round of reads.
#[derive(Debug, Clone, Copy)]
struct Round {
    /// The index of the cursor that is being read. The highest cursor comes first, because reading can only merge
    /// cursors that were read.
    cursor: usize,
    /// The value of [`Cursors::changes`] at the start.
    changes: u64,
    limit: usize,
    has_rows: bool,
    has_more: bool,
}

/// The sizes of messages in earlier reads.
#[derive(Debug)]
struct Sizes {
    /// Maximum number of rows of the next read.
    rows: usize,
    /// Whether the database measures the messages before it sends them.
    are_large: bool,
    /// The size of the message that did not fit into the last read, in bytes.
    no_room_for: usize,
}

/// Rows that the engine has not distributed yet, with the epoch of their shard.
#[derive(Debug, Default)]
struct NewRows {
    rows: Vec<(i64, LogRow)>,
    bytes: usize,
}

impl LogReader {
    /// `problem` describes a failure, as a sentence without a full stop.
    pub(crate) fn new(context: &Context, problem: &'static str) -> Self {
        let Context {
            service, limits, ..
        } = context;
        Self {
            task: PeriodicTask::new(problem, Instant::now()),
            events: (limits.needs_content).then(|| service.signals.subscribe(Signal::Events)),
            poll_pause: Duration::ZERO,
            earliest_read: None,
            connection: Arc::new(ReadConnection::new(service.clone())),
            cursors: Cursors::default(),
            event_types: None,
            round: None,
            statement: JoinSet::new(),
            result: None,
            sizes: Sizes {
                rows: usize::MAX,
                are_large: true,
                no_room_for: 0,
            },
            limits: SizeLimits::default(),
            has_more_rows: false,
            failed_cursor: 0,
            started: Instant::now(),
            rows: NewRows::default(),
        }
    }

    /// Whether a round is in progress.
    pub(crate) const fn is_reading(&self) -> bool {
        self.round.is_some()
    }

    /// Starts the next round as soon as possible.
    pub(crate) fn read_soon(&mut self) {
        self.poll_pause = Duration::ZERO;
        self.task.run_now();
    }

    /// The free memory. `held` is the memory in use, without the rows of the reader.
    pub(crate) fn room(&self, context: &Context, held: Memory) -> Memory {
        let most = context.limits.held;
        let messages = held.messages + self.rows.rows.len();
        Memory {
            messages: most.messages.saturating_sub(messages),
            bytes: most.bytes.saturating_sub(held.bytes + self.rows.bytes),
        }
    }

    /// Whether there is enough room to make a read worthwhile.
    pub(crate) fn has_room(&self, context: &Context, held: Memory) -> bool {
        let most = context.limits.held.bytes;
        let room = self.room(context, held);
        room.messages * 8 >= context.limits.read_size
            && room.bytes >= self.sizes.no_room_for.max(most / 8).min(most)
    }

    /// Takes the new rows, to distribute them.
    pub(crate) fn take_rows(&mut self) -> Vec<(i64, LogRow)> {
        std::mem::take(&mut self.rows).rows
    }

    /// Waits for the result of the running statement, or for a signal of new events if no statement
    /// is running.
    ///
    /// # Cancel safety
    /// Cancelling it has no effect.
    pub(crate) async fn changed(&mut self) {
        if self.is_reading() {
            if let Some(result) = self.statement.join_next().await {
                self.result = Some(result_of_task(READING, result));
            }
        } else if let Some(events) = &mut self.events
            && events.changed().await.is_ok()
        {
            match self.earliest_read {
                Some(earliest) if !self.task.is_failing() => {
                    self.poll_pause = Duration::ZERO;
                    self.task.run_by(earliest);
                }
                _ => self.read_soon(),
            }
        } else {
            std::future::pending().await
        }
    }

    /// Starts a round.
    pub(crate) async fn start(&mut self, context: &Context, held: Memory, shards: &mut Shards) {
        // Events that are signalled later may be missing in the result of the next statement.
        if let Some(events) = &mut self.events {
            events.mark_unchanged();
        }
        self.earliest_read = (held.messages >= BUSY).then(|| Instant::now() + BUSY_PAUSE);
        self.sizes.no_room_for = 0;
        self.round = Some(Round {
            // A probe must see the rows of the read that failed.
            cursor: match self.limits.is_probe() {
                true => self.cursors.len().min(self.failed_cursor + 1),
                false => self.cursors.len(),
            },
            changes: self.cursors.changes(),
            limit: 0,
            has_rows: false,
            has_more: false,
        });
        self.proceed(context, held, shards).await;
    }

    /// Cancels the round. Its running statement has no effect.
    pub(crate) fn cancel(&mut self) {
        self.statement.abort_all();
        self.statement.detach_all();
        self.result = None;
        self.round = None;
    }

    /// Forgets the cursors, their anchor and all rows.
    pub(crate) fn forget(&mut self) {
        self.cancel();
        (self.cursors, self.rows) = Default::default();
    }

    /// Receives the result of the last statement, and starts the next one.
    ///
    /// # Cancel safety
    /// If it is cancelled, the next call continues.
    pub(crate) async fn proceed(&mut self, context: &Context, held: Memory, shards: &mut Shards) {
        while let Some(mut round) = self.round.take() {
            if let Some(result) = self.result.take() {
                if round.changes != self.cursors.changes() {
                    // The result belongs to other cursors.
                    self.task.run_now();
                    return;
                }
                match result {
                    Ok((range, read)) if self.limits.is_probe() => {
                        self.limits
                            .probed(read.rows.iter().find_map(|row| row.content.too_large()));
                        self.start_read(context, held, range, round.limit);
                    }
                    Ok((range, read)) => {
                        self.limits
                            .succeeded(self.started.elapsed(), context.limits.time);
                        self.receive(context, held, shards, &mut round, range, read);
                    }
                    Err(error) => {
                        // The rows may have been too large to send them in time.
                        self.limits.failed(error.is_timeout());
                        self.failed_cursor = round.cursor;
                        self.sizes.are_large = true;
                        self.sizes.rows = (round.limit / 8).max(MIN_ROWS);
                        return self.task.failed(&error, context);
                    }
                }
            } else if !self.statement.is_empty() {
                self.round = Some(round);
                return;
            } else if let Some(next) = round.cursor.checked_sub(1) {
                round.cursor = next;
                let most = context.limits.read_size.min(self.sizes.rows);
                round.limit = self.room(context, held).messages.min(most);
                if let (Some(range), 1..) = (self.cursors.next_range(next), round.limit) {
                    self.start_read(context, held, range, round.limit);
                }
            } else {
                self.round = Some(round);
                self.has_more_rows = round.has_more;
                let queried = self.query_writers(context).await;
                self.round = None;
                return match queried {
                    Ok(()) => {
                        let pause = self.pause(context, round);
                        self.task.succeeded(Instant::now() + pause, context);
                    }
                    Err(error) => self.task.failed(&error, context),
                };
            }
            self.round = Some(round);
        }
    }

    fn receive(
        &mut self,
        context: &Context,
        held: Memory,
        shards: &mut Shards,
        round: &mut Round,
        mut range: ReadRange,
        read: LogRead,
    ) {
        let are_still_open = |snapshot| range.skipped.are_still_open(snapshot);
        if !range.skipped.is_empty()
            && !read.rows.is_empty()
            && !read.snapshot.as_deref().is_some_and(are_still_open)
        {
            // A gap that the read left out may have been filled. Its rows must come before these.
            self.cursors.include_all_gaps(round.cursor, &mut range);
            return self.start_read(context, held, range, round.limit);
        }
        let has_rows = !read.rows.is_empty();
        self.learn_sizes(context, shards, &read, round.limit);
        round.has_rows |= has_rows;
        round.has_more |= read.is_cut;
        if read.is_cut && !has_rows && read.passed.is_none() {
            // The read covered nothing, so it closes no gap either.
            return;
        }
        let in_order = context.service.database.commits_in_id_order;
        let first_gap = self.cursors.first_gap();
        let new_rows = self.cursors.receive(round.cursor, &range, read, in_order);
        if first_gap.is_some() && self.cursors.first_gap() != first_gap {
            // It may have held back positions.
            shards.add_changes(None);
        }
        for row in new_rows {
            // From here on, no position passes the row.
            if let Some(epoch) = shards.epoch(row.shard)
                && shards.read(row.shard, row.id)
            {
                self.rows.bytes += row.content.bytes();
                self.rows.rows.push((epoch, row));
            }
        }
    }

    /// If messages are large, the next read asks for fewer rows, and the database measures them first, so that it does not
    /// send rows that don't fit into memory.
    fn learn_sizes(&mut self, context: &Context, shards: &Shards, read: &LogRead, limit: usize) {
        let rows = read.rows.len();
        let read_size = context.limits.read_size;
        let sizes = &mut self.sizes;
        sizes.no_room_for = sizes.no_room_for.max(read.no_room_for.unwrap_or_default());
        if rows > 0 || read.no_room_for.is_some() {
            let bytes: usize = read.rows.iter().map(|row| row.content.bytes()).sum();
            let mean = bytes.checked_div(rows).unwrap_or_default();
            let most = context.limits.held.bytes / 4;
            let may_come = widened(read_size, shards.len());
            sizes.are_large = read.no_room_for.is_some() || mean.saturating_mul(may_come) > most;
        }
        let is_cut_by_bytes = read.is_cut && read.passed.is_none() && rows < limit;
        let next = match read.no_room_for.is_some() || is_cut_by_bytes {
            true => rows.max(MIN_ROWS / 2),
            false => sizes.rows,
        };
        sizes.rows = next.saturating_mul(2).min(read_size);
    }

    /// Starts to read a range.
    fn start_read(&mut self, context: &Context, held: Memory, range: ReadRange, limit: usize) {
        let connection = Arc::clone(&self.connection);
        let Memory { messages, bytes } = self.room(context, held);
        let first_is_free = held.bytes == 0 && self.rows.rows.is_empty();
        let (bytes, max_row_bytes) = (bytes.min(self.limits.bytes()), self.limits.row_bytes());
        let (anchor, has_more_rows) = (Some(self.cursors.anchor()), self.has_more_rows);
        let needs_content = context.limits.needs_content;
        let measured = self.sizes.are_large || self.limits.are_set() || !needs_content;
        let plain = !measured && range.gaps.is_empty() && range.skipped.is_empty();
        let limit = match plain {
            true => messages.min(widened(limit, range.shards.len())),
            false => limit,
        };
        let event_types = self.event_types.clone();
        let read = async move {
            let request = LogRequest {
                renews_plans: false,
                after: range.after,
                up_to: range.up_to,
                gaps: &range.gaps,
                limit,
                bytes,
                first_is_free,
                shards: if needs_content {
                    range.shards
                } else {
                    ShardSet::EMPTY
                },
                event_types: event_types.as_deref(),
                with_snapshot: !range.skipped.is_empty(),
                measured,
                max_row_bytes,
                anchor,
            };
            let read = connection.read(request, has_more_rows).await?;
            Ok((range, read))
        };
        let (service, time) = (context.service.clone(), context.limits.time);
        self.started = Instant::now();
        self.statement
            .spawn(async move { service.in_time(time, READING, read).await });
    }

    /// Queries which transactions may still fill the gaps. This must happen after the reads that found the gaps.
    async fn query_writers(&mut self, context: &Context) -> Result<(), Error> {
        const QUERYING: &str = "querying open transactions";
        if !self.cursors.has_gaps() {
            return Ok(());
        }
        let gaps = self.cursors.all_gaps();
        let query = async {
            // A database may need locks to find the writers.
            let mut locking = context.service.write_connection().await?;
            context
                .service
                .store
                .writers_in_flight(locking.connection(), &gaps)
                .await
                .map_err(Error::database(QUERYING))
        };
        let writers = context.in_time(QUERYING, query).await?;
        for gaps in self.cursors.gaps_mut() {
            gaps.observe(&writers);
        }
        Ok(())
    }

    /// The pause until the next round.
    fn pause(&mut self, context: &Context, round: Round) -> Duration {
        let limits = &context.limits;
        if round.has_more || self.cursors.can_settle() || self.cursors.len() > 1 {
            self.poll_pause = Duration::ZERO;
            return Duration::ZERO;
        }
        let pause = match round.has_rows {
            true => limits.poll_min,
            false => self.poll_pause.max(limits.poll_min),
        };
        self.poll_pause = pause.saturating_mul(2).min(limits.poll_max);
        if self.cursors.has_gaps() {
            return pause.min(GAP_PAUSE);
        }
        pause
    }
}

/// The number of rows to scan, so that about `limit` of them belong to these shards. The database does not send the
/// rows of other shards.
fn widened(limit: usize, shards: usize) -> usize {
    let portion = usize::from(SHARDS).checked_div(shards).unwrap_or(1);
    limit.saturating_mul(portion.min(MAX_WIDENING))
}

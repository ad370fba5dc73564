//! The last unit of work of each task, for drops outside of a scope.
//!
//! The end of a task is not known, so a full bucket drops its oldest entry. That only loses a report.

use std::collections::VecDeque;
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher};
use std::sync::{Mutex, MutexGuard};

use super::report::Forgotten;
use crate::domain::{FirstEvent, Stamp};
use crate::lock::lock;

const BUCKETS: usize = 64;
const TASKS_PER_BUCKET: usize = 16;

static TABLE: [Mutex<VecDeque<LastUnit>>; BUCKETS] =
    [const { Mutex::new(VecDeque::new()) }; BUCKETS];

thread_local! {
    /// Its address identifies the thread. Unlike `thread::current`, that also works while the thread ends.
    static THREAD: u8 = const { 0 };
}

/// A task of Tokio, or a thread in `block_on`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Task {
    Spawned(tokio::task::Id),
    Thread(usize),
}

/// How a unit of work has ended.
#[derive(Debug, Clone, Copy)]
pub(super) enum End {
    Committed {
        has_written: bool,
    },
    /// It was dropped with changes, and the transaction that it has joined is still open.
    LeftTransaction(Forgotten),
    RolledBack,
}

#[derive(Debug)]
struct LastUnit {
    task: Task,
    began_at: Stamp,
    /// Its last rollback to a savepoint.
    rolled_back_at: Stamp,
    /// The number of open units of work of the task.
    open: u32,
    /// Whether several were open at once, as in `join_all`. A commit then says nothing about a drop.
    overlaps: bool,
    /// An aggregate that was dropped while the unit of work was open.
    dropped: Option<Forgotten>,
    ended: Option<(End, Stamp)>,
}

impl Task {
    fn current() -> Self {
        let thread = || Self::Thread(THREAD.with(|mark| std::ptr::from_ref(mark).addr()));
        tokio::task::try_id().map_or_else(thread, Self::Spawned)
    }

    /// Records that the current task begins a unit of work.
    pub(super) fn begin_unit() -> Self {
        let task = Self::current();
        if let Some(mut bucket) = task.bucket() {
            let place = bucket.iter().position(|last| last.task == task);
            let last = place.and_then(|place| bucket.remove(place));
            let open = last.map_or(0, |last| last.open);
            bucket.truncate(TASKS_PER_BUCKET - 1);
            bucket.push_front(LastUnit {
                task,
                began_at: Stamp::next(),
                rolled_back_at: Stamp::default(),
                open: open.saturating_add(1),
                overlaps: open > 0,
                dropped: None,
                ended: None,
            });
        }
        task
    }

    /// Records the end of a unit of work that this task has begun.
    pub(super) fn end_unit(self, end: End) {
        let dropped = self.with_last(|last| {
            last.open = last.open.saturating_sub(1);
            if last.overlaps || self != Self::current() {
                return None;
            }
            last.ended = Some((end, Stamp::next()));
            last.dropped.take()
        });
        if let (Some(dropped), End::Committed { .. }) = (dropped, end) {
            dropped.warn();
        }
    }

    /// Records a rollback to a savepoint. The new aggregates that exist until then are not reported.
    pub(super) fn roll_back_part(self) {
        self.with_last(|last| {
            last.rolled_back_at = Stamp::next();
            last.dropped.take()
        });
    }

    fn bucket(self) -> Option<MutexGuard<'static, VecDeque<LastUnit>>> {
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(self);
        TABLE.get(hash as usize % BUCKETS).map(lock)
    }

    fn with_last<T>(self, change: impl FnOnce(&mut LastUnit) -> Option<T>) -> Option<T> {
        let mut bucket = self.bucket()?;
        change(bucket.iter_mut().find(|last| last.task == self)?)
    }
}

pub(super) fn aggregate_dropped(event: FirstEvent) {
    let forgotten = Forgotten::Add(event.event_type);
    let is_mistake = Task::current().with_last(|last| {
        let is_of_unit = event.raised_at > last.began_at;
        match last.ended {
            _ if event.raised_at < last.rolled_back_at => None,
            None if is_of_unit => {
                last.dropped.get_or_insert(forgotten);
                None
            }
            // An older aggregate may have waited for a later unit of work, unless this one had no other purpose.
            Some((End::Committed { has_written }, at)) if event.raised_at < at => {
                Some(is_of_unit || !has_written)
            }
            _ => None,
        }
    });
    match is_mistake {
        Some(true) => forgotten.warn(),
        Some(false) => forgotten.inform(),
        None => {}
    }
}

/// Reports a joined unit of work that was dropped before its transaction was committed.
pub(crate) fn transaction_committed() {
    let left = Task::current().with_last(|last| match last.ended {
        Some((End::LeftTransaction(forgotten), _)) => Some(forgotten),
        _ => None,
    });
    if let Some(forgotten) = left {
        forgotten.warn();
    }
}

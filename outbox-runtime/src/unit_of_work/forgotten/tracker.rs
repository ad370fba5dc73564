use std::fmt::Display;

use super::dropped::JoinMark;
use super::report::Forgotten;
use super::scope;
use super::tasks::{End, Task};

/// Knows whether a unit of work has changes, and reports how it ends.
///
/// The default reports nothing. It is for the unit of work of a handler, which the runtime commits.
#[derive(Debug, Default)]
pub(crate) struct Tracker {
    /// The task that began the unit of work; `None` after its end.
    task: Option<Task>,
    is_joined: bool,
    pub(crate) mark: Option<JoinMark>,
    /// The type of the first aggregate or event that a drop would lose.
    change: Option<&'static str>,
    /// Whether the unit of work has had a change, or the user's SQL may have made one.
    has_written: bool,
    /// Whether an aggregate was not found after the last change, which explains an early return.
    has_missed: bool,
}

impl Tracker {
    pub(crate) fn begin(is_joined: bool) -> Self {
        super::observe_aggregates();
        Self {
            task: Some(Task::begin_unit()),
            is_joined,
            ..Self::default()
        }
    }

    /// Records a change of an aggregate, or an event, of this type.
    pub(crate) fn changed(&mut self, type_name: &'static str) {
        self.change.get_or_insert(type_name);
        self.has_written = true;
        self.has_missed = false;
    }

    /// Records that the staged changes are written. In a joined transaction, a drop does not lose them.
    pub(crate) const fn flushed(&mut self) {
        self.has_written = true;
        if self.is_joined {
            self.change = None;
        }
    }

    pub(crate) const fn has_written(&self) -> bool {
        self.has_written
    }

    /// Records that a load by id has found nothing.
    pub(crate) fn missed(&mut self, aggregate_type: &'static str, id: &dyn Display) {
        self.has_missed = true;
        scope::note_miss(aggregate_type, &id);
    }

    pub(crate) fn committed(&mut self) {
        if let Some(task) = self.task.take() {
            scope::note_commit();
            let has_written = self.has_written;
            if has_written && !self.is_joined {
                scope::note_own_commit();
            }
            task.end_unit(End::Committed { has_written });
        }
    }

    pub(crate) fn rolled_back(&mut self) {
        if let Some(task) = self.task.take() {
            scope::note_rollback();
            task.end_unit(End::RolledBack);
        }
    }

    pub(crate) fn rolled_back_to_savepoint(&mut self) {
        self.change = None;
        scope::note_rollback();
        if let Some(task) = self.task {
            task.roll_back_part();
        }
    }

    /// Reports the changes, unless the unit of work has ended before.
    pub(crate) fn dropped(&mut self, has_failed: bool) {
        if has_failed || std::thread::panicking() {
            self.rolled_back();
        }
        let Some(task) = self.task.take() else {
            return;
        };
        if let Some((mark, change)) = self.mark.take().zip(self.change) {
            mark.dropped_with(change);
        }
        let mut end = End::RolledBack;
        if let Some(forgotten) = self.change.map(Forgotten::Commit) {
            if !scope::unit_dropped(forgotten) && !self.has_missed {
                forgotten.inform();
            }
            if self.is_joined {
                end = End::LeftTransaction(forgotten);
            }
        }
        task.end_unit(end);
    }
}

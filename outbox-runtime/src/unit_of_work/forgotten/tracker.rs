use std::fmt::Display;

use super::dropped::JoinMark;
use super::report::Forgotten;
use super::scope;
use super::tasks::{End, Task};
use crate::domain::Stamp;
use crate::store::UsageError;

/// Knows whether a unit of work has changes, and reports how it ends.
///
/// The default reports nothing. It is for the unit of work of a handler, which the runtime commits.
#[derive(Debug, Default)]
pub(crate) struct Tracker {
    /// The task that began the unit of work; `None` after its end.
    task: Option<Task>,
    began_at: Stamp,
    is_joined: bool,
    pub(crate) mark: Option<JoinMark>,
    pub(crate) changes: Changes,
    /// Whether an aggregate was not found after the last change, which explains an early return.
    has_missed: bool,
}

/// What a unit of work has changed. A rollback to a savepoint restores it.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Changes {
    /// The type of the first aggregate or event that a drop would lose.
    first: Option<&'static str>,
    pub(crate) writes: Writes,
}

/// Whether the commit of a unit of work stores anything.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Writes {
    #[default]
    None,
    /// The user has had the connection.
    Possible,
    Certain,
}

impl Tracker {
    pub(crate) fn begin(is_joined: bool) -> Self {
        super::observe_aggregates();
        Self {
            task: Some(Task::begin_unit()),
            began_at: Stamp::next(),
            is_joined,
            ..Self::default()
        }
    }

    /// Records a change of an aggregate, or an event, of this type.
    pub(crate) fn changed(&mut self, type_name: &'static str) {
        self.changes.first.get_or_insert(type_name);
        self.changes.writes = Writes::Certain;
        self.has_missed = false;
    }

    /// Records that the staged changes are written. In a joined transaction, a drop does not lose them.
    pub(crate) const fn flushed(&mut self) {
        if self.is_joined {
            self.changes.first = None;
        }
    }

    /// Records that the user can run SQL.
    pub(crate) fn lent_connection(&mut self) {
        self.changes.writes = self.changes.writes.max(Writes::Possible);
    }

    pub(crate) fn may_write(&self) -> bool {
        self.changes.writes != Writes::None
    }

    /// Fails if other changes were dropped while the unit of work was open. Its commit would store only a part.
    pub(crate) fn check_dropped(&self) -> Result<(), UsageError> {
        scope::check_dropped_since(self.began_at)
    }

    /// Records that a load by id has found nothing.
    pub(crate) fn missed(&mut self, aggregate_type: &'static str, id: &dyn Display) {
        self.has_missed = true;
        scope::note_miss(aggregate_type, &id);
    }

    pub(crate) fn committed(&mut self) {
        if let Some(task) = self.task.take() {
            let has_written = self.may_write();
            scope::note_commit(has_written && !self.is_joined);
            task.end_unit(End::Committed { has_written });
        }
    }

    pub(crate) fn rolled_back(&mut self) {
        if let Some(task) = self.task.take() {
            scope::note_rollback();
            task.end_unit(End::RolledBack);
        }
    }

    pub(crate) fn rolled_back_to_savepoint(&mut self, before: Changes) {
        self.changes = before;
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
        if let Some((mark, change)) = self.mark.take().zip(self.changes.first) {
            mark.dropped_with(change);
        }
        let mut end = End::RolledBack;
        if let Some(forgotten) = self.changes.first.map(Forgotten::Commit) {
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

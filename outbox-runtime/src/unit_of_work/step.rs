use super::forgotten::Tracker;
use crate::fault;
use crate::store::Error;

/// Whether an operation of a unit of work has begun and not finished.
///
/// Each operation calls [`begin`](Self::begin) first, and [`finish`](Self::finish) when it has succeeded. So after a
/// failed or cancelled operation, the unit of work can't commit a part of the changes.
#[derive(Debug)]
pub(super) struct Step {
    is_unfinished: bool,
    pub(super) tracker: Tracker,
}

// With a `Drop` for `UnitOfWork`, a joined one would borrow its connection until the end of its block.
impl Drop for Step {
    fn drop(&mut self) {
        self.tracker.dropped(self.is_unfinished);
    }
}

impl Step {
    pub(super) const fn new(tracker: Tracker) -> Self {
        Self {
            is_unfinished: false,
            tracker,
        }
    }

    /// Begins an operation, unless an earlier one is unfinished. A test can simulate a crash here.
    pub(super) fn begin(&mut self) -> Result<(), Error> {
        fault::step();
        if self.is_unfinished {
            return Err(Error::MustRollBack);
        }
        self.is_unfinished = true;
        Ok(())
    }

    /// Begins an operation on a savepoint, which can undo an unfinished one.
    pub(super) const fn begin_unchecked(&mut self) {
        self.is_unfinished = true;
    }

    pub(super) const fn finish(&mut self) {
        self.is_unfinished = false;
    }
}

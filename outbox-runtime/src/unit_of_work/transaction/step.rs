use crate::fault;
use crate::store::Error;
use crate::unit_of_work::forgotten::Tracker;

/// Whether an operation of a unit of work has begun and not finished.
///
/// Each operation calls [`begin`](Self::begin) first, and [`finish`](Self::finish) when it has succeeded. So after a
/// failed or cancelled operation, the unit of work can't commit a part of the changes.
#[derive(Debug)]
pub(in crate::unit_of_work) struct Step {
    is_unfinished: bool,
    pub(in crate::unit_of_work) tracker: Tracker,
}

// With a `Drop` for `UnitOfWork`, a joined one would borrow its connection until the end of its block.
impl Drop for Step {
    fn drop(&mut self) {
        self.tracker.dropped(self.is_unfinished);
    }
}

impl Step {
    pub(in crate::unit_of_work) const fn new(tracker: Tracker) -> Self {
        Self {
            is_unfinished: false,
            tracker,
        }
    }

    /// Begins an operation, unless an earlier one is unfinished. A test can simulate a crash here.
    pub(in crate::unit_of_work) fn begin(&mut self) -> Result<(), Error> {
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

    pub(in crate::unit_of_work) const fn finish(&mut self) {
        self.is_unfinished = false;
    }
}

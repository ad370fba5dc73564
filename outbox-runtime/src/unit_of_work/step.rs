use crate::fault;
use crate::store::Error;

/// Whether an operation of a unit of work has begun and not finished.
///
/// Each operation calls [`begin`](Self::begin) first, and [`finish`](Self::finish) when it has succeeded. So after a
/// failed or cancelled operation, the unit of work can't commit a part of the changes.
#[derive(Debug, Default)]
pub(super) struct Step {
    is_unfinished: bool,
}

impl Step {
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

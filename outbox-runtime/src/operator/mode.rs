use super::note::Note;

/// Whether an operation makes its change.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Mode {
    /// Reports what the operation would do, and changes nothing.
    DryRun,
    /// Makes the change, and stores the note for the audit.
    Apply(Note),
}

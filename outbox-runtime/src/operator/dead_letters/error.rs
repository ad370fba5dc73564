use crate::operator::note::NoteError;
use crate::operator::tenants::NO_TENANTS;
use crate::store::Error;

pub(super) const READING: &str = "reading parked messages";

/// An error when reading, requeuing or discarding parked messages.
///
/// [`DeadLetters`](super::DeadLetters) has an example.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum DeadLetterError {
    /// A number is out of range.
    #[error("`{parameter}` must be between 1 and {max}, got {value}")]
    Range {
        /// The name of the parameter.
        parameter: &'static str,
        /// The invalid value.
        value: u32,
        /// The maximum. The minimum is 1.
        max: u32,
    },
    /// A text of the filter contains a NUL character.
    #[error("the filter's `{parameter}` contains a NUL character; remove it")]
    Nul {
        /// The name of the parameter.
        parameter: &'static str,
    },
    /// The note is invalid.
    #[error(transparent)]
    Note(#[from] NoteError),
    /// Another program changed the messages although they were locked. The chunk was rolled back.
    #[error(
        "could {action} only {found} of {expected} messages, so the chunk was rolled back; check for programs that \
         write to the tables of parked messages, and try again"
    )]
    Changed {
        /// The operation, `requeue` or `discard`.
        action: &'static str,
        /// The number of messages in the chunk.
        expected: usize,
        /// The number of messages that could be changed.
        found: u64,
    },
    /// The database failed. Earlier chunks stay committed.
    #[error(transparent)]
    Store(#[from] Error),
    /// The filter has a tenant, but no app of the service has declared [tenants](crate::Tenants).
    #[error("{NO_TENANTS}")]
    NoTenants,
}

pub(super) fn check_range(
    parameter: &'static str,
    value: u32,
    max: u32,
) -> Result<(), DeadLetterError> {
    if (1..=max).contains(&value) {
        Ok(())
    } else {
        Err(DeadLetterError::Range {
            parameter,
            value,
            max,
        })
    }
}

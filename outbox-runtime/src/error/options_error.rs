//! Checks of options, with one error for all invalid ones.

use std::fmt;
use std::ops::RangeInclusive;

/// Some options of a relay, a consumer or a retention are invalid.
///
/// The text names each of them, with its value and the valid values.
///
/// ```
/// use outbox_runtime::inbox::ConsumerOptions;
///
/// let error = ConsumerOptions::new().batch_size(0).check().unwrap_err();
/// assert_eq!(
///     error.to_string(),
///     "invalid consumer options: `batch_size` must be at least 1, got 0"
/// );
/// ```
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("invalid {part} options: {}", .invalid.join("; "))]
pub struct OptionsError {
    part: &'static str,
    invalid: Vec<String>,
}

impl OptionsError {
    /// Returns an error if a check has failed. `part` is the part with these options, such as `relay`.
    pub(crate) fn from_checks<const N: usize>(
        part: &'static str,
        checks: [Option<String>; N],
    ) -> Result<(), Self> {
        let invalid: Vec<_> = checks.into_iter().flatten().collect();
        match invalid.is_empty() {
            true => Ok(()),
            false => Err(Self { part, invalid }),
        }
    }
}

/// Returns an error text if the value is below the minimum.
pub(crate) fn check_min<T: PartialOrd + fmt::Debug>(
    option: &str,
    value: T,
    min: T,
) -> Option<String> {
    (value < min).then(|| format!("`{option}` must be at least {min:?}, got {value:?}"))
}

/// Returns an error text if the value is out of range.
pub(crate) fn check_range<T: PartialOrd + fmt::Debug>(
    option: &str,
    value: T,
    range: RangeInclusive<T>,
) -> Option<String> {
    let min = range.start();
    let max = range.end();
    (!range.contains(&value))
        .then(|| format!("`{option}` must be between {min:?} and {max:?}, got {value:?}"))
}

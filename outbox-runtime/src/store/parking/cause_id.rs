use std::fmt;
use std::num::ParseIntError;
use std::str::FromStr;

use serde::{Serialize, Serializer};

use crate::domain::fnv1a;
use crate::error::error_text::pattern;

/// The fingerprint of an error, printed as 12 hexadecimal digits.
///
/// Errors that differ only in numbers, ids and quoted text have the same one, in all releases.
///
/// ```
/// use outbox_runtime::dead_letters::CauseId;
///
/// assert_eq!(CauseId::of("order 17 has no item 'tea'"), CauseId::of("order A-4 has no item 'milk'"));
/// ```
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct CauseId(pub(crate) i64);

impl CauseId {
    /// That of the messages of each replay. An index finds them by it.
    pub(crate) const REPLAY: Self = Self(0x7f09_0d14_bf53);

    /// The fingerprint of the text of an error.
    pub fn of(cause: &str) -> Self {
        let hash = fnv1a(pattern(cause).bytes());
        Self(((hash ^ (hash >> 48)) & 0xffff_ffff_ffff).cast_signed())
    }

    /// The value in the column `cause_id`.
    pub const fn number(self) -> i64 {
        self.0
    }
}

impl fmt::Display for CauseId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:012x}", self.0)
    }
}

impl FromStr for CauseId {
    type Err = ParseIntError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        i64::from_str_radix(text, 16).map(Self)
    }
}

impl Serialize for CauseId {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

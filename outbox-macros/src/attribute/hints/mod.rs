//! What to write instead of a key that belongs elsewhere, or that users know from another library.

mod mapping;
mod messaging;

pub(crate) use self::mapping::*;
pub(crate) use self::messaging::*;

/// Names of keys, separated by spaces, and the end of their error message.
pub(crate) type Hints = &'static [(&'static str, &'static str)];

/// The name for an argument that has only a value.
pub(super) const NO_KEY: &str = "_";

/// The hint for a key.
pub(crate) fn find(hints: Hints, key: &str) -> Option<&'static str> {
    let has_key = |names: &str| names.split(' ').any(|name| name == key);
    hints
        .iter()
        .find_map(|(names, hint)| has_key(names).then_some(*hint))
}

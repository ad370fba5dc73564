use super::claim::Item;

/// How a handler has run. It is a label of the metrics.
#[derive(Debug, Clone, Copy)]
pub(super) struct Way(pub(super) &'static str);

impl Way {
    pub(super) const SHARED: Self = Self("shared");
    /// It began without a transaction, and then needed one.
    pub(super) const LEFT_SHARED: Self = Self("left_shared");
    pub(super) const GROUPED: Self = Self("grouped");
    pub(super) const SLICE: Self = Self("slice");

    /// For one of the `messages` of a transaction that has a call of its own.
    pub(super) const fn of(item: &Item<'_>, messages: usize) -> Self {
        Self(match (item.parked, messages) {
            _ if item.handler.registration.after.is_some() => "external_call",
            (None, 1) => "alone",
            (None, _) => "batch",
            (Some(_), 1) => "parked_alone",
            (Some(_), _) => "parked_batch",
        })
    }
}

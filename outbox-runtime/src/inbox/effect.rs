/// The result of a successful attempt.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(
    not(feature = "sequences"),
    allow(dead_code, reason = "some are for the feature")
)]
pub(crate) enum Effect {
    /// The handler has committed.
    Committed,
    /// The message was handled before.
    Duplicate,
    /// The message waits behind a parked one of its lane, in the lane of its saga, or for the number before it.
    Parked,
    /// Its stream has passed the message. Only its inbox row is committed.
    Late,
    /// The message is too old for its handler. Its inbox row and its number are committed.
    Expired,
}

impl Effect {
    /// The value for spans and metrics.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Committed => "committed",
            Self::Duplicate => "duplicate",
            Self::Parked => "parked",
            Self::Late => "late",
            Self::Expired => "expired",
        }
    }
}

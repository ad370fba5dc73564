use serde::{Deserialize, Serialize};

#[doc(hidden)]
#[deprecated = "the relay's messages have no `consumer`"]
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Side {
    Relay,
    Inbox,
}

impl Side {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Relay => "relay",
            Self::Inbox => "inbox",
        }
    }
}

/// The type of a field, for which a derive macro must not warn.
pub(crate) type ChunkSide = Side;

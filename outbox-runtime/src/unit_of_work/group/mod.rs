//! Lets the units of work of several handlers share their statements.
//!
//! Each handler has a unit of work without a connection, a *member* of a group (`member.rs`). The queries of members are
//! answered together (`queries.rs`), and their equal writes are one statement. A member *leaves* if it needs more, such as
//! the connection. There are two kinds of groups:
//!
//! | | `host.rs`, for `grouped` | `shared.rs`, the default |
//! |---|---|---|
//! | members | the messages of one batch | those that run at the moment |
//! | transaction | one for all, open during their calls | one for those that have ended |
//! | two change one aggregate | the second leaves | the second waits for the first's commit (`pending.rs`) |
//! | one that leaves | is cancelled, and called again | continues in a transaction of its own |

mod host;
mod member;
mod pending;
mod queries;
mod shared;

pub(crate) use self::host::{GroupCall, GroupHandler};
pub(crate) use self::member::{Group, Leaving, Member};
pub(crate) use self::pending::{PendingCommits, PendingRows};
pub(super) use self::queries::AnyId;
pub(crate) use self::shared::Footprint;
pub(super) use self::shared::{HAS_TRIGGER, LOCKS, USES_CONNECTION};

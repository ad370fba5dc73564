//! Replayed messages that wait for an operator, and the decision about them.
//!
//! The incident has no row: it is open while such dead letters exist. So it can't be lost between two commits. The
//! decision is a row for each replay, because it also applies to messages that arrive later.

use super::{IncidentKind, Resolution};
use crate::service::Service;
use crate::store::marks::IncidentMark;
use crate::store::{Session, SqlResult, stored_texts};

/// A pass of a broker over messages that the group has acknowledged before, by its id of 32 hexadecimal digits.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Replay<'a>(pub(crate) &'a str);

impl Replay<'_> {
    /// Why its messages are dead letters. The previous release finds them by this text, so its words must not change.
    pub(crate) fn cause(self, service: &str) -> String {
        let remedy = IncidentKind::Replay.remedy(service);
        stored_texts::replay_cause(self.0, &remedy)
    }

    /// Makes its dead letters due, so that the consumers apply the decision. Returns their number.
    pub(crate) async fn release(
        self,
        service: &Service,
        connection: &mut dyn Session,
    ) -> SqlResult<u64> {
        service.store.release_replay(connection, self.0).await
    }

    /// Stores the decision, and releases the dead letters.
    pub(crate) async fn decide(
        self,
        service: &Service,
        connection: &mut dyn Session,
        decision: Resolution,
    ) -> SqlResult<()> {
        let store = &*service.store;
        store
            .store_mark(connection, IncidentMark::Replay(self.0), decision.as_str())
            .await?;
        self.release(service, connection).await.map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::CauseId;

    #[test]
    fn the_cause_has_the_same_fingerprint_in_all_services_and_releases() {
        let id = "0193b5c2aaaa7bbbccccddddeeeeffff";
        let cause = Replay(id).cause("shop");
        assert_eq!(CauseId::of(&cause), CauseId::REPLAY);
        assert_eq!(cause.get(7..39), Some(id));
    }
}

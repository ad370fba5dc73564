//! Derives ids for messages without one.

use sha2::{Digest, Sha256};
use uuid::Builder;

use crate::broker::RawMessage;
use crate::domain::MessageId;

/// The id of the message at this position, which is the same after a redelivery.
pub(super) fn position_id(raw: &RawMessage) -> MessageId {
    derived_id(&["place", &raw.topic, &raw.position, &created_at(raw)])
}

/// A UUID of version 8 ([RFC 9562](https://www.rfc-editor.org/rfc/rfc9562), section 5.8) from the
/// SHA-256 of the texts. The first text names the kind of the others.
pub(crate) fn derived_id(texts: &[&str]) -> MessageId {
    let mut hash = Sha256::new();
    for text in texts {
        // With the length first, different lists never have the same hash.
        hash.update((text.len() as u64).to_be_bytes());
        hash.update(text);
    }
    let mut bytes = [0; 16];
    for (byte, hashed) in bytes.iter_mut().zip(hash.finalize()) {
        *byte = hashed;
    }
    MessageId::from_uuid(Builder::from_custom_bytes(bytes).into_uuid())
}

/// The time of the message, if the broker stores it. It distinguishes the messages of a topic that
/// was deleted and created again, which reuses positions.
pub(super) fn created_at(raw: &RawMessage) -> String {
    let time = raw.published_at.filter(|_| raw.is_time_stored);
    time.map_or_else(String::new, |time| time.unix_timestamp_nanos().to_string())
}

#[cfg(test)]
mod tests {
    use time::OffsetDateTime;

    use super::*;

    #[test]
    fn each_position_has_an_id_and_a_new_topic_has_others() {
        let id = |topic: &str, position: &str, second| {
            let mut raw = RawMessage::new(topic, position, "");
            raw.published_at = Some(OffsetDateTime::UNIX_EPOCH + time::Duration::seconds(second));
            raw.is_time_stored = topic != "publishers";
            position_id(&raw)
        };
        assert_eq!(id("publishers", "1", 0), id("publishers", "1", 1));
        assert_eq!(id("t", "1", 0), id("t", "1", 0));
        assert_ne!(id("t", "1", 0), id("t", "1", 1));
        assert_ne!(id("t", "1", 0), id("t", "2", 0));
        assert_ne!(id("t", "1", 0), id("t1", "", 0));
        assert_ne!(derived_id(&["ab", "c"]), derived_id(&["a", "bc"]));
    }
}

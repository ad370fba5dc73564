use time::OffsetDateTime;

use crate::broker::raw::{RawView, time_of_millis};

/// The field of the body.
pub(super) const DATA: &str = "data";
/// The field of the content type.
pub(super) const CONTENT_TYPE: &str = "content-type";

/// Smaller ids are not times, but numbers that another publisher chose.
const FIRST_TIME: i64 = 1_000_000_000_000;

/// An entry of a stream: its id, and its fields. `None`: an unacknowledged entry that was trimmed.
pub(super) type Entry = (String, Option<Fields>);

/// Names and values.
type Fields = Vec<(Vec<u8>, Vec<u8>)>;

/// The id of an entry: milliseconds and a sequence number.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryId(u64, u64);

impl EntryId {
    pub(super) fn parse(id: &str) -> Option<Self> {
        let (milliseconds, sequence) = id.split_once('-')?;
        Some(Self(milliseconds.parse().ok()?, sequence.parse().ok()?))
    }

    /// The argument for a script. It is empty without an id.
    pub(super) fn text(id: Option<Self>) -> String {
        id.map_or_else(String::new, |id| format!("{}-{}", id.0, id.1))
    }
}

/// If the entry is the marker of a loss, returns the last entry that was lost.
pub(super) fn lost_entry(fields: &Fields) -> Option<EntryId> {
    let (_, id) = fields.iter().find(|(name, _)| name == b"outbox-lost")?;
    EntryId::parse(str::from_utf8(id).ok()?)
}

/// Converts an entry of this stream.
pub(super) fn view<'a>(stream: &'a str, id: &str, fields: &'a Fields) -> RawView<'a> {
    let mut raw = RawView {
        topic: stream,
        published_at: time_of(id),
        ..RawView::default()
    };
    let headers = fields.iter().filter_map(|(name, value)| {
        if name == DATA.as_bytes() {
            raw.body = value;
        } else if name.eq_ignore_ascii_case(CONTENT_TYPE.as_bytes()) {
            raw.content_type = Some(String::from_utf8_lossy(value));
        } else {
            return Some((
                String::from_utf8_lossy(name),
                String::from_utf8_lossy(value),
            ));
        }
        None
    });
    raw.headers = headers.collect();
    raw
}

/// When the server received the entry with this id, by its clock.
fn time_of(id: &str) -> Option<OffsetDateTime> {
    let (milliseconds, _) = id.split_once('-')?;
    let milliseconds = milliseconds.parse().ok()?;
    time_of_millis(milliseconds).filter(|_| milliseconds >= FIRST_TIME)
}

/// A number that increases with the id. A million entries fit into a millisecond.
pub(super) fn offset_of(id: &str) -> Option<u64> {
    const PER_MILLISECOND: u64 = 1 << 20;
    let EntryId(milliseconds, sequence) = EntryId::parse(id)?;
    Some(milliseconds.checked_mul(PER_MILLISECOND)? + sequence.min(PER_MILLISECOND - 1))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use ::redis::{Value, from_redis_value};

    use super::*;

    fn bulk(text: &str) -> Value {
        Value::BulkString(text.into())
    }

    #[test]
    fn ids_contain_the_time() {
        let time = time_of("1700000000000-9").unwrap();
        assert_eq!(time.unix_timestamp(), 1_700_000_000);
        for id in ["17-1", "x", "x-1", "18446744073709551615-1"] {
            assert!(time_of(id).is_none(), "{id}");
        }
    }

    #[test]
    fn fields_are_headers_except_body_and_content_type() {
        let fields = ["ce_id", "7", "data", "{}", "Content-Type", "a/b", "x", "y"];
        let fields = Value::Array(fields.map(bulk).to_vec());
        let trimmed = Value::Array(vec![bulk("5-2"), Value::Nil]);
        let answer = Value::Array(vec![Value::Array(vec![bulk("5-1"), fields]), trimmed]);
        let mut entries: Vec<Entry> = from_redis_value(answer).unwrap();
        assert_eq!(entries.pop(), Some(("5-2".to_owned(), None)));
        let (id, fields) = entries.pop().unwrap();
        let raw = view("s", &id, &fields.unwrap()).into_message(id);
        assert_eq!((raw.topic.as_str(), raw.position.as_str()), ("s", "5-1"));
        assert_eq!(raw.body, b"{}");
        assert_eq!(raw.content_type.as_deref(), Some("a/b"));
        let headers = raw.headers.iter().map(|(n, v)| (n.as_str(), v.as_str()));
        assert_eq!(headers.collect::<Vec<_>>(), [("ce_id", "7"), ("x", "y")]);
    }
}

//! Names and formats of the two streams. The comparison knows nothing else about the service.

use outbox_runtime::broker::{
    BoxError, BrokerOptions, ConfigError, ForeignEvent, ForeignTopic, RawMessage, Topics,
};
use serde_json::{Map, Value};

/// Where the service publishes directly.
pub const DIRECT_STREAM: &str = "shop-direct";
/// Where the relay publishes, in shadow mode and after the switch.
pub const NAMESPACE: &str = "shop";
/// All event types that the outbox publishes.
pub const EVENT_TYPES: [&str; 1] = ["ItemAdded"];

/// The key of an event, which is the same in both streams.
pub fn key_of(payload: &Value) -> Option<&str> {
    payload.get("event_id")?.as_str()
}

/// Converts `{"type": "item_added", "eventId": .., "orderId": .., ..}` to the outbox's format.
/// It keeps unknown types and fields, so that the report lists them.
fn convert(raw: &RawMessage) -> Result<Option<ForeignEvent>, BoxError> {
    let json = std::str::from_utf8(&raw.body)?.trim_start_matches('\u{feff}');
    let mut fields: Map<String, Value> = serde_json::from_str(json)?;
    let mut take = |name| match fields.remove(name) {
        Some(Value::String(text)) => Ok(text),
        _ => Err(format!("`{name}` is missing or not a string")),
    };
    let (kind, event_id, order_id) = (take("type")?, take("eventId")?, take("orderId")?);
    let event_type = match kind.as_str() {
        "item_added" => "ItemAdded",
        other => other,
    };
    fields.insert("event_id".to_owned(), event_id.into());
    fields.insert("order_id".to_owned(), order_id.clone().into());
    let event = ForeignEvent::new(event_type, Value::Object(fields).to_string());
    Ok(Some(event.aggregate("Order", order_id)))
}

// ANCHOR: source
/// The streams that a consumer reads.
#[derive(Debug, Clone, Copy)]
pub enum Source {
    /// Events of the outbox wait at the broker.
    Direct,
    /// The first copy of each event takes effect.
    Both,
    /// The relay uses these options too.
    Outbox,
}

impl Source {
    /// The options for the broker.
    pub fn options(self) -> Result<BrokerOptions, ConfigError> {
        // The namespace never changes, because it is part of the name of a consumer's position.
        let mut topics = Topics::new(NAMESPACE)?;
        if let Self::Direct = self {
            for event_type in EVENT_TYPES {
                topics = topics.topic(event_type, "unused")?;
            }
        }
        let options = BrokerOptions::new().topics(topics);
        Ok(match self {
            Self::Outbox => options,
            _ => options.foreign(ForeignTopic::mapped(DIRECT_STREAM, convert)),
        })
    }
}
// ANCHOR_END: source

//! Enums whose variants wrap events.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{RaisedEvent, envelope, event, raised};
use outbox_runtime::{DecodeError, Message};

#[domain_event(version = 3, name = "card.moved", key = "{card}:{lane}")]
#[derive(Debug, PartialEq)]
struct Moved {
    card: i64,
    lane: String,
}

#[domain_event(version = 1, name = "card.archived")]
#[derive(Debug, PartialEq)]
struct Archived;

#[domain_event(transparent)]
#[derive(Debug, PartialEq)]
enum CardEvent {
    #[cfg(any())]
    Hidden(Missing),
    Moved(Box<Moved>),
    #[cfg(test)]
    Archived(Archived),
}

#[aggregate(persistence = custom, events(CardEvent))]
struct Card {
    id: i64,
    root: AggregateRoot,
}

fn moved() -> Moved {
    let lane = "done".to_owned();
    Moved { card: 7, lane }
}

#[test]
fn an_aggregate_stores_the_event_inside() {
    let root = AggregateRoot::new();
    let mut card = Card { id: 7, root };
    card.raise(CardEvent::Moved(Box::new(moved())));
    card.raise(CardEvent::Archived(Archived));

    let first = card.root().pending().next().unwrap();
    assert_eq!(
        (first.event_type(), first.schema_version()),
        ("card.moved", 3)
    );
    assert_eq!(first.encode().unwrap(), r#"{"card":7,"lane":"done"}"#);
    assert_eq!(first.business_key().unwrap().as_deref(), Some("7:done"));
    assert!(card.root().pending_of::<Moved>().eq([&moved()]));
    let expected = [event(moved()), event(CardEvent::Archived(Archived))];
    assert_eq!(raised(&card), expected);
    assert!(expected.iter().all(RaisedEvent::is::<CardEvent>));
}

#[test]
fn the_name_of_a_message_selects_the_variant() {
    let mut message = Message {
        metadata: envelope(CardEvent::Archived(Archived)).metadata,
        payload: "null".to_owned(),
    };
    let opened = Envelope::<CardEvent>::open(&message).unwrap();
    assert_eq!(opened.event, CardEvent::Archived(Archived));

    message.metadata.event_type = "card.lost".to_owned();
    let error = Envelope::<CardEvent>::open(&message).unwrap_err();
    assert!(matches!(error, DecodeError::NoVariant { .. }), "{error}");
}

//! Times in keys. `tests/compile/` has the errors for those with an offset.

use std::sync::Arc;

use chrono::{DateTime, FixedOffset, Utc};
use outbox_runtime::prelude::*;
use sqlx::Sqlite;
use time::{OffsetDateTime, UtcDateTime};

use crate::handlers::{handler, message};

type Local = DateTime<FixedOffset>;

outbox_runtime::typed_id! {
    pub struct LocalSlot(Local);
    pub struct UtcSlot(DateTime<Utc>);
}

#[value_object(id)]
#[derive(Clone)]
pub struct SeatId {
    seat: i64,
    slot: LocalSlot,
}

/// Its `offset` is not that of a time.
struct Position;

impl Position {
    #[expect(clippy::unused_self)]
    fn offset(&self, by: i64) -> i64 {
        by
    }
}

macro_rules! have_offsets {
    ($($ty:ty),*) => { [$(const { outbox_runtime::__private::has_offset!($ty, value => value) }),*] };
}

#[test]
fn only_a_time_with_an_offset_is_refused() {
    let refused = have_offsets!(
        OffsetDateTime,
        Local,
        jiff::ZonedDateTime,
        Option<Local>,
        Option<Box<OffsetDateTime>>,
        Arc<Local>,
        LocalSlot,
        SeatId
    );
    assert_eq!(refused, [true; 8]);
    let accepted = have_offsets!(
        UtcDateTime,
        DateTime<Utc>,
        jiff::Timestamp,
        Option<DateTime<Utc>>,
        UtcSlot,
        time::Date,
        chrono::NaiveDateTime,
        Box<str>,
        Position
    );
    assert_eq!(accepted, [false; 9]);
    assert_eq!(Position.offset(1), 1);
}

#[domain_event(
    version = 1,
    name = "offsets.reserved",
    key = "{seat}:{starts_at}",
    offset_in_key
)]
pub struct Reserved {
    pub seat: i64,
    pub starts_at: Local,
    #[serde(with = "time::serde::rfc3339")]
    pub ends_at: OffsetDateTime,
}

#[idempotent_handler(consumer = "macros.offset", key = "{event.ends_at}", offset_in_key)]
async fn reserve(_: &Reserved, _: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    Ok(())
}

#[aggregate(persistence = custom, offset_in_key)]
pub struct Seat {
    id: SeatId,
    root: AggregateRoot,
}

#[saga(id = LocalSlot, offset_in_key, without_methods)]
pub struct Boarding {}

/// Each key is the encoded `Display` of its value, with the offset, as version 0.1.28 stores it.
#[test]
fn offset_in_key_keeps_the_stored_keys() {
    let json = r#"{"seat":7,"starts_at":"2099-06-01T10:00:00+02:00","ends_at":"2099-06-01T11:00:00+02:00"}"#;
    let event: Reserved = serde_json::from_str(json).unwrap();
    let start = "2099-06-01%2010%3A00%3A00%20%2B02%3A00";
    assert_eq!(event.business_key().unwrap(), Some(format!("7:{start}")));

    let mut message = message(1, json);
    Reserved::NAME.clone_into(&mut message.metadata.event_type);
    let key = (handler("macros.offset").key)(&message).unwrap();
    assert_eq!(key, "2099-06-01%2011%3A00%3A00.0%20%2B02%3A00%3A00");

    let slot = LocalSlot::from(event.starts_at);
    let seat = Seat {
        id: SeatId { seat: 7, slot },
        root: AggregateRoot::new(),
    };
    assert_eq!(seat.id().to_string(), format!("7/{start}"));
}

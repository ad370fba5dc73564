//! Keys without a value, and one key for two event types.

use outbox_runtime::Message;
use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, MockSubscriber, TestDatabase, message};

use crate::metrics::in_one_thread;
use crate::support::{Noted, Running, Script, acknowledged, consumer, noted, options};

in_one_thread!(
    keys_without_any_value_are_distinguished_by_the_message_id,
    a_message_that_was_handled_under_a_key_without_values_stays_a_duplicate,
    an_event_under_the_key_of_another_type_is_a_dead_letter,
    with_a_shared_key_the_first_event_wins,
);

#[domain_event(version = 1)]
struct CashTaken {
    reference: Option<String>,
    number: i64,
}

#[domain_event(version = 1)]
struct CashReturned {
    reference: Option<String>,
    number: i64,
}

/// A handler that notes the number of its event, and fails for a negative one.
macro_rules! handler {
    ($name:ident, $event:ty, $($arguments:tt)+) => {
        #[idempotent_handler($($arguments)+)]
        async fn $name<DB: Backend>(
            event: Envelope<$event>,
            uow: &mut UnitOfWork<'_, DB>,
        ) -> Result<(), HandlerError> {
            if event.number < 0 {
                return Err(HandlerError::permanent("negative"));
            }
            uow.raise(Noted { number: event.number }).map_err(HandlerError::transient)
        }
    };
}

#[external_call(name = "cash.ask", on_unknown = operator, timeout = "1m")]
async fn ask(event: &CashTaken, _: &Call) -> Result<i64, CallError> {
    Ok(event.number)
}

#[idempotent_handler(consumer = "cash.call", key = "{event.reference}:{aggregate_id}", after = ask)]
async fn asked<DB: Backend>(
    _: Envelope<CashTaken>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(number): Answer<i64>,
) -> Result<()> {
    uow.raise(Noted { number })
}

handler!(
    plain,
    CashTaken,
    consumer = "cash.plain",
    key = "{event.reference}:{aggregate_id}"
);
handler!(
    long,
    CashTaken,
    consumer = "cash.long",
    key = "a key that is so long that the inbox replaces its end by a hash, even if none of its placeholders has a \
           value, which takes more than two hundred bytes of literal text before the first one:{event.reference}:{aggregate_id}:and after it"
);
handler!(
    take,
    CashTaken,
    consumer = "cash.twins",
    key = "{event.reference}:v1"
);
handler!(
    give,
    CashReturned,
    consumer = "cash.twins",
    key = "{event.reference}:v{schema_version}"
);
handler!(
    first,
    CashTaken,
    consumer = "cash.shared",
    key = "{event.reference}:v1",
    shared_key
);
handler!(
    second,
    CashReturned,
    consumer = "cash.shared",
    key = "{event.reference}:v1",
    shared_key
);

fn taken(reference: Option<&str>, aggregate: Option<&str>, number: i64) -> Message {
    let reference = reference.map(str::to_owned);
    let mut message = message(&CashTaken { reference, number }, aggregate.unwrap_or(""), 1);
    message.metadata.aggregate.take_if(|_| aggregate.is_none());
    message
}

fn returned(reference: &str, aggregate: &str, number: i64) -> Message {
    let reference = Some(reference.to_owned());
    message(&CashReturned { reference, number }, aggregate, 2)
}

fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    name: &'static [&'static str],
) -> (MockSubscriber, Running<DB>) {
    let subscriber = MockSubscriber::new();
    let consumer = consumer(fixture, &subscriber, &Script::default(), name);
    let running = Running::start(consumer.with_options(options().batch_all(8)));
    (subscriber, running)
}

const PARKED: &str = "SELECT count(*) FROM outbox_parked";

async fn keys_without_any_value_are_distinguished_by_the_message_id<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    for name in [&["cash.plain"], &["cash.long"], &["cash.call"]] {
        let (subscriber, running) = start(&fixture, name);
        let without_values = [1, 2, 3].map(|number| taken(None, None, number));
        let with_one_value = [4, 4].map(|number| taken(None, Some("a"), number));
        for _ in 0..2 {
            let all = without_values.iter().chain(&with_one_value);
            for outcome in all.map(|one| subscriber.deliver(one)).collect::<Vec<_>>() {
                outcome.await.unwrap();
            }
        }
        fixture.wait_for(PARKED, 0).await;
        running.stop().await.unwrap();
        let mut effects = noted(&fixture).await;
        effects.sort_unstable();
        assert_eq!(effects, [1, 2, 3, 4], "{name:?}");
        let reset = "DELETE FROM outbox_message; DELETE FROM inbox_consumer";
        fixture.run_sql(reset).await;
    }
}

async fn a_message_that_was_handled_under_a_key_without_values_stays_a_duplicate<DB>(
    fixture: Fixture<DB>,
) where
    DB: TestDatabase,
{
    let (subscriber, running) = start(&fixture, &["cash.call", "cash.plain"]);
    let old = taken(None, None, 1);
    acknowledged(&subscriber, &old).await;
    running.wait_for_handled(2).await;
    let as_stored_by_format_2 =
        "UPDATE inbox_message SET idempotency_key = '%-:%-'; DELETE FROM inbox_call";
    fixture.run_sql(as_stored_by_format_2).await;
    for message in [&old, &taken(None, None, 2)] {
        acknowledged(&subscriber, message).await;
    }
    fixture.wait_for(PARKED, 0).await;
    running.stop().await.unwrap();
    assert_eq!(noted(&fixture).await, [1, 1, 2, 2]);
    assert_eq!(fixture.number("SELECT count(*) FROM inbox_call").await, 1);
}

/// Delivers an event whose key another type has: directly, behind a parked message, and before the key is stored.
/// Returns the number of dead letters.
async fn collide<DB: TestDatabase>(fixture: &Fixture<DB>, name: &'static [&'static str]) -> i64 {
    let subscriber = MockSubscriber::new();
    let consumer = consumer(fixture, &subscriber, &Script::default(), name);
    let deliveries = async {
        let paid = taken(Some("1"), Some("a"), 1);
        for message in [&paid, &paid, &taken(Some("1"), Some("a"), 1)] {
            acknowledged(&subscriber, message).await;
        }
        assert_eq!(fixture.number(PARKED).await, 0, "true duplicates");
        for message in [
            returned("1", "a", 20),
            taken(Some("dead"), Some("b"), -1),
            returned("1", "b", 30),
            returned("2", "b", 40),
            taken(Some("2"), Some("c"), 2),
        ] {
            acknowledged(&subscriber, &message).await;
        }
        let note = outbox_runtime::dead_letters::Note::new("test", "invalid").unwrap();
        let discard = fixture
            .outbox
            .dead_letters()
            .discard(ParkedFilter::new().cause("negative"), note);
        assert_eq!(discard.finish().await.unwrap().done, 1);
        fixture
            .wait_for(&format!("{PARKED} WHERE state = 'waiting'"), 0)
            .await;
    };
    consumer.run_until(deliveries).await.unwrap();
    assert_eq!(noted(fixture).await, [1, 2]);
    fixture
        .number(&format!("{PARKED} WHERE state = 'dead'"))
        .await
}

async fn an_event_under_the_key_of_another_type_is_a_dead_letter<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    assert_eq!(collide(&fixture, &["cash.twins"]).await, 3);
    let both =
        format!("{PARKED} WHERE last_cause LIKE '%CashTaken % has it, and this is CashReturned %'");
    assert_eq!(fixture.number(&both).await, 3);
}

async fn with_a_shared_key_the_first_event_wins<DB: TestDatabase>(fixture: Fixture<DB>) {
    assert_eq!(collide(&fixture, &["cash.shared"]).await, 0);
}

//! Events that operators publish again for one consumer, on both databases.

use std::sync::{Arc, Mutex};
use std::time::{Duration, SystemTime};

use outbox_runtime::app::RunningApp;
use outbox_runtime::broker::PublishError;
use outbox_runtime::dead_letters::{Note, ParkedFilter};
use outbox_runtime::inbox::ConsumerCounts;
use outbox_runtime::operations::OperationError;
use outbox_runtime::prelude::*;
use outbox_runtime::republish::Republished;
use outbox_runtime::retention::{Cleaner, Keep, Retention};
use outbox_test_support::eventually;
use outbox_tests::bank::{Account, BankDb, Deposited, SCHEMA, id};
use outbox_tests::{
    Fixture, RecordingPublisher, RunningRelay, TestDatabase, insert_events, on_each_database,
};

on_each_database!(
    only_the_named_consumer_handles_lost_events_again,
    events_whose_keys_were_removed_are_refused,
    the_consumer_refuses_what_another_service_republishes_too_late,
    discarded_events_are_refused,
    a_consumer_of_the_same_name_in_another_service_skips_them,
    a_rejected_event_does_not_stop_its_aggregate,
    an_event_in_a_retired_version_does_not_stop_its_aggregate,
    events_are_filtered_and_a_dry_run_changes_nothing,
    events_far_apart_are_found,
    an_interrupted_run_continues_at_its_position,
    an_unknown_consumer_is_an_error_that_names_the_known_ones,
);

const BILLING: &str = "republish.billing";
const SHIPPING: &str = "republish.shipping";

/// The consumer that handled an event, and for whom it was republished.
type HandlerCall = (&'static str, Option<String>);

/// The calls of all handlers.
#[derive(Clone, Default)]
pub struct Handled(Arc<Mutex<Vec<HandlerCall>>>);

impl Handled {
    fn add(&self, consumer: &'static str, metadata: &Metadata) {
        let republished_for = metadata.republished_for().map(str::to_owned);
        self.0.lock().unwrap().push((consumer, republished_for));
    }

    /// How often a consumer has handled events, and how many of them were republished.
    fn by(&self, consumer: &str) -> (usize, usize) {
        let handled = self.0.lock().unwrap();
        let by_consumer = handled.iter().filter(|(name, _)| *name == consumer);
        let republished = by_consumer.clone().filter(|(_, for_whom)| {
            let is_republished = for_whom.is_some();
            assert!(!is_republished || for_whom.as_deref() == Some(consumer));
            is_republished
        });
        (by_consumer.count(), republished.count())
    }
}

#[idempotent_handler(consumer = "republish.billing", key = "{message_id}")]
async fn bill<DB: Backend>(
    event: Envelope<Deposited>,
    _: &mut UnitOfWork<'_, DB>,
    State(handled): State<Handled>,
) -> Result<(), Error> {
    handled.add(BILLING, &event.metadata);
    Ok(())
}

#[idempotent_handler(consumer = "republish.shipping", key = "{message_id}")]
async fn ship<DB: Backend>(
    event: Envelope<Deposited>,
    _: &mut UnitOfWork<'_, DB>,
    State(handled): State<Handled>,
) -> Result<(), Error> {
    handled.add(SHIPPING, &event.metadata);
    Ok(())
}

/// An app whose two consumers have handled five deposits.
struct Shop<DB: TestDatabase> {
    fixture: Fixture<DB>,
    app: RunningApp,
    handled: Handled,
}

impl<DB: BankDb> Shop<DB> {
    async fn open(fixture: Fixture<DB>) -> Self {
        fixture.run_sql(SCHEMA).await;
        let handled = Handled::default();
        let app = App::new(fixture.outbox.clone())
            .without_table_check::<crate::life::Order>()
            .broker(InProcessBroker::new())
            .state(handled.clone())
            .select_consumers(|name| name.starts_with("republish."))
            .relay_options(outbox_tests::quick())
            .keep_everything()
            .start()
            .await
            .unwrap();
        app.started().await;
        let shop = Self {
            fixture,
            app,
            handled,
        };
        shop.deposit("a", 5).await;
        shop.wait_for(|counts| counts.handled == 10).await;
        shop
    }

    async fn deposit(&self, account: &str, times: usize) {
        let outbox = &self.fixture.outbox;
        let mut unit_of_work = outbox.begin(MessageContext::new()).await.unwrap();
        let mut known = unit_of_work.find::<Account>(&id(account)).await.unwrap();
        let is_new = known.is_none();
        let account = known.get_or_insert_with(|| Account::without_event(account));
        for _ in 0..times {
            account.deposit(1);
        }
        match is_new {
            true => unit_of_work.add(account).await.unwrap(),
            false => unit_of_work.save(account).await.unwrap(),
        }
        unit_of_work.commit().await.unwrap();
    }

    async fn wait_for(&self, condition: impl Fn(ConsumerCounts) -> bool) {
        eventually!(
            condition(self.app.counts().consumers),
            "{:?}",
            self.app.counts()
        );
    }

    /// Removes all inbox keys, as if they were old.
    async fn forget_all(&self) {
        // Keys of this very millisecond are not old yet.
        tokio::time::sleep(Duration::from_millis(5)).await;
        let retention = Retention::new().inbox(Keep::for_age(Duration::ZERO));
        let cleaner = Cleaner::new(self.fixture.outbox.clone(), retention).unwrap();
        assert_eq!(cleaner.clean_once().await.unwrap().inbox, 10);
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
}

fn note() -> Note {
    Note::new("ada", "the broker has lost them").unwrap()
}

fn totals(republished: Republished) -> (u64, u64) {
    (republished.events, republished.refused)
}

async fn only_the_named_consumer_handles_lost_events_again<DB: BankDb>(fixture: Fixture<DB>) {
    let shop = Shop::open(fixture).await;
    let fixture = &shop.fixture;
    // Three of them have never reached this consumer.
    let lost = format!(
        "DELETE FROM inbox_message WHERE consumer = '{BILLING}' AND message_id IN \
         (SELECT * FROM (SELECT message_id FROM outbox_message ORDER BY id LIMIT 3) AS oldest)"
    );
    fixture.run_sql(&lost).await;

    let planned = fixture.outbox.republish(BILLING).dry_run().await.unwrap();
    assert_eq!(totals(planned), (5, 0));
    assert_eq!(fixture.events().await, 5);

    for run in 1..=2 {
        let republish = fixture.outbox.republish(BILLING);
        assert_eq!(totals(republish.finish(&note()).await.unwrap()), (5, 0));
        assert_eq!(fixture.events().await, 5 + 5 * run);
        // The first run brings back three events. All others are duplicates.
        let duplicates = 5 * run.unsigned_abs() - 3;
        shop.wait_for(|counts| counts.duplicates == duplicates)
            .await;
        assert_eq!(shop.handled.by(BILLING), (8, 3));
        assert_eq!(shop.handled.by(SHIPPING), (5, 0));
    }
    let notes = "SELECT count(*) FROM outbox_operator_note \
                 WHERE action = 'republish' AND consumer = 'republish.billing' \
                 AND operator = 'ada' AND parked_id IS NULL";
    assert_eq!(fixture.number(notes).await, 10);
    assert_eq!(shop.app.counts().consumers.handled, 13);
    shop.app.shutdown().await.unwrap();
}

async fn events_whose_keys_were_removed_are_refused<DB: BankDb>(fixture: Fixture<DB>) {
    let shop = Shop::open(fixture).await;
    shop.forget_all().await;
    shop.deposit("b", 2).await;
    shop.wait_for(|counts| counts.handled == 14).await;

    let republish = || shop.fixture.outbox.republish(BILLING);
    assert_eq!(totals(republish().dry_run().await.unwrap()), (2, 5));
    let done = republish().finish(&note()).await.unwrap();
    assert_eq!(totals(done), (2, 5));
    shop.wait_for(|counts| counts.duplicates == 2).await;
    assert_eq!(shop.handled.by(BILLING), (7, 0));

    let repeated = republish().allow_repeated_effects();
    assert_eq!(totals(repeated.dry_run().await.unwrap()), (7, 0));
    assert_eq!(totals(repeated.finish(&note()).await.unwrap()), (7, 0));
    shop.wait_for(|counts| counts.duplicates == 4).await;
    shop.wait_for(|counts| counts.handled == 19).await;
    assert_eq!(shop.handled.by(BILLING), (12, 5));
    assert_eq!(shop.handled.by(SHIPPING), (7, 0));
    shop.app.shutdown().await.unwrap();
}

/// The other service does not know this inbox.
async fn the_consumer_refuses_what_another_service_republishes_too_late<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let shop = Shop::open(fixture).await;
    shop.forget_all().await;
    let outbox = &shop.fixture.outbox;
    let republish = || outbox.republish(BILLING).of_other_service("test");
    let done = republish().event_types(["account.deposited"]);
    assert_eq!(totals(done.finish(&note()).await.unwrap()), (5, 0));
    shop.wait_for(|counts| counts.dead == 5).await;
    assert_eq!(shop.handled.by(BILLING), (5, 0));

    // They don't block newer events of their aggregate.
    shop.deposit("a", 1).await;
    shop.wait_for(|counts| counts.handled == 12).await;

    let dead_letters = shop.fixture.outbox.dead_letters();
    let refused = ParkedFilter::new()
        .consumer(BILLING)
        .cause("allow_repeated_effects");
    let discarded = dead_letters.discard(refused, note()).finish().await;
    assert_eq!(discarded.unwrap().done, 5);
    let repeated = republish().aggregate("Account", "a").positions(..=5);
    let repeated = repeated.allow_repeated_effects().finish(&note()).await;
    assert_eq!(totals(repeated.unwrap()), (5, 0));
    shop.wait_for(|counts| counts.handled == 17).await;
    assert_eq!(shop.handled.by(BILLING), (11, 5));
    shop.app.shutdown().await.unwrap();
}

async fn discarded_events_are_refused<DB: BankDb>(fixture: Fixture<DB>) {
    let shop = Shop::open(fixture).await;
    let fixture = &shop.fixture;
    // The consumer could not handle the first one, and the relay could not publish the second one.
    for (consumer, row) in [(BILLING, 1), ("@relay", 2)] {
        let discarded = format!(
            "INSERT INTO outbox_parked_message \
             (consumer, discarded_at, message_id, event_type, schema_version, occurred_at, \
             payload) \
             SELECT '{consumer}', occurred_at, message_id, event_type, schema_version, \
             occurred_at, CAST(payload AS text) FROM outbox_message WHERE id = {row}"
        );
        fixture.run_sql(&discarded).await;
    }
    let unhandled = format!(
        "DELETE FROM inbox_message WHERE consumer = '{BILLING}' AND message_id IN \
         (SELECT message_id FROM outbox_message WHERE id <= 2)"
    );
    fixture.run_sql(&unhandled).await;

    let republish = || fixture.outbox.republish(BILLING);
    assert_eq!(totals(republish().dry_run().await.unwrap()), (3, 2));
    assert_eq!(totals(republish().finish(&note()).await.unwrap()), (3, 2));
    shop.wait_for(|counts| counts.duplicates == 3).await;

    // Another service does not know what this consumer could not handle.
    let of_other = republish().of_other_service("test");
    assert_eq!(totals(of_other.finish(&note()).await.unwrap()), (4, 1));
    shop.wait_for(|counts| counts.duplicates == 6 && counts.dead == 1)
        .await;
    assert_eq!(shop.handled.by(BILLING), (5, 0));

    let repeated = republish().allow_repeated_effects();
    assert_eq!(totals(repeated.finish(&note()).await.unwrap()), (5, 0));
    shop.wait_for(|counts| counts.duplicates == 9 && counts.handled == 12)
        .await;
    assert_eq!(shop.handled.by(BILLING), (7, 2));
    shop.app.shutdown().await.unwrap();
}

async fn a_consumer_of_the_same_name_in_another_service_skips_them<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let shop = Shop::open(fixture).await;
    let unhandled = format!("DELETE FROM inbox_message WHERE consumer = '{BILLING}'");
    shop.fixture.run_sql(&unhandled).await;
    let republish = shop.fixture.outbox.republish(BILLING);
    let republished = republish.of_other_service("other").finish(&note()).await;
    assert_eq!(totals(republished.unwrap()), (5, 0));
    // The next event of the aggregate comes after them.
    shop.deposit("a", 1).await;
    shop.wait_for(|counts| counts.handled == 12).await;
    assert_eq!(shop.handled.by(BILLING), (6, 0));
    assert_eq!(shop.handled.by(SHIPPING), (6, 0));
    assert_eq!(shop.app.counts().consumers.duplicates, 0);
    shop.app.shutdown().await.unwrap();
}

/// Other consumers need the next events.
async fn a_rejected_event_does_not_stop_its_aggregate<DB: TestDatabase>(fixture: Fixture<DB>) {
    let publisher = RecordingPublisher::new();
    publisher.respond_with(|message| match message.metadata.republished_for() {
        Some(_) => Err(PublishError::permanent("rejected")),
        None => Ok(()),
    });
    fixture.run_sql(&insert_events("a", 1..=2)).await;
    let republish = fixture.outbox.republish("audit");
    let republished = republish.of_other_service("other").finish(&note()).await;
    assert_eq!(totals(republished.unwrap()), (2, 0));
    fixture.run_sql(&insert_events("a", 3..=4)).await;
    let relay = RunningRelay::start(&fixture.outbox, &publisher);
    publisher.wait_for(4).await;
    relay.stop().await;
    assert_eq!(publisher.sequences()["a"], [1, 2, 3, 4]);
    let states = "SELECT state FROM outbox_parked";
    assert_eq!(fixture.texts(states).await, ["dead", "dead"]);
}

async fn an_event_in_a_retired_version_does_not_stop_its_aggregate<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let shop = Shop::open(fixture).await;
    let retired = "UPDATE outbox_message SET schema_version = 99 WHERE id <= 2";
    shop.fixture.run_sql(retired).await;
    let republish = shop.fixture.outbox.republish(BILLING);
    assert_eq!(totals(republish.finish(&note()).await.unwrap()), (5, 0));
    shop.wait_for(|counts| counts.parked == 2 && counts.duplicates == 3)
        .await;
    shop.deposit("a", 1).await;
    shop.wait_for(|counts| counts.handled == 12).await;
    assert_eq!(shop.handled.by(BILLING), (6, 0));
    let waiting = "SELECT count(*) FROM outbox_parked WHERE state = 'waiting'";
    assert_eq!(shop.fixture.number(waiting).await, 2);
    shop.app.shutdown().await.unwrap();
}

async fn events_are_filtered_and_a_dry_run_changes_nothing<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=10)).await;
    fixture.run_sql(&insert_events("b", 1..=10)).await;
    // One second after another.
    let occurred_at = match DB::NAME {
        "SQLite" => "(1700000000 + id) * 1000",
        _ => "to_timestamp(1700000000 + id)",
    };
    let one_after_another = format!("UPDATE outbox_message SET occurred_at = {occurred_at}");
    fixture.run_sql(&one_after_another).await;
    let second = |n: u64| SystemTime::UNIX_EPOCH + Duration::from_secs(1_700_000_000 + n);
    let all = || fixture.outbox.republish("audit").of_other_service("other");
    for (republish, expected) in [
        (all(), 20),
        (all().event_types(["Happened", "Other"]), 20),
        (all().event_types(["Other"]), 0),
        (all().aggregate("Thing", "a"), 10),
        (all().aggregate("Thing", "c"), 0),
        (all().since(second(4)), 17),
        (all().before(second(4)), 3),
        (all().since(second(4)).before(second(12)), 8),
        (all().positions(5..=7), 3),
        (all().positions(5..7), 2),
        (all().positions(15..).aggregate("Thing", "b"), 6),
    ] {
        let planned = republish.dry_run().await.unwrap();
        assert_eq!(totals(planned), (expected, 0));
        assert_eq!(fixture.events().await, 20);
        assert_eq!(planned.position, None);
    }
    let notes = "SELECT count(*) FROM outbox_operator_note";
    assert_eq!(fixture.number(notes).await, 0);
}

/// Each statement searches only a part of the outbox.
async fn events_far_apart_are_found<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=2)).await;
    let skip_ids = match DB::NAME {
        "SQLite" => "UPDATE sqlite_sequence SET seq = 500000 WHERE name = 'outbox_message'",
        _ => "ALTER TABLE outbox_message ALTER COLUMN id RESTART WITH 500001",
    };
    fixture.run_sql(skip_ids).await;
    fixture.run_sql(&insert_events("a", 3..=4)).await;
    let republish = || fixture.outbox.republish("audit").of_other_service("other");
    assert_eq!(totals(republish().dry_run().await.unwrap()), (4, 0));
    let republished = republish().finish(&note()).await.unwrap();
    assert_eq!(totals(republished), (4, 0));
    assert_eq!(republished.position, Some(500_002));
    assert_eq!(fixture.events().await, 8);
}

async fn an_interrupted_run_continues_at_its_position<DB: TestDatabase>(fixture: Fixture<DB>) {
    fixture.run_sql(&insert_events("a", 1..=1_200)).await;
    let republish = || fixture.outbox.republish("audit").of_other_service("other");
    let mut interrupted = republish();
    let first = interrupted.next_chunk(&note()).await.unwrap().unwrap();
    assert_eq!(totals(first), (500, 0));
    let position = first.position.unwrap();
    drop(interrupted);

    let rest = republish().positions(position + 1..);
    assert_eq!(totals(rest.finish(&note()).await.unwrap()), (700, 0));
    assert_eq!(fixture.events().await, 2_400);
    // Each event has one copy, and the copies have the order of the originals.
    let copies = "SELECT CAST(sequence AS text) FROM outbox_message WHERE id > 1200 ORDER BY id";
    let expected: Vec<_> = (1..=1_200).map(|sequence| sequence.to_string()).collect();
    assert_eq!(fixture.texts(copies).await, expected);
    let twins = "SELECT count(*) FROM outbox_message AS original JOIN outbox_message AS copy \
                 ON original.id <= 1200 AND copy.id > 1200 AND copy.message_id = original.message_id \
                 AND copy.occurred_at = original.occurred_at";
    assert_eq!(fixture.number(twins).await, 1_200);
}

async fn an_unknown_consumer_is_an_error_that_names_the_known_ones<DB: BankDb>(
    fixture: Fixture<DB>,
) {
    let shop = Shop::open(fixture).await;
    let error = shop.fixture.outbox.republish("biling").dry_run().await;
    let error = error.unwrap_err();
    assert!(matches!(error, OperationError::UnknownConsumer { .. }));
    let text = error.to_string();
    assert!(text.contains("`biling`"), "{text}");
    assert!(text.ends_with(&format!("{BILLING}, {SHIPPING}")), "{text}");
    shop.app.shutdown().await.unwrap();
}

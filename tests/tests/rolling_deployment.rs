//! Programs and releases with different handlers run side by side, as in a rolling deployment.
//!
//! It is a program of its own, because two releases of an event have the same name.
#![allow(clippy::unwrap_used, clippy::panic, unreachable_pub)]

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::Message;
use outbox_runtime::broker::{Publisher, Subscriber, Subscription};
use outbox_runtime::dead_letters::{Note, ParkedFilter, ParkedState};
use outbox_runtime::fault::Timers;
use outbox_runtime::inbox::{Consumer, ConsumerOptions, States};
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{Fixture, TestDatabase, message, on_each_database};
use outbox_tests::{RunningConsumer as Running, consumer_options as options};

on_each_database!(
    #[slow(mysql)]
    a_new_consumer_gets_what_the_old_release_receives,
    #[slow(mysql)]
    a_new_event_type_reaches_its_handler_in_order,
    #[slow(mysql)]
    a_new_version_is_handled_by_the_new_release,
    #[slow(mysql)]
    a_version_that_is_published_first_waits_for_its_program,
    #[slow(mysql)]
    a_new_enum_value_is_handled_by_the_new_release,
    #[slow(mysql)]
    a_payload_that_no_release_can_decode_is_dead_after_one_attempt_of_each,
    #[mysql]
    a_renamed_function_is_refused_at_startup,
    #[slow(mysql)]
    another_consumer_name_is_a_new_consumer_and_is_reported,
    #[slow(mysql)]
    a_removed_consumer_is_forgotten_on_request,
    #[mysql]
    a_consumer_without_an_instance_ends_after_a_week,
    #[slow(mysql)]
    a_program_of_web_handlers_and_one_of_workers_share_a_group,
    #[slow(mysql)]
    after_a_rollback_the_messages_wait_for_the_next_release,
    #[mysql]
    a_program_waits_until_the_others_know_its_handlers,
);

const AGGREGATES: i64 = 20;

/// The first version.
#[domain_event(version = 1, name = "price.set")]
pub struct PriceSetV1 {
    pub cents: i64,
}

/// The current version.
#[domain_event(version = 2, name = "price.set", upcast_from = PriceSetV1)]
pub struct PriceSet {
    pub cents: i64,
    pub currency: String,
}

impl From<PriceSetV1> for PriceSet {
    fn from(old: PriceSetV1) -> Self {
        Self {
            cents: old.cents,
            currency: "EUR".to_owned(),
        }
    }
}

#[domain_event(version = 1, name = "stock.counted")]
pub struct StockCounted {
    pub pieces: i64,
}

/// The event as the old release knows it.
#[domain_event(version = 1, name = "parcel.moved")]
pub enum MovedBefore {
    Sent { to: String },
}

/// The event with a new value in the same version.
#[domain_event(version = 1, name = "parcel.moved")]
pub enum Moved {
    Sent { to: String },
    Returned { reason: String },
}

/// The function, aggregate and sequence of a call.
type HandlerCall = (&'static str, String, i64);

/// The calls of all handlers.
#[derive(Clone, Default)]
pub struct Calls(Arc<Mutex<Vec<HandlerCall>>>);

impl Calls {
    fn add(&self, function: &'static str, metadata: &Metadata) -> Result<()> {
        let aggregate = metadata.aggregate.clone().unwrap();
        let call = (function, aggregate.aggregate_id, aggregate.sequence);
        self.0.lock().unwrap().push(call);
        Ok(())
    }

    /// Checks that these functions together got all events of each aggregate in their order.
    fn assert_complete(&self, functions: &[&str], last: i64) {
        let mut seen: BTreeMap<String, Vec<i64>> = BTreeMap::new();
        for (function, aggregate, sequence) in &*self.0.lock().unwrap() {
            if functions.contains(function) {
                seen.entry(aggregate.clone()).or_default().push(*sequence);
            }
        }
        // An attempt that could not commit is repeated in its place.
        seen.values_mut().for_each(Vec::dedup);
        let all = |n: i64| (n.to_string(), (1..=last).collect());
        let expected: BTreeMap<String, Vec<i64>> = (0..AGGREGATES).map(all).collect();
        assert_eq!(seen, expected);
    }
}

#[idempotent_handler(consumer = "shop.prices", key = "{message_id}", versions = 1..=1)]
async fn old_prices<DB: Backend>(
    event: Envelope<PriceSetV1>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("old_prices", &event.metadata)
}

#[idempotent_handler(consumer = "shop.prices", key = "{message_id}")]
async fn prices<DB: Backend>(
    event: Envelope<PriceSet>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("prices", &event.metadata)
}

/// The handler of `shop.prices` under a new name.
#[idempotent_handler(consumer = "shop.price-list", key = "{message_id}")]
async fn price_list<DB: Backend>(
    event: Envelope<PriceSet>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("price_list", &event.metadata)
}

#[idempotent_handler(consumer = "shop.prices", key = "{message_id}")]
async fn stock<DB: Backend>(
    event: Envelope<StockCounted>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("stock", &event.metadata)
}

#[idempotent_handler(consumer = "shop.audit", key = "{message_id}")]
async fn audit<DB: Backend>(
    event: Envelope<PriceSet>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("audit", &event.metadata)
}

#[idempotent_handler(consumer = "shop.parcels", key = "{message_id}")]
async fn old_parcels<DB: Backend>(
    event: Envelope<MovedBefore>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("old_parcels", &event.metadata)
}

#[idempotent_handler(consumer = "shop.parcels", key = "{message_id}")]
async fn parcels<DB: Backend>(
    event: Envelope<Moved>,
    _: &mut UnitOfWork<'_, DB>,
    State(calls): State<Calls>,
) -> Result<()> {
    calls.add("parcels", &event.metadata)
}

fn price(id: &str, sequence: i64) -> Message {
    let price = PriceSet {
        cents: sequence,
        currency: "EUR".to_owned(),
    };
    message(&price, id, sequence)
}

fn old_price(id: &str, sequence: i64) -> Message {
    message(&PriceSetV1 { cents: sequence }, id, sequence)
}

/// A service whose programs share a database and a consumer group.
struct Service<DB: TestDatabase> {
    fixture: Fixture<DB>,
    broker: InProcessBroker,
    calls: Calls,
}

impl<DB: TestDatabase> Service<DB> {
    async fn new(fixture: Fixture<DB>) -> Self {
        let broker = InProcessBroker::new();
        // An event without a group would be lost. From now on, it is published when a program reads it.
        let types = ["price.set", "stock.counted", "parcel.moved"];
        let group = Subscription::new("test", types);
        drop(broker.subscribe(group).await.unwrap());
        Self {
            fixture,
            broker,
            calls: Calls::default(),
        }
    }

    fn consumer(
        &self,
        release: &str,
        functions: &'static [&'static str],
        options: ConsumerOptions,
    ) -> Consumer<DB> {
        let mut states = States::default();
        states.insert(self.calls.clone());
        Consumer::new(self.fixture.outbox.clone(), self.broker.clone())
            .with_states(states)
            .with_options(options)
            .as_release(release, move |path| {
                let function = path.rsplit("::").next();
                function.is_some_and(|function| functions.contains(&function))
            })
    }

    /// Starts a program with these handlers, and waits until all programs know them.
    async fn start(&self, release: &str, functions: &'static [&'static str]) -> Running<DB> {
        self.start_with(release, functions, options()).await
    }

    async fn start_with(
        &self,
        release: &str,
        functions: &'static [&'static str],
        options: ConsumerOptions,
    ) -> Running<DB> {
        let others = self.fixture.number(LEASES).await;
        let running = Running::start(self.consumer(release, functions, options));
        self.fixture.wait_for(KNOW_ALL, others + 1).await;
        running
    }

    /// Publishes an event of each aggregate for each sequence.
    async fn publish(&self, sequences: RangeInclusive<i64>, event: impl Fn(&str, i64) -> Message) {
        for sequence in sequences {
            let events = (0..AGGREGATES).map(|id| event(&id.to_string(), sequence));
            let mut events: Vec<_> = events.collect();
            while !events.is_empty() {
                let mut results = self.broker.publish(&events).await.into_iter();
                events.retain(|_| results.next().unwrap().is_err());
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        }
    }

    /// Waits until the consumers have handled this number of messages, and checks that none is parked.
    async fn handled<const N: usize>(&self, expected: [(&str, i64); N]) {
        let all = expected.iter().map(|(_, messages)| messages).sum();
        self.fixture
            .wait_for("SELECT count(*) FROM inbox_message", all)
            .await;
        let of_each = "SELECT consumer || ': ' || count(*) FROM inbox_message \
                       GROUP BY consumer ORDER BY consumer";
        let expected = expected.map(|(consumer, messages)| format!("{consumer}: {messages}"));
        assert_eq!(self.fixture.texts(of_each).await, expected);
        self.fixture.wait_for(PARKED, 0).await;
    }
}

/// The number of running instances that know all handlers.
const KNOW_ALL: &str = "SELECT count(*) FROM outbox_lease \
                        WHERE consumer_list = (SELECT consumer_list FROM inbox_group)";
const LEASES: &str = "SELECT count(*) FROM outbox_lease";
const PARKED: &str = "SELECT count(*) FROM outbox_parked";
const WAITING: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'waiting'";
const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";

async fn a_new_consumer_gets_what_the_old_release_receives<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["prices"]).await;
    let new = service.start("2", &["prices", "audit"]).await;
    service.publish(1..=5, price).await;
    service
        .handled([("shop.audit", 100), ("shop.prices", 100)])
        .await;
    service.calls.assert_complete(&["audit"], 5);
    service.calls.assert_complete(&["prices"], 5);
    assert!(old.consumer.counts().parked > 0, "it received none");
    let handled = || old.consumer.counts().handled + new.consumer.counts().handled;
    eventually!(handled() >= 200);
    assert_eq!(handled(), 200);
    old.stop().await.unwrap();
    new.stop().await.unwrap();
}

async fn a_new_event_type_reaches_its_handler_in_order<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["prices"]).await;
    let new = service.start("2", &["prices", "stock"]).await;
    let event = |id: &str, sequence: i64| match sequence % 2 {
        0 => price(id, sequence),
        _ => message(&StockCounted { pieces: 1 }, id, sequence),
    };
    service.publish(1..=5, event).await;
    service.handled([("shop.prices", 100)]).await;
    service.calls.assert_complete(&["prices", "stock"], 5);
    assert!(old.consumer.counts().parked > 0);
    assert_eq!(old.consumer.counts().unhandled, 0);
    old.stop().await.unwrap();
    new.stop().await.unwrap();
}

async fn a_new_version_is_handled_by_the_new_release<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["old_prices"]).await;
    let new = service.start("2", &["prices"]).await;
    service.publish(1..=5, price).await;
    service.handled([("shop.prices", 100)]).await;
    service.calls.assert_complete(&["prices"], 5);
    let counts = old.consumer.counts();
    assert!(counts.unreadable > 0, "it received none");
    assert_eq!((counts.handled, counts.dead), (0, 0));
    old.stop().await.unwrap();
    new.stop().await.unwrap();
}

async fn a_version_that_is_published_first_waits_for_its_program<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["old_prices"]).await;
    service.publish(1..=2, price).await;
    assert_eq!(service.fixture.number(WAITING).await, 40);

    // An operator can try the first message of a lane again, and discard it.
    let dead_letters = service.fixture.outbox.dead_letters();
    let waiting = ParkedFilter::new().states([ParkedState::Waiting]);
    let page = dead_letters.list(&waiting, None, 100).await.unwrap();
    let first = |id: &str| {
        let messages = page.messages.iter();
        let mut of_id = messages.filter(|one| one.aggregate_id.as_deref() == Some(id));
        of_id.next().unwrap()
    };
    assert!(first("0").waits_for_program);
    let note = || Note::new("ada", "a test").unwrap();
    let requeue = dead_letters.requeue(first("0").id, note());
    assert_eq!(requeue.finish().await.unwrap().done, 1);
    let discard = dead_letters.discard(first("1").id, note());
    assert_eq!(discard.finish().await.unwrap().done, 1);
    let lanes = "SELECT count(*) FROM outbox_parked_lane WHERE waits_for = 'program'";
    service.fixture.wait_for(lanes, 20).await;
    assert_eq!(service.fixture.number(WAITING).await, 39);

    let health = old.consumer.health();
    assert!(health.get().is_healthy());
    service.fixture.age_parked(Duration::from_secs(61)).await;
    let reason = "price.set v2 waits for a program that reads it";
    health
        .wait_for(|health| health.to_string().contains(reason))
        .await;

    let new = service.start("2", &["prices"]).await;
    service
        .fixture
        .wait_for("SELECT count(*) FROM inbox_message", 39)
        .await;
    service.fixture.wait_for(WAITING, 0).await;
    new.wait_for_handled(39).await;
    health.wait_for(|health| health.is_healthy()).await;
    old.stop().await.unwrap();
    new.stop().await.unwrap();
}

async fn a_new_enum_value_is_handled_by_the_new_release<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["old_parcels"]).await;
    let new = service.start("2", &["parcels"]).await;
    let returned = |id: &str, sequence: i64| {
        let reason = "broken".to_owned();
        message(&Moved::Returned { reason }, id, sequence)
    };
    service.publish(1..=5, returned).await;
    service.handled([("shop.parcels", 100)]).await;
    service.calls.assert_complete(&["parcels"], 5);
    new.wait_for_handled(100).await;
    assert!(old.consumer.counts().failed_attempts > 0);
    old.stop().await.unwrap();
    new.stop().await.unwrap();
}

async fn a_payload_that_no_release_can_decode_is_dead_after_one_attempt_of_each<
    DB: TestDatabase,
>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["old_parcels"]).await;
    let lost = |id: &str, sequence: i64| {
        let to = "x".to_owned();
        let mut lost = message(&Moved::Sent { to }, id, sequence);
        lost.payload = r#"{"Lost":{}}"#.to_owned();
        lost
    };
    service.publish(1..=1, lost).await;
    // With one release, they are dead letters at once.
    let dead = |attempts: i64| format!("{DEAD} AND attempts = {attempts}");
    assert_eq!(service.fixture.number(&dead(1)).await, 20);
    let health = old.consumer.health();
    let degraded = health.wait_for(|health| !health.is_healthy()).await;
    let degraded = degraded.to_string();
    assert!(degraded.contains("parcel.moved v1"), "{degraded}");

    // Another instance of the same release does not try them.
    let same = service.start("1", &["old_parcels"]).await;
    let new = service.start("2", &["parcels"]).await;
    service.fixture.wait_for(&dead(2), 20).await;
    let newest = service.start("3", &["parcels"]).await;
    service.publish(2..=2, lost).await;
    for (program, attempts) in [(old, 20), (same, 0), (new, 20), (newest, 0)] {
        let counts = program.consumer.counts();
        assert_eq!(counts.failed_attempts, attempts);
        program.stop().await.unwrap();
    }
    assert_eq!(service.fixture.number(&dead(2)).await, 20);
    assert_eq!(service.fixture.number(WAITING).await, 20);
}

async fn another_consumer_name_is_a_new_consumer_and_is_reported<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["prices"]).await;
    service.publish(1..=2, price).await;
    service.handled([("shop.prices", 40)]).await;
    old.stop().await.unwrap();

    let short = options().lease(Duration::from_millis(600));
    let renamed = service.start_with("2", &["price_list"], short).await;
    service.publish(3..=4, price).await;
    let missing = "no running instance has the consumer `shop.prices`";
    let health = renamed.consumer.health();
    let degraded = health.wait_for(|health| health.to_string().contains(missing));
    let degraded = degraded.await.to_string();
    let remedy = "If it was renamed, end it now";
    assert!(degraded.contains(remedy), "{degraded}");
    eventually!(renamed.consumer.counts().handled == 40);
    assert_eq!(service.fixture.number(WAITING).await, 40);
    renamed.stop().await.unwrap();

    let corrected = service.start("3", &["prices"]).await;
    service
        .handled([("shop.price-list", 40), ("shop.prices", 80)])
        .await;
    service.calls.assert_complete(&["prices"], 4);
    corrected.stop().await.unwrap();
}

#[domain_event(version = 1)]
struct ReceiptWanted;

#[idempotent_handler(key = "{message_id}")]
async fn send_receipt<DB: Backend>(
    _: Envelope<ReceiptWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Ok(())
}

async fn a_renamed_function_is_refused_at_startup<DB: TestDatabase>(fixture: Fixture<DB>) {
    let registered = "SELECT count(*) FROM inbox_consumer WHERE consumer = 'send_receipt'";
    fixture
        .run_sql(
            "INSERT INTO inbox_group (consumer_group) VALUES ('test'); \
         INSERT INTO inbox_consumer (consumer, event_type, oldest_version, newest_version) \
         VALUES ('mail_receipt', 'ReceiptWanted', 1, 1)",
        )
        .await;
    let renamed = Consumer::new(fixture.outbox.clone(), InProcessBroker::new())
        .select_consumers(|name| name == "send_receipt");
    let result = renamed
        .run_until(tokio::time::sleep(Duration::from_secs(60)))
        .await;
    let error = result.unwrap_err().to_string();
    assert!(
        error.contains("write `consumer = \"mail_receipt\"`"),
        "{error}"
    );
    assert_eq!(fixture.number(registered).await, 0);

    fixture
        .outbox
        .forget_consumer("mail_receipt", Note::new("ada", "renamed").unwrap())
        .await
        .unwrap();
    let running = Running::start(renamed);
    eventually!(fixture.number(registered).await != 0);
    running.stop().await.unwrap();
}

async fn a_removed_consumer_is_forgotten_on_request<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["prices", "audit"]).await;
    old.stop().await.unwrap();
    let new = service.start("2", &["prices"]).await;
    service.publish(1..=2, price).await;
    assert_eq!(service.fixture.number(WAITING).await, 40);

    let outbox = &service.fixture.outbox;
    let forget = |name| outbox.forget_consumer(name, Note::new("ada", "removed").unwrap());
    assert!(!forget("shop.prices").await.unwrap());
    assert!(forget("shop.audit").await.unwrap());
    assert!(!forget("shop.audit").await.unwrap());
    let cause = "no program handles price.set for the consumer `shop.audit` any more%";
    let ended = format!("{DEAD} AND consumer = 'shop.audit' AND last_cause LIKE '{cause}'");
    service.fixture.wait_for(&ended, 40).await;
    service.fixture.wait_for(KNOW_ALL, 1).await;
    service.publish(3..=3, price).await;
    assert_eq!(service.fixture.number(PARKED).await, 40);
    service
        .fixture
        .wait_for("SELECT count(*) FROM inbox_message", 60)
        .await;
    service.calls.assert_complete(&["prices"], 3);
    new.stop().await.unwrap();
}

async fn a_consumer_without_an_instance_ends_after_a_week<DB: TestDatabase>(fixture: Fixture<DB>) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["prices", "audit"]).await;
    old.stop().await.unwrap();
    let new = service.start("2", &["prices"]).await;
    let store = DB::new_store(service.fixture.outbox.names());
    let end_unseen = async || {
        let week = Duration::from_secs(7 * 24 * 3600);
        let mut connection = service.fixture.pool.acquire().await.unwrap();
        let ended = store.end_handlers(&mut *connection, None, week).await;
        ended.unwrap()
    };
    assert!(!end_unseen().await);
    let days_ago = match DB::NAME {
        "SQLite" => "seen_at - 8 * 86400000",
        _ => "seen_at - interval '8 days'",
    };
    let age = format!("UPDATE inbox_consumer SET seen_at = {days_ago}");
    service.fixture.run_sql(&age).await;
    assert!(end_unseen().await);
    let ended = "SELECT consumer FROM inbox_consumer WHERE ended_at IS NOT NULL";
    assert_eq!(service.fixture.texts(ended).await, ["shop.audit"]);
    new.stop().await.unwrap();

    // It can come back.
    let back = service.start("3", &["prices", "audit"]).await;
    assert!(service.fixture.texts(ended).await.is_empty());
    service.publish(1..=1, price).await;
    service
        .handled([("shop.audit", 20), ("shop.prices", 20)])
        .await;
    back.stop().await.unwrap();
}

async fn a_program_of_web_handlers_and_one_of_workers_share_a_group<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let web = service.start("1", &["prices"]).await;
    let worker = service.start("2", &["audit", "stock"]).await;
    let event = |id: &str, sequence: i64| match sequence {
        5 => message(&StockCounted { pieces: 1 }, id, sequence),
        _ => price(id, sequence),
    };
    service.publish(1..=5, event).await;
    service
        .handled([("shop.audit", 80), ("shop.prices", 100)])
        .await;
    service.calls.assert_complete(&["audit"], 4);
    service.calls.assert_complete(&["prices", "stock"], 5);
    web.wait_for_handled(80).await;
    worker.wait_for_handled(100).await;
    web.stop().await.unwrap();
    worker.stop().await.unwrap();
}

async fn after_a_rollback_the_messages_wait_for_the_next_release<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let old = service.start("1", &["old_prices"]).await;
    let new = service.start("2", &["prices", "audit"]).await;
    service.publish(1..=2, price).await;
    service
        .handled([("shop.audit", 40), ("shop.prices", 40)])
        .await;
    new.stop().await.unwrap();

    // The last events are readable, but wait behind the others of their aggregates.
    service.publish(3..=4, price).await;
    service.publish(5..=5, old_price).await;
    assert_eq!(service.fixture.number(WAITING).await, 120);
    assert_eq!(old.consumer.counts().dead, 0);

    let next = service.start("3", &["prices", "audit"]).await;
    service
        .handled([("shop.audit", 100), ("shop.prices", 100)])
        .await;
    service.calls.assert_complete(&["audit"], 5);
    service.calls.assert_complete(&["prices", "old_prices"], 5);
    old.stop().await.unwrap();
    next.stop().await.unwrap();
}

async fn a_program_waits_until_the_others_know_its_handlers<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let service = Service::new(fixture).await;
    let hour = Duration::from_secs(3600);
    service.fixture.add_lease("consumer", hour).await;
    let knows = async |list: i64| {
        let sql = format!("UPDATE outbox_lease SET consumer_list = {list}");
        service.fixture.run_sql(&sql).await;
    };
    knows(0).await;
    let running = Running::start(service.consumer("1", &["prices"], options()));
    let list = "SELECT coalesce(max(consumer_list), 0) FROM inbox_group";
    service.fixture.wait_for(list, 1).await;
    tokio::time::sleep(Duration::from_millis(100)).await;
    assert_eq!(service.fixture.number(LEASES).await, 1, "it has started");
    knows(1).await;
    service.fixture.wait_for(KNOW_ALL, 2).await;
    service.publish(1..=1, price).await;
    service.handled([("shop.prices", 20)]).await;
    running.stop().await.unwrap();
}

mod slow {
    use super::*;

    /// Each write waits for the others, and so for longer than a third of the lease.
    #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
    async fn a_busy_database_does_not_stop_a_consumer_on_sqlite() {
        let service = Service::new(outbox_tests::sqlite().await).await;
        let mut writers = service.fixture.keep_busy();
        let short = options()
            .lease(Duration::from_millis(600))
            .timers(Timers::default());
        let running = service.start_with("1", &["prices"], short).await;
        service.publish(1..=1, price).await;
        service.handled([("shop.prices", 20)]).await;
        writers.shutdown().await;
        running.stop().await.unwrap();
    }
}

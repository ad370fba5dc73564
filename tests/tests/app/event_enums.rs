//! Enums that wrap events, and the warning about a handler of an old version.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_runtime::{AppError, Error};
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

on_each_database!(
    a_handler_of_an_enum_gets_each_event_once_and_in_order,
    the_wrapped_event_is_scheduled_and_keeps_its_business_key,
    a_handler_of_an_enum_has_slices_and_final_failures,
    a_missing_state_is_one_problem,
    the_start_names_a_handler_of_an_old_version,
);

#[domain_event(version = 1, name = "item.planned")]
struct PlannedV1 {
    week: i64,
}

#[domain_event(version = 2, name = "item.planned", upcast_from = PlannedV1)]
#[derive(Debug, Clone, PartialEq)]
struct Planned {
    day: i64,
}

impl From<PlannedV1> for Planned {
    fn from(old: PlannedV1) -> Self {
        Self { day: old.week * 7 }
    }
}

#[domain_event(version = 1, name = "item.done", key = "{item}")]
#[derive(Debug, Clone, PartialEq)]
struct Done {
    item: i64,
}

#[domain_event(transparent)]
#[derive(Debug, Clone, PartialEq)]
enum ItemEvent {
    Planned(Planned),
    Done(Box<Done>),
}

const fn planned(day: i64) -> ItemEvent {
    ItemEvent::Planned(Planned { day })
}

fn done(item: i64) -> ItemEvent {
    ItemEvent::Done(Box::new(Done { item }))
}

/// The events that the handlers have got.
#[derive(Clone, Default)]
struct Seen(Arc<Mutex<Vec<(&'static str, ItemEvent)>>>);

impl Seen {
    fn add(&self, handler: &'static str, event: ItemEvent) {
        self.0.lock().unwrap().push((handler, event));
    }

    fn by(&self, handler: &str) -> Vec<ItemEvent> {
        let all = self.0.lock().unwrap();
        let own = all.iter().filter(|(name, _)| *name == handler);
        own.map(|(_, event)| event.clone()).collect()
    }
}

#[idempotent_handler(consumer = "enums.order.all", key = "{message_id}")]
async fn project<DB: Backend>(
    event: &ItemEvent,
    uow: &mut UnitOfWork<'_, DB>,
    State(seen): State<Seen>,
) -> Result<()> {
    // With its own transaction, a handler is called once for each event.
    uow.connection().await?;
    seen.add("all", event.clone());
    Ok(())
}

#[idempotent_handler(consumer = "enums.order.done", key = "{event.item}")]
async fn celebrate<DB: Backend>(
    event: &Done,
    uow: &mut UnitOfWork<'_, DB>,
    State(seen): State<Seen>,
) -> Result<()> {
    uow.connection().await?;
    seen.add("done", done(event.item));
    Ok(())
}

#[idempotent_handler(consumer = "enums.forms.slice", key = "{aggregate_id}:{sequence}")]
async fn project_many<DB: Backend>(
    events: &[Envelope<ItemEvent>],
    _: &mut UnitOfWork<'_, DB>,
    State(seen): State<Seen>,
) -> Result<()> {
    for event in events {
        seen.add("slice", event.event.clone());
    }
    Ok(())
}

#[domain_event(version = 1, name = "item.refused")]
struct Refused {
    was_done: bool,
}

fn refused(event: Envelope<ItemEvent>) -> Refused {
    let was_done = matches!(event.event, ItemEvent::Done(_));
    Refused { was_done }
}

#[idempotent_handler(consumer = "enums.forms.refuse", key = "{message_id}", final_failure = refused)]
async fn refuse<DB: Backend>(
    _: Envelope<ItemEvent>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("the board is closed"))
}

fn app<DB: TestDatabase>(fixture: &Fixture<DB>, prefix: &'static str) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(move |name| name.starts_with(prefix))
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    prefix: &'static str,
) -> (TestApp<DB>, Seen) {
    let seen = Seen::default();
    let app = TestApp::start(app(fixture, prefix).state(seen.clone()));
    (app.await.unwrap(), seen)
}

async fn raise_all<DB: TestDatabase>(fixture: &Fixture<DB>, events: &[ItemEvent]) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (sequence, event) in (1..).zip(events) {
        uow.raise_for("Item", 1, sequence, event.clone()).unwrap();
    }
    uow.commit().await.unwrap();
}

async fn a_handler_of_an_enum_gets_each_event_once_and_in_order<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, seen) = start(&fixture, "enums.order.").await;
    let mut events = Vec::from_iter((0..10).flat_map(|n| [planned(n), done(n)]));
    raise_all(&fixture, &events).await;
    app.handle_all().await.unwrap();

    let published = app.published::<ItemEvent>().unwrap();
    assert!(published.iter().map(|one| &one.event).eq(&events));
    let stored = published.iter().take(2).map(|one| &one.metadata);
    let stored = Vec::from_iter(stored.map(|one| (&*one.event_type, one.schema_version)));
    assert_eq!(stored, [("item.planned", 2), ("item.done", 1)]);
    assert_eq!(app.published::<Done>().unwrap().len(), 10);

    for repeated in &published {
        app.deliver(repeated).await.unwrap();
    }
    app.deliver(&envelope(PlannedV1 { week: 3 })).await.unwrap();
    events.push(planned(21));
    assert_eq!(seen.by("all"), events);
    assert_eq!(seen.by("done"), Vec::from_iter((0..10).map(done)));
}

async fn the_wrapped_event_is_scheduled_and_keeps_its_business_key<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let begin = || fixture.outbox.begin(MessageContext::new());
    let mut uow = begin().await.unwrap();
    uow.raise_after(done(1), Duration::from_secs(3600)).unwrap();
    uow.commit().await.unwrap();

    let mut uow = begin().await.unwrap();
    uow.raise(Done { item: 1 }).unwrap();
    let error = uow.commit().await.unwrap_err();
    assert!(matches!(error, Error::DuplicateEvent { .. }), "{error}");

    let mut uow = begin().await.unwrap();
    assert!(!uow.cancel_scheduled_event(&done(2)).await.unwrap());
    assert!(uow.cancel_scheduled_event(&done(1)).await.unwrap());
    uow.commit().await.unwrap();
}

async fn a_handler_of_an_enum_has_slices_and_final_failures<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (app, seen) = start(&fixture, "enums.forms.").await;
    let events = [planned(1), done(1), planned(2)];
    raise_all(&fixture, &events).await;
    app.handle_all().await.unwrap();
    assert_eq!(seen.by("slice"), events);
    let refused = app.published::<Refused>().unwrap();
    let were_done = refused.iter().filter(|one| one.was_done).count();
    assert_eq!((refused.len(), were_done), (3, 1));
}

async fn a_missing_state_is_one_problem<DB: TestDatabase>(fixture: Fixture<DB>) {
    let started = app(&fixture, "enums.order.all").database_broker().start();
    let Err(AppError::Startup(problems)) = started.await else {
        panic!("the app has started without its state");
    };
    assert_eq!(problems.len(), 1, "{problems:?}");
    assert!(problems[0].message().contains("project` needs a state"));
}

#[idempotent_handler(consumer = "enums.lost.old", key = "{message_id}")]
async fn stays_behind<DB: Backend>(_: &PlannedV1, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "enums.lost.both", key = "{message_id}")]
async fn takes_old<DB: Backend>(_: &PlannedV1, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(consumer = "enums.lost.both", key = "{message_id}", versions = 2..=2)]
async fn takes_new<DB: Backend>(_: &Planned, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn the_start_names_a_handler_of_an_old_version<DB: TestDatabase>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    let app = app(&fixture, "enums.lost.").database_broker();
    app.start().await.unwrap().shutdown().await.unwrap();
    let text = log.text();
    let is_own = |line: &&str| line.contains("WARN") && line.contains("app/event_enums.rs");
    let warnings = Vec::from_iter(text.lines().filter(is_own));
    let expected = "stays_behind` accepts item.planned only up to v1, but this program has v2";
    assert_eq!(warnings.len(), 1, "{text}");
    assert!(warnings[0].contains(expected), "{text}");
}

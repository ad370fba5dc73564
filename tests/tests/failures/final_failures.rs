//! A message fails for good without an operator, and operators learn what has happened to those that need one.

use std::time::Duration;

use outbox_runtime::EventLimits;
use outbox_runtime::dead_letters::{
    NextStep, Note, OperatorAction, ParkedFilter, ParkedMessage, ParkedState,
};
use outbox_runtime::inbox::WaitOutcome;
use outbox_runtime::inspect::{DeliveryState, Services};
use outbox_runtime::prelude::*;
use outbox_runtime::retention::{Keep, Retention};
use outbox_runtime::retry::{OnDead, RetryPolicy};
use outbox_runtime::testing::TestApp;
use outbox_test_support::{PATIENCE, eventually};
use outbox_tests::{Fixture, TestDatabase, on_each_database};
use serde::{Deserialize, Serialize};

use self::Fault::*;

on_each_database!(
    #[ci(all)]
    a_final_failure_raises_its_event_and_its_aggregate_continues,
    a_final_failure_leaves_a_lane_of_its_own,
    #[ci(all)]
    only_a_call_that_may_repeat_is_finished_with_an_unknown_result,
    #[ci(all)]
    a_message_without_its_event_stays_dead,
    #[ci(all)]
    waiters_and_traces_see_a_failure,
    #[ci(all)]
    operators_see_a_failure_event_and_are_advised_to_discard,
    #[ci(all)]
    a_discard_ends_a_call_that_may_repeat,
);

const MAX_PAYLOAD: usize = 10_000;
const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
const FINISHED: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'discarded'";
const RAISED: &str = "SELECT count(*) FROM outbox_message WHERE event_type = 'TaskFailed'";
const DONE: &str = "SELECT count(*) FROM outbox_message WHERE event_type = 'TaskDone'";

#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize)]
enum Fault {
    Nothing,
    Permanent,
    Transient,
    Unknown,
    AfterAnswer,
    InFunction,
    InCommit,
}

#[domain_event(version = 1)]
struct Task {
    number: usize,
    fault: Fault,
}

#[domain_event(version = 1)]
struct TaskFailed {
    number: usize,
    text: String,
}

#[domain_event(version = 1)]
struct TaskDone {}

fn failed(task: Envelope<Task>) -> TaskFailed {
    assert!(task.fault != InFunction, "a bug");
    // The commit refuses an event of this size.
    let text = "x".repeat(if task.fault == InCommit {
        2 * MAX_PAYLOAD
    } else {
        0
    });
    TaskFailed {
        number: task.number,
        text,
    }
}

fn explain(task: &Task, error: &str) -> TaskFailed {
    TaskFailed {
        number: task.number,
        text: error.to_owned(),
    }
}

fn request(task: &Task) -> Result<(), CallError> {
    match task.fault {
        Permanent => Err(CallError::permanent("status 422")),
        Transient => Err(CallError::not_sent("status 429")),
        Unknown => Err(CallError::unknown("status 500")),
        _ => Ok(()),
    }
}

#[external_call(name = "task.mail", on_unknown = repeat)]
async fn mail(task: &Task, _: &Call) -> Result<(), CallError> {
    request(task)
}

#[external_call(name = "task.charge", on_unknown = retry(within = "24h"))]
async fn charge(task: &Task, _: &Call) -> Result<(), CallError> {
    request(task)
}

macro_rules! handlers {
    ($($name:ident($($argument:tt)*);)*) => {$(
        #[idempotent_handler(key = "{event.number}", $($argument)*)]
        async fn $name<DB: Backend>(task: Envelope<Task>, uow: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
            match task.fault {
                Nothing => uow.raise(TaskDone {}).map_err(HandlerError::transient),
                Transient => Err(HandlerError::transient("busy")),
                _ => Err(HandlerError::permanent("invalid")),
            }
        }
    )*};
}

handlers! {
    finishing(final_failure = failed);
    finishing_mail(final_failure = failed, after = mail);
    finishing_charge(final_failure = failed, after = charge);
    blocking();
    explained(final_failure = explain);
    plain_mail(after = mail);
    plain_charge(after = charge);
}

fn app<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumer: &'static str,
    policy: RetryPolicy,
) -> App<DB> {
    let limits = EventLimits::new().payload_bytes(MAX_PAYLOAD);
    let outbox = Outbox::builder("test", fixture.pool.clone()).event_limits(limits);
    App::new(outbox.build().unwrap())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(move |name| consumer.split(' ').any(|one| one == name))
        .consumer_options(outbox_tests::consumer_options().retry(policy.max_attempts(2)))
}

async fn start<DB: TestDatabase>(fixture: &Fixture<DB>, consumer: &'static str) -> TestApp<DB> {
    TestApp::start(app(fixture, consumer, RetryPolicy::new()))
        .await
        .unwrap()
}

/// Raises tasks of one aggregate, or of one for each.
async fn raise<DB: TestDatabase>(fixture: &Fixture<DB>, faults: &[Fault], are_ordered: bool) {
    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (number, &fault) in faults.iter().enumerate() {
        let id = if are_ordered { 0 } else { number };
        uow.raise_for("Task", id, number as i64 + 1, Task { number, fault })
            .unwrap();
    }
    uow.commit().await.unwrap();
}

async fn list<DB: TestDatabase>(fixture: &Fixture<DB>, state: ParkedState) -> Vec<ParkedMessage> {
    let (letters, filter) = (
        fixture.outbox.dead_letters(),
        ParkedFilter::new().states([state]),
    );
    letters.list(&filter, None, 100).await.unwrap().messages
}

async fn warnings<DB: TestDatabase>(fixture: &Fixture<DB>, action: OperatorAction) -> String {
    let operations = fixture.outbox.operations();
    let preview = operations
        .preview_messages(action, ParkedFilter::new().into())
        .await;
    preview.unwrap().warnings.join("\n")
}

async fn discard<DB: TestDatabase>(fixture: &Fixture<DB>) {
    let (letters, note) = (
        fixture.outbox.dead_letters(),
        Note::new("ada", "cancelled").unwrap(),
    );
    letters
        .discard(ParkedFilter::new(), note)
        .finish()
        .await
        .unwrap();
}

fn failed_numbers<DB: TestDatabase>(app: &TestApp<DB>) -> Vec<usize> {
    app.published::<TaskFailed>()
        .unwrap()
        .iter()
        .map(|one| one.number)
        .collect()
}

async fn a_final_failure_raises_its_event_and_its_aggregate_continues<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, "finishing").await;
    raise(
        &fixture,
        &[Permanent, Nothing, Transient, Permanent, Nothing],
        true,
    )
    .await;
    app.handle_all().await.unwrap();
    assert_eq!(
        (failed_numbers(&app), fixture.number(DONE).await),
        (vec![0, 2, 3], 2)
    );
    assert_eq!(
        fixture.outbox.status().await.unwrap().findings(PATIENCE),
        []
    );

    // Neither a redelivery nor an equal event runs it.
    for task in app.published::<Task>().unwrap() {
        app.deliver(&task).await.unwrap();
        app.deliver(&outbox_runtime::testing::envelope(task.event))
            .await
            .unwrap();
    }
    app.handle_all().await.unwrap();
    assert_eq!(
        (fixture.number(RAISED).await, fixture.number(DONE).await),
        (3, 2)
    );
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;

    let finished = list(&fixture, ParkedState::Discarded).await;
    assert_eq!(finished.len(), 3);
    let shown = fixture
        .outbox
        .dead_letters()
        .show(finished[1].id)
        .await
        .unwrap()
        .unwrap();
    assert_eq!(shown.message.failure_event.as_deref(), Some("TaskFailed"));
    assert_eq!(
        (shown.failed_attempts.len(), shown.message.next_step()),
        (2, NextStep::Nothing)
    );
    assert!(shown.content.payload.contains("Transient"));
}

/// The trigger dooms the first transaction that writes the event, as a conflict under `SERIALIZABLE` does.
#[tokio::test]
#[ignore = "needs PostgreSQL"]
async fn a_serialization_failure_loses_no_failure_event() {
    for consumer in ["finishing", "finishing_mail"] {
        let fixture = outbox_tests::postgres().await;
        let app = start(&fixture, consumer).await;
        let trigger = "CREATE SEQUENCE doomed;
            CREATE FUNCTION doom() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
                IF NOT (SELECT is_called FROM doomed) THEN PERFORM setval('doomed', txid_current()); END IF;
                IF txid_current() = (SELECT last_value FROM doomed) THEN RAISE serialization_failure; END IF;
                RETURN NEW;
            END $$;
            CREATE TRIGGER doom BEFORE INSERT ON outbox_message FOR EACH ROW
                WHEN (NEW.event_type = 'TaskFailed') EXECUTE FUNCTION doom()";
        fixture.run_sql(trigger).await;
        raise(&fixture, &[Permanent], true).await;
        app.handle_all().await.unwrap();
        assert_eq!(
            (failed_numbers(&app), fixture.number(DEAD).await),
            (vec![0], 0)
        );
    }
}

#[tokio::test]
async fn the_function_can_take_the_event_and_the_error() {
    let fixture = outbox_tests::sqlite().await;
    let app = start(&fixture, "explained").await;
    raise(&fixture, &[Permanent, Transient], true).await;
    app.handle_all().await.unwrap();
    let events = app.published::<TaskFailed>().unwrap();
    assert_eq!(
        Vec::from_iter(events.iter().map(|one| &*one.text)),
        ["invalid", "busy"]
    );
}

async fn a_final_failure_leaves_a_lane_of_its_own<DB: TestDatabase>(fixture: Fixture<DB>) {
    let policy = RetryPolicy::new().on_dead(OnDead::Continue);
    let app = TestApp::start(app(&fixture, "finishing", policy))
        .await
        .unwrap();
    raise(&fixture, &[Permanent, Transient, Nothing], true).await;
    app.handle_all().await.unwrap();
    assert_eq!(
        (fixture.number(FINISHED).await, fixture.number(DONE).await),
        (2, 1)
    );
    fixture
        .wait_for("SELECT count(*) FROM outbox_parked_lane", 0)
        .await;
}

async fn only_a_call_that_may_repeat_is_finished_with_an_unknown_result<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, "finishing_mail").await;
    raise(
        &fixture,
        &[Permanent, Transient, Unknown, AfterAnswer, Nothing],
        true,
    )
    .await;
    app.handle_all().await.unwrap();
    assert_eq!(
        (failed_numbers(&app), fixture.number(DONE).await),
        (vec![0, 1, 2, 3], 1)
    );
    assert_eq!(
        fixture.outbox.status().await.unwrap().findings(PATIENCE),
        []
    );
    app.shutdown().await.unwrap();

    // A payment that has or may have happened waits for an operator.
    let _app = start(&fixture, "finishing_charge").await;
    raise(&fixture, &[Permanent, Unknown, AfterAnswer], false).await;
    fixture.wait_for(DEAD, 2).await;
    fixture.wait_for(FINISHED, 5).await;
    assert_eq!(fixture.number(RAISED).await, 5);
    let mut dead = list(&fixture, ParkedState::Dead).await;
    dead.sort_by_key(|one| one.sequence);
    let steps = Vec::from_iter(dead.iter().map(ParkedMessage::next_step));
    assert!(
        matches!(*steps, [NextStep::SettleCall(_), NextStep::Requeue]),
        "{steps:?}"
    );
}

async fn a_message_without_its_event_stays_dead<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "finishing").await;
    raise(&fixture, &[InFunction, InCommit], false).await;
    fixture.wait_for(DEAD, 2).await;
    let rest = "SELECT (SELECT count(*) FROM inbox_message) + (SELECT count(*) FROM inbox_failure)";
    assert_eq!(
        (fixture.number(RAISED).await, fixture.number(rest).await),
        (0, 0)
    );
}

async fn waiters_and_traces_see_a_failure<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "finishing").await;
    let mut uow = fixture
        .outbox
        .begin(MessageContext::new().correlation_id("task"))
        .await
        .unwrap();
    let events = uow.track_events_for("finishing").unwrap();
    uow.raise(Task {
        number: 0,
        fault: Permanent,
    })
    .unwrap();
    uow.commit().await.unwrap();
    fixture.wait_for(FINISHED, 1).await;
    let outcome = fixture.outbox.wait_until_handled(&events, PATIENCE).await;
    assert_eq!(outcome, WaitOutcome::Failed);
    let mut services = Services::default();
    services.add("test", fixture.outbox.operations());
    let trace = services.trace("task").await;
    assert_eq!(trace.steps[0].deliveries[0].state, DeliveryState::Discarded);
}

async fn operators_see_a_failure_event_and_are_advised_to_discard<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let _app = start(&fixture, "blocking").await;
    raise(&fixture, &[Permanent, Permanent], false).await;
    fixture.wait_for(DEAD, 2).await;
    // Version 0.1.28 has raised events beside dead letters.
    let raised = "INSERT INTO inbox_failure SELECT id, 'TaskFailed', false, false FROM outbox_parked_message";
    fixture.run_sql(raised).await;
    for dead in list(&fixture, ParkedState::Dead).await {
        let advice = (dead.failure_event.as_deref(), dead.next_step());
        assert_eq!(
            advice,
            (Some("TaskFailed"), NextStep::DiscardAfterFailureEvent)
        );
    }
    let causes = fixture
        .outbox
        .operations()
        .message_causes(10)
        .await
        .unwrap()
        .causes;
    assert_eq!(causes[0].next_step(), NextStep::DiscardAfterFailureEvent);
    let text = warnings(&fixture, OperatorAction::Requeue).await;
    assert!(
        text.contains("The failure event TaskFailed was raised for 2 message(s)"),
        "{text}"
    );
    assert_eq!(warnings(&fixture, OperatorAction::Discard).await, "");

    // Retention removes the failures with their messages.
    discard(&fixture).await;
    let retention = Retention::new().dead_letters(Keep::for_age(Duration::ZERO));
    let cleaner =
        outbox_runtime::retention::Cleaner::new(fixture.outbox.clone(), retention).unwrap();
    eventually!({
        cleaner.clean_once().await.unwrap();
        fixture.number("SELECT count(*) FROM inbox_failure").await == 0
    });
}

async fn a_discard_ends_a_call_that_may_repeat<DB: TestDatabase>(fixture: Fixture<DB>) {
    let _app = start(&fixture, "plain_mail plain_charge").await;
    raise(&fixture, &[Unknown, Unknown], false).await;
    fixture.wait_for(DEAD, 4).await;
    let mut mails = list(&fixture, ParkedState::Dead).await;
    mails.retain(|one| one.consumer.as_deref() == Some("plain_mail"));
    assert_eq!(mails[0].next_step(), NextStep::Requeue);
    let text = warnings(&fixture, OperatorAction::Discard).await;
    assert!(
        text.contains("outbox calls settle") && text.ends_with("leaves running jobs alone."),
        "{text}"
    );
    let (letters, note) = (
        fixture.outbox.dead_letters(),
        Note::new("ada", "unwanted").unwrap(),
    );
    letters.discard(mails[0].id, note).finish().await.unwrap();
    fixture.wait_for("SELECT count(*) FROM inbox_call", 3).await;

    // The calls of payments stay.
    discard(&fixture).await;
    let names = async || fixture.texts("SELECT name FROM inbox_call").await;
    eventually!(names().await == ["task.charge"; 2], "{:?}", names().await);
}

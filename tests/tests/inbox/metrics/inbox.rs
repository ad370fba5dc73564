use std::sync::Arc;

use outbox_runtime::broker::Gap;
use outbox_runtime::inbox::OnUnhandled;
use outbox_runtime::prelude::*;
use outbox_test_support::eventually;
use outbox_tests::{DeliveryOutcome, Fixture, MockSubscriber, TestDatabase, message};
use tokio::sync::Semaphore;

use super::in_one_thread;
use super::recording::Recording;
use crate::support::*;

in_one_thread!(
    handled_messages,
    running_handlers,
    handled_batches,
    skipped_messages,
    a_paused_consumer,
    failed_messages,
    external_calls,
    sagas,
    handler_loops,
    events_without_a_handler,
    messages_that_the_broker_removed
);

#[domain_event(version = 1)]
struct Measured;

#[idempotent_handler(
    consumer = "gauge",
    key = "{message_id}",
    sequence(of = "{aggregate_id}", late = skip),
    expires_after = "1h"
)]
async fn gauge<DB: Backend>(_: Envelope<Measured>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

pub async fn skipped_messages<DB: TestDatabase>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &["gauge"]));
    for (sequence, hours) in [(3, 2), (4, 0), (1, 4), (2, 3)] {
        let mut message = message(&Measured, "meter-1", sequence);
        message.metadata.occurred_at -= time::Duration::hours(hours);
        acknowledged(&subscriber, &message).await;
    }
    running.stop().await.unwrap();
    let figures = recording.figures();
    assert_eq!(figures.count("inbox_late_total", "consumer=gauge"), 2);
    assert_eq!(figures.count("inbox_expired_total", "consumer=gauge"), 1);
    for (outcome, attempts) in [("committed", 1), ("late", 2), ("expired", 1)] {
        let labels = format!("consumer=gauge,event_type=Measured,outcome={outcome}");
        let durations = figures.values("inbox_handler_duration_seconds", &labels);
        assert_eq!(durations.len(), attempts);
    }
}

async fn a_paused_consumer<DB: TestDatabase>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    let outbox = &fixture.outbox;
    let apply = crate::pauses::apply;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let _running = Running::start(consumer(&fixture, &subscriber, &script, &["gauge"]));
    let paused = || recording.figures().gauge("inbox_paused", "consumer=gauge");
    eventually!(paused() == Some(0.0));
    outbox.pause_consumer("gauge", apply()).await.unwrap();
    eventually!(paused() == Some(1.0));
}

pub async fn handled_messages<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT, BONUS]));
    for sequence in 1..=20 {
        let message = message(&paid("a", 1), "order-1", sequence);
        acknowledged(&subscriber, &message).await;
        if sequence <= 5 {
            acknowledged(&subscriber, &message).await;
        }
    }
    running.wait_for_handled(40).await;
    running.stop().await.unwrap();
    let figures = recording.figures();
    let duration = |consumer, outcome| {
        let labels = format!("consumer={consumer},event_type=money.paid,outcome={outcome}");
        figures
            .values("inbox_handler_duration_seconds", &labels)
            .len()
    };
    for consumer in [CREDIT, BONUS] {
        assert_eq!(duration(consumer, "committed"), 20);
        assert_eq!(duration(consumer, "duplicate"), 5);
        let labels = format!("consumer={consumer}");
        assert_eq!(figures.count("inbox_duplicates_total", &labels), 5);
        assert_eq!(
            figures.count("inbox_handled_total", &format!("{labels},way=alone")),
            20
        );
        assert_eq!(figures.gauge("inbox_running_handlers", &labels), Some(0.0));
    }
    assert_eq!(figures.counts_of("inbox_handler_duration_seconds").len(), 4);
    // The commits of the handlers' units of work, and the events that they raised.
    let commits = figures.counts_of("unit_of_work_commit_duration_seconds");
    assert_eq!(commits, [("outcome=committed", 40)].into());
    assert_eq!(figures.count("unit_of_work_events_total", ""), 40);
    assert!(
        figures
            .counts_of("inbox_published_to_handled_seconds")
            .is_empty(),
        "this broker does not report when a message was published"
    );
    for name in ["retries", "parked", "dead", "unhandled", "unreadable"] {
        assert_eq!(figures.sum(&format!("inbox_{name}_total")), 0, "{name}");
    }
}

pub async fn handler_loops<DB: TestDatabase>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    crate::loops::run(&fixture, crate::loops::AT_ONCE, 30).await;
    let labels = "consumer=echo,event_type=Echoed";
    let looping = recording
        .figures()
        .count("inbox_loop_messages_total", labels);
    assert_eq!(looping, 10);
}

pub async fn running_handlers<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let gate = Arc::new(Semaphore::new(0));
    script.set(CREDIT, [Behaviour::WaitFor(Arc::clone(&gate))]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let answer = subscriber.deliver(&message(&paid("a", 1), "order-1", 1));
    script.wait_for_attempts(1).await;
    let labels = format!("consumer={CREDIT}");
    let figures = recording.figures();
    assert_eq!(figures.gauge("inbox_running_handlers", &labels), Some(1.0));
    gate.add_permits(1);
    assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    running.stop().await.unwrap();
}

pub async fn handled_batches<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    let ids: Vec<_> = (0..20).map(|n| format!("account-{n}")).collect();
    open_accounts(&fixture, &ids.iter().map(|id| &**id).collect::<Vec<_>>()).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    // The first ten succeed, and one of the others fails once: in the batch.
    let mut behaviours = vec![Behaviour::Succeed; 15];
    behaviours.push(Behaviour::Fail(FailureKind::Transient));
    script.set(CREDIT, behaviours);
    let answers: Vec<_> = ids
        .iter()
        .map(|id| subscriber.deliver(&message(&paid(id, 1), id, 1)))
        .collect();
    let in_batches = options().concurrency(1).batch_all(10);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(in_batches);
    let running = Running::start(consumer);
    for answer in answers {
        assert_eq!(answer.await.unwrap(), DeliveryOutcome::Acknowledged);
    }
    running.wait_for_handled(20).await;
    running.stop().await.unwrap();
    let figures = recording.figures();
    let sizes = |outcome| figures.values("inbox_batch_messages", &format!("outcome={outcome}"));
    assert_eq!(sizes("rolled_back").len(), 1);
    assert!(!sizes("committed").is_empty());
    assert!(
        sizes("committed")
            .iter()
            .all(|size| (2.0..=10.0).contains(size))
    );
    // Each message is handled once, and its event committed once, whatever was tried before.
    let labels = format!("consumer={CREDIT},event_type=money.paid,outcome=committed");
    assert_eq!(
        figures
            .values("inbox_handler_duration_seconds", &labels)
            .len(),
        20
    );
    assert_eq!(figures.counts_of("inbox_handler_duration_seconds").len(), 1);
    assert_eq!(figures.count("unit_of_work_events_total", ""), 20);
    let in_batches = figures.count(
        "inbox_handled_total",
        &format!("consumer={CREDIT},way=batch"),
    );
    assert_eq!(in_batches as f64, sizes("committed").iter().sum::<f64>());
    assert_eq!(figures.sum("inbox_handled_total"), 20);
    assert_eq!(figures.sum("inbox_retries_total"), 0);
}

pub async fn failed_messages<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    open_accounts(&fixture, &["a", "b"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let transient = Behaviour::Fail(FailureKind::Transient);
    script.set(CREDIT, [transient.clone(), Behaviour::Panic, transient]);
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    acknowledged(&subscriber, &message(&paid("a", 1), "order-1", 1)).await;
    running.wait_for_handled(1).await;

    script.set(CREDIT, [Behaviour::Fail(FailureKind::Permanent)]);
    acknowledged(&subscriber, &message(&paid("b", 1), "order-2", 1)).await;
    acknowledged(&subscriber, &message(&paid("b", 1), "order-2", 2)).await;
    eventually!(running.consumer.counts().parked == 3);
    running.stop().await.unwrap();
    let figures = recording.figures();
    let duration = |outcome: &str| {
        let labels = format!("consumer=ledger.credit,event_type=money.paid,outcome={outcome}");
        figures
            .values("inbox_handler_duration_seconds", &labels)
            .len()
    };
    assert_eq!(duration("transient"), 3);
    assert_eq!(duration("committed"), 1);
    assert_eq!(duration("permanent"), 1);
    assert_eq!(duration("parked"), 1, "behind the dead one");
    let counter =
        |name: &str| figures.count(&format!("inbox_{name}_total"), "consumer=ledger.credit");
    assert_eq!(counter("retries"), 3);
    assert_eq!(counter("parked"), 3);
    assert_eq!(counter("dead"), 1);
    assert_eq!(counter("duplicates"), 0);
    assert_eq!(
        figures.count(
            "inbox_handled_total",
            "consumer=ledger.credit,way=parked_alone"
        ),
        1
    );
}

pub async fn events_without_a_handler<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    open_accounts(&fixture, &["a"]).await;
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let parking = options().on_unhandled(OnUnhandled::Park);
    let consumer = consumer(&fixture, &subscriber, &script, &[CREDIT]).with_options(parking);
    let running = Running::start(consumer);
    for n in 0..50 {
        let mut strange = message(&paid("a", 1), "order-1", n);
        strange.metadata.event_type = format!("made-up-{n}");
        acknowledged(&subscriber, &strange).await;
    }
    let mut newer = message(&paid("a", 1), "order-2", 1);
    newer.metadata.schema_version = 9;
    acknowledged(&subscriber, &newer).await;
    running.stop().await.unwrap();
    let figures = recording.figures();
    assert_eq!(figures.count("inbox_unhandled_total", ""), 50);
    assert_eq!(
        figures.count("inbox_unreadable_total", "consumer=ledger.credit"),
        1
    );
    // The others wait behind the first one of their aggregate, and the newer version for a program.
    for (name, of_none, of_credit) in [("inbox_parked_total", 50, 1), ("inbox_dead_total", 1, 0)] {
        assert_eq!(figures.count(name, "consumer=(none)"), of_none, "{name}");
        let credit = figures.count(name, "consumer=ledger.credit");
        assert_eq!(credit, of_credit, "{name}");
        assert_eq!(figures.sum(name), of_none + of_credit, "{name}");
    }
    let shown = format!("{figures:?}");
    assert!(
        !shown.contains("made-up"),
        "types from outside are no labels: {shown}"
    );
    assert!(!shown.contains("order-"), "ids are no labels: {shown}");
}

pub async fn messages_that_the_broker_removed<DB: TestDatabase + Stores<Account>>(
    fixture: Fixture<DB>,
) {
    let recording = Recording::start();
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    for (topic, partition) in [("events", 1), ("events", 2), ("billing", 1)] {
        subscriber.report_gap(Gap {
            topic: topic.to_owned(),
            partition: Some(partition),
            messages: Some(100),
        });
    }
    let running = Running::start(consumer(&fixture, &subscriber, &script, &[CREDIT]));
    let health = running.consumer.health();
    let reason = "100 in partition 2 of events";
    let lost = health.wait_for(|health| health.to_string().contains(reason));
    let lost = tokio::time::timeout(std::time::Duration::from_secs(60), lost).await;
    assert!(lost.is_ok(), "{health:?}");
    running.stop().await.unwrap();
    let figures = recording.figures();
    assert_eq!(figures.count("inbox_gaps_total", "topic=events"), 2);
    assert_eq!(figures.count("inbox_gaps_total", "topic=billing"), 1);
    assert!(!health.get().is_healthy(), "only an operator can repair it");
}

#[external_call(name = "notify", on_unknown = operator, timeout = "3s")]
async fn notify(event: &NoticeWanted, _: &Call) -> Result<(), CallError> {
    match event.is_lost {
        true => Err(CallError::unknown("connection reset")),
        false => Ok(()),
    }
}

#[domain_event(version = 1)]
pub struct NoticeWanted {
    pub is_lost: bool,
}

#[idempotent_handler(consumer = "notify", key = "{message_id}", after = notify)]
async fn notified<DB: Backend>(
    _: Envelope<NoticeWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), Error> {
    Ok(())
}

pub async fn external_calls<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let running = Running::start(consumer(&fixture, &subscriber, &script, &["notify"]));
    for (sequence, is_lost) in [(1, false), (2, true)] {
        acknowledged(
            &subscriber,
            &message(&NoticeWanted { is_lost }, "a", sequence),
        )
        .await;
    }
    let health = running.consumer.health();
    health
        .wait_for(|health| health.to_string().contains("settle the call"))
        .await;
    running.stop().await.unwrap();
    let figures = recording.figures();
    let requests = [
        ("call=notify,outcome=answered", 1),
        ("call=notify,outcome=unknown", 1),
    ];
    assert_eq!(figures.counts_of("call_duration_seconds"), requests.into());
    assert_eq!(
        figures.count("inbox_handled_total", "consumer=notify,way=external_call"),
        1
    );
    assert_eq!(
        figures.gauge("call_unsettled", "call=notify,state=unknown"),
        Some(1.0)
    );
    assert_eq!(
        figures.gauge("call_circuit_state", "call=notify"),
        Some(0.0)
    );
}

#[domain_event(version = 1)]
pub struct TrialBegan {
    pub seconds: u64,
}

#[saga(id = u64)]
struct Trial;

#[saga(consumer = "trial", correlate = seconds, overdue_after = "1ms")]
impl Trial {
    fn began(event: &TrialBegan, saga: &mut SagaContext<Self>) -> Self {
        saga.schedule(Self::OVER, std::time::Duration::from_secs(event.seconds));
        Self
    }

    #[timeout]
    fn over(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

pub async fn sagas<DB: TestDatabase + Stores<Account>>(fixture: Fixture<DB>) {
    let recording = Recording::start();
    let subscriber = MockSubscriber::new();
    let script = Script::default();
    let options = options().poll_interval(std::time::Duration::from_millis(50));
    let running =
        Running::start(consumer(&fixture, &subscriber, &script, &["trial"]).with_options(options));
    acknowledged(&subscriber, &message(&TrialBegan { seconds: 0 }, "a", 1)).await;
    running.wait_for_handled(2).await;
    for seconds in [3_600, 7_200] {
        acknowledged(&subscriber, &message(&TrialBegan { seconds }, "a", 1)).await;
    }
    let health = running.consumer.health();
    health
        .wait_for(|health| health.to_string().contains("2 overdue"))
        .await;
    running.stop().await.unwrap();
    let figures = recording.figures();
    let ended = "saga=trial,status=completed";
    assert_eq!(figures.gauge("saga_running", "saga=trial"), Some(2.0));
    assert_eq!(figures.gauge("saga_overdue", "saga=trial"), Some(2.0));
    assert_eq!(figures.count("saga_ended_total", ended), 1);
    assert_eq!(
        figures.counts_of("saga_duration_seconds"),
        [(ended, 1)].into()
    );
}

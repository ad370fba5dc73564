//! Headers that handlers inherit and set.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use outbox_runtime::dead_letters::ParkedFilter;
use outbox_runtime::inbox::Consumer;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_runtime::{ContextError, EventLimits};
use outbox_tests::{
    Fixture, MockSubscriber, RunningConsumer, TestDatabase, consumer_options, message,
    on_each_database,
};

use crate::service::{HOUR, app, dead, headers, of_tenant, propagating, start};

on_each_database!(
    raised_scheduled_and_rescheduled_events_inherit_named_headers,
    nothing_is_inherited_by_default,
    a_requeued_message_and_its_external_call_keep_the_headers,
    the_messages_of_a_batch_share_no_headers,
    inherited_and_set_headers_count_towards_the_limit,
    invalid_and_late_headers_are_refused,
);

#[domain_event(version = 1)]
struct Ordered {
    order: i64,
    /// The tenant that the handler sets.
    moves_to: Option<String>,
}

#[domain_event(version = 1)]
struct Followed {
    order: i64,
}

#[domain_event(version = 1)]
struct Reminded {}

#[domain_event(version = 1, key = "{order}")]
struct Expired {
    order: i64,
}

#[domain_event(version = 1)]
struct Charged {
    tenant_of_call: String,
}

const fn ordered(order: i64) -> Ordered {
    Ordered {
        order,
        moves_to: None,
    }
}

#[idempotent_handler(consumer = "headers.follow", key = "{message_id}")]
async fn follow<DB: Backend>(event: Envelope<Ordered>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let order = event.order;
    if let Some(tenant) = &event.moves_to {
        uow.set_header("tenant", tenant)?;
    }
    uow.raise(Followed { order })?;
    uow.raise_after(Reminded {}, HOUR)?;
    uow.reschedule_after(Expired { order }, HOUR).await?;
    Ok(())
}

#[derive(Clone, Default)]
struct IsRepaired(Arc<AtomicBool>);

#[external_call(name = "headers.charge", on_unknown = repeat)]
async fn charge(_: &Ordered, call: &Call) -> Result<String, CallError> {
    Ok(call.metadata().headers["tenant"].clone())
}

#[idempotent_handler(consumer = "headers.charged", key = "{message_id}", after = charge)]
async fn charged<DB: Backend>(
    _: Envelope<Ordered>,
    uow: &mut UnitOfWork<'_, DB>,
    Answer(tenant_of_call): Answer<String>,
    State(is_repaired): State<IsRepaired>,
) -> Result<(), HandlerError> {
    uow.raise(Charged { tenant_of_call }).unwrap();
    match is_repaired.0.load(Ordering::SeqCst) {
        true => Ok(()),
        false => Err(HandlerError::permanent("scripted")),
    }
}

async fn raised_scheduled_and_rescheduled_events_inherit_named_headers<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(propagating(&fixture), "headers.follow").await;
    // A message of another system can have a value that `set_header` refuses.
    let foreign = format!("\n{}", "x".repeat(5_000));
    app.deliver(&of_tenant("blue", ordered(1))).await.unwrap();
    app.deliver(&of_tenant(&foreign, ordered(1))).await.unwrap();
    app.deliver(&envelope(ordered(2))).await.unwrap();
    app.advance(HOUR).await.unwrap();
    app.handle_all().await.unwrap();
    let foreign = format!("tenant={foreign}");
    assert_eq!(headers::<Followed, _>(&app), ["tenant=blue", &foreign, ""]);
    assert_eq!(headers::<Reminded, _>(&app), ["tenant=blue", &foreign, ""]);
    assert_eq!(headers::<Expired, _>(&app), [foreign.as_str(), ""]);
}

async fn nothing_is_inherited_by_default<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(fixture.outbox.clone(), "headers.follow").await;
    app.deliver(&of_tenant("blue", ordered(1))).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(headers::<Followed, _>(&app), [""]);
}

async fn a_requeued_message_and_its_external_call_keep_the_headers<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let is_repaired = IsRepaired::default();
    let app = app(propagating(&fixture), "headers.charged").state(is_repaired.clone());
    let app = TestApp::start(app).await.unwrap();
    app.deliver(&of_tenant("blue", ordered(1))).await.unwrap();
    app.handle_all().await.unwrap_err();
    is_repaired.0.store(true, Ordering::SeqCst);
    assert_eq!(fixture.requeue(ParkedFilter::new()).await, 1);
    app.handle_all().await.unwrap();
    assert_eq!(headers::<Charged, _>(&app), ["tenant=blue"]);
    assert_eq!(
        app.published::<Charged>().unwrap()[0].tenant_of_call,
        "blue"
    );
}

async fn the_messages_of_a_batch_share_no_headers<DB: TestDatabase>(fixture: Fixture<DB>) {
    let subscriber = MockSubscriber::new();
    let mut expected = Vec::new();
    for order in 0..30 {
        let inherited = (order % 2 == 0).then(|| format!("inherited-{order}"));
        let moves_to = (order % 3 == 0).then(|| format!("set-{order}"));
        let headers = match moves_to.as_ref().or(inherited.as_ref()) {
            Some(tenant) => format!(r#"{{"tenant":"{tenant}"}}"#),
            None => String::new(),
        };
        expected.push(format!(r#"{{"order":{order}}}{headers}"#));
        let mut message = message(&Ordered { order, moves_to }, &order.to_string(), 1);
        let header = inherited.map(|tenant| ("tenant".to_owned(), tenant));
        message.metadata.headers.extend(header);
        drop(subscriber.deliver(&message));
    }
    let consumer = Consumer::new(propagating(&fixture), subscriber)
        .with_options(consumer_options().concurrency(1).batch_all(30))
        .select_consumers(|name| name == "headers.follow");
    let running = RunningConsumer::start(consumer);
    running.wait_for_handled(30).await;
    let counts = running.consumer.counts();
    assert!(counts.batches > 0, "{counts:?}");
    running.stop().await.unwrap();
    expected.sort();
    for rows in [
        "outbox_message",
        "outbox_scheduled WHERE event_type = 'Expired'",
    ] {
        let text = "CAST(payload AS text) || coalesce(CAST(headers AS text), '')";
        let mut stored = fixture.texts(&format!("SELECT {text} FROM {rows}")).await;
        stored.sort();
        assert_eq!(stored, expected);
    }
}

async fn inherited_and_set_headers_count_towards_the_limit<DB: TestDatabase>(fixture: Fixture<DB>) {
    let outbox = Outbox::builder("test", fixture.pool.clone())
        .propagate_headers(["tenant"])
        .event_limits(EventLimits::new().header_bytes("tenantblue".len()));
    let app = start(outbox.build().unwrap(), "headers.follow").await;
    let moves_to = Some("green".to_owned());
    for source in [
        of_tenant("blue", ordered(1)),
        of_tenant("green", ordered(2)),
        of_tenant("blue", Ordered { order: 3, moves_to }),
    ] {
        app.deliver(&source).await.unwrap();
    }
    let causes = dead(&fixture).await;
    let is_too_large = |cause: &String| cause.contains("`header_bytes`");
    assert_eq!(causes.len(), 2);
    assert!(causes.iter().all(is_too_large), "{causes:?}");
    assert_eq!(fixture.events().await, 1);
}

async fn invalid_and_late_headers_are_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let refusal = |result: Result<()>| match result {
        Err(Error::Context(error)) => error,
        other => panic!("{other:?}"),
    };
    let begin = async || fixture.outbox.begin(MessageContext::new()).await.unwrap();
    for (name, value) in [("", "a"), ("a", "\n"), ("a", &"x".repeat(4_097))] {
        let expected = MessageContext::new().header(name, value).check();
        let mut uow = begin().await;
        assert_eq!(Err(refusal(uow.set_header(name, value))), expected);
        assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
    }

    let name = "tenant".to_owned();
    let too_late = ContextError::HeaderTooLate { name };
    let mut uow = begin().await;
    uow.raise_after(Reminded {}, HOUR).unwrap();
    uow.connection().await.unwrap();
    assert_eq!(refusal(uow.set_header("tenant", "blue")), too_late);
    uow.rollback().await.unwrap();
    let mut uow = begin().await;
    let savepoint = uow.savepoint().await.unwrap();
    assert_eq!(refusal(uow.set_header("tenant", "blue")), too_late);
    uow.rollback_to(savepoint).await.unwrap();
    uow.set_header("tenant", "blue").unwrap();
    uow.raise(Reminded {}).unwrap();
    uow.set_header("tenant", "blue").unwrap();

    let build = |name: &str| {
        let builder = Outbox::builder("test", fixture.pool.clone());
        builder.propagate_headers([name]).build().map(drop)
    };
    assert!(matches!(refusal(build("")), ContextError::Empty { .. }));
    for name in ["republishedfor", "eventchain", "outboxreplay"] {
        let error = refusal(build(name));
        assert!(matches!(error, ContextError::ReservedHeader { .. }));
        uow.set_header(name, "copied").unwrap();
    }
    assert_eq!(
        uow.context(),
        &MessageContext::new().header("tenant", "blue")
    );
    assert_eq!(refusal(uow.set_header("tenant", "green")), too_late);
}

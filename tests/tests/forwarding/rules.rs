//! The aggregate of a forwarded event, and what `forward` refuses.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_runtime::{AggregateRef, ForwardError};
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::service::{dead, headers, note, of_tenant, propagating, start};

on_each_database!(
    each_consumer_forwards_under_its_first_name,
    sources_of_other_systems_and_without_an_aggregate_are_forwarded,
    a_second_event_and_another_envelope_are_refused,
    a_rollback_to_a_savepoint_allows_another_event,
    forward_needs_a_handler,
    a_republished_source_is_forwarded_to_all_consumers,
);

#[domain_event(version = 1)]
struct Asked {
    script: Script,
}

#[derive(serde::Serialize, serde::Deserialize)]
enum Script {
    Once,
    Twice,
    IgnoredRefusal,
    OtherEnvelope,
    RolledBack,
    BeforeSavepoint,
}

#[domain_event(version = 1)]
struct Forwarded {
    call: i64,
}

#[domain_event(version = 1)]
struct ForwardedAgain {}

#[idempotent_handler(consumer = "rules.scripted", key = "{message_id}")]
async fn scripted<DB: Backend>(event: Envelope<Asked>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    let (first, second) = (Forwarded { call: 1 }, Forwarded { call: 2 });
    match event.script {
        Script::Once => uow.forward(&event, first),
        Script::Twice => {
            uow.forward(&event, first)?;
            uow.forward(&event, second)
        }
        Script::IgnoredRefusal => {
            uow.forward(&event, first)?;
            uow.forward(&event, second).or(Ok(()))
        }
        Script::OtherEnvelope => uow.forward(&envelope(first), second),
        Script::RolledBack => {
            let savepoint = uow.savepoint().await?;
            uow.forward(&event, first)?;
            uow.rollback_to(savepoint).await?;
            uow.raise(ForwardedAgain {})?;
            uow.forward(&event, second)
        }
        Script::BeforeSavepoint => {
            uow.forward(&event, first)?;
            let savepoint = uow.savepoint().await?;
            uow.rollback_to(savepoint).await?;
            uow.forward(&event, second)
        }
    }
}

#[idempotent_handler(
    consumer = "rules.new",
    renamed_from = "rules.old",
    key = "{message_id}"
)]
async fn renamed<DB: Backend>(event: Envelope<Asked>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    uow.forward(&event, Forwarded { call: 1 })
}

#[idempotent_handler(
    consumer = "rules.again",
    key = "{aggregate_type}:{aggregate_id}:{sequence}"
)]
async fn again<DB: Backend>(
    event: Envelope<Forwarded>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    uow.forward(&event, ForwardedAgain {})
}

fn asked(script: Script, kind: &str, id: &str, sequence: i64) -> Envelope<Asked> {
    let mut message = of_tenant("blue", Asked { script });
    message.metadata.aggregate = Some(AggregateRef {
        aggregate_type: kind.to_owned(),
        aggregate_id: id.to_owned(),
        sequence,
    });
    message
}

/// The aggregates of the published events of this type, sorted.
fn aggregates<E: DomainEvent, DB: Backend>(app: &TestApp<DB>) -> Vec<String> {
    let describe = |event: Envelope<E>| match event.metadata.aggregate {
        Some(of) => format!("{} {} {}", of.aggregate_type, of.aggregate_id, of.sequence),
        None => "none".to_owned(),
    };
    let mut all: Vec<_> = app.published().unwrap().into_iter().map(describe).collect();
    all.sort();
    all
}

async fn each_consumer_forwards_under_its_first_name<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(propagating(&fixture), "rules.").await;
    let source = asked(Script::Once, "Order", "7", 3);
    app.deliver(&source).await.unwrap();
    app.deliver(&source).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(
        aggregates::<Forwarded, _>(&app),
        ["rules.old/Order 7 3", "rules.scripted/Order 7 3"]
    );
    assert_eq!(
        aggregates::<ForwardedAgain, _>(&app),
        [
            "rules.again/rules.old/Order 7 3",
            "rules.again/rules.scripted/Order 7 3"
        ]
    );
    assert_eq!(headers::<ForwardedAgain, _>(&app), ["tenant=blue"; 2]);
}

async fn sources_of_other_systems_and_without_an_aggregate_are_forwarded<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(fixture.outbox.clone(), "rules.scripted").await;
    let long = "x".repeat(1_000);
    let script = Script::Once;
    for source in [
        envelope(Asked { script }),
        asked(Script::Once, "Invoice", "a\0b", 0),
        asked(Script::Once, "Invoice", "a\0b", 0),
        asked(Script::Once, &long, "1", 1),
    ] {
        app.deliver(&source).await.unwrap();
    }
    app.handle_all().await.unwrap();
    let all = aggregates::<Forwarded, _>(&app);
    let foreign = "rules.scripted/Invoice a\u{fffd}b 0";
    assert_eq!(all[..3], ["none", foreign, foreign]);
    assert_eq!(all[3].len(), 200 + " 1 1".len());
}

async fn a_second_event_and_another_envelope_are_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(fixture.outbox.clone(), "rules.scripted").await;
    let script = Script::Twice;
    for source in [
        asked(Script::Twice, "Order", "1", 1),
        asked(Script::BeforeSavepoint, "Order", "2", 1),
        envelope(Asked { script }),
        asked(Script::OtherEnvelope, "Order", "3", 1),
        // These fail again and again, or wait behind a dead letter.
        asked(Script::IgnoredRefusal, "Order", "4", 1),
        asked(Script::Once, "Order", "1", 2),
    ] {
        app.deliver(&source).await.unwrap();
    }
    let causes = dead(&fixture).await;
    let expected = ["twice", "twice", "twice", "pass the envelope"];
    assert_eq!(causes.len(), expected.len(), "{causes:?}");
    for (cause, text) in causes.iter().zip(expected) {
        assert!(cause.contains(text), "{cause}");
    }
    assert_eq!(
        fixture.number("SELECT count(*) FROM outbox_parked").await,
        6
    );
    assert_eq!(fixture.events().await, 0);
}

async fn a_rollback_to_a_savepoint_allows_another_event<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(fixture.outbox.clone(), "rules.scripted").await;
    let source = asked(Script::RolledBack, "Order", "1", 1);
    app.deliver(&source).await.unwrap();
    app.handle_all().await.unwrap();
    let forwarded = app.published::<Forwarded>().unwrap();
    let calls: Vec<_> = forwarded.iter().map(|event| event.call).collect();
    assert_eq!(calls, [2]);
}

async fn forward_needs_a_handler<DB: TestDatabase>(fixture: Fixture<DB>) {
    let source = asked(Script::Once, "Order", "1", 1);
    let context = MessageContext::caused_by(&source.metadata);
    let mut uow = fixture.outbox.begin(context).await.unwrap();
    let error = uow.forward(&source, Forwarded { call: 1 }).unwrap_err();
    assert!(matches!(
        error,
        Error::Forward(ForwardError::OutsideHandler)
    ));
    assert!(matches!(uow.commit().await, Err(Error::MustRollBack)));
}

async fn a_republished_source_is_forwarded_to_all_consumers<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(propagating(&fixture), "rules.scripted").await;
    let source = asked(Script::Once, "Order", "1", 4);
    app.deliver(&source).await.unwrap();
    app.handle_all().await.unwrap();
    app.shutdown().await.unwrap();

    // This consumer is new, so it has missed the event.
    let app = start(propagating(&fixture), "rules.").await;
    let republish = app.outbox().republish("rules.again");
    republish.finish(&note()).await.unwrap();
    app.handle_all().await.unwrap();
    assert_eq!(
        aggregates::<ForwardedAgain, _>(&app),
        ["rules.again/rules.scripted/Order 1 4"]
    );
    assert_eq!(headers::<ForwardedAgain, _>(&app), ["tenant=blue"]);
}

//! The limits of an event's payload, nesting and headers.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_runtime::{Error, EventLimits};
use outbox_tests::bank::{Account, BankDb, BellRang, SCHEMA};
use outbox_tests::{Fixture, Log, on_each_database};
use serde_json::Value;

on_each_database!(
    an_event_above_a_limit_is_refused_and_nothing_is_stored,
    the_default_limits_warn_long_before_they_refuse,
);

#[domain_event(version = 1, name = "file.uploaded")]
struct Uploaded {
    content: Value,
}

const ROWS: &str = "SELECT (SELECT count(*) FROM account) + (SELECT count(*) FROM outbox_message) \
                    + (SELECT count(*) FROM outbox_scheduled)";

/// An event and its context that have exactly this size for one option of `EventLimits`.
fn sized(option: &str, size: usize) -> (Uploaded, MessageContext) {
    let (mut content, mut context) = (Value::Null, MessageContext::new());
    match option {
        "payload_bytes" => content = "x".repeat(size - r#"{"content":""}"#.len()).into(),
        "nesting" => (1..size).for_each(|_| content = Value::Array(vec![content.take()])),
        _ => {
            // One value has at most 4 KiB.
            for start in (0..size).step_by(4_000) {
                let bytes = (size - start).min(4_000);
                context = context.header(format!("{start:05}"), "x".repeat(bytes - 5));
            }
        }
    }
    (Uploaded { content }, context)
}

#[derive(Debug, Clone, Copy)]
enum RaiseMode {
    Plain,
    Scheduled,
    InTransaction,
    /// In a transaction of the caller.
    Joined,
}

/// Commits a new account with a small event, and the given event.
async fn commit<DB: BankDb>(
    outbox: &Outbox<DB>,
    way: RaiseMode,
    (event, context): (Uploaded, MessageContext),
) -> Result<(), Error> {
    let mut transaction = None;
    let mut uow = match way {
        RaiseMode::Joined => {
            let own = transaction.insert(outbox.pool().begin().await.unwrap());
            outbox.join(own, context).await?
        }
        _ => outbox.begin(context).await?,
    };
    let mut account = Account::without_event(&uuid::Uuid::new_v4().to_string());
    uow.add(&mut account).await?;
    if let RaiseMode::InTransaction = way {
        uow.connection().await?;
    }
    uow.raise(BellRang { times: 1 })?;
    match way {
        RaiseMode::Scheduled => uow.raise_after(event, Duration::from_secs(3_600))?,
        _ => uow.raise(event)?,
    }
    uow.commit().await?;
    match transaction {
        Some(transaction) => outbox.commit(transaction).await,
        None => Ok(()),
    }
}

async fn an_event_above_a_limit_is_refused_and_nothing_is_stored<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let limits = EventLimits::new()
        .payload_bytes(1_000)
        .nesting(8)
        .header_bytes(100);
    let outbox = Outbox::builder("test", fixture.pool.clone());
    let outbox = outbox.event_limits(limits).build().unwrap();
    let mut rows = 0;
    for (option, limit) in [
        ("payload_bytes", 1_000),
        ("nesting", 8),
        ("header_bytes", 100),
    ] {
        for way in [
            RaiseMode::Plain,
            RaiseMode::Scheduled,
            RaiseMode::InTransaction,
            RaiseMode::Joined,
        ] {
            let refused = commit(&outbox, way, sized(option, limit + 1)).await;
            let error = refused.unwrap_err();
            assert!(matches!(error, Error::EventTooLarge { .. }), "{error}");
            let text = format!("`{option}` must be at most {limit}, got {}", limit + 1);
            assert!(error.to_string().contains(&text), "{way:?}: {error}");
            assert_eq!(error.failure_kind(), FailureKind::Permanent);
            assert_eq!(fixture.number(ROWS).await, rows, "{option}, {way:?}");

            commit(&outbox, way, sized(option, limit)).await.unwrap();
            rows += 3;
            assert_eq!(fixture.number(ROWS).await, rows, "{option}, {way:?}");
        }
    }
}

async fn the_default_limits_warn_long_before_they_refuse<DB: BankDb>(fixture: Fixture<DB>) {
    fixture.run_sql(SCHEMA).await;
    let (log, _guard) = Log::record();
    for (option, usual) in [
        ("payload_bytes", 1 << 20),
        ("nesting", 127),
        ("header_bytes", 64 << 10),
    ] {
        for (size, warnings) in [(usual, 0), (usual + 1, 1), (usual + 2, 1)] {
            let committed = commit(&fixture.outbox, RaiseMode::Plain, sized(option, size));
            committed.await.unwrap();
            let text = log.text();
            let lines = text.lines().filter(|line| line.contains("file.uploaded"));
            let lines = lines.filter(|line| line.contains(option));
            assert_eq!(lines.count(), warnings, "{option} of {size}: {text}");
        }
    }
}

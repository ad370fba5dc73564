//! Sagas and external calls that can never run are reported at startup.
#![allow(dead_code)]

use outbox_runtime::prelude::*;
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

on_each_database!(the_app_starts_and_warns_about_each_forgotten_attribute);

#[domain_event(version = 1, name = "unused.asked")]
struct Asked {
    id: i64,
}

const FORGOTTEN_SAGA: u32 = line!() + 1;
#[saga(id = i64)]
struct Forgotten {}

impl Forgotten {
    fn asked(_: &Asked, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

#[saga(id = i64)]
struct CompleteV1 {}

#[saga(id = i64, version = 2, upcast_from = CompleteV1)]
struct Complete {}

impl From<CompleteV1> for Complete {
    fn from(_: CompleteV1) -> Self {
        Self {}
    }
}

#[saga(consumer = "unused.complete", correlate = id)]
impl Complete {
    fn asked(_: &Asked, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }
}

#[external_call(name = "unused.call", on_unknown = repeat)]
async fn named(_: &Asked, _: &Call) -> Result<(), CallError> {
    Ok(())
}

// The name is the same, as after copying a call.
const FORGOTTEN_CALL: u32 = line!() + 1;
#[external_call(name = "unused.call", on_unknown = repeat)]
async fn forgotten(_: &Asked, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[idempotent_handler(consumer = "unused.handler", key = "{message_id}", after = named)]
async fn handle<DB: Backend>(_: Envelope<Asked>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

async fn the_app_starts_and_warns_about_each_forgotten_attribute<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let (log, _guard) = Log::record();
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(|_| false)
        .without_relay();
    app.start().await.unwrap().shutdown().await.unwrap();
    let text = log.text();
    let warnings: Vec<_> = text
        .lines()
        .filter(|line| line.contains("app/unused.rs"))
        .collect();
    let expected = [
        format!(":{FORGOTTEN_SAGA}: the saga `app::unused::Forgotten` never runs"),
        format!(":{FORGOTTEN_CALL}: the external call `app::unused::forgotten` is never made"),
    ];
    assert_eq!(warnings.len(), expected.len(), "{text}");
    for (warning, expected) in warnings.iter().zip(expected) {
        assert!(
            warning.contains("WARN") && warning.contains(&expected),
            "{warning}"
        );
    }
}

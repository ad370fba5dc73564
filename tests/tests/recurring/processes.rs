//! A job starts a process for each item, and a trace shows the branch of one.

use outbox_runtime::inspect::{Services, Trace};
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::clock::Issued;
use crate::{DAY, app, raise};

on_each_database!(
    each_item_gets_its_own_correlation_id_and_keeps_its_cause,
    a_trace_shows_only_the_branch_of_its_aggregate,
);

#[domain_event(version = 1)]
struct RunWanted {
    invoices: i64,
    has_own_ids: bool,
}

#[domain_event(version = 1)]
struct RenewalDue {
    invoice: i64,
}

#[idempotent_handler(consumer = "dunning.run", key = "{message_id}")]
async fn run<DB: Backend>(event: Envelope<RunWanted>, uow: &mut UnitOfWork<'_, DB>) -> Result<()> {
    for invoice in 0..event.invoices {
        if event.has_own_ids && invoice > 0 {
            uow.set_correlation_id(format!("renewal-{invoice}"))?;
        }
        match invoice {
            2 => uow.raise_after(RenewalDue { invoice }, std::time::Duration::ZERO)?,
            ..10 => uow.raise(RenewalDue { invoice })?,
            _ => uow.raise_for("Invoice", format!("i-{invoice}"), 1, Archived {})?,
        }
    }
    Ok(())
}

#[domain_event(version = 1)]
struct Archived {}

#[idempotent_handler(consumer = "dunning.issue", key = "{event.invoice}")]
async fn issue<DB: Backend>(
    event: Envelope<RenewalDue>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let invoice = event.invoice;
    uow.raise_for("Invoice", format!("i-{invoice}"), 1, Issued { invoice })
}

async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    invoices: i64,
    has_own_ids: bool,
) -> TestApp<DB> {
    let app = TestApp::start(app(&fixture.outbox, "dunning"))
        .await
        .unwrap();
    raise(
        &fixture.outbox,
        RunWanted {
            invoices,
            has_own_ids,
        },
    )
    .await;
    app.handle_all().await.unwrap();
    app
}

/// The trace, and each step with its depth.
async fn trace<DB: Backend>(outbox: &Outbox<DB>, id: &str) -> (Trace, String) {
    let mut services = Services::new();
    services.add("test", outbox.operations());
    let trace = services.trace(id).await;
    let steps = trace
        .steps
        .iter()
        .map(|step| format!("{} {}", step.depth, step.input));
    let steps = Vec::from_iter(steps).join(", ");
    (trace, steps)
}

async fn each_item_gets_its_own_correlation_id_and_keeps_its_cause<DB: TestDatabase>(
    fixture: Fixture<DB>,
) {
    let app = start(&fixture, 4, true).await;
    let job = app
        .published::<RunWanted>()
        .unwrap()
        .remove(0)
        .metadata
        .message_id
        .to_string();
    let items = app.published::<RenewalDue>().unwrap();
    assert!(
        items
            .iter()
            .all(|item| item.metadata.causation_id.as_ref() == Some(&job))
    );
    let ids = Vec::from_iter(items.iter().map(|item| &*item.metadata.correlation_id));
    assert_eq!(ids, [&job, "renewal-1", "renewal-2", "renewal-3"]);

    let (trace, steps) = trace(&fixture.outbox, "i-3").await;
    assert_eq!(steps, "0 RunWanted, 1 RenewalDue, 2 Issued");
    assert_eq!(
        (&*trace.correlation_id, trace.branch_of),
        ("renewal-3", None)
    );
    assert!(trace.steps.iter().all(|step| step.state.is_some()));

    let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
    assert!(matches!(uow.set_correlation_id(""), Err(Error::Context(_))));
}

async fn a_trace_shows_only_the_branch_of_its_aggregate<DB: TestDatabase>(fixture: Fixture<DB>) {
    let app = start(&fixture, 700, false).await;
    app.advance(4 * DAY).await.unwrap();
    let (last, steps) = trace(&fixture.outbox, "i-699").await;
    assert_eq!(steps, "0 RunWanted, 1 Archived");
    assert_eq!(
        (last.is_truncated, last.steps[1].aggregate_id.as_deref()),
        (false, Some("i-699"))
    );
    let (one, steps) = trace(&fixture.outbox, "i-7").await;
    assert_eq!(
        steps,
        "0 RunWanted, 1 RenewalDue, 2 Issued, 3 timeout remind, 4 ReminderWanted"
    );
    assert_eq!(
        (one.branch_of.as_deref(), one.sagas.len()),
        (Some("i-7"), 1)
    );
    let (whole, _) = trace(&fixture.outbox, &one.correlation_id).await;
    assert!(whole.is_truncated && whole.branch_of.is_none());
}

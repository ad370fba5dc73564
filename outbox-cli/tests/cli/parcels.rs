//! A service whose events say what their handlers do.

use outbox_runtime::broker::DatabaseBroker;
use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, TestDatabase};
use tokio::sync::watch;

pub const DEAD: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'dead'";
pub const RETRYING: &str = "SELECT count(*) FROM outbox_parked WHERE state = 'retrying'";

#[domain_event(version = 1)]
struct ParcelSent {
    parcel: String,
    plan: String,
}

#[domain_event(version = 1)]
struct LabelWanted {}

#[domain_event(version = 1)]
pub struct ParcelArrived {
    pub parcel: String,
}

/// Handlers with the plan `wait:` continue when it is `true`.
pub type Gate = watch::Sender<bool>;

#[idempotent_handler(consumer = "parcel.mail", key = "{message_id}", timeout = "10m")]
async fn mail<DB: Backend>(
    event: Envelope<ParcelSent>,
    uow: &mut UnitOfWork<'_, DB>,
    State(gate): State<Gate>,
) -> Result<(), HandlerError> {
    match event.plan.split_once(':') {
        Some(("dead", text)) => return Err(HandlerError::permanent(text.to_owned())),
        Some(("retry", text)) => return Err(HandlerError::transient(text.to_owned())),
        Some(("label", _)) => uow.raise(LabelWanted {}).unwrap(),
        Some(("wait", _)) => drop(gate.subscribe().wait_for(|is_open| *is_open).await),
        _ => {}
    }
    Ok(())
}

#[idempotent_handler(consumer = "parcel.label", key = "{message_id}")]
async fn label<DB: Backend>(
    _: Envelope<LabelWanted>,
    _: &mut UnitOfWork<'_, DB>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("no paper"))
}

#[external_call(name = "parcel.postage", on_unknown = retry(within = "24h"))]
async fn postage(event: &ParcelSent, _: &Call) -> Result<u8, CallError> {
    match event.plan.as_str() {
        "unknown" => Err(CallError::unknown("connection reset")),
        "rejected" => Err(CallError::permanent("status 422")),
        _ => Ok(1),
    }
}

#[idempotent_handler(consumer = "parcel.pay", key = "{event.parcel}", after = postage)]
async fn pay<DB: Backend>(
    _: Envelope<ParcelSent>,
    _: &mut UnitOfWork<'_, DB>,
    _: Answer<u8>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent("the account is frozen"))
}

#[saga(id = String, events(LabelWanted))]
struct Shipment {}

#[saga(consumer = "parcel.saga", correlate = parcel)]
impl Shipment {
    fn sent(_: &ParcelSent, saga: &mut SagaContext<Self>) -> Self {
        saga.raise(LabelWanted {});
        Self {}
    }

    fn arrived(&mut self, _: &ParcelArrived, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

/// An app with the consumers whose names end with one of these words.
pub fn app<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static str,
    gate: &Gate,
) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .state(gate.clone())
        .select_consumers(move |name| {
            name.strip_prefix("parcel.")
                .is_some_and(|end| consumers.contains(end))
        })
}

/// Starts it on the database. A failed message stays in retry.
pub async fn start<DB: TestDatabase>(
    fixture: &Fixture<DB>,
    consumers: &'static str,
) -> outbox_runtime::app::RunningApp {
    let app = app(fixture, consumers, &Gate::default());
    app.broker(DatabaseBroker::new(&fixture.outbox))
        .start()
        .await
        .unwrap()
}

/// Commits an event of a parcel. Its correlation id is `request-` and the number of earlier events.
pub async fn send<DB: TestDatabase>(fixture: &Fixture<DB>, parcel: &str, plan: &str) {
    let insert = format!(
        r#"INSERT INTO outbox_message (event_type, aggregate_type, aggregate_id, sequence, correlation_id, payload)
           SELECT 'ParcelSent', 'Parcel', '{parcel}', count(*) + 1, 'request-' || count(*), '{{"parcel": "{parcel}", "plan": "{plan}"}}'
           FROM outbox_message"#
    );
    fixture.run_sql(&insert).await;
    fixture.outbox.wake();
}

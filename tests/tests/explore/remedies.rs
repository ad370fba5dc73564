//! The advice fits the mistake, and mends it.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{Exploration, TestApp};
use sqlx::Sqlite;

use crate::hotel::*;

/// The keys that a provider has received.
type Keys = Arc<Mutex<Vec<String>>>;

#[external_call(name = "keyed", on_unknown = retry(within = "1h"), handler(key = "{event.payment}"))]
async fn charge_with_key(_: &Paid, call: &Call, State(keys): State<Keys>) -> Result<(), CallError> {
    keys.lock().unwrap().push(call.key().to_owned());
    Ok(())
}

#[idempotent_handler(consumer = "waits.charge", key = "{event.booking}")]
async fn charge(event: Envelope<Booked>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    let (id, cents, root) = (event.booking, 900, AggregateRoot::new());
    uow.add(&mut Charge { id, cents, root }).await
}

/// It fails until the charge exists.
#[idempotent_handler(consumer = "waits.refund", key = "{event.booking}")]
async fn refund(event: Envelope<Cancelled>, uow: &mut UnitOfWork<'_, Sqlite>) -> Result<()> {
    uow.update(&event.booking, |charge: &mut Charge| charge.cents = 0)
        .await
}

/// The cancellation comes from another aggregate than the booking.
fn two_aggregates(prefix: &'static str) -> Exploration<'static> {
    TestApp::explore(async move || {
        let app = start::<Sqlite>(prefix).await?;
        add_card(app.outbox()).await?;
        book(app.outbox()).await?;
        app.handle_all().await?;
        let (mut uow, root) = (
            app.outbox().begin(MessageContext::new()).await?,
            AggregateRoot::new(),
        );
        let mut other = Booking { id: 2, root };
        other.raise_cancelled(1);
        uow.add(&mut other).await?;
        uow.commit().await?;
        app.handle_all().await?;
        Ok(app)
    })
}

async fn advice(exploration: Exploration<'_>) -> String {
    let error = exploration.await.unwrap_err().to_string();
    error.lines().nth(1).unwrap().to_owned()
}

#[tokio::test]
async fn one_consumer_name_is_advised_only_for_one_aggregate() {
    let one = TestApp::explore(async || book_and_cancel(start::<Sqlite>("two").await?).await);
    assert_eq!(
        advice(one).await,
        "`Booked` and `Cancelled` come from one aggregate, so give their handlers one consumer name, and different keys"
    );
    let two = advice(two_aggregates("two")).await;
    assert!(
        two.contains("no consumer name orders them") && two.contains("return an error until"),
        "{two}"
    );
    assert!(two_aggregates("waits").await.unwrap() > 0);
}

#[tokio::test]
async fn a_crashed_call_is_advised_to_send_its_key() {
    let explore = |knows_keys| {
        TestApp::<Sqlite>::explore(async move || {
            let keys = Keys::default();
            let app = app(new_outbox().await, "keyed").state(keys.clone());
            let app = pay(TestApp::start(app).await?).await?;
            let keys = keys.lock().unwrap().clone();
            app.observe(
                "charges",
                if knows_keys {
                    BTreeSet::from_iter(keys).len()
                } else {
                    keys.len()
                },
            );
            Ok(app)
        })
    };
    assert!(
        advice(explore(false))
            .await
            .starts_with("send `call.key()`")
    );
    assert_eq!(explore(true).await.unwrap(), 5);
}

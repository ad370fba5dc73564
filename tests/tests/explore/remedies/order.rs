//! A consumer is held back.

use outbox_runtime::testing::envelope;

use super::*;

const ONE_NAME: &str = "give them one consumer name";

#[idempotent_handler(consumer = "waits.charge", key = "{event.booking}")]
async fn charge(event: Envelope<Booked>, uow: &mut Uow<'_>) -> Result<()> {
    let (id, cents, root) = (event.booking, 900, AggregateRoot::new());
    uow.add(&mut Charge { id, cents, root }).await
}

/// It fails until the charge exists.
#[idempotent_handler(consumer = "waits.refund", key = "{event.booking}")]
async fn refund(event: Envelope<Cancelled>, uow: &mut Uow<'_>) -> Result<()> {
    uow.update(&event.booking, |charge: &mut Charge| charge.cents = 0)
        .await
}

/// The refund leaves a row, so that a later charge has no effect.
#[idempotent_handler(consumer = "either.refund", key = "{event.booking}")]
async fn refund_first(event: Envelope<Cancelled>, uow: &mut Uow<'_>) -> Result<()> {
    let (id, cents, root) = (event.booking, 0, AggregateRoot::new());
    match uow.find::<Charge>(&id).await? {
        Some(_) => refund(event, uow).await,
        None => uow.add(&mut Charge { id, cents, root }).await,
    }
}

#[idempotent_handler(consumer = "either.charge", key = "{event.booking}")]
async fn charge_unless_refunded(event: Envelope<Booked>, uow: &mut Uow<'_>) -> Result<()> {
    match uow.find::<Charge>(&event.booking).await? {
        Some(_) => Ok(()),
        None => charge(event, uow).await,
    }
}

/// The cancellation comes from another aggregate than the booking.
fn two_aggregates(prefix: &'static str) -> Exploration<'static> {
    TestApp::explore(async move || {
        let app = start::<Sqlite>(prefix).await?;
        add_card(app.outbox()).await?;
        book(app.outbox()).await?;
        app.handle_all().await?;
        let mut uow = app.outbox().begin(MessageContext::new()).await?;
        let root = AggregateRoot::new();
        let mut other = Booking { id: 2, root };
        other.raise_cancelled(1);
        uow.add(&mut other).await?;
        uow.commit().await?;
        app.handle_all().await?;
        Ok(app)
    })
}

/// `mistakes.rs` tests the consumer `one`, which follows this advice.
#[tokio::test]
async fn events_of_one_aggregate_need_one_consumer_name() {
    let raised = TestApp::explore(async || book_and_cancel(start::<Sqlite>("two").await?).await);
    let advice = "if the handlers of `Booked` and `Cancelled` use the same data, give them one consumer name";
    advises(raised, advice).await;
    let delivered = TestApp::explore(async || {
        let app = start::<Sqlite>("two").await?;
        add_card(app.outbox()).await?;
        app.deliver(&envelope(Booked { booking: 1 })).await?;
        app.deliver(&envelope(Cancelled { booking: 1 })).await?;
        Ok(app)
    });
    advises(
        delivered,
        "if one aggregate raises `Booked` and `Cancelled`",
    )
    .await;
}

#[tokio::test]
async fn events_of_two_aggregates_need_handlers_for_each_order() {
    let advice = "the same in each order, or let the later handler return an error until";
    let error = advises(two_aggregates("two"), advice).await;
    assert!(!error.contains(ONE_NAME), "{error}");
    passes(two_aggregates("waits")).await;
    passes(two_aggregates("either")).await;
}

#[domain_event(version = 1)]
struct Noted {}

const COUNT: &str = "count(*) FROM notes";

#[idempotent_handler(consumer = "apart.write", key = "{message_id}")]
async fn write(_: &Paid, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, 900).await
}

#[idempotent_handler(consumer = "apart.count", key = "{message_id}")]
async fn count(_: &Paid, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, COUNT).await
}

#[idempotent_handler(consumer = "joined", key = "{message_id}")]
async fn write_and_count(event: &Paid, uow: &mut Uow<'_>) -> Result<()> {
    write(event, uow).await?;
    count(event, uow).await
}

#[idempotent_handler(consumer = "chained.write", key = "{message_id}")]
async fn write_and_raise(event: &Paid, uow: &mut Uow<'_>) -> Result<()> {
    write(event, uow).await?;
    uow.raise(Noted {})
}

#[idempotent_handler(consumer = "chained.count", key = "{message_id}")]
async fn count_later(_: &Noted, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, COUNT).await
}

#[tokio::test]
async fn two_steps_for_one_event_need_one_handler_or_another_event() {
    let advice = "do both steps in one handler, or let the earlier one raise an event";
    let explore = |prefix| {
        TestApp::explore(async move || {
            observe_notes(pay(TestApp::start(with_notes(prefix).await).await?).await?).await
        })
    };
    advises(explore("apart"), advice).await;
    passes(explore("joined")).await;
    passes(explore("chained")).await;
}

#[domain_event(version = 1)]
struct Repriced {
    cents: i64,
}

#[idempotent_handler(consumer = "history.loads", key = "{message_id}")]
async fn list_current_price(_: &Repriced, uow: &mut Uow<'_>) -> Result<()> {
    let cents = uow.get::<Charge>(&1).await?.cents;
    note(uow, cents).await
}

#[idempotent_handler(consumer = "history.reads", key = "{message_id}")]
async fn list_price(event: &Repriced, uow: &mut Uow<'_>) -> Result<()> {
    note(uow, event.cents).await
}

#[tokio::test]
async fn a_projection_needs_its_values_in_the_event() {
    let explore = |prefix| {
        TestApp::explore(async move || {
            let app = TestApp::start(with_notes(prefix).await).await?;
            let (id, cents, root) = (1, 900, AggregateRoot::new());
            let mut charge = Charge { id, cents, root };
            let mut uow = app.outbox().begin(MessageContext::new()).await?;
            uow.add(&mut charge).await?;
            uow.raise(Repriced { cents })?;
            uow.commit().await?;
            app.handle_all().await?;
            let mut uow = app.outbox().begin(MessageContext::new()).await?;
            uow.update(&id, |one: &mut Charge| one.cents = 500).await?;
            uow.commit().await?;
            app.handle_all().await?;
            Ok(app)
        })
    };
    let advice = "put the values that it needs into the event";
    let error = advises(explore("history.loads"), advice).await;
    assert!(!error.contains("later handler"), "{error}");
    passes(explore("history.reads")).await;
}

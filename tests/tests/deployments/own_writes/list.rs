//! A list of orders, other consumers of its events, and requests that wait for them.

use std::time::Duration;

use outbox_runtime::inbox::{TrackedEvents, WaitOutcome};
use outbox_runtime::prelude::*;
use outbox_runtime::{Once, OnceRequest};
use outbox_test_support::PATIENCE;
use outbox_tests::TestDatabase;

pub const LIST: &str = "order-list";
/// The events of this order become dead letters.
pub const BROKEN: i64 = -1;
/// The events of this order are retried.
pub const RETRIED: i64 = -2;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    pub order: i64,
}

#[domain_event(version = 1)]
pub struct OrderPacked {
    pub order: i64,
}

/// A line of the list.
#[domain_event(version = 1)]
pub struct OrderListed {}

fn add_line<DB: Backend>(uow: &mut UnitOfWork<'_, DB>, order: i64) -> Result<(), HandlerError> {
    match order {
        BROKEN => Err(HandlerError::permanent("a bug")),
        RETRIED => Err(HandlerError::transient("a dependency is down")),
        _ => uow
            .raise_for("Line", order, 1, OrderListed {})
            .map_err(HandlerError::transient),
    }
}

macro_rules! handlers {
    ($($name:ident($event:ident, $($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(event: Envelope<$event>, uow: &mut UnitOfWork<'_, DB>) -> Result<(), HandlerError> {
            add_line(uow, event.order)
        }
    )*};
}

handlers! {
    placed(OrderPlaced, consumer = "order-list", key = "{event.order}");
    packed(OrderPacked, consumer = "order-list", key = "packed:{aggregate_id}:{sequence}");
    renamed(OrderPlaced, consumer = "order-table", renamed_from = "order-rows", key = "{event.order}");
    newest(OrderPlaced, consumer = "order-news", key = "{message_id}", expires_after = "10m",
        sequence(of = "{aggregate_id}", late = skip));
    printed(OrderPlaced, consumer = "order-label", key = "{event.order}", after = print_label);
}

#[external_call(name = "label.print", on_unknown = repeat, timeout = "2m")]
async fn print_label(_: &OrderPlaced, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[saga(id = i64, events(OrderListed))]
struct Packing {}

#[saga(consumer = "order-packing", correlate = order, after_end = ignore)]
impl Packing {
    fn placed(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
        Self {}
    }

    fn packed(&mut self, _: &OrderPacked, saga: &mut SagaContext<Self>) -> Next {
        saga.raise(OrderListed {});
        Next::Complete
    }
}

pub async fn lines<DB: TestDatabase>(outbox: &Outbox<DB>, order: i64) -> i64 {
    let sql = format!(
        "SELECT count(*) FROM outbox_message WHERE aggregate_type = 'Line' AND aggregate_id = '{order}'"
    );
    DB::number(outbox.pool(), &sql).await
}

pub type Raise<'a, DB> = &'a dyn Fn(&mut UnitOfWork<'static, DB>) -> Result<()>;

pub async fn commit<DB: Backend>(
    outbox: &Outbox<DB>,
    consumer: &str,
    raise: Raise<'_, DB>,
) -> TrackedEvents {
    let mut uow = outbox.begin(MessageContext::new()).await.unwrap();
    let events = uow.track_events_for(consumer).unwrap();
    raise(&mut uow).unwrap();
    uow.commit().await.unwrap();
    events
}

pub async fn place<DB: Backend>(outbox: &Outbox<DB>, order: i64) -> TrackedEvents {
    commit(outbox, LIST, &|uow| uow.raise(OrderPlaced { order })).await
}

/// Waits for the events, and then finds the order in the list once.
pub async fn read_own_write<DB: TestDatabase>(
    outbox: Outbox<DB>,
    events: TrackedEvents,
    order: i64,
) {
    let outcome = outbox.wait_until_handled(&events, PATIENCE).await;
    assert_eq!(
        (outcome, lines(&outbox, order).await),
        (WaitOutcome::Handled, 1),
        "order {order}"
    );
}

pub async fn post<DB: Backend>(outbox: &Outbox<DB>, order: i64, timeout: Duration) -> Result<u16> {
    // ANCHOR: wait
    let mut uow = outbox.begin(MessageContext::new()).await?;
    let events = uow.track_events_for("order-list")?;
    uow.raise(OrderPlaced { order })?;
    uow.commit().await?;

    let status = match outbox.wait_until_handled(&events, timeout).await {
        WaitOutcome::Handled => 201,
        _ => 202, // The order is stored, but the list may lack it.
    };
    // ANCHOR_END: wait
    Ok(status)
}

pub async fn post_once<DB: Backend>(
    outbox: &Outbox<DB>,
    request: OnceRequest,
    order: i64,
    timeout: Duration,
) -> Result<(i64, WaitOutcome)> {
    // ANCHOR: once
    let (order, events) = match outbox.begin_once(MessageContext::new(), &request).await? {
        Once::Done(answer) => answer,
        Once::New(mut uow) => {
            let events = uow.track_events_for("order-list")?;
            uow.raise(OrderPlaced { order })?;
            uow.commit((order, events)).await?
        }
    };
    let outcome = outbox.wait_until_handled(&events, timeout).await;
    // ANCHOR_END: once
    Ok((order, outcome))
}

//! The program that the tests open in rust-analyzer and document with rustdoc.

use outbox_runtime::{entity, prelude::*};

pub struct Offered;

typed_id! {
    pub struct OrderId(i64);
}

#[domain_event(version = 1)]
#[derive(Debug)]
pub struct Placed {
    pub order: OrderId,
}

#[domain_event(version = 2, name = "paid", upcast_from = PaidBefore, key = "{receipt}")]
pub struct Paid {
    pub order: OrderId,
    pub receipt: i64,
}

#[domain_event(version = 1, name = "paid")]
pub struct PaidBefore {
    pub order: OrderId,
}

impl From<PaidBefore> for Paid {
    fn from(old: PaidBefore) -> Self {
        Self { order: old.order, receipt: 0 }
    }
}

#[domain_event(version = 1)]
#[derive(Debug)]
pub struct Filled {}

#[domain_event(transparent)]
#[derive(Debug)]
pub enum ShelfEvent {
    Full(Filled),
}

#[value_object]
#[derive(Debug, Clone)]
pub struct Sku(String);

#[value_object]
#[derive(Debug, Clone)]
pub enum Currency {
    Euro,
    Yen,
}

#[value_object]
#[derive(Debug, Clone)]
pub struct Money {
    cents: i64,
    currency: Currency,
}

#[value_object]
#[derive(Debug)]
pub enum Progress {
    Open,
    Sent { parcel: Sku },
}

#[value_object(stored_as = i16)]
#[derive(Debug)]
pub enum Urgency {
    Low = 1,
    High = 2,
}

#[value_object(id)]
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct ShelfId {
    hall: i32,
    owner: OrderId,
}

#[value_object(children)]
#[derive(Debug)]
pub struct Extras(Vec<Money>);

#[entity]
#[derive(Debug)]
pub struct Line {
    id: i32,
    article: Sku,
    amount: i16,
    #[entity(embed)]
    price: Money,
}

#[aggregate(events(Placed, Paid), unique(number))]
#[derive(Debug)]
pub struct Order {
    id: OrderId,
    number: String,
    gift: Option<Sku>,
    billed_in: Currency,
    #[aggregate(embed)]
    progress: Progress,
    #[aggregate(json)]
    notes: Vec<String>,
    #[aggregate(skip)]
    views: u8,
    #[aggregate(children = "lines", unordered)]
    items: Vec<Line>,
    root: AggregateRoot,
}

#[aggregate(events(ShelfEvent), stored_copy)]
pub struct Shelf {
    #[aggregate(id, embed)]
    place: ShelfId,
    stock: Sku,
    root: AggregateRoot,
}

#[external_call(name = "a", on_unknown = ask(look_up))]
async fn charge(_: &Placed, _: &Call) -> Result<i64, CallError> {
    Ok(1)
}

async fn look_up(_: &Placed, _: &Call) -> Result<Lookup<i64>, CallError> {
    Ok(Lookup::Found(1))
}

fn give_up(failed: Envelope<Placed>) -> Paid {
    Paid { order: failed.event.order, receipt: 0 }
}

#[idempotent_handler(consumer = "b", key = "{message_id}", after = charge, final_failure = give_up)]
async fn book<DB: Stores<Order>>(event: &Placed, uow: &mut UnitOfWork<'_, DB>, _: Answer<i64>) -> Result<()> {
    uow.get::<Order>(&event.order).await.map(drop)
}

mod bank {
    use super::*;

    #[external_call(name = "c", on_unknown = repeat)]
    pub async fn refund(_: &Paid) -> Result<(), CallError> {
        Ok(())
    }
}

#[idempotent_handler(consumer = "d", key = "{event.receipt}", after = crate::bank::refund)]
async fn close<DB: Backend>(_: Envelope<Paid>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

#[external_call(name = "e", on_unknown = repeat, handler(key = "{message_id}", final_failure = give_up))]
async fn mail(_: &Placed) -> Result<(), CallError> {
    Ok(())
}

#[saga(id = OrderId, events(Paid))]
pub struct Checkout {
    attempts: i64,
}

#[saga(consumer = "f", correlate = order)]
impl Checkout {
    fn begin(_: &Placed, _: &mut SagaContext<Self>) -> Self {
        Self { attempts: 0 }
    }

    #[correlate(event.order.clone())]
    fn finish(&mut self, _: &Paid, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }

    #[timeout]
    fn expire(&mut self, _: &mut SagaContext<Self>) -> Next {
        Next::Complete
    }
}

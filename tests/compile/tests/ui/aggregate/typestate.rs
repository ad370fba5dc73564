use std::marker::PhantomData;

use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid;

pub struct Placed;
pub struct Paid;

// There is only one error, because code that uses the aggregate still compiles.
#[aggregate(events(OrderPaid))]
pub struct Order<S = Placed> {
    id: i64,
    state: PhantomData<S>,
    root: AggregateRoot,
}

impl<S> Order<S> {
    pub fn pay(mut self) -> Order<Paid> {
        self.raise(OrderPaid);
        Order {
            id: self.id,
            state: PhantomData,
            root: self.root,
        }
    }
}

pub async fn pay(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    let order = uow.get::<Order<Placed>>(&1).await?;
    uow.save(&mut order.pay()).await
}

fn main() {}

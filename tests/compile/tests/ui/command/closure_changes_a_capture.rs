use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub async fn sum(outbox: Shop, context: MessageContext, mut sum: Sum) -> Result<()> {
    outbox.execute(context, &1, |order: &mut Order| sum.add(order)).await
}

pub async fn place(outbox: Shop, context: MessageContext, mut order: Order) -> Result<()> {
    outbox.transact(context, async |uow| uow.add(&mut order).await).await
}

fn main() {}

// With a type of `std`, the error would depend on whether `rust-src` is installed.
pub struct Sum(i64);

impl Sum {
    fn add(&mut self, order: &Order) {
        self.0 += order.cents;
    }
}

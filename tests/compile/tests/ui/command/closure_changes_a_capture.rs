use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub async fn sum(outbox: Shop, context: MessageContext, mut sum: i64) -> Result<()> {
    outbox.execute(context, &1, |order: &mut Order| sum += order.cents).await
}

pub async fn place(outbox: Shop, context: MessageContext, mut order: Order) -> Result<()> {
    outbox.transact(context, async |uow| uow.add(&mut order).await).await
}

fn main() {}

use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub async fn price(outbox: Shop, context: MessageContext) -> Result<i64> {
    outbox.execute(context, &1, |order: &mut Order| order.cents).await
}

fn main() {}

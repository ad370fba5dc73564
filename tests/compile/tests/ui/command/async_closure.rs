use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub async fn reset(outbox: Shop, context: MessageContext) -> Result<()> {
    outbox.execute(context, &1, async |order: &mut Order| order.cents = 0).await
}

fn main() {}

use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub async fn by_value(outbox: Shop, context: MessageContext, id: i64) -> Result<()> {
    outbox.execute(context, id, |order: &mut Order| order.cents = 0).await
}

pub async fn other_type(outbox: Shop, context: MessageContext, id: String) -> Result<()> {
    outbox.execute(context, &id, |order: &mut Order| order.cents = 0).await
}

fn main() {}

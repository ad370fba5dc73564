use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub struct NotOpen;

pub async fn pay(outbox: Shop, context: MessageContext) -> Result<(), NotOpen> {
    outbox.transact(context, async |_| Err(NotOpen)).await
}

fn main() {}

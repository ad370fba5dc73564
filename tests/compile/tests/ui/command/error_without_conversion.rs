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
    Ok(outbox.execute(context, &1, |_: &mut Order| Err(NotOpen)).await?)
}

fn main() {}

use outbox_runtime::prelude::*;

#[aggregate(table = "orders")]
pub struct Order {
    id: i64,
    cents: i64,
    root: AggregateRoot,
}

type Shop = Outbox<outbox_runtime::__private::sqlx::Sqlite>;

pub struct Receipt;

pub async fn pay(outbox: Shop, context: MessageContext, request: &outbox_runtime::OnceRequest) -> Result<Receipt> {
    Ok(outbox.execute_once(context, request, &1, |_: &mut Order| Ok::<_, Error>(Receipt)).await?)
}

fn main() {}

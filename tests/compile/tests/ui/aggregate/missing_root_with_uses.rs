use outbox_runtime::prelude::*;

#[aggregate(unique(code))]
pub struct Order {
    #[aggregate(generated)]
    id: i64,
    code: String,
}

async fn touch(uow: &mut UnitOfWork<'_, sqlx::Sqlite>, id: &i64) -> Result<()> {
    let mut order = uow.get::<Order>(id).await?;
    uow.next_id::<Order>().await?;
    uow.find_by(Order::by_code("a")).await?;
    uow.save(&mut order).await
}

fn main() {}

use outbox_runtime::prelude::*;

#[value_object(tag = "kind")]
pub enum Payment {
    Cash,
    Card { number: String },
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(embed)]
    payment: Payment,
    root: AggregateRoot,
}

async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.get::<Order>(&1).await?;
    Ok(())
}

fn main() {}

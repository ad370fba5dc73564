use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPlaced {
    order_id: i64,
}

#[domain_event(version = 1)]
pub struct OrderPaid {
    order_id: i64,
}

#[saga(id = i64)]
pub struct Fulfilment;

#[saga(consumer = "fulfilment", correlate = order_id)]
impl Fulfilment {
    fn placed(_: &OrderPlaced, _: &mut SagaContext<Self>) -> Self {
        Self
    }

    async fn paid(
        &mut self,
        _: &OrderPaid,
        _: &mut SagaContext<Self>,
        uow: &mut UnitOfWork<'_, sqlx::Postgres>,
    ) -> Result<Next> {
        uow.connection().await?;
        Ok(Next::Complete)
    }
}

fn main() {}

use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn list(_: Vec<Envelope<OrderPaid>>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn count(_: &[OrderPaid], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", expires_after = "10m")]
async fn show(_: &[Envelope<OrderPaid>], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn borrow(_: &[&Envelope<OrderPaid>], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}", batch = 50)]
async fn sized(_: &[Envelope<OrderPaid>], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn by_value(_: [Envelope<OrderPaid>], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn inside_out(_: Envelope<Vec<OrderPaid>>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn array(_: &[Envelope<OrderPaid>; 10], _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn boxed(_: Box<[Envelope<OrderPaid>]>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

type Batch = [Envelope<OrderPaid>];
type Borrowed<'a> = &'a Batch;

#[idempotent_handler(key = "{message_id}")]
async fn alias(_: &Batch, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

#[idempotent_handler(key = "{message_id}")]
async fn borrowed_alias(_: Borrowed<'_>, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}

use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct OrderPaid {
    pub order_id: i64,
}

#[idempotent_handler(key = "{message_id}")]
async fn ship(
    _: Envelope<OrderPaid>,
    _: &mut UnitOfWork<'_, sqlx::Sqlite>,
    _: State<std::rc::Rc<u8>>,
) -> Result<()> {
    Ok(())
}

fn main() {}

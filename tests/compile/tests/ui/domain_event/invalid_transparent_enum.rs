use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
pub struct Planned {
    pub item: i64,
}

#[domain_event(version = 1)]
pub struct Done {
    pub item: i64,
}

#[domain_event(transparent, version = 1)]
pub enum WithVersion {
    Planned(Planned),
}

#[domain_event(transparent)]
pub enum WithFields {
    Started { item: i64 },
    Stopped,
}

#[domain_event(transparent)]
pub enum WithAttribute {
    #[domain_event(name = "item.planned")]
    Planned(Planned),
}

#[domain_event(transparent)]
pub struct NoEnum(Planned);

#[domain_event]
pub enum WithoutArguments {
    Planned(Planned),
}

#[idempotent_handler(key = "{message_id}")]
async fn project(_: &WithFields, _: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    Ok(())
}

fn main() {}

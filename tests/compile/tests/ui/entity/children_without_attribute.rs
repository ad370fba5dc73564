use outbox_runtime::entity;
use outbox_runtime::prelude::*;

pub struct Note;

#[entity]
pub struct Part {
    id: i64,
    #[entity(children = "notes", unordered)]
    notes: Vec<Note>,
}

#[aggregate]
pub struct Order {
    id: i64,
    #[aggregate(children = "parts", unordered)]
    parts: Vec<Part>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}

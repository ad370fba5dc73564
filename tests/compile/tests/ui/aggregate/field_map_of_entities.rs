use std::collections::BTreeMap;

use outbox_runtime::entity;
use outbox_runtime::prelude::*;

#[entity]
pub struct Line {
    id: i64,
}

#[aggregate]
pub struct Order {
    id: i64,
    lines: BTreeMap<i64, Line>,
    root: AggregateRoot,
}

pub async fn load(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<Order> {
    uow.get(&1).await
}

fn main() {}

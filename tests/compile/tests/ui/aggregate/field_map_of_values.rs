use std::collections::BTreeMap;

use outbox_runtime::prelude::*;

#[value_object]
struct Money {
    cents: i64,
    currency: String,
}

#[aggregate(table = "policies")]
struct Policy {
    id: i64,
    covers: BTreeMap<String, Money>,
    root: AggregateRoot,
}

async fn load<DB: Stores<Policy>>(uow: &mut UnitOfWork<'_, DB>) -> Result<Policy> {
    uow.get(&1).await
}

async fn renew(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    let mut policy = load(uow).await?;
    uow.save(&mut policy).await
}

fn main() {}

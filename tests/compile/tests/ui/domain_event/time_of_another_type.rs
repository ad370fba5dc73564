use std::time::SystemTime;

use outbox_runtime::prelude::*;

#[domain_event(version = 1)]
struct ReminderDue {}

fn remind(uow: &mut UnitOfWork<'_, sqlx::Sqlite>) -> Result<()> {
    uow.raise_at(ReminderDue {}, SystemTime::now())
}

fn main() {}

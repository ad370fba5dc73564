use outbox_runtime::{Result, UnitOfWork};
use sqlx::{PgPool, Postgres};

pub type Outbox = outbox_runtime::Outbox<Postgres>;
pub type Uow<'a> = UnitOfWork<'a, Postgres>;

pub fn outbox(pool: PgPool) -> Result<Outbox> {
    Outbox::builder("shop", pool).schema("messaging").build()
}

pub mod billing;
pub mod order;
pub mod web;

use outbox_runtime::prelude::*;
use sqlx::Postgres;

pub fn app(outbox: &Outbox<Postgres>) -> anyhow::Result<App<Postgres>> {
    Ok(App::new(outbox.clone()))
}

pub mod db;
pub mod order;
pub mod web;

use outbox_runtime::prelude::*;

pub fn app(outbox: &db::Outbox) -> anyhow::Result<App<sqlx::Postgres>> {
    Ok(App::new(outbox.clone()))
}

//! The traps of MySQL and MariaDB. The other programs run their generic tests on them in modules `on_mysql`.
#![cfg(all(feature = "sqlite", feature = "postgres", feature = "mysql"))]
#![allow(clippy::unwrap_used, clippy::panic, clippy::indexing_slicing)]

mod bounds;
mod columns;
mod ddl;
mod defaults;
mod joined;
mod migrations;
mod relay;
mod settings;
mod transactions;
mod values;

use outbox_runtime::prelude::*;
use outbox_tests::{Fixture, bank};
use sqlx::mysql::{MySql, MySqlConnectOptions};

const POSITION: &str = "SELECT min(position) FROM outbox_shard";
const HIGHEST_POSITION: &str = "SELECT max(position) FROM outbox_shard";

/// An app that checks only the tables of [`columns::Product`].
fn app_with_products<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    App::new(outbox.clone())
        .without_table_check::<bank::Account>()
        .without_table_check::<bounds::Voucher>()
        .without_table_check::<defaults::Cart>()
        .without_table_check::<defaults::Member>()
        .without_table_check::<joined::Tour>()
        .broker(InProcessBroker::new())
}

fn app<DB: Backend>(outbox: &Outbox<DB>) -> App<DB> {
    app_with_products(outbox).without_table_check::<columns::Product>()
}

/// Why an app does not start.
async fn refusal(app: App<MySql>) -> String {
    let error = app.start().await.unwrap_err();
    format!("{error} {error:?}")
}

async fn begin(outbox: &Outbox<MySql>) -> UnitOfWork<'static, MySql> {
    outbox.begin(MessageContext::new()).await.unwrap()
}

fn connect_options(fixture: &Fixture<MySql>) -> MySqlConnectOptions {
    (*fixture.pool.connect_options()).clone()
}

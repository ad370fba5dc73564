//! A table whose id is not unique: the warning at startup, and handlers that write to it.

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope};
use outbox_tests::bank::{Account, BankDb, id};
use outbox_tests::{Fixture, Log, on_each_database};

on_each_database!(
    the_start_warns_unless_an_index_makes_the_id_unique,
    a_handler_that_hits_several_rows_stores_nothing,
);

#[domain_event(version = 1, name = "tenants.fee-due")]
struct FeeDue {}

#[idempotent_handler(consumer = "tenants.fee", key = "{message_id}")]
async fn charge_fee<DB: Stores<Account>>(
    _: Envelope<FeeDue>,
    uow: &mut UnitOfWork<'_, DB>,
) -> Result<()> {
    let mut account = uow.get::<Account>(&id("shared")).await?;
    account.deposit(-1);
    uow.save(&mut account).await
}

const TABLE: &str = "CREATE TABLE account (tenant TEXT, id TEXT, cents BIGINT, version BIGINT";

fn app<DB: BankDb>(fixture: &Fixture<DB>) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .select_consumers(|name| name == "tenants.fee")
}

async fn the_start_warns_unless_an_index_makes_the_id_unique<DB: BankDb>(fixture: Fixture<DB>) {
    let (log, _guard) = Log::record();
    for (rest, warnings) in [
        (")", 1),
        (", PRIMARY KEY (tenant, id))", 1),
        (", UNIQUE (id, tenant))", 1),
        (
            ", PRIMARY KEY (tenant)); CREATE INDEX plain ON account (id)",
            1,
        ),
        (
            "); CREATE UNIQUE INDEX part ON account (id) WHERE cents > 0",
            1,
        ),
        (", PRIMARY KEY (id))", 0),
        (", PRIMARY KEY (tenant, id), UNIQUE (id))", 0),
    ] {
        // MySQL has no partial indexes.
        if DB::NAME == "MySQL" && rest.contains("WHERE") {
            continue;
        }
        let table = format!("DROP TABLE IF EXISTS account; {TABLE}{rest}");
        fixture.run_sql(&table).await;
        log.clear();
        let app = app(&fixture).without_relay().without_consumers();
        let running = app.keep_everything().start().await.unwrap();
        running.shutdown().await.unwrap();
        let text = log.text();
        let found = text.matches("has no unique index on `id` alone").count();
        assert_eq!(found, warnings, "{rest}: {text}");
    }
}

async fn a_handler_that_hits_several_rows_stores_nothing<DB: BankDb>(fixture: Fixture<DB>) {
    let rows = "INSERT INTO account VALUES ('blue', 'shared', 0, 1), ('red', 'shared', 0, 1)";
    fixture.run_sql(&format!("{TABLE}); {rows}")).await;
    let app = TestApp::start(app(&fixture)).await.unwrap();
    app.deliver(&envelope(FeeDue {})).await.unwrap();
    let error = app.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("matches several rows"), "{error}");
    let unchanged = "SELECT count(*) FROM account WHERE cents = 0 AND version = 1";
    assert_eq!(fixture.number(unchanged).await, 2);
    assert_eq!(fixture.events().await, 0);
    assert_eq!(
        fixture.number("SELECT count(*) FROM inbox_message").await,
        0
    );
}

//! What the checks at startup say about tenants.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::shop::*;

on_each_database!(
    #[mysql]
    each_key_without_the_tenant_gets_a_warning,
    #[mysql]
    stored_rows_without_a_tenant_get_a_warning,
    #[mysql]
    a_switch_that_would_lose_running_sagas_is_refused,
);

#[idempotent_handler(consumer = "import", key = "{event.order}", without_tenant)]
async fn import<DB: Backend>(_: Envelope<Paid>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// The warnings about tenants.
pub async fn warnings<DB: Backend>(app: App<DB>) -> Vec<String> {
    let (log, _guard) = Log::record();
    let running = app
        .broker(InProcessBroker::new())
        .without_relay()
        .start()
        .await
        .unwrap();
    running.shutdown().await.unwrap();
    let text = log.text();
    let lines = text
        .lines()
        .filter(|line| line.contains("WARN") && line.contains("tenant"));
    lines.map(str::to_owned).collect()
}

#[track_caller]
pub fn assert_each_once(lines: &[String], parts: &[&str]) {
    for part in parts {
        assert_eq!(
            lines.iter().filter(|line| line.contains(part)).count(),
            1,
            "{part}: {lines:#?}"
        );
    }
}

async fn each_key_without_the_tenant_gets_a_warning<DB: TestDatabase>(fixture: Fixture<DB>) {
    for shared in [tenants(), tenants().separate_keys_except(["blue", "green"])] {
        let lines = warnings(app(&outbox(&fixture, shared))).await;
        let parts = [
            "the key of the handler `tenants::shop::invoice`",
            "the stream of the handler `tenants::shop::book`",
            "the id of the saga `tenants::shop::Fulfilment`",
            "the business key of the event `ReportDue`",
        ];
        assert_each_once(&lines, &parts);
        let is_wrong = |line: &String| {
            ["redeem", "VoucherUsed", "end_day"]
                .iter()
                .any(|name| line.contains(name))
        };
        assert!(!lines.iter().any(is_wrong), "{lines:#?}");
    }
    for separate in [
        tenants().separate_keys(),
        tenants().separate_keys_except(["blue"]),
    ] {
        assert_eq!(warnings(app(&outbox(&fixture, separate))).await, [""; 0]);
    }
    let separate = app(&outbox(&fixture, tenants().separate_keys()));
    let lines = warnings(separate.select_consumers(|name| name == "import")).await;
    assert_each_once(
        &lines,
        &["`tenants::startup::import` lacks the tenant, because its messages can lack it"],
    );
    let (log, _guard) = Log::record();
    place(&outbox(&fixture, tenants()), of("blue"), 1)
        .await
        .unwrap();
    assert!(log.text().contains("the key of a request lacks the tenant"));
}

async fn stored_rows_without_a_tenant_get_a_warning<DB: TestDatabase>(fixture: Fixture<DB>) {
    let old = start(&fixture.outbox).await;
    place(&fixture.outbox, MessageContext::new(), 1)
        .await
        .unwrap();
    old.handle_all().await.unwrap();
    old.shutdown().await.unwrap();
    place(&fixture.outbox, MessageContext::new(), 2)
        .await
        .unwrap();

    let declared = tenants().separate_keys_except(["blue"]);
    let job = |app: App<DB>| {
        app.recurring(
            "job",
            Cron::new("0 0 29 2 *", "UTC").unwrap(),
            ReportDue { order: 0 },
        )
    };
    let lines = warnings(job(app(&outbox(&fixture, declared.clone())))).await;
    let parts = [
        "running sagas",
        "scheduled events",
        "recurring events",
        "pending events",
        "a declared schedule",
    ];
    assert_each_once(&lines, &parts);
    let with_default = outbox(&fixture, declared.default_tenant("blue"));
    assert_eq!(warnings(app(&with_default)).await, [""; 0]);
    let lines = warnings(job(app(&with_default))).await;
    assert_each_once(&lines, &["would run only for the default tenant"]);
}

async fn a_switch_that_would_lose_running_sagas_is_refused<DB: TestDatabase>(fixture: Fixture<DB>) {
    let before = outbox(&fixture, tenants().separate_keys_except(["blue"]));
    let running = start(&before).await;
    for tenant in ["blue", "green"] {
        place(&before, of(tenant), 1).await.unwrap();
    }
    running.handle_all().await.unwrap();
    running.shutdown().await.unwrap();
    for (after, expected) in [
        (
            tenants().separate_keys(),
            "of the tenant \"blue\" have keys without",
        ),
        (tenants(), "of the tenant \"green\" have keys with the"),
    ] {
        let app = app(&outbox(&fixture, after)).broker(InProcessBroker::new());
        let error = app.start().await.unwrap_err().to_string();
        assert_eq!(error.matches(expected).count(), 2, "{error}");
        assert!(
            error.contains("running sagas") && error.contains("recurring events"),
            "{error}"
        );
    }

    fixture
        .run_sql("DELETE FROM inbox_saga; DELETE FROM outbox_recurring")
        .await;
    let lines = warnings(app(&outbox(&fixture, tenants().separate_keys()))).await;
    assert_each_once(
        &lines,
        &["1 scheduled events", "the inbox has keys without a tenant"],
    );
}

#[tokio::test]
async fn an_invalid_declaration_is_refused() {
    let fixture = outbox_tests::sqlite().await;
    for (declared, cause) in [
        (
            tenants().setting("app.tenant"),
            "SQLite has neither settings nor schemas",
        ),
        (tenants().default_tenant(""), "must have 1 to 255 bytes"),
        (
            outbox_runtime::Tenants::header("eventchain"),
            "is set by the runtime",
        ),
    ] {
        let error = Outbox::builder("test", fixture.pool.clone())
            .tenants(declared)
            .build()
            .unwrap_err();
        assert!(error.to_string().contains(cause), "{error}");
    }
}

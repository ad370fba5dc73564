//! What the checks at startup say about tenants.

use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_runtime::testing::TestApp;
use outbox_tests::{Fixture, Log, TestDatabase, on_each_database};

use crate::shop::*;

on_each_database!(
    #[mysql]
    each_key_without_the_tenant_gets_a_warning,
    #[mysql]
    stored_rows_without_a_tenant_get_a_warning,
    #[mysql]
    a_switch_that_would_lose_running_sagas_is_refused,
    a_job_that_needs_a_tenant_gets_no_declared_tick,
);

#[idempotent_handler(consumer = "import", key = "{event.order}", without_tenant)]
async fn import<DB: Backend>(_: Envelope<Paid>, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
    Ok(())
}

/// The warnings about tenants.
async fn warnings<DB: Backend>(app: App<DB>) -> Vec<String> {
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
fn assert_each_once(lines: &[String], parts: &[&str]) {
    for part in parts {
        assert_eq!(
            lines.iter().filter(|line| line.contains(part)).count(),
            1,
            "{part}: {lines:#?}"
        );
    }
}

async fn each_key_without_the_tenant_gets_a_warning<DB: TestDatabase>(fixture: Fixture<DB>) {
    for shared in [
        tenants().keep_shared_keys(),
        tenants().separate_keys_except(["blue", "green"]),
    ] {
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
    for separate in [tenants(), tenants().separate_keys_except(["blue"])] {
        assert_eq!(warnings(app(&outbox(&fixture, separate))).await, [""; 0]);
    }
    let separate = app(&outbox(&fixture, tenants().separate_keys()));
    let lines = warnings(separate.select_consumers(|name| name == "import")).await;
    assert_each_once(
        &lines,
        &["`tenants::startup::import` lacks the tenant, because its messages can lack it"],
    );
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
    let lines = warnings(app(&outbox(&fixture, declared.clone()))).await;
    let parts = [
        "running sagas",
        "scheduled events",
        "recurring events",
        "pending events",
    ];
    assert_each_once(&lines, &parts);
    let with_default = outbox(&fixture, declared.default_tenant("blue"));
    assert_eq!(warnings(app(&with_default)).await, [""; 0]);
}

/// With a default tenant, it would run for that one alone.
async fn a_job_that_needs_a_tenant_gets_no_declared_tick<DB: TestDatabase>(fixture: Fixture<DB>) {
    let job = |app: App<DB>| {
        let cron = Cron::new("0 0 * * *", "UTC").unwrap();
        app.recurring("job", cron, ReportDue { order: 0 })
    };
    let with_default = outbox(&fixture, tenants().default_tenant("blue"));
    for outbox in [&outbox(&fixture, tenants()), &with_default] {
        let error = TestApp::start(job(app(outbox))).await.unwrap_err();
        let refusal = "`tenants::shop::report` needs one; add `without_tenant`";
        assert!(error.to_string().contains(refusal), "{error}");
    }

    // Another program declares the schedule.
    let declaring = job(app(&with_default).select_consumers(|_| false));
    let declaring = TestApp::start(declaring).await.unwrap();
    declaring.advance(DAY).await.unwrap();
    declaring.handle_all().await.unwrap();
    let tick = declaring.published::<ReportDue>().unwrap().remove(0);
    declaring.shutdown().await.unwrap();
    let worker = start(&with_default).await;
    worker.deliver(&tick).await.unwrap();
    let error = worker.handle_all().await.unwrap_err().to_string();
    assert!(error.contains("add `without_tenant`"), "{error}");
    assert_eq!(effects(&worker, "blue"), "");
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
        (
            tenants().keep_shared_keys(),
            "of the tenant \"green\" have keys with the",
        ),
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
    let builder = Outbox::builder("test", fixture.pool.clone()).tenants(tenants());
    let accepted = builder.accept_change("keys of the tenant blue");
    let lines = warnings(app(&accepted.build().unwrap())).await;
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

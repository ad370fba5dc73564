//! The command shows and selects tenants, although it has only the database.

use outbox_runtime::Tenants;
use outbox_runtime::prelude::*;
use outbox_runtime::recurring::Cron;
use outbox_tests::{Fixture, TestDatabase, insert_events, on_each_database};
use serde_json::json;

use crate::command::{CONFIRMED, outbox};
use crate::parcels::DEAD;
use crate::rows::park;

on_each_database!(
    #[mysql]
    failed_messages_are_shown_and_selected_by_tenant,
    #[mysql]
    the_schedules_of_one_tenant_end,
);

#[domain_event(version = 1, key = "{member}")]
struct FeeDue {
    member: i64,
}

/// Starts and stops an app that has tenants.
async fn declare<DB: TestDatabase>(fixture: &Fixture<DB>) -> Outbox<DB> {
    let tenants = Tenants::header("club")
        .default_tenant("koala")
        .separate_keys_except(["koala"]);
    let builder = Outbox::builder(fixture.outbox.service(), fixture.outbox.pool().clone());
    let service = builder.tenants(tenants).build().unwrap();
    let app = App::new(service.clone())
        .without_table_check::<outbox_tests::bank::Account>()
        .select_consumers(|_| false)
        .without_consumers()
        .without_relay();
    app.start().await.unwrap().shutdown().await.unwrap();
    service
}

async fn failed_messages_are_shown_and_selected_by_tenant<DB: TestDatabase>(fixture: Fixture<DB>) {
    let run = async |args: &str| outbox(&fixture.url, args).await;
    fixture.run_sql(&insert_events("member", 1..=700)).await;
    park(&fixture, "fees", "id > 0").await;
    for change in [
        r#"headers = '{"club": "emu", "other": "wombat"}' WHERE id > 3"#,
        r#"headers = '{"club": "wombat", "other": "private"}' WHERE id IN (4, 690)"#,
        r#"headers = '{"club": "Wombat"}' WHERE id = 300"#,
        "headers = 'invalid' WHERE id = 2",
        "aggregate_type = 'outbox.schedule' WHERE id = 3",
    ] {
        fixture
            .run_sql(&format!("UPDATE outbox_parked_message SET {change}"))
            .await;
    }
    let discard = format!("messages discard --tenant wombat {CONFIRMED}");
    run(&discard).await.check(2, &["can't select a tenant"]);
    assert!(!run("messages list").await.stdout.contains("TENANT"));

    declare(&fixture).await;
    for args in ["messages causes", "messages list", "messages show 4"] {
        assert!(
            !run(args)
                .await
                .check(0, &["wombat"])
                .stdout
                .contains("private")
        );
    }
    let causes = run("messages causes --json").await.json();
    assert_eq!(
        causes["databases"][0]["causes"][0]["tenants"],
        json!(["emu", "koala", "wombat"])
    );
    for (filter, expected) in [
        ("wombat", json!([4, 690])),
        ("wombat --after 4 --limit 1", json!([690])),
        ("koala", json!([1])),
        ("wom%", json!([])),
    ] {
        let page = run(&format!("messages list --json --tenant {filter}"))
            .await
            .json();
        let messages = page["databases"][0]["messages"].as_array().unwrap();
        let ids = messages.iter().map(|one| one["id"].clone());
        assert_eq!(serde_json::Value::from_iter(ids), expected, "{filter}");
    }
    run(&discard).await.check(0, &[]);
    assert_eq!(fixture.number(DEAD).await, 698);
    run(&format!("messages requeue --tenant koala {CONFIRMED}"))
        .await
        .check(0, &[]);
    assert_eq!(fixture.number(DEAD).await, 697);
}

async fn the_schedules_of_one_tenant_end<DB: TestDatabase>(fixture: Fixture<DB>) {
    let run = async |args: &str| outbox(&fixture.url, args).await;
    let end = |tenant| format!("schedules end --tenant {tenant} {CONFIRMED}");
    run(&end("emu")).await.check(2, &["can't select a tenant"]);
    let service = declare(&fixture).await;
    let cron = Cron::new("0 8 29 2 *", "UTC").unwrap();
    for (tenant, members) in [("emu", 205), ("emu2", 1), ("koala", 2)] {
        let context = MessageContext::new().header("club", tenant);
        let mut uow = service.begin(context).await.unwrap();
        for member in 0..members {
            uow.raise_every(FeeDue { member }, cron.clone())
                .await
                .unwrap();
        }
        uow.commit().await.unwrap();
    }
    run("schedules end --dry-run").await.check(2, &["required"]);
    run("schedules end --tenant emu --dry-run")
        .await
        .check(0, &["205 schedule(s)", "and 185 more"]);
    run(&end("emu")).await.check(0, &["Done: 205 "]);
    run(&end("koala")).await.check(0, &["Done: 2 "]);
    let names = fixture.texts("SELECT name FROM outbox_recurring").await;
    assert_eq!(names, ["FeeDue/@emu2/0"]);
    run("audit")
        .await
        .check(0, &["end_tenant_schedules", "emu"]);
}

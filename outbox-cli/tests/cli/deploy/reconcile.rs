//! The nightly job fails for lost events, and succeeds for a healthy service.

use std::process::ExitCode;

use clap::Parser;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;

use super::{RULES, between, read};
use crate::command::{CONFIRMED, outbox};
use crate::flow::KiteOrdered;

const JOB: &str = "deploy/kubernetes/reconcile.yaml";

#[test]
fn the_alert_selects_the_job() {
    let selector = format!("{}.*", between(&read(JOB), "\n  name: ", "\n")[0]);
    assert_eq!(between(&read(RULES), "cronjob=~\"", "\""), [&selector; 2]);
}

#[tokio::test]
async fn the_job_fails_for_a_loss_but_not_for_a_backlog_or_a_duplicate() {
    let fixture = outbox_tests::sqlite().await;
    let line = between(&read(JOB), "args: [", "]")[0].replace(['"', ','], "");
    let arguments = line.strip_prefix("outbox ").unwrap();
    // The exit codes of the service's own program, and of the installed command.
    let check = async |own: u8, installed: i32, text: &str| {
        let output = outbox(&fixture.url, arguments).await;
        output.check(installed, &[text]);
        let cli = outbox_cli::Cli::parse_from(line.split(' '));
        let code = cli.run_with(fixture.outbox.operations()).await;
        assert_eq!(code, ExitCode::from(own), "{text}");
    };
    let order = async || {
        let mut uow = fixture.outbox.begin(MessageContext::new()).await.unwrap();
        uow.raise(KiteOrdered { kite: "red".into() }).unwrap();
        uow.commit().await.unwrap();
    };
    let handle_all = async || {
        let app = App::new(fixture.outbox.clone())
            .without_table_check::<outbox_tests::bank::Account>()
            .select_consumers(|name| name == "kite.pack");
        let app = TestApp::start(app).await.unwrap();
        app.handle_all().await.unwrap();
        app.shutdown().await.unwrap();
    };
    let pass_minutes = async |minutes: u32| {
        for (table, time) in [
            ("outbox_message", "occurred_at"),
            ("inbox_consumer", "registered_at"),
        ] {
            let sql = format!("UPDATE {table} SET {time} = {time} - {minutes} * 60000");
            fixture.run_sql(&sql).await;
        }
    };

    handle_all().await;
    check(0, 0, "no events").await;
    order().await;
    pass_minutes(30).await;
    check(0, 0, "1 committed, 0 published").await;
    let lose = "UPDATE outbox_shard SET position = (SELECT max(id) FROM outbox_message)";
    fixture.run_sql(lose).await;
    check(0, 0, "1 committed, 1 published").await;
    // The job has missed a night.
    pass_minutes(48 * 60).await;
    check(1, 1, "outbox republish kite.pack").await;

    let repair = format!("republish kite.pack {CONFIRMED}");
    outbox(&fixture.url, &repair).await.check(0, &[]);
    handle_all().await;
    check(0, 0, "No event is known to be missing").await;

    order().await;
    handle_all().await;
    pass_minutes(120).await;
    check(0, 1, "skipped duplicate").await;

    let unreachable = outbox("down=sqlite://missing/x", arguments).await;
    unreachable.check(2, &["Incomplete without down"]);
}

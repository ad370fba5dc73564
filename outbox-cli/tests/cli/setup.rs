//! Migrations, manuals, and the command in a service's own program.

use std::process::ExitCode;

use clap::{CommandFactory, Parser};
use outbox_cli::Cli;
use outbox_tests::{Fixture, TestDatabase, on_each_database};

use crate::command::{outbox, with_parameter};

on_each_database!(a_plan_changes_nothing_and_is_valid_sql);

async fn a_plan_changes_nothing_and_is_valid_sql<DB: TestDatabase>(fixture: Fixture<DB>) {
    let [planned, migrated] =
        ["a_", "b_"].map(|prefix| with_parameter(&fixture.url, &format!("outbox_prefix={prefix}")));
    let plan = outbox(&planned, "migrate --plan").await;
    fixture
        .run_sql(&plan.check(0, &["a_outbox_message"]).stdout)
        .await;
    outbox(&planned, "migrate").await.check(0, &["up to date"]);
    outbox(&migrated, "migrate")
        .await
        .check(0, &["Applied migration 1"]);
    assert_eq!(
        fixture.number("SELECT count(*) FROM b_outbox_shard").await,
        64
    );
}

#[tokio::test]
async fn completions_and_man_pages_need_no_database() {
    Cli::command().debug_assert();
    for shell in ["bash", "zsh", "fish"] {
        assert!(
            outbox("", &format!("completions {shell}"))
                .await
                .stdout
                .contains("compensate")
        );
    }
    let folder = tempfile::tempdir().unwrap();
    outbox("", &format!("man {}", folder.path().display()))
        .await
        .check(0, &[]);
    assert!(folder.path().join("outbox-sagas-list.1").exists());
}

#[tokio::test]
async fn a_service_mounts_the_command_on_its_own_outbox() {
    #[derive(Parser)]
    enum Program {
        Outbox(Cli),
    }
    let fixture = outbox_tests::sqlite().await;
    let own = outbox_runtime::Outbox::builder("shop", fixture.pool.clone())
        .prefix("own_")
        .build()
        .unwrap();
    let Program::Outbox(cli) =
        Program::parse_from(["shop", "outbox", "migrate", "--service", "shop"]);
    assert_eq!(
        tokio::spawn(cli.run_with(own.clone())).await.unwrap(),
        ExitCode::SUCCESS
    );
    own.check_migrations().await.unwrap();
    let audit = Cli::parse_from(["outbox", "audit", "--service", "shop"]);
    assert_eq!(audit.run_with(own.operations()).await, ExitCode::SUCCESS);
}

//! A failing handler is printed on standard error, unless the program has its own log.
#![cfg(feature = "sqlite")]

use std::env;
use std::process::Command;

use outbox_runtime::prelude::*;
use outbox_runtime::testing::{TestApp, envelope, sqlite_pool};
use outbox_tests::Log;
use outbox_tests::bank::Account;

const LOGGER: &str = "OUTBOX_TEST_LOGGER";

#[domain_event(version = 1, name = "unlogged.asked")]
struct Asked {
    word: String,
}

#[idempotent_handler(consumer = "unlogged", key = "{message_id}")]
async fn fail(
    _: Envelope<Asked>,
    _: &mut UnitOfWork<'_, sqlx::Sqlite>,
) -> Result<(), HandlerError> {
    Err(HandlerError::permanent(
        "no login at https://ada:swordfish@bank.test",
    ))
}

#[test]
fn only_a_program_without_a_logger_prints_a_failure() {
    let printed = |logger| {
        let mut child = Command::new(env::current_exe().unwrap());
        child.args(["--ignored", "--exact", "without_logger::child_process"]);
        let output = child.env(LOGGER, logger).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        String::from_utf8(output.stderr).unwrap()
    };
    let text = printed("none");
    assert!(
        text.contains("WARN outbox_runtime: ") && text.contains("no login at"),
        "{text}"
    );
    assert!(
        !text.contains("swordfish") && !text.contains("private"),
        "{text}"
    );
    assert_eq!([printed("tracing"), printed("log")], ["", ""]);
}

#[tokio::test]
#[ignore = "another test starts it"]
async fn child_process() {
    let logger = env::var(LOGGER).unwrap();
    let _log = (logger == "tracing").then(Log::record);
    if logger == "log" {
        tracing::log::set_max_level(tracing::log::LevelFilter::Error);
    }
    let app = App::new(Outbox::new("test", sqlite_pool().await.unwrap()))
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(|name| name == "unlogged");
    let app = TestApp::start(app).await.unwrap();
    app.deliver(&envelope(Asked {
        word: "private".into(),
    }))
    .await
    .unwrap();
    app.handle_all().await.unwrap_err();
}

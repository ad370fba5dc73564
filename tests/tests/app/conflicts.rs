//! Warnings about options that undo a guarantee of an attribute.

use std::time::Duration;

use outbox_runtime::prelude::*;
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, Log};
use sqlx::Sqlite;

#[domain_event(version = 1)]
struct Sown {}

#[external_call(name = "conflicts.operator", on_unknown = operator, timeout = "1m", handler)]
async fn careful(_: &Sown, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "conflicts.default", on_unknown = operator, handler)]
async fn quick(_: &Sown, _: &Call) -> Result<(), CallError> {
    Ok(())
}

#[external_call(name = "conflicts.repeat", on_unknown = repeat, timeout = "1m", handler)]
async fn repeated(_: &Sown) -> Result<(), CallError> {
    Ok(())
}

/// The lines with `part` that the start of an app logs.
async fn warnings(part: &str, configure: impl FnOnce(App<Sqlite>) -> App<Sqlite>) -> Vec<String> {
    let fixture: Fixture<Sqlite> = outbox_tests::sqlite().await;
    let (log, _guard) = Log::record();
    let app = App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .select_consumers(|name| name.starts_with("conflicts."));
    configure(app)
        .start()
        .await
        .unwrap()
        .shutdown()
        .await
        .unwrap();
    let text = log.text();
    let lines = text
        .lines()
        .filter(|line| line.contains("WARN") && line.contains(part));
    lines.map(str::to_owned).collect()
}

#[tokio::test]
async fn a_call_whose_result_a_shutdown_leaves_unknown_is_named() {
    let found = warnings("shutdown_deadline", App::database_broker).await;
    assert!(
        found.len() == 1 && found[0].contains("conflicts.operator"),
        "{found:?}"
    );
    let longer = |app: App<_>| {
        app.database_broker()
            .shutdown_deadline(Duration::from_secs(80))
    };
    assert_eq!(warnings("shutdown_deadline", longer).await, [""; 0]);
}

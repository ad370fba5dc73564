//! An app whose work can't run, or loses events or their order, does not start.
//!
//! A saga without its attribute stops each app of its program, so `app_startup.rs` tests it.
#![allow(dead_code)]

mod calls;
mod enums;
mod keys;
mod order;

use outbox_runtime::AppError;
use outbox_runtime::prelude::*;
use outbox_runtime::testing::TestApp;
use outbox_tests::bank::Account;
use outbox_tests::{Fixture, TestDatabase, sqlite};
use sqlx::Sqlite;

/// Declares handlers that do nothing. The inbox shows which events they have handled.
macro_rules! handlers {
    ($($name:ident($event:ty, $($argument:tt)*);)*) => {$(
        #[idempotent_handler($($argument)*)]
        async fn $name<DB: Backend>(_: &$event, _: &mut UnitOfWork<'_, DB>) -> Result<()> {
            Ok(())
        }
    )*};
}
use handlers;

fn app<DB: TestDatabase>(fixture: &Fixture<DB>, consumers: &'static [&str]) -> App<DB> {
    App::new(fixture.outbox.clone())
        .without_table_check::<crate::life::Order>()
        .without_table_check::<Account>()
        .database_broker()
        .select_consumers(|name| consumers.contains(&name))
}

/// Asserts that the app has exactly one problem for each expected text, in production and in the test kit.
async fn assert_problems(
    consumers: &'static [&str],
    configure: impl Fn(App<Sqlite>) -> App<Sqlite>,
    expected: &[&str],
) {
    let fixture = sqlite().await;
    let problems = match configure(app(&fixture, consumers)).start().await {
        Ok(running) => running.shutdown().await.map(|()| Vec::new()).unwrap(),
        Err(AppError::Startup(problems)) => problems,
        Err(error) => panic!("{error}"),
    };
    assert_eq!(
        problems.len(),
        expected.len(),
        "{consumers:?}: {problems:?}"
    );
    for expected in expected {
        let found = problems.iter().find(|one| one.message().contains(expected));
        let problem = found.unwrap_or_else(|| panic!("{problems:?}"));
        assert!(problem.location().unwrap().0.contains("refusals"));
    }
    if !problems.is_empty() {
        let registered = fixture.number("SELECT count(*) FROM inbox_consumer").await;
        assert_eq!(registered, 0);
    }
    let fixture = sqlite().await;
    match TestApp::start(configure(app(&fixture, consumers))).await {
        Ok(app) => {
            assert!(problems.is_empty(), "the test kit has started");
            app.shutdown().await.unwrap();
        }
        Err(error) => assert_eq!(error.to_string(), AppError::Startup(problems).to_string()),
    }
}

/// The number of events of a type that any consumer has handled.
async fn handled<DB: TestDatabase>(fixture: &Fixture<DB>, event_type: &str) -> i64 {
    let sql = format!("SELECT count(*) FROM inbox_message WHERE event_type = '{event_type}'");
    fixture.number(&sql).await
}

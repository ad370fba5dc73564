//! The service description. It has its own program, because the contracts test demands each registered event.
#![allow(
    clippy::unwrap_used,
    clippy::panic,
    clippy::indexing_slicing,
    unreachable_pub
)]

mod arguments;
mod changes;
mod files;
mod map;
mod releases;

use std::path::Path;

use outbox_contracts::{ContractError, DangerousChange, Description};
use outbox_runtime::prelude::*;
use sqlx::{Sqlite, SqlitePool};

fn pool() -> SqlitePool {
    SqlitePool::connect_lazy("sqlite::memory:").unwrap()
}

fn app(service: &str) -> App<Sqlite> {
    App::new(Outbox::new(service, pool()))
}

fn describe(app: &App<Sqlite>, release: &str, folder: impl AsRef<Path>) -> Description {
    Description::in_folder(app, folder.as_ref())
        .in_module(format!("description::releases::{release}"))
}

fn shop(release: &str, folder: impl AsRef<Path>) -> Description {
    describe(&app("shop"), release, folder)
}

#[track_caller]
fn dangers(result: Result<(), ContractError>) -> Vec<DangerousChange> {
    match result {
        Ok(()) => Vec::new(),
        Err(ContractError::Dangerous(changes)) => changes,
        Err(other) => panic!("{other}"),
    }
}

#[track_caller]
fn assert_error(result: Result<(), ContractError>, part: &str) {
    let text = result.unwrap_err().to_string();
    assert!(text.contains(part), "no {part:?} in: {text}");
}

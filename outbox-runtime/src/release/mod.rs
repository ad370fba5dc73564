//! Refuses the first start of a release that would misread stored data. See `docs/decisions/stored-names.md`.
//!
//! - `names.rs` collects the names of the program, for each of its crates.
//! - `history.rs` has those of earlier starts, and decides which of them belong to this program.
//! - `compare.rs` finds the differences, and `consumers.rs` those of the list of consumers. `upgrade.rs` uses the waiting
//!   events where no release has stored its names.
//! - `rows.rs` finds out whether a stored row needs a name.
//! - `outboxes.rs` finds the tables that another schema or prefix would leave behind.

mod compare;
mod consumers;
mod history;
mod migrate;
mod names;
mod outboxes;
mod rows;
mod upgrade;

use std::collections::BTreeMap;

pub(crate) use self::consumers::check_consumers;
use self::history::History;
use self::names::Program;
use self::rows::Rows;
use crate::service::{Service, store_write};
use crate::store::Error;

const CHECKING: &str = "comparing this release with the stored names";

/// A difference with which a release would misread stored data.
pub(crate) struct Change {
    /// The argument of `accept_change`.
    pub(crate) id: String,
    /// What has changed, its consequence, and how to keep the stored name.
    pub(crate) text: String,
}

/// Who starts a release.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Starter {
    Migration,
    App,
}

/// Checks the first start of this program's release, and stores its names. From then on, it always starts, and the next
/// release is compared with it.
///
/// # Errors
/// [`Error::ReleaseRefused`], or [`Error::Database`].
pub(crate) async fn check(service: &Service, starter: Starter) -> Result<(), Error> {
    let program = Program::of(service);
    // A relay or a tool reads no payloads.
    if program.is_empty() {
        return Ok(());
    }
    let history = History::read(service).await?;
    let mut new = history.unknown(program.rows());
    let mut is_first = program.crates().any(|name| !history.has_crate(name));
    if starter == Starter::App {
        // Instances without stored names can write events between the migration and the start.
        let mark = history.unknown([program.mark_of_app()]);
        is_first = !mark.is_empty();
        new.extend(mark);
    }
    if new.is_empty() {
        return Ok(());
    }
    let rows = Rows::read(service).await?;
    let mut changes = compare::changes(&history, &program, &rows).await?;
    if is_first {
        changes.extend(upgrade::changes(&history, &program, &rows));
    }
    if history.is_empty() && !rows.is_used().await? {
        changes.extend(outboxes::left_behind(service).await?);
    }
    refuse(service, changes)?;
    store_write!(
        service,
        "storing the names of this release",
        add_release(&new)
    )
}

/// Fails unless the program accepts each change.
pub(crate) fn refuse(service: &Service, changes: Vec<Change>) -> Result<(), Error> {
    let mut changes = BTreeMap::from_iter(changes.into_iter().rev().map(|one| (one.id, one.text)));
    changes.retain(|id, _| !service.accepted_changes.contains(id));
    let changes = Vec::from_iter(changes.into_iter().map(|(id, text)| {
        format!("{text}. If you mean the change, add `.accept_change({id:?})` to `Outbox::builder`")
    }));
    match changes.is_empty() {
        true => Ok(()),
        false => Err(Error::ReleaseRefused { changes }),
    }
}

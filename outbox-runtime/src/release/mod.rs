//! Refuses the first start of a release that would misread stored data. See `docs/decisions/stored-names.md`.
//!
//! - `names.rs` collects the names of the program, for each of its crates.
//! - `history.rs` has those of earlier starts, and decides which of them belong to this program.
//! - `compare.rs` finds the differences, and `consumers.rs` those of the list of consumers. `upgrade.rs` uses the waiting
//!   events where no release has stored its names.
//! - `rows.rs` finds out whether a stored row needs a name, and `change.rs` has the texts of the error.
//! - `outboxes.rs` finds the tables that another schema or prefix would leave behind.
//! - `tenant_keys.rs` compares the declaration of the tenants, and `policies.rs` checks their row-level security.

mod change;
mod compare;
mod consumers;
mod history;
mod migrate;
mod names;
mod outboxes;
mod policies;
mod rows;
mod tenant_keys;
mod upgrade;

use std::sync::atomic::Ordering;

pub(crate) use self::change::{Change, refuse};
pub(crate) use self::consumers::check_consumers;
use self::history::History;
use self::names::Program;
pub(crate) use self::policies::check_policies;
use self::rows::Rows;
use crate::service::{Service, store_write};
use crate::store::{Error, ReleaseRow};

const CHECKING: &str = "comparing this release with the stored names";

/// Who starts a release.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Starter {
    Migration,
    App { has_consumers: bool },
}

/// Checks the first start of this program's release, and stores its names. From then on, it always starts, and the next
/// release is compared with it.
///
/// # Errors
/// [`Error::ReleaseRefused`], or [`Error::Database`].
pub(crate) async fn check(service: &Service, starter: Starter) -> Result<(), Error> {
    let new = check_only(service, starter).await?;
    if !new.is_empty() {
        store_write!(
            service,
            "storing the names of this release",
            add_release(&new)
        )?;
    }
    if service.tenants.is_some() {
        service.has_checked_keys.store(true, Ordering::Relaxed);
    }
    Ok(())
}

/// Runs the comparison of [`check`], but stores nothing. It returns the rows that `check` would store.
pub(crate) async fn check_only(
    service: &Service,
    starter: Starter,
) -> Result<Vec<ReleaseRow>, Error> {
    let mut keys = None;
    // A relay, or a tool that only migrates, need not declare the tenants.
    if service.tenants.is_some()
        || matches!(
            starter,
            Starter::App {
                has_consumers: true
            }
        )
    {
        keys = service
            .compare_keys(&mut *service.connection().await?)
            .await?;
    }
    let mut new = compare_names(service, starter).await?;
    new.extend(keys);
    Ok(new)
}

async fn compare_names(service: &Service, starter: Starter) -> Result<Vec<ReleaseRow>, Error> {
    let program = Program::of(service);
    // A relay or a tool reads no payloads.
    if program.is_empty() {
        return Ok(Vec::new());
    }
    let history = History::read(service).await?;
    let mut new = history.unknown(program.rows());
    let mut is_first = program.crates().any(|name| !history.has_crate(name));
    if starter != Starter::Migration {
        // Instances without stored names can write events between the migration and the start.
        let mark = history.unknown([program.mark_of_app()]);
        is_first = !mark.is_empty();
        new.extend(mark);
    }
    if new.is_empty() {
        return Ok(new);
    }
    let rows = Rows::read(service).await?;
    let mut changes = compare::changes(&history, &program, &rows).await?;
    if is_first {
        changes.extend(upgrade::changes(&history, &program, &rows));
    }
    if history.has_no_names() && !rows.is_used().await? {
        changes.extend(outboxes::left_behind(service).await?);
    }
    refuse(service, changes).map(|()| new)
}

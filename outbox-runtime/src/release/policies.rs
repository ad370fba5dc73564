//! Refuses the first start of a release whose tenants' transactions would fail, because row-level security does not apply.
//!
//! A restart is not refused, because no working instance would be left to continue. Another role, setting or table makes
//! another release.

use std::collections::BTreeSet;

use super::history::History;
use super::names::{Program, row};
use crate::error::problem::Problem;
use crate::service::store_write;
use crate::store::{AggregateRegistration, Backend, Error};
use crate::unit_of_work::Outbox;

const CHECKING: &str = "checking row-level security";

/// Returns the problems of a first start. Without any, it stores that this release has passed. It leaves out the
/// aggregates in `skipped`.
pub(crate) async fn check_policies<DB: Backend>(
    outbox: &Outbox<DB>,
    skipped: &BTreeSet<&'static str>,
) -> Result<Vec<Problem>, Error> {
    let service = &outbox.inner.service;
    let tenants = service.tenants.filter(|tenants| tenants.has_policies());
    let Some(settings) = tenants.and_then(|tenants| tenants.settings(Some(""))) else {
        return Ok(Vec::new());
    };
    let failed = Error::database(CHECKING);
    let mut transaction = outbox.pool().begin().await.map_err(failed)?;
    let found = service
        .set_tenant::<DB>(&mut transaction, &settings)
        .await?;
    let mut problems = Vec::new();
    if let Err(error) = found.require_policies() {
        problems.push(Problem::new(error.to_string()));
    }
    let mut tables = BTreeSet::new();
    for one in AggregateRegistration::all().filter(|one| !skipped.contains(one.aggregate_type)) {
        if one.kind::<DB>().is_none_or(|kind| kind.is_without_tenant) {
            continue;
        }
        let facts = service
            .store
            .facts
            .read::<DB>(&mut transaction, (one.table)());
        let facts = facts.await.map_err(failed)?;
        tables.extend(facts.mapping.tables().map(ToString::to_string));
        if let Err(error) = facts.require_policies(one.aggregate_type) {
            problems.push(Problem::at(one.file, one.line, error.to_string()));
        }
    }
    transaction.rollback().await.map_err(failed)?;
    let crates = Vec::from_iter(Program::of(service).rows().map(|row| row.hash));
    let release = serde_json::json!((settings.name, found.role, tables, crates));
    let history = History::read(service).await?;
    let new = history.unknown([row("@policies", release.to_string())]);
    if new.is_empty() {
        for problem in problems.drain(..) {
            tracing::error!("the transactions of tenants will fail: {problem}");
        }
    } else if problems.is_empty() {
        store_write!(service, CHECKING, add_release(&new))?;
    }
    Ok(problems)
}

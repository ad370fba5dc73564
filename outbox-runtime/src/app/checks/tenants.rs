//! The checks at startup of a service with tenants.

use std::collections::{BTreeMap, BTreeSet};

use tracing::warn;

use crate::domain::{KeyedEvent, Tenants};
use crate::error::problem::Problem;
use crate::handler::HandlerRegistration;
use crate::inbox::Handlers;
use crate::saga::messages::TIMEOUT_EVENT;
use crate::service::Service;
use crate::store::{Error, HeaderRows, SAGA_PLACE};

const CHECKING: &str = "checking the tenants of stored rows";
const SHARED: &str = "so one tenant's value is taken for another's; separate the keys of the tenants, or add \
                      `unique_across_tenants` if no two tenants have the same value";

const WITHOUT_TENANT: &str = "because its messages can lack it; if they belong to tenants, put the tenant into the template, \
                              and add `unique_across_tenants`";

/// Returns the stored rows that the program would no longer find, and warns about those that it would refuse.
///
/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn check_stored_rows(
    service: &Service,
    tenants: &Tenants,
) -> Result<Vec<Problem>, Error> {
    let rows = service
        .store
        .waiting_headers(&mut *service.acquire().await?)
        .await;
    let (mut refused, mut lost) = (BTreeMap::<_, i64>::new(), BTreeMap::<_, i64>::new());
    let rows = rows.map_err(Error::database(CHECKING))?;
    for row in &rows {
        let kind = (describe(row), row.name.as_str());
        match tenants.resolve(&row.headers, needs_tenant(row)) {
            Err(_) => *refused.entry(kind).or_default() += row.count,
            Ok(tenant) if has_other_key(row, tenants, tenant) => {
                *lost
                    .entry((
                        kind,
                        tenant.unwrap_or_default(),
                        row.is_scoped,
                        is_certain(row, tenants),
                    ))
                    .or_default() += row.count;
            }
            Ok(_) => {}
        }
    }
    for ((what, name), count) in refused {
        warn!(
            name,
            count,
            "{what} lack a valid header `{}`, so they will become dead letters; set `Tenants::default_tenant`, or add \
             `without_tenant` to their handlers",
            tenants.header
        );
    }
    let mut problems = Vec::new();
    for (((what, name), tenant, is_scoped, is_certain), count) in lost {
        let (has, remedy) = match is_scoped {
            Some(true) => (
                "with",
                "keep the keys of this tenant separate, without `unique_across_tenants`",
            ),
            _ => (
                "without",
                "call `Tenants::keep_shared_keys`, or list the tenant in `separate_keys_except`",
            ),
        };
        let text = format!(
            "{count} {what} {name:?} of the tenant {tenant:?} have keys {has} the tenant, so this program would not find \
             them; {remedy}, until they have ended"
        );
        match is_certain {
            true => problems.push(Problem::new(text)),
            false => warn!("{text}"),
        }
    }
    Ok(problems)
}

/// Other programs can schedule events with keys of their own, and so can work without a tenant.
fn is_certain(row: &HeaderRows, tenants: &Tenants) -> bool {
    row.place == SAGA_PLACE
        || (row.place == "recurring" && tenants.named_in(&row.headers).is_some())
}

fn describe(row: &HeaderRows) -> String {
    match row.place.as_str() {
        SAGA_PLACE => "running sagas".to_owned(),
        place => format!("{place} events"),
    }
}

fn handlers_of(row: &HeaderRows) -> impl Iterator<Item = &'static HandlerRegistration> {
    HandlerRegistration::all().filter(|handler| match row.place == SAGA_PLACE {
        true => handler.consumer == row.name,
        false => handler.event_type == row.name,
    })
}

fn needs_tenant(row: &HeaderRows) -> bool {
    handlers_of(row).any(|handler| handler.needs_tenant)
}

/// Whether the stored key has the tenant and the program's lacks it, or the reverse.
fn has_other_key(row: &HeaderRows, tenants: &Tenants, tenant: Option<&str>) -> bool {
    let is_unique = match row.place == SAGA_PLACE {
        true => handlers_of(row)
            .next()
            .map(|saga| saga.is_unique_across_tenants),
        false => {
            let is_known = KeyedEvent::all().any(|event| event.name == row.name);
            is_known.then(|| KeyedEvent::is_unique(&row.name))
        }
    };
    let is_scoped = is_unique.map(|is_unique| !is_unique && !tenants.scope(tenant).is_empty());
    is_scoped
        .zip(row.is_scoped)
        .is_some_and(|(own, stored)| own != stored)
}

/// Warns about keys that tenants share.
///
/// # Errors
/// If the database can't be read.
pub(in crate::app) async fn warn_about_tenants(
    service: &Service,
    tenants: &Tenants,
    handlers: Option<&Handlers>,
) -> Result<(), Error> {
    let handlers = Vec::from_iter(handlers.into_iter().flat_map(Handlers::registrations));
    warn_about_shared_keys(&handlers, tenants.shares_keys());
    if tenants
        .with_plain_keys
        .as_ref()
        .is_some_and(|existing| existing.is_empty())
    {
        check_inbox_keys(service, &handlers).await?;
    }
    Ok(())
}

/// Unless `shares_all`, only the keys for messages without a tenant are shared.
fn warn_about_shared_keys(handlers: &[&HandlerRegistration], shares_all: bool) {
    for handler in handlers
        .iter()
        .filter(|handler| !handler.is_unique_across_tenants)
    {
        let what = match handler.template {
            _ if handler.event_type == TIMEOUT_EVENT => "the id of the saga",
            Some(_) => "the key of the handler",
            None if handler.stream_text().is_some() => "the stream of the handler",
            None => continue,
        };
        let reason = match handler.needs_tenant {
            _ if shares_all => SHARED,
            true => continue,
            false => WITHOUT_TENANT,
        };
        let text = format!("{what} `{}` lacks the tenant, {reason}", handler.function);
        warn!("{}", Problem::at(handler.file, handler.line, text));
    }
    let names = KeyedEvent::all().map(|event| event.name);
    for name in BTreeSet::from_iter(names.filter(|name| shares_all && !KeyedEvent::is_unique(name)))
    {
        warn!("the business key of the event `{name}` lacks the tenant, {SHARED}");
    }
}

/// Warns if the inbox has keys without a tenant, although no tenant keeps such keys.
async fn check_inbox_keys(
    service: &Service,
    handlers: &[&HandlerRegistration],
) -> Result<(), Error> {
    let is_scoped = |handler: &HandlerRegistration| {
        handler.template.is_some() && !handler.is_unique_across_tenants
    };
    let scoped = handlers.iter().filter(|handler| is_scoped(handler));
    let consumers = Vec::from_iter(BTreeSet::from_iter(scoped.map(|handler| handler.consumer)));
    let found = service
        .store
        .consumers_with_plain_keys(&mut *service.acquire().await?, &consumers)
        .await;
    let mut found = found.map_err(Error::database(CHECKING))?;
    // Other handlers of a consumer can write such keys.
    found.retain(|consumer| {
        let mut own = handlers
            .iter()
            .filter(|handler| handler.consumer == consumer);
        own.all(|handler| is_scoped(handler) && handler.needs_tenant)
    });
    if !found.is_empty() {
        warn!(
            consumers = found.join(", "),
            "the inbox has keys without a tenant, so a new message with one of them is handled although it is a \
             duplicate; list their tenants in `Tenants::separate_keys_except`"
        );
    }
    Ok(())
}

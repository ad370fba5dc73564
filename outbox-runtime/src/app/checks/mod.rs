//! The checks at startup.

pub(super) mod conflicts;
pub(super) mod debezium;
pub(super) mod keys;
pub(super) mod moved_consumers;
pub(crate) mod order;
pub(super) mod stored_values;
pub(super) mod tables;
pub(super) mod tenants;
pub(crate) mod unreachable;
pub(crate) mod unused;

use std::collections::BTreeMap;

use crate::error::problem::Problem;
use crate::handler::{AggregateRegistration, EventRegistration, HandlerRegistration};
use crate::inbox::{ConsumerOptions, Handlers, read_consumer_list};
use crate::service::Service;
use crate::store::Error;

/// Reports event types with the same name and version, and aggregates with the same type name, because consumers could
/// not distinguish their messages.
pub(super) fn check_names() -> Vec<Problem> {
    let events = EventRegistration::all().map(|event| {
        let name = format!("event {} v{}", event.name, event.version);
        let location = (event.file, event.line, event.rust_type);
        (location, name, "`name` or `version`")
    });
    let aggregates = AggregateRegistration::all().map(|aggregate| {
        let name = format!("aggregate type {}", aggregate.aggregate_type);
        let location = (aggregate.file, aggregate.line, aggregate.rust_type);
        (location, name, "`type_name`")
    });
    let mut items: Vec<_> = events.chain(aggregates).collect();
    items.sort();
    let mut seen = BTreeMap::new();
    let mut problems = Vec::new();
    for (location, name, argument) in items {
        if let Some((first_file, first_line, first)) = seen.insert(name.clone(), location) {
            let (file, line, rust_type) = location;
            let message = format!(
                "duplicate {name}: `{rust_type}` and `{first}` ({first_file}:{first_line}); change the \
                 {argument} of one of them"
            );
            problems.push(Problem::at(file, line, message));
        }
    }
    problems
}

/// Checks the migrations of the outbox tables. If this program consumes with `handlers`, it also checks that the
/// tables do not belong to the consumers of another service.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_tables_of_outbox(
    service: &Service,
    handlers: Option<&Handlers>,
) -> Result<Vec<Problem>, Error> {
    let checked = async {
        service.store.check_migrations().await?;
        let Some(handlers) = handlers else {
            return Ok(());
        };
        read_consumer_list(service, &handlers.group).await.map(drop)
    };
    match checked.await {
        Ok(()) => Ok(Vec::new()),
        Err(error @ Error::Database { .. }) => Err(error),
        Err(error) => Ok(vec![Problem::new(error.to_string())]),
    }
}

/// Reports each name in `retry_of` that is no consumer of this program, or of another one of the service.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_retry_names(
    service: &Service,
    group: &str,
    options: &ConsumerOptions,
) -> Result<Vec<Problem>, Error> {
    let is_linked = |name: &str| {
        HandlerRegistration::all()
            .any(|one| one.consumer == name || one.renamed_from.contains(&name))
    };
    let mut unknown = Vec::from_iter(options.retry_of.keys().filter(|name| !is_linked(name)));
    if !unknown.is_empty() {
        let list = read_consumer_list(service, group).await?;
        unknown.retain(|name| !list.knows(list.names.stored(name)));
    }
    let problem = |name: &String| {
        Problem::new(format!(
            "unknown consumer `{name}` in `retry_of`; pass the `consumer` of a handler, or write `attempts` in the \
             attribute of the handler, job or call"
        ))
    };
    Ok(unknown.into_iter().map(problem).collect())
}

/// Reports the settings under which a relay would skip events.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_settings(service: &Service) -> Result<Vec<Problem>, Error> {
    let settings = service.unsafe_settings().await?.into_iter();
    let critical = settings.filter(|setting| setting.is_critical);
    Ok(critical
        .map(|setting| Problem::new(setting.describe()))
        .collect())
}

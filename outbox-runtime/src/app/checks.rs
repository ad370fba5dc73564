use std::collections::{BTreeMap, BTreeSet};

use crate::error::problem::Problem;
use crate::handler::{AggregateRegistration, EventRegistration};
use crate::inbox::read_consumer_list;
use crate::store::{Backend, ColumnMismatch, ColumnTypes, Error};
use crate::unit_of_work::Outbox;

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

/// Checks the migrations of the outbox tables. If this program has the consumer `group`, it also checks that the
/// tables do not belong to the consumers of another service.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_tables_of_outbox<DB: Backend>(
    outbox: &Outbox<DB>,
    group: Option<&str>,
) -> Result<Vec<Problem>, Error> {
    let checked = async {
        outbox.check_migrations().await?;
        match group {
            Some(group) => read_consumer_list(outbox, group).await.map(drop),
            None => Ok(()),
        }
    };
    match checked.await {
        Ok(()) => Ok(Vec::new()),
        Err(error @ Error::Database { .. }) => Err(error),
        Err(error) => Ok(vec![Problem::new(error.to_string())]),
    }
}

/// Reports the settings under which a relay would skip events.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_settings<DB: Backend>(
    outbox: &Outbox<DB>,
) -> Result<Vec<Problem>, Error> {
    let settings = outbox.unsafe_settings().await?.into_iter();
    let critical = settings.filter(|(is_critical, ..)| *is_critical);
    let problem = |(_, _, problem, remedy)| Problem::new(format!("{problem}; {remedy}"));
    Ok(critical.map(problem).collect())
}

/// Checks that the tables of the aggregates exist, and that their columns match the fields. Warns if an id is not
/// unique.
///
/// sqlx checks types only when it decodes a value. So without this check, a field could be written to a column from
/// which it can never be loaded.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn check_aggregate_tables<DB: Backend>(
    outbox: &Outbox<DB>,
    skipped: &BTreeSet<&'static str>,
) -> Result<Vec<Problem>, Error> {
    let mut aggregates: Vec<_> = AggregateRegistration::all()
        .filter(|aggregate| !skipped.contains(aggregate.aggregate_type))
        .collect();
    aggregates.sort_by_key(|aggregate| (aggregate.file, aggregate.line));
    let mut problems = Vec::new();
    for aggregate in aggregates {
        let table = (aggregate.table)();
        let columns = DB::columns(outbox.pool(), table).await?;
        let missing: Vec<_> = table
            .columns()
            .filter(|wanted| {
                !columns
                    .iter()
                    .any(|column| DB::is_same_column(wanted, column))
            })
            .collect();
        if !missing.is_empty() {
            let message = describe_missing(aggregate, columns.is_empty(), &missing);
            problems.push(Problem::at(aggregate.file, aggregate.line, message));
            continue;
        }
        let mut types = ColumnTypes::<DB>::default();
        (aggregate.column_types)(&mut types);
        if types.all().is_empty() {
            // This database can't store the aggregate. Code that tries it does not compile.
            continue;
        }
        if DB::lacks_unique_id(outbox.pool(), table).await? {
            let message = describe_missing_index(aggregate);
            tracing::warn!("{}", Problem::at(aggregate.file, aggregate.line, message));
        }
        let mismatches = DB::mismatches(outbox.pool(), table, types.all()).await?;
        if !mismatches.is_empty() {
            let message = describe_mismatches(aggregate, &mismatches);
            problems.push(Problem::at(aggregate.file, aggregate.line, message));
        }
    }
    Ok(problems)
}

/// Warns about recent and scheduled events whose names no type in the program has. Usually a type
/// was renamed, and its consumers do not know the new name.
///
/// It is a warning and not an error, because the event type may have been removed intentionally.
///
/// # Errors
/// If the database can't be read.
pub(super) async fn warn_about_unknown_events<DB: Backend>(
    outbox: &Outbox<DB>,
) -> Result<(), Error> {
    let written = outbox
        .inner
        .store
        .recent_event_types(outbox.pool(), outbox.service())
        .await?;
    let unknown: Vec<_> = written
        .into_iter()
        .filter(|name| EventRegistration::all().all(|event| event.name != name))
        .collect();
    if !unknown.is_empty() {
        tracing::warn!(
            event_types = unknown.join(", "),
            "this program has no types for recent or scheduled events of this service; if you renamed a type, \
             keep the event's name with `#[domain_event(name = \"..\")]`"
        );
    }
    Ok(())
}

/// The name of the aggregate's table with its schema.
fn table_name(aggregate: &AggregateRegistration) -> String {
    let table = (aggregate.table)();
    match &table.schema {
        Some(schema) => format!("{schema}.{}", table.table),
        None => table.table.clone(),
    }
}

fn describe_missing_index(aggregate: &AggregateRegistration) -> String {
    format!(
        "the table `{}` of `{}` has no unique index on `{}` alone, so an id can match several rows; add a primary key \
         or a unique index, or use `persistence = custom` for a composite key",
        table_name(aggregate),
        aggregate.rust_type,
        (aggregate.table)().id,
    )
}

fn describe_mismatches(aggregate: &AggregateRegistration, columns: &[ColumnMismatch]) -> String {
    let columns: Vec<_> = columns
        .iter()
        .map(|mismatch| {
            let ColumnMismatch {
                column,
                declared,
                rust_type,
                wanted,
            } = mismatch;
            format!(
                "the column `{column}` has the type {declared}, but its field `{rust_type}` needs {wanted}"
            )
        })
        .collect();
    format!(
        "`{}` can't be loaded from the table `{}`: {}; change the type of the column or of the field",
        aggregate.rust_type,
        table_name(aggregate),
        columns.join("; "),
    )
}

fn describe_missing(aggregate: &AggregateRegistration, no_table: bool, missing: &[&str]) -> String {
    let name = table_name(aggregate);
    let columns = missing
        .iter()
        .map(|column| format!("`{column}`"))
        .collect::<Vec<_>>()
        .join(", ");
    let rust_type = aggregate.rust_type;
    if no_table {
        format!(
            "the table `{name}` of `{rust_type}` does not exist; create it with the columns {columns}, \
             or set another one with `#[aggregate(table = \"..\")]`; if it is in another database, call \
             `.without_table_check::<..>()`"
        )
    } else {
        format!(
            "the table `{name}` of `{rust_type}` has no column(s) {columns}; add them, or write \
             `#[aggregate(column = \"..\")]` or `#[aggregate(skip)]` on the fields"
        )
    }
}

//! Checks this program against the databases, before it is deployed. `check/payloads.rs` has the rules for payloads.

mod program;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use futures_util::TryFutureExt;
use futures_util::future::BoxFuture;
use serde::Serialize;

use super::database::read;
use super::{Database, Services, UnreachableService};
use crate::error::error_text;
use crate::operator::check::payloads::{Problem, Program, Table};
use crate::operator::inspect::Finding;
use crate::operator::operations::OperationError;
use crate::store::{ConsumerList, RegisteredHandler};

const QUERY_TIMEOUT: Duration = Duration::from_secs(60);
/// Limits the findings about payloads, and the versions that are remembered.
const MAX_KINDS: usize = 1_000;

/// The result of [`Services::check_contracts`].
#[derive(Debug, Clone, Default, PartialEq, Serialize)]
#[non_exhaustive]
pub struct ContractCheck {
    /// The problems. Payloads with the same problem have one finding, and at most 1,000 of these are listed.
    pub findings: Vec<Finding>,
    /// The newest events of the outbox.
    pub stored: PayloadCounts,
    /// Whether the outbox has older events, which were not read.
    pub has_older: bool,
    /// All scheduled events.
    pub scheduled: PayloadCounts,
    /// All parked messages, without discarded ones.
    pub parked: PayloadCounts,
    /// The number of pairs of a consumer and a published version that were compared.
    pub compared: u64,
    /// The other services whose consumers were read.
    pub services: Vec<String>,
    /// The services whose consumers could not be read.
    pub unreachable: Vec<UnreachableService>,
}

/// The payloads of a table in a [`ContractCheck`].
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct PayloadCounts {
    /// This program decodes them.
    pub decoded: u64,
    /// They have a finding.
    pub failed: u64,
    /// Ignored event types, timeouts of sagas, and unknown events that were parked without a consumer.
    pub skipped: u64,
}

/// What the payloads have shown so far.
#[derive(Default)]
struct Scan {
    /// For each table and problem: the number of payloads, the id of the newest one, and its reason.
    problems: BTreeMap<(Table, Problem), (u64, i64, String)>,
    /// The events that the service has raised.
    raised: BTreeSet<&'static str>,
    /// The versions of scheduled events, which are published after the deployment.
    scheduled: BTreeSet<(&'static str, u32)>,
}

impl Services {
    /// Checks whether this program can be deployed as `service`.
    ///
    /// It decodes the `newest` events of the outbox, and all scheduled, recurring and parked ones, with this program's
    /// event types. It also compares the versions that the program publishes with the consumers in all databases. The event
    /// types in `ignored` are skipped. No finding contains a payload.
    ///
    /// # Errors
    /// [`OperationError`] if the program has no event types, or the service's database can't be read. A query
    /// times out after a minute.
    pub async fn check_contracts(
        &self,
        service: &str,
        newest: u64,
        ignored: &[String],
    ) -> Result<ContractCheck, OperationError> {
        let program = Program::new(ignored);
        if program.decoders.is_empty() {
            let text = "this program has no event types, so it can't decode payloads; run the check in the service's own program";
            return Err(OperationError::Refused(text.to_owned()));
        }
        let own = self.databases.iter().find(|one| one.name == service);
        let own = own.ok_or_else(|| {
            OperationError::NotFound(format!(
                "unknown service `{service}`; add its database first"
            ))
        })?;
        let list = in_time(own, read!(own, consumer_list())).await?;
        let mut check = ContractCheck::default();
        let mut scan = Scan::default();
        // Due events move from the schedule to the outbox, and from there to parked messages. In this order, an event
        // that moves during the check is not missed.
        let mut read_table =
            async |table, limit| scan.table(&program, own, &list, table, limit).await;
        (check.scheduled, _) = read_table(Table::Scheduled, u64::MAX).await?;
        let (recurring, _) = read_table(Table::Recurring, u64::MAX).await?;
        check.scheduled.decoded += recurring.decoded;
        check.scheduled.failed += recurring.failed;
        check.scheduled.skipped += recurring.skipped;
        (check.stored, check.has_older) = read_table(Table::Stored, newest).await?;
        (check.parked, _) = read_table(Table::Parked, u64::MAX).await?;
        for ((table, problem), (count, id, reason)) in &scan.problems {
            let event_type = &problem.event_type;
            let version = problem.version;
            let table = table.as_str();
            let text =
                format!("{count} {table} {event_type} v{version}, such as id {id}: {reason}");
            let (code, remedy) = problem.code_and_remedy();
            check.findings.push(Finding::warning(code, text, remedy));
        }

        let mut published = program.published(&scan.raised);
        published.extend(scan.scheduled);
        check.unreachable.clone_from(&self.unreachable);
        // This program replaces the handlers that it has. The others belong to other programs of the service.
        let others = list.current().filter(|one| !program.replaces(one, &list));
        check.compare(service, &list, others, &published);
        for other in self.databases.iter().filter(|one| one.name != service) {
            match in_time(other, read!(other, consumer_list())).await {
                Ok(list) => {
                    check.services.push(other.name.clone());
                    check.compare(&other.name, &list, list.current(), &published);
                }
                Err(error) => check.unreachable.push(UnreachableService {
                    service: other.name.clone(),
                    error: error_text::of_error(&error),
                }),
            }
        }
        Ok(check)
    }
}

impl Scan {
    /// Checks the newest `limit` rows. Also returns whether the table has more.
    async fn table(
        &mut self,
        program: &Program<'_>,
        database: &Database,
        list: &ConsumerList,
        table: Table,
        limit: u64,
    ) -> Result<(PayloadCounts, bool), OperationError> {
        let mut counts = PayloadCounts::default();
        let mut before = i64::MAX;
        let name = table.as_str();
        loop {
            let page = in_time(database, read!(database, payload_page(name, before))).await?;
            if page.is_empty() {
                return Ok((counts, false));
            }
            for row in page {
                if counts.decoded + counts.failed + counts.skipped >= limit {
                    return Ok((counts, true));
                }
                before = row.id;
                if program.skips(&row) {
                    counts.skipped += 1;
                    continue;
                }
                if let (Some(name), None) = (program.name(&row.event_type), &row.consumer) {
                    self.raised.insert(name);
                    if matches!(table, Table::Scheduled | Table::Recurring)
                        && self.scheduled.len() < MAX_KINDS
                    {
                        self.scheduled.insert((name, row.version));
                    }
                }
                let Err((problem, reason)) = program.check(table, &row, list) else {
                    counts.decoded += 1;
                    continue;
                };
                counts.failed += 1;
                let key = (table, problem);
                if self.problems.len() < MAX_KINDS || self.problems.contains_key(&key) {
                    self.problems.entry(key).or_insert((0, row.id, reason)).0 += 1;
                }
            }
        }
    }
}

impl ContractCheck {
    /// Reports each consumer that handles a published event, but not its version.
    fn compare<'a>(
        &mut self,
        service: &str,
        list: &ConsumerList,
        handlers: impl Iterator<Item = &'a RegisteredHandler>,
        published: &BTreeSet<(&'static str, u32)>,
    ) {
        let mut consumers = BTreeMap::<_, Vec<_>>::new();
        for handler in handlers {
            let key = (&handler.key.consumer, &handler.key.event_type);
            consumers.entry(key).or_default().push(handler);
        }
        for ((consumer, event_type), mut handlers) in consumers {
            // After a rollback, the list still has the handler of the newer release.
            if handlers.iter().any(|one| one.is_running) {
                handlers.retain(|one| one.is_running);
            }
            let ranges: Vec<_> = handlers.iter().map(|one| one.key.versions).collect();
            for (_, version) in published.iter().filter(|(name, _)| name == event_type) {
                self.compared += 1;
                let accepts = |(from, to): &(u32, u32)| (from..=to).contains(&version);
                if ranges.iter().any(accepts) {
                    continue;
                }
                let accepted = ranges.iter().map(|(from, to)| format!("v{from} to v{to}"));
                let problem = format!(
                    "this program publishes {event_type} v{version}, but the consumer `{}` of {service} accepts {}",
                    list.names.shown(consumer),
                    Vec::from_iter(accepted).join(" and ")
                );
                let remedy = format!("first deploy a release of {service} that handles v{version}");
                self.findings
                    .push(Finding::warning("consumer_version", problem, remedy));
            }
        }
    }
}

async fn in_time<T: Send>(
    database: &Database,
    query: BoxFuture<'_, Result<T, OperationError>>,
) -> Result<T, OperationError> {
    let timed_out = |_| format!("a query timed out after {QUERY_TIMEOUT:?}");
    database
        .named(tokio::time::timeout(QUERY_TIMEOUT, query).map_err(timed_out))
        .await?
}

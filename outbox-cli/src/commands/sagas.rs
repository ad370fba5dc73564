use std::time::Duration;

use anyhow::{Result, anyhow, ensure};
use futures_util::future::join_all;
use outbox_runtime::dead_letters::{ParkedMessage, ParkedState};
use outbox_runtime::inspect::NameKind;
use outbox_runtime::inspect::text::option;
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::saga::{
    HistoryEntry, SagaAction, SagaDetails, SagaFilter, SagaReport, SagaStatus, SagaSummary,
};
use serde::Serialize;

use super::messages::{MAX_ERROR, consumer, shorten};
use crate::args::ChangeArgs;
use crate::database::Database;
use crate::errors::explain;
use crate::output::{Report, Severity, Text, or_dash, time};
use crate::session::Session;

const PAGE: u32 = 1_000;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List sagas
    List(ListArgs),
    /// Show a saga with its history, and its events that are parked in any of the databases
    Show {
        #[command(flatten)]
        saga: SagaArgs,
        /// Also print its state
        #[arg(long)]
        show_payload: bool,
    },
    /// End a running saga without an event
    Complete {
        #[command(flatten)]
        saga: SagaArgs,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Raise the compensations of a running saga, and end it; none of its methods is called; refused after its pivot
    Compensate {
        #[command(flatten)]
        saga: SagaArgs,
        #[command(flatten)]
        change: ChangeArgs,
    },
    /// Fire a scheduled timeout now
    Fire {
        #[command(flatten)]
        saga: SagaArgs,
        /// The name of the timeout
        timeout: String,
        #[command(flatten)]
        change: ChangeArgs,
    },
}

#[derive(clap::Args)]
pub(crate) struct ListArgs {
    /// Only the saga with this name
    #[arg(long)]
    saga: Option<String>,
    /// Only sagas with this status
    #[arg(long, default_value = "running", ignore_case = true)]
    status: Status,
    /// Only sagas that run longer than they should
    #[arg(long)]
    overdue: bool,
    /// Only sagas that started at least this long ago, such as 2h
    #[arg(long, value_name = "AGE", value_parser = crate::args::parse_min_age)]
    older_than: Option<Duration>,
    /// Maximum number of sagas of each database
    #[arg(long, default_value_t = 50)]
    limit: usize,
}

#[derive(Clone, Copy, clap::ValueEnum)]
#[value(rename_all = "snake_case")]
enum Status {
    NotStarted,
    Running,
    Completed,
    Compensated,
    All,
}

#[derive(clap::Args)]
pub(crate) struct SagaArgs {
    /// The name of the saga
    saga: String,
    /// Its id
    id: String,
}

#[derive(Serialize)]
struct List {
    sagas: Vec<SagaSummary>,
    has_more: bool,
}

#[derive(Serialize)]
struct Details {
    #[serde(flatten)]
    saga: SagaSummary,
    state: Option<String>,
    history: Vec<HistoryEntry>,
    parked_events: Vec<ParkedEvent>,
    /// The errors of the other databases.
    errors: Vec<String>,
}

#[derive(Serialize)]
struct ParkedEvent {
    service: String,
    #[serde(flatten)]
    message: ParkedMessage,
}

#[derive(Serialize)]
struct Change {
    dry_run: bool,
    #[serde(flatten)]
    report: SagaReport,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List(args) => {
                let lists = session.each(|database| args.list(database)).await?;
                if lists.reports().all(|(_, list)| list.sagas.is_empty()) {
                    session
                        .warn_if_unknown(&[(NameKind::Saga, args.saga.as_deref())])
                        .await;
                }
                session.print(&lists)
            }
            Self::Show { saga, show_payload } => saga.show(session, show_payload).await,
            Self::Complete { saga, change } => {
                saga.change(session, &SagaAction::Complete, &change).await
            }
            Self::Compensate { saga, change } => {
                saga.change(session, &SagaAction::Compensate, &change).await
            }
            Self::Fire {
                saga,
                timeout,
                change,
            } => {
                saga.change(session, &SagaAction::FireTimeout(timeout), &change)
                    .await
            }
        }
    }
}

impl ListArgs {
    async fn list(&self, database: &Database) -> Result<List> {
        let outbox = database.open().await?;
        let filter = self.filter();
        let mut sagas = Vec::new();
        // One more than the limit shows whether there are more.
        let size = u32::try_from(self.limit).unwrap_or(PAGE).min(PAGE - 1) + 1;
        while sagas.len() <= self.limit {
            let page = outbox.list_sagas(&filter, sagas.last(), size).await?;
            let is_last = page.len() < size as usize;
            sagas.extend(page);
            if is_last {
                break;
            }
        }
        let has_more = sagas.len() > self.limit;
        sagas.truncate(self.limit);
        Ok(List { sagas, has_more })
    }

    fn filter(&self) -> SagaFilter {
        let all = SagaFilter::new();
        let mut filter = match self.status {
            Status::NotStarted => all.status(SagaStatus::NotStarted),
            Status::Running => all.status(SagaStatus::Running),
            Status::Completed => all.status(SagaStatus::Completed),
            Status::Compensated => all.status(SagaStatus::Compensated),
            Status::All => all,
        };
        if let Some(name) = &self.saga {
            filter = filter.saga(name);
        }
        if let Some(age) = self.older_than {
            filter = filter.older_than(age);
        }
        if self.overdue {
            filter.overdue()
        } else {
            filter
        }
    }
}

impl SagaArgs {
    async fn show(&self, session: &Session, show_payload: bool) -> Result<Severity> {
        let databases = session.databases()?;
        let results = join_all(databases.iter().map(|database| self.find(database))).await;
        let mut found = None;
        let mut parked_events = Vec::new();
        let mut errors = Vec::new();
        for (database, result) in databases.iter().zip(results) {
            let (details, parked) = match result {
                Ok(result) => result,
                Err(error) if databases.len() == 1 => return Err(error),
                Err(error) => {
                    errors.push(format!("{}: {}", database.name, explain(&error)));
                    continue;
                }
            };
            ensure!(
                found.is_none() || details.is_none(),
                "several databases have this saga; pass `--service`"
            );
            found = found.or(details);
            parked_events.extend(parked.into_iter().map(|message| ParkedEvent {
                service: database.name.clone(),
                message,
            }));
        }
        if found.is_none() {
            self.warn_if_unknown(session).await;
        }
        let details = found.ok_or_else(|| match errors.is_empty() {
            true => anyhow!(
                "unknown saga {} {:?}; use a name and an id from the list of sagas",
                self.saga,
                self.id
            ),
            false => anyhow!("no reachable database has this saga; {}", errors.join("; ")),
        })?;
        session.print(&Details {
            saga: details.summary,
            state: show_payload.then_some(details.state),
            history: details.history,
            parked_events,
            errors,
        })
    }

    async fn warn_if_unknown(&self, session: &Session) {
        session
            .warn_if_unknown(&[(NameKind::Saga, Some(self.saga.as_str()))])
            .await;
    }

    /// Returns the saga, if this database has it, and its events that are parked there.
    async fn find(&self, database: &Database) -> Result<(Option<SagaDetails>, Vec<ParkedMessage>)> {
        let (outbox, Self { saga, id }) = (database.open().await?, self);
        match outbox.show_saga(saga, id).await {
            Ok(mut details) => {
                let parked = std::mem::take(&mut details.parked_events);
                Ok((Some(details), parked))
            }
            Err(OperationError::NotFound(_)) => {
                Ok((None, outbox.parked_saga_events(saga, id).await?))
            }
            Err(error) => Err(error.into()),
        }
    }

    async fn change(
        &self,
        session: &Session,
        action: &SagaAction,
        args: &ChangeArgs,
    ) -> Result<Severity> {
        let (outbox, Self { saga, id }) = (&session.one().await?, self);
        let change = |mode: Mode| async move {
            Ok(Change {
                dry_run: mode == Mode::DryRun,
                report: outbox.change_saga(saga, id, action, mode).await?,
            })
        };
        let result = session.change(args, change).await;
        let error = result.as_ref().err().and_then(|error| error.downcast_ref());
        if matches!(error, Some(OperationError::NotFound(_))) {
            self.warn_if_unknown(session).await;
        }
        result
    }
}

impl Report for List {
    fn write(&self, text: &mut Text) {
        let row = |saga: &SagaSummary| {
            [
                saga.saga.clone(),
                saga.id.clone(),
                status(saga),
                time(saga.started_at),
                timeouts(saga),
                saga.correlation_id.clone(),
            ]
        };
        text.table(
            [
                "saga",
                "id",
                "status",
                "started",
                "timeouts",
                "correlation id",
            ],
            self.sagas.iter().map(row),
        );
        if self.has_more {
            text.line("There are more; increase --limit.");
        }
    }
}

impl Report for Details {
    fn write(&self, text: &mut Text) {
        let saga = &self.saga;
        let state = self
            .state
            .as_deref()
            .unwrap_or("(hidden; pass --show-payload)");
        text.fields([
            ("saga", format!("{} {}", saga.saga, saga.id)),
            ("status", status(saga)),
            ("correlation id", saga.correlation_id.clone()),
            ("started", time(saga.started_at)),
            ("ended", or_dash(saga.ended_at.map(time))),
            ("timeouts", timeouts(saga)),
            ("compensations", join(&saga.compensations)),
            (
                "past its pivot",
                if saga.is_past_pivot { "yes" } else { "no" }.to_owned(),
            ),
            ("state", format!("v{} {state}", saga.state_version)),
        ]);
        text.heading("History");
        text.table(
            ["time", "step"],
            self.history
                .iter()
                .map(|entry| [time(entry.at), entry.input.to_string()]),
        );
        if !self.parked_events.is_empty() {
            text.heading("Events that have not had their effect");
            let row = |ParkedEvent { service, message }: &ParkedEvent| {
                [
                    service.clone(),
                    message.id.to_string(),
                    message.state.as_str().to_owned(),
                    consumer(message.consumer.as_deref()),
                    shorten(&message.event_type, 60),
                    shorten(&or_dash(message.last_cause.as_ref()), MAX_ERROR),
                ]
            };
            text.table(
                ["service", "id", "state", "consumer", "event", "error"],
                self.parked_events.iter().map(row),
            );
        }
        for ParkedEvent { service, message } in self.dead_letters() {
            let event = shorten(&message.event_type, 60);
            let id = message.id;
            text.verdict(
                Severity::Warning,
                format!(
                    "{event} is a dead letter: outbox messages show {id} {}",
                    option("--service", service)
                ),
            );
        }
        for error in &self.errors {
            text.verdict(Severity::Warning, format!("Not checked: {error}"));
        }
    }

    fn severity(&self) -> Severity {
        match self.dead_letters().next().is_none() && self.errors.is_empty() {
            true => Severity::Ok,
            false => Severity::Warning,
        }
    }
}

impl Details {
    fn dead_letters(&self) -> impl Iterator<Item = &ParkedEvent> {
        let all = self.parked_events.iter();
        all.filter(|event| event.message.state == ParkedState::Dead)
    }
}

impl Report for Change {
    fn write(&self, text: &mut Text) {
        let saga = &self.report.saga;
        let when = if self.dry_run {
            "Dry run: after the change, the"
        } else {
            "Done: the"
        };
        text.line(format!(
            "{when} saga {} {} is {}.",
            saga.saga,
            saga.id,
            status(saga)
        ));
        text.fields([
            ("raised events", join(&self.report.raised)),
            ("timeouts", timeouts(saga)),
        ]);
        for event in &self.report.skipped {
            text.line(format!(
                "{event} is skipped, because its business key exists."
            ));
        }
        for event in &self.report.unhandled {
            text.verdict(
                Severity::Warning,
                format!("The handlers of {event} in this service have ended. Check that another service has one."),
            );
        }
    }
}

pub(super) fn status(saga: &SagaSummary) -> String {
    let status = if saga.is_overdue {
        "overdue"
    } else {
        saga.status.as_str()
    };
    status.to_owned()
}

pub(super) fn timeouts(saga: &SagaSummary) -> String {
    let texts = saga.timeouts.iter().map(|timeout| {
        let state = if timeout.has_fired { "fired" } else { "due" };
        format!("{} {state} at {}", timeout.name, time(timeout.due_at))
    });
    join(&texts.collect::<Vec<_>>())
}

fn join(texts: &[String]) -> String {
    or_dash((!texts.is_empty()).then(|| texts.join(", ")))
}

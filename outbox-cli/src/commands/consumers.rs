mod pause;

use anyhow::{Context, Result, ensure};
use outbox_runtime::inspect::text::option;
use outbox_runtime::inspect::{
    ConsumerStatus, HandlerState, HandlerStatus, Status, SubscriberStatus,
};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::database::Database;
use crate::names::did_you_mean;
use crate::output::{Report, Severity, Text, count, duration, time};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List the handlers of all programs and releases, and whether they run
    List,
    /// Stop a consumer in all instances; its messages wait in order, and other consumers continue
    #[command(after_help = pause::EXIT_CODES)]
    Pause(pause::Args),
    /// Let a paused consumer continue
    Resume(pause::Args),
    /// End the handlers of a consumer that no instance has; their waiting messages become dead letters
    Forget(ForgetArgs),
}

#[derive(clap::Args)]
pub(crate) struct ForgetArgs {
    /// The name from `outbox consumers list`
    consumer: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct List<'a> {
    #[serde(skip)]
    service: &'a str,
    group: Option<String>,
    consumers: Vec<ConsumerStatus>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    subscribers: Vec<SubscriberStatus>,
}

#[derive(Serialize)]
struct ForgottenGroup {
    dry_run: bool,
    subscriber: SubscriberStatus,
}

#[derive(Serialize)]
struct Forgotten<'a> {
    #[serde(skip)]
    service: &'a str,
    dry_run: bool,
    consumer: &'a str,
    handlers: Vec<HandlerStatus>,
    parked: u64,
    #[serde(skip)]
    is_paused: bool,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List => session.print(&session.each(list).await?),
            Self::Pause(args) => args.pause(session).await,
            Self::Resume(args) => args.resume(session).await,
            Self::Forget(args) => args.forget(session).await,
        }
    }
}

async fn list(database: &Database) -> Result<List<'_>> {
    let status = database.open().await?.status().await?;
    Ok(List {
        service: &database.name,
        group: status.group,
        consumers: status.consumers,
        subscribers: status.subscribers,
    })
}

impl ForgetArgs {
    async fn forget(&self, session: &Session) -> Result<Severity> {
        let outbox = session.one().await?;
        let (consumer, service) = (&self.consumer, outbox.service());
        let list = format!(
            "see `outbox consumers list {}`",
            option("--service", service)
        );
        let nothing = format!("all handlers of `{consumer}` are running or already ended; {list}");
        let status = outbox.status().await?;
        let names = status.consumers.iter().map(|one| one.name.as_str());
        let groups = status.subscribers.iter().map(|one| one.group.as_str());
        let near = did_you_mean(consumer, names.chain(groups));
        let found = status
            .consumers
            .into_iter()
            .find(|one| one.name == *consumer);
        let group = status
            .subscribers
            .into_iter()
            .find(|one| one.group == *consumer);
        let mut handlers = found.iter().flat_map(|one| &one.handlers);
        if !handlers.any(|one| one.state.can_be_ended())
            && let Some(subscriber) = group
        {
            ensure!(subscriber.state.can_be_ended(), nothing);
            let mut report = ForgottenGroup {
                dry_run: true,
                subscriber,
            };
            let Some(note) = session.confirm(&self.change, &report).await? else {
                return Ok(Severity::Ok);
            };
            ensure!(outbox.forget_consumer(consumer, note).await?, nothing);
            report.dry_run = false;
            return session.print(&report);
        }
        ensure!(
            found.is_some() || status.group.as_ref() != Some(consumer),
            "`{consumer}` is the group of this service; forget each of its consumers instead, {list}"
        );
        let mut found =
            found.with_context(|| format!("unknown consumer `{consumer}`; {list}{near}"))?;
        found.handlers.retain(|one| one.state.can_be_ended());
        ensure!(!found.handlers.is_empty(), nothing);
        let mut report = Forgotten {
            service,
            dry_run: true,
            consumer,
            handlers: found.handlers,
            parked: found.parked.total,
            is_paused: found.paused.is_some(),
        };
        let Some(note) = session.confirm(&self.change, &report).await? else {
            return Ok(Severity::Ok);
        };
        ensure!(outbox.forget_consumer(consumer, note).await?, nothing);
        report.dry_run = false;
        session.print(&report)
    }
}

impl Report for List<'_> {
    fn write(&self, text: &mut Text) {
        let rows = self.consumers.iter().flat_map(|consumer| {
            consumer.handlers.iter().map(|handler| {
                [
                    consumer.name.clone(),
                    event(handler),
                    handler.state.as_str().to_owned(),
                    match handler.unseen_for {
                        Some(time) => format!("within {}", duration(time)),
                        None => "now".to_owned(),
                    },
                ]
            })
        });
        text.table(["consumer", "event", "state", "last seen"], rows);
        if !self.subscribers.is_empty() {
            let rows = self.subscribers.iter().map(|one| {
                [
                    one.group.clone(),
                    event_types(one),
                    one.state.as_str().to_owned(),
                ]
            });
            text.line("");
            text.table(["in-process group", "events", "state"], rows);
        }
        for ConsumerStatus {
            name,
            stored_name,
            paused,
            ..
        } in &self.consumers
        {
            if let Some(pause) = paused {
                let (since, operator, reason) = (time(pause.since), &pause.operator, &pause.reason);
                text.line(format!(
                    "{name} is paused since {since} by {operator}: {reason}"
                ));
            }
            if let Some(stored_name) = stored_name {
                text.line(format!(
                    "{name} was renamed. The tables call it {stored_name}."
                ));
            }
        }
        if self
            .consumers
            .iter()
            .any(|one| one.state() == Some(HandlerState::Missing))
        {
            text.line("Messages wait for missing handlers. Start their program. If a handler was removed on purpose:");
            text.line(format!(
                "  outbox consumers forget CONSUMER {} --dry-run",
                option("--service", self.service)
            ));
        }
    }
}

impl Report for Forgotten<'_> {
    fn write(&self, text: &mut Text) {
        let (consumer, service) = (self.consumer, self.service);
        let when = if self.dry_run { "Dry run" } else { "Done" };
        let events = Vec::from_iter(self.handlers.iter().map(event)).join(", ");
        text.line(format!("{when}: the handlers of {consumer} for {events} end. New messages are not kept for them."));
        let parked = count(self.parked, Status::MAX_COUNTED);
        text.line(match self.dry_run {
            true => format!("It has {parked} parked message(s). Those that wait for these handlers become dead letters."),
            false => format!("Next: outbox messages causes {}", option("--service", service)),
        });
        if self.is_paused {
            text.line("It is paused, so its messages wait until `outbox consumers resume`.");
        }
    }
}

impl Report for ForgottenGroup {
    fn write(&self, text: &mut Text) {
        let when = if self.dry_run { "Dry run" } else { "Done" };
        let (group, events) = (&self.subscriber.group, event_types(&self.subscriber));
        text.line(format!("{when}: the group {group} ends. Waiting and new events ({events}) go only to the other groups."));
    }
}

fn event_types(subscriber: &SubscriberStatus) -> String {
    Vec::from_iter(subscriber.event_types.iter().map(String::as_str)).join(", ")
}

fn event(handler: &HandlerStatus) -> String {
    match handler.versions {
        (oldest, newest) if oldest == newest => format!("{} v{newest}", handler.event_type),
        (oldest, newest) => format!("{} v{oldest}-{newest}", handler.event_type),
    }
}

mod forget;
mod move_to;
mod pause;

use anyhow::Result;
use indicatif::HumanCount;
use outbox_runtime::inspect::text::{count, option};
use outbox_runtime::inspect::{
    ConsumerStatus, HandlerState, HandlerStatus, QueueKey, ReaderStatus, Status, SubscriberStatus,
};
use serde::Serialize;

use crate::database::Database;
use crate::output::{Report, Severity, Text, duration, or_dash, time};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List the handlers of all programs and releases, and the readers of the outbox, and whether they run
    List,
    /// Stop a consumer in all instances; its messages wait in order, and other consumers continue
    #[command(after_help = pause::EXIT_CODES)]
    Pause(pause::Args),
    /// Let a paused consumer continue
    Resume(pause::Args),
    /// End a consumer or a reader that no instance has; the waiting messages of a consumer become dead letters
    Forget(forget::Args),
    /// Copy the keys of a stopped consumer to the service that takes it over, so that it repeats no effect there
    Move(move_to::Args),
}

#[derive(Serialize)]
struct List<'a> {
    #[serde(skip)]
    service: &'a str,
    group: Option<String>,
    consumers: Vec<ConsumerStatus>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    subscribers: Vec<SubscriberStatus>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    readers: Vec<ReaderStatus>,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List => session.print(&session.each(list).await?),
            Self::Pause(args) => args.pause(session).await,
            Self::Resume(args) => args.resume(session).await,
            Self::Forget(args) => args.forget(session).await,
            Self::Move(args) => args.run(session).await,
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
        readers: status.readers,
    })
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
        write_readers(&self.readers, text);
        write_backlogs(&self.consumers, text);
        for ConsumerStatus {
            name,
            stored_name,
            paused,
            ..
        } in &self.consumers
        {
            if let Some(pause) = paused {
                let since = time(pause.since);
                let operator = &pause.operator;
                let reason = &pause.reason;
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

fn write_keys(keys: &[QueueKey], text: &mut Text) {
    for one in keys {
        let waiting = count(one.waiting, Status::MAX_COUNTED);
        let limit = match one.is_at_limit {
            true => ", at its limit `each`",
            false => "",
        };
        text.line(format!(
            "  key {}: {} running, {waiting} waiting{limit}",
            one.key, one.running
        ));
    }
}

pub(super) fn write_backlogs(consumers: &[ConsumerStatus], text: &mut Text) {
    for consumer in consumers {
        let counts = consumer
            .conditions
            .iter()
            .map(|(condition, jobs)| format!("{condition}: {}", HumanCount(*jobs)));
        if !consumer.conditions.is_empty() {
            let name = super::messages::consumer(Some(&consumer.name));
            text.line(format!(
                "Parked for {name}: {}",
                Vec::from_iter(counts).join("; ")
            ));
        }
        if let Some(backlog) = consumer.backlog_beside_jobs() {
            text.line(format!("{} is {backlog}.", consumer.name));
        }
        if let Some(queue) = &consumer.job_queue {
            text.line(format!("{}: {queue}.", consumer.name));
            if let Some(keys) = &queue.busiest_keys {
                write_keys(keys, text);
                continue;
            }
            text.line(match &queue.call {
                Some(call) => {
                    format!("  The limit of each instance is the `concurrency` of the call {call}.")
                }
                None => "  The limit of each instance is the `concurrency` of `ConsumerOptions`."
                    .to_owned(),
            });
            text.line("  If far fewer jobs run, the instances are busy with other work, and a higher value won't help.");
        }
    }
}

pub(super) fn write_readers(readers: &[ReaderStatus], text: &mut Text) {
    let row = |one: &ReaderStatus| {
        let name = match &one.history_of {
            Some(consumer) => format!("{consumer} (history, in {})", one.group),
            None => one.group.clone(),
        };
        let state = if one.is_running { "running" } else { "stopped" };
        let behind = match one.behind {
            0 => "0".to_owned(),
            events => format!("up to {}", HumanCount(events)),
        };
        [
            name,
            state.to_owned(),
            behind,
            or_dash(one.oldest_age.map(duration)),
        ]
    };
    if !readers.is_empty() {
        text.line("");
        text.table(
            ["reader", "state", "events behind", "oldest"],
            readers.iter().map(row),
        );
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

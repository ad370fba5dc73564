use anyhow::{Result, bail, ensure};
use indicatif::HumanCount;
use outbox_runtime::inspect::text::option;
use outbox_runtime::inspect::{HandlerStatus, ReaderStatus, Status, SubscriberStatus};
use outbox_runtime::operations::Operations;
use serde::Serialize;

use super::{event, event_types};
use crate::args::ChangeArgs;
use crate::names::did_you_mean;
use crate::output::{Report, Severity, Text, count};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The name from `outbox consumers list`
    consumer: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Forgotten<'a> {
    #[serde(skip)]
    service: &'a str,
    dry_run: bool,
    #[serde(flatten)]
    target: Target<'a>,
}

#[derive(Serialize)]
#[serde(untagged)]
enum Target<'a> {
    Handlers {
        consumer: &'a str,
        handlers: Vec<&'a HandlerStatus>,
        parked: u64,
        #[serde(skip)]
        is_paused: bool,
    },
    Reader {
        reader: &'a ReaderStatus,
    },
    Group {
        subscriber: &'a SubscriberStatus,
    },
}

impl Args {
    pub(super) async fn forget(&self, session: &Session) -> Result<Severity> {
        let outbox = session.one().await?;
        let status = outbox.status().await?;
        let mut report = Forgotten {
            service: outbox.service(),
            dry_run: true,
            target: self.target(&outbox, &status)?,
        };
        let Some(note) = session.confirm(&self.change, &report).await? else {
            return Ok(Severity::Ok);
        };
        let has_ended = outbox.forget_consumer(&self.consumer, note).await?;
        ensure!(has_ended, self.nothing(&outbox));
        report.dry_run = false;
        session.print(&report)
    }

    /// What the name means. Handlers come first, as in `forget_consumer`.
    fn target<'a>(&'a self, outbox: &Operations, status: &'a Status) -> Result<Target<'a>> {
        let name = self.consumer.as_str();
        let list = list(outbox);
        let consumer = status.consumers.iter().find(|one| one.name == name);
        let reader = status.readers.iter().find(|one| one.name() == name);
        let group = status.subscribers.iter().find(|one| one.group == name);
        let handlers = consumer.iter().flat_map(|one| &one.handlers);
        let handlers = Vec::from_iter(handlers.filter(|one| one.state.can_be_ended()));
        if let Some(consumer) = consumer.filter(|_| !handlers.is_empty()) {
            return Ok(Target::Handlers {
                consumer: name,
                handlers,
                parked: consumer.parked.total,
                is_paused: consumer.paused.is_some(),
            });
        }
        if let Some(reader) = reader.filter(|one| !one.is_running) {
            ensure!(
                !status.needs_reader(reader),
                "`{name}` is the group of this service, whose consumers would miss events; start a worker, or forget \
                 each of its consumers first, {list}"
            );
            return Ok(Target::Reader { reader });
        }
        if let Some(subscriber) = group.filter(|one| one.state.can_be_ended()) {
            return Ok(Target::Group { subscriber });
        }
        ensure!(
            reader.is_none(),
            "the reader `{name}` is running; stop its instances first, and wait 30 s if one has crashed"
        );
        ensure!(consumer.is_none() && group.is_none(), self.nothing(outbox));
        ensure!(
            status.group.as_deref() != Some(name),
            "`{name}` is the group of this service; forget each of its consumers instead, {list}"
        );
        let consumers = status.consumers.iter().map(|one| one.name.as_str());
        let groups = status.subscribers.iter().map(|one| one.group.as_str());
        let readers = status.readers.iter().map(ReaderStatus::name);
        let near = did_you_mean(name, consumers.chain(groups).chain(readers));
        bail!("unknown consumer `{name}`; {list}{near}")
    }

    fn nothing(&self, outbox: &Operations) -> String {
        let consumer = &self.consumer;
        let list = list(outbox);
        format!("all handlers of `{consumer}` are running or already ended; {list}")
    }
}

fn list(outbox: &Operations) -> String {
    let service = option("--service", outbox.service());
    format!("see `outbox consumers list {service}`")
}

impl Report for Forgotten<'_> {
    fn write(&self, text: &mut Text) {
        let when = if self.dry_run { "Dry run" } else { "Done" };
        match &self.target {
            Target::Handlers {
                consumer,
                handlers,
                parked,
                is_paused,
            } => {
                let events = Vec::from_iter(handlers.iter().copied().map(event)).join(", ");
                text.line(format!("{when}: the handlers of {consumer} for {events} end. New messages are not kept for them."));
                let parked = count(*parked, Status::MAX_COUNTED);
                text.line(match self.dry_run {
                    true => format!("It has {parked} parked message(s). Those that wait for these handlers become dead letters."),
                    false => format!("Next: outbox messages causes {}", option("--service", self.service)),
                });
                if *is_paused {
                    text.line(
                        "It is paused, so its messages wait until `outbox consumers resume`.",
                    );
                }
            }
            Target::Reader { reader } => {
                let name = reader.name();
                let behind = HumanCount(reader.behind);
                text.line(format!(
                    "{when}: the reader {name} ends. Retention no longer waits for it."
                ));
                text.line(format!(
                    "If it returns, it can miss up to {behind} event(s) that it has not handled, and later ones."
                ));
            }
            Target::Group { subscriber } => {
                let group = &subscriber.group;
                let events = event_types(subscriber);
                text.line(format!("{when}: the group {group} ends. Waiting and new events ({events}) go only to the other groups."));
            }
        }
    }
}

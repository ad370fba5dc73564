use anyhow::Result;
use indicatif::HumanCount;
use outbox_runtime::incidents::{IncidentKind, Resolution, Resolved};
use outbox_runtime::operations::Mode;
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::output::{Report, Severity, Text};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// Publish the events that may have been skipped, and end the incident
    Backfill {
        /// Only the events above this log id [default: all doubtful ones]
        #[arg(long, value_name = "ID", value_parser = clap::value_parser!(i64).range(0..))]
        after: Option<i64>,
        #[command(flatten)]
        args: Args,
    },
    /// End the incident without publishing anything again
    Accept(Args),
    /// Handle the messages of a replay; those that were handled before have a second effect
    Handle(Args),
    /// Skip the messages of a replay as duplicates
    Drop(Args),
}

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The kind from `outbox status`: reused_ids, replaced_slot, lost_commits, replay or changed_broker
    kind: IncidentKind,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Outcome {
    dry_run: bool,
    backfill: bool,
    #[serde(skip)]
    resolution: Resolution,
    #[serde(flatten)]
    resolved: Resolved,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let (args, resolution) = match self {
            Self::Backfill { after, args } => (
                args,
                after.map_or(Resolution::Backfill, Resolution::BackfillAfter),
            ),
            Self::Accept(args) => (args, Resolution::Accept),
            Self::Handle(args) => (args, Resolution::Handle),
            Self::Drop(args) => (args, Resolution::Drop),
        };
        args.resolve(session, resolution).await
    }
}

impl Args {
    async fn resolve(&self, session: &Session, resolution: Resolution) -> Result<Severity> {
        let outbox = &session.one().await?;
        outbox.check_migrations().await?;
        let resolve = |mode: Mode| async move {
            Ok(Outcome {
                dry_run: mode == Mode::DryRun,
                backfill: matches!(
                    resolution,
                    Resolution::Backfill | Resolution::BackfillAfter(_)
                ),
                resolution,
                resolved: outbox.resolve_incident(self.kind, resolution, mode).await?,
            })
        };
        session.change(&self.change, resolve).await
    }
}

impl Report for Outcome {
    fn write(&self, text: &mut Text) {
        let (kind, events) = (
            self.resolved.incident.kind,
            HumanCount(self.resolved.events),
        );
        let when = if self.dry_run { "Dry run" } else { "Done" };
        let effect = match self.resolution {
            Resolution::Accept => "nothing is published again".to_owned(),
            Resolution::Handle => {
                format!("{events} message(s) and the rest of the replay are handled")
            }
            Resolution::Drop => {
                format!("{events} message(s) and the rest of the replay are dropped")
            }
            _ => format!("{events} event(s) are published"),
        };
        text.line(format!("{when}: the incident {kind} ends, and {effect}."));
        if !self.dry_run {
            return;
        }
        let warning = match (kind, self.backfill) {
            (IncidentKind::LostCommits, _) => {
                "Messages that were not republished stay without an effect."
            }
            (IncidentKind::Replay, _) if self.resolution == Resolution::Drop => {
                "A message that a consumer has never handled stays without an effect."
            }
            (IncidentKind::Replay, _) => {
                "Messages that were handled before have a second effect, including their external calls."
            }
            (IncidentKind::ChangedBroker, _) => {
                "Messages that are unread at the broker stay without an effect. Events wait for forgotten readers again."
            }
            (_, false) => {
                "Events that were skipped count as published, and retention removes them."
            }
            (IncidentKind::ReplacedSlot, true) => {
                "They arrive after newer events of their aggregates."
            }
            (_, true) => {
                "That includes discarded events. A consumer whose inbox keys were removed handles them again."
            }
        };
        text.verdict(Severity::Warning, warning);
        if let Some(id) = self.resolved.old_up_to.filter(|_| self.backfill) {
            text.line(format!(
                "The events up to log id {id} occurred before the incident. `--after {id}` leaves them out."
            ));
        }
    }
}

use anyhow::{Context, Result, ensure};
use outbox_runtime::dead_letters::{
    MAX_COUNT, OperatorAction, Outcome, ParkedState, Preview, Selection, Totals,
};
use outbox_runtime::inspect::text::option;
use outbox_runtime::operations::{MessageRef, Mode};
use serde::Serialize;

use super::filter::FilterArgs;
use super::{OfService, consumer, count, parked_ids, shorten};
use crate::args::ChangeArgs;
use crate::output::{Report, Severity, Text, or_dash, progress};
use crate::session::Session;

#[derive(clap::Args)]
#[command(after_help = "Filters select dead messages, unless you pass --state.")]
pub(crate) struct Args {
    /// The ids from `outbox messages list`, or message ids from the log
    #[arg(value_name = "ID", conflicts_with_all = ["all", "FilterArgs"])]
    #[arg(value_parser = crate::args::parse_message)]
    ids: Vec<MessageRef>,
    /// All dead messages
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    filter: FilterArgs,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Planned {
    dry_run: bool,
    #[serde(flatten)]
    preview: Preview,
}

#[derive(Serialize)]
struct Changed {
    dry_run: bool,
    action: OperatorAction,
    #[serde(flatten)]
    totals: Totals,
}

impl Args {
    pub(super) async fn run(self, session: &Session, action: OperatorAction) -> Result<Severity> {
        let selection = if self.ids.is_empty() {
            ensure!(
                self.all || self.filter != FilterArgs::default(),
                "no messages are selected; pass ids, a filter such as `--cause ID`, or `--all`"
            );
            self.filter.build(&[ParkedState::Dead]).into()
        } else {
            let outbox = session.one().await?;
            let mut ids = Vec::new();
            for &id in &self.ids {
                ids.extend(parked_ids(id, &outbox).await?);
            }
            ids.into_iter().collect()
        };
        change(session, action, selection, &self).await
    }
}

async fn change(
    session: &Session,
    action: OperatorAction,
    selection: Selection,
    args: &Args,
) -> Result<Severity> {
    let outbox = session.one().await?;
    let planned = Planned {
        dry_run: true,
        preview: outbox.preview_messages(action, selection).await?,
    };
    if planned.preview.selected == 0 {
        session.warn_if_unknown(&args.filter.names()).await;
    }
    let Some(note) = session.confirm(&args.change, &planned).await? else {
        return Ok(planned.severity());
    };
    let Preview {
        selected,
        selection,
        ..
    } = planned.preview;
    let bar = progress(
        action.as_str(),
        (selected < u64::from(MAX_COUNT)).then_some(selected),
    );
    let mut done = 0;
    let mut show = |totals: Totals| {
        done = totals.done;
        bar.set_position(totals.done + totals.refused);
    };
    let totals = outbox
        .change_messages(action, selection, Mode::Apply(note), &mut show)
        .await;
    let totals = totals.with_context(|| format!("stopped after {done} message(s)"))?;
    drop(bar);
    session.print(&OfService {
        service: outbox.service(),
        result: Changed {
            dry_run: false,
            action,
            totals,
        },
    })
}

impl Report for Planned {
    fn write(&self, text: &mut Text) {
        let Preview {
            action,
            selected,
            sample,
            ..
        } = &self.preview;
        if *selected == 0 {
            return text.line("Dry run: no message matches. Without --state, only dead ones do.");
        }
        text.line(format!(
            "Dry run: {} {} message(s).",
            action.as_str(),
            count(*selected)
        ));
        let row = |outcome: &Outcome| {
            let message = outcome.message.as_ref()?;
            Some([
                outcome.id.to_string(),
                message.condition.to_string(),
                consumer(message.consumer.as_deref()),
                shorten(&message.event_type, 60),
                shorten(&or_dash(message.aggregate_id.as_ref()), 60),
                count(message.behind),
            ])
        };
        text.table(
            [
                "id",
                "state",
                "consumer",
                "event",
                "aggregate",
                "waiting behind",
            ],
            sample.iter().filter_map(row),
        );
        if *selected > sample.len() as u64 {
            text.line(format!(
                "Only the first {} are shown and checked.",
                sample.len()
            ));
        }
        for Outcome { id, refusal, .. } in sample {
            if let Some(refusal) = refusal {
                text.verdict(Severity::Warning, format!("{id} is refused: {refusal}"));
            }
        }
        if !self.preview.errors.is_empty() {
            let errors = self.preview.errors.iter();
            text.line("");
            text.table(
                ["messages", "last error"],
                errors.map(|one| [count(one.messages), one.error.clone()]),
            );
            text.line("");
        }
        for warning in &self.preview.warnings {
            text.verdict(Severity::Warning, warning);
        }
        text.line(self.preview.effect());
    }

    fn severity(&self) -> Severity {
        match self.preview.sample.iter().all(Outcome::is_done) {
            true => Severity::Ok,
            false => Severity::Warning,
        }
    }
}

impl Report for OfService<'_, Changed> {
    fn write(&self, text: &mut Text) {
        let Changed { action, totals, .. } = &self.result;
        let done = match action {
            OperatorAction::Requeue => "requeued",
            OperatorAction::Discard => "discarded",
        };
        text.line(format!("Done: {} message(s) {done}.", totals.done));
        for refusal in &totals.refusals {
            text.verdict(
                Severity::Warning,
                format!("{} refused: {}", refusal.messages, refusal.first),
            );
        }
        text.line(format!(
            "See the effect: outbox status {}",
            option("--service", self.service)
        ));
    }

    fn severity(&self) -> Severity {
        match self.result.totals.refused {
            0 => Severity::Ok,
            _ => Severity::Warning,
        }
    }
}

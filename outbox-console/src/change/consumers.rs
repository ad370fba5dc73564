use maud::{Html, html};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::{Mode, Pause, PauseReport};

use super::progress::Progress;
use super::{Change, Plan};
use crate::failure::Result;
use crate::html::parts::{Tone, notice, with_code};
use crate::html::values::status_count;
use crate::link::{Link, Page, Params};
use crate::service::Outbox;

/// Pauses or resumes a consumer.
pub(super) struct PauseConsumer {
    pauses: bool,
    consumer: String,
}

impl PauseConsumer {
    pub(super) fn parse(pauses: bool, params: &Params) -> Result<Self> {
        let consumer = params.require("consumer")?.to_owned();
        Ok(Self { pauses, consumer })
    }

    async fn run(&self, outbox: &Outbox, mode: Mode) -> Result<PauseReport> {
        Ok(match self.pauses {
            true => outbox.pause_consumer(&self.consumer, mode).await?,
            false => outbox.resume_consumer(&self.consumer, mode).await?,
        })
    }

    fn describe(&self, report: &PauseReport) -> Html {
        let is_confirmed = report.paused.as_ref().is_some_and(Pause::is_confirmed);
        let effect = match (self.pauses, report.changed) {
            (true, _) if !report.dry_run && !is_confirmed => "has not stopped in all instances.",
            (true, true) if !report.dry_run => "has stopped in all instances.",
            (true, true) => {
                "pauses on all instances. Its messages wait in order, and other consumers continue."
            }
            (true, false) => "is already paused.",
            (false, true) => "resumes, and handles its messages in order.",
            (false, false) => "is not paused.",
        };
        html! {
            p { strong { (report.consumer) } " " (effect) " It has " (status_count(report.waiting)) " parked message(s)." }
            @for warning in &report.warnings { (notice(Tone::Warn, with_code(warning))) }
        }
    }
}

impl Change for PauseConsumer {
    fn verb(&self) -> &'static str {
        match self.pauses {
            true => "Pause the consumer",
            false => "Resume the consumer",
        }
    }

    fn is_final(&self) -> bool {
        false
    }

    fn page(&self, service: &str) -> Link {
        Page::Consumers.of(service)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        let report = self.run(outbox, Mode::DryRun).await?;
        Ok(Plan::new(
            self.describe(&report),
            report.changed.then_some(here),
        ))
    }

    async fn apply(&self, outbox: &Outbox, note: Note, _: &Progress) -> Result<Html> {
        Ok(self.describe(&self.run(outbox, Mode::Apply(note)).await?))
    }
}

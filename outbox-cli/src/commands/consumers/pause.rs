use anyhow::Result;
use outbox_runtime::inspect::Status;
use outbox_runtime::operations::PauseReport;
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::output::{Report, Severity, Text, count, time};
use crate::session::Session;

pub(super) const EXIT_CODES: &str = "Exit codes:
  0  the consumer has stopped in all running instances
  1  the pause is stored, but an instance has not confirmed it within 10 s; repeat the command to wait again
  2  the consumer is unknown or has ended, or the database fails";

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The name from `outbox consumers list`
    consumer: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Paused(PauseReport);

#[derive(Serialize)]
struct Resumed(PauseReport);

impl Args {
    pub(super) async fn pause(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let pause = |mode| async move {
            let report = outbox.pause_consumer(&self.consumer, mode).await;
            anyhow::Ok(Paused(report?))
        };
        session.change(&self.change, pause).await
    }

    pub(super) async fn resume(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let resume = |mode| async move {
            let report = outbox.resume_consumer(&self.consumer, mode).await;
            anyhow::Ok(Resumed(report?))
        };
        session.change(&self.change, resume).await
    }
}

impl Report for Paused {
    fn write(&self, text: &mut Text) {
        let report = &self.0;
        let (consumer, instances) = (&report.consumer, report.instances);
        if !report.changed {
            text.line(format!("{consumer} is already paused."));
            write_pause(text, report);
        }
        match (&report.paused, report.dry_run) {
            (None, true) => text.line(format!(
                "Dry run: pause {consumer} in {instances} running instance(s)."
            )),
            (None, false) => text.line(format!("Another operator has resumed {consumer}.")),
            (Some(pause), _) if !pause.is_confirmed() => text.line(format!(
                "The pause is stored, but {consumer} has not stopped in all instances."
            )),
            (Some(_), true) => text.line("Dry run: nothing changes."),
            (Some(_), false) if instances == 0 => text.line(format!(
                "Done: {consumer} is paused. No running instance has it."
            )),
            (Some(_), false) => text.line(format!(
                "Done: {consumer} has stopped in all {instances} running instance(s)."
            )),
        }
        write_details(text, report);
    }

    fn severity(&self) -> Severity {
        match &self.0.paused {
            Some(pause) if pause.is_confirmed() => Severity::Ok,
            None if self.0.dry_run => Severity::Ok,
            _ => Severity::Warning,
        }
    }
}

impl Report for Resumed {
    fn write(&self, text: &mut Text) {
        let (report, consumer) = (&self.0, &self.0.consumer);
        text.line(match (report.changed, report.dry_run) {
            (false, _) => format!("{consumer} is not paused, so nothing changes."),
            (true, true) => format!("Dry run: resume {consumer}."),
            (true, false) => format!("Done: {consumer} is resumed."),
        });
        write_pause(text, report);
        write_details(text, report);
        if report.changed && !report.dry_run && report.waiting > 0 {
            text.line("Running instances handle those that have waited, in order.");
        }
    }
}

fn write_pause(text: &mut Text, report: &PauseReport) {
    if let Some(pause) = &report.paused {
        let (since, operator, reason) = (time(pause.since), &pause.operator, &pause.reason);
        text.line(format!("Paused since {since} by {operator}: {reason}"));
    }
}

fn write_details(text: &mut Text, report: &PauseReport) {
    let waiting = count(report.waiting, Status::MAX_COUNTED);
    text.line(format!("It has {waiting} parked message(s)."));
    for warning in &report.warnings {
        text.verdict(Severity::Warning, format!("WARNING: {warning}"));
    }
}

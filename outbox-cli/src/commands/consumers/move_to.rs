use anyhow::{Context, Result};
use indicatif::HumanCount;
use outbox_runtime::inspect::text::{command, option};
use outbox_runtime::operations::MoveReport;
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::output::{Report, Severity, Text};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The name from `outbox consumers list`
    consumer: String,
    /// The name of the new service's database; `--service` selects the old one
    #[arg(long, value_name = "NAME")]
    to: String,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct Moved<'a> {
    consumer: &'a str,
    from: &'a str,
    to: &'a str,
    #[serde(flatten)]
    report: MoveReport,
}

impl Args {
    pub(super) async fn run(&self, session: &Session) -> Result<Severity> {
        let consumer = self.consumer.as_str();
        let to = self.to.as_str();
        let old = &session.one().await?;
        let new = session.others.iter().find(|one| one.name == to);
        let new = new.with_context(|| {
            format!("`--to` must name another database than `--service`, got `{to}`; pass it as `--database NAME=URL`")
        })?;
        let new = &new.open().await?;
        let change = |mode| async move {
            let report = old.move_consumer(consumer, new, mode).await;
            anyhow::Ok(Moved {
                consumer,
                from: old.service(),
                to,
                report: report.with_context(|| format!("can't move `{consumer}`"))?,
            })
        };
        session.change(&self.change, change).await
    }
}

impl Report for Moved<'_> {
    fn write(&self, text: &mut Text) {
        let consumer = self.consumer;
        let from = self.from;
        let to = self.to;
        let keys = HumanCount(self.report.keys);
        text.line(match self.report.dry_run {
            true => format!("Dry run: copy {keys} key(s) of {consumer} from {from} to {to}."),
            false => format!("Done: {to} has the {keys} key(s) of {consumer}."),
        });
        let waiting = HumanCount(self.report.waiting);
        text.line(format!(
            "{waiting} message(s) wait for it in {from}. They are not copied, because {to} reads their events."
        ));
        if !self.report.dry_run {
            let options = format!("{} --dry-run", option("--service", from));
            text.line(format!(
                "Next: start the consumer in {to}. When it has caught up, end it in {from}:"
            ));
            let forget = command("consumers forget", &[consumer], &options);
            text.line(format!("  {forget}"));
        }
    }
}

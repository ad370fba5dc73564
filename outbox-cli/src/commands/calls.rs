use std::io::{self, IsTerminal};

use anyhow::{Result, ensure};
use outbox_runtime::external_calls::{Settlement, SettlementReport, UnsettledCall};
use outbox_runtime::inspect::text::{option, shorten};
use outbox_runtime::operations::Mode;
use serde::Serialize;

use super::messages::MAX_ERROR;
use crate::args::{ChangeArgs, is_standard_input, read_answer};
use crate::database::Database;
use crate::output::{Report, Severity, Text, duration, or_dash};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List the calls that may have been sent and have no answer
    List {
        /// Only calls with a higher id
        #[arg(long, value_name = "ID")]
        after: Option<i64>,
        /// Maximum number of calls of each database, up to 1,000
        #[arg(long, default_value_t = 50)]
        limit: u32,
    },
    /// Record what you found at the provider under the call's key, and continue its message
    Settle(SettleArgs),
}

#[derive(clap::Args)]
pub(crate) struct SettleArgs {
    /// The id from `outbox calls list`
    id: i64,
    /// The call happened; its handler receives this answer. @FILE reads a file, and - the standard input
    #[arg(
        long,
        value_name = "JSON",
        required_unless_present = "did_not_happen",
        allow_negative_numbers = true
    )]
    happened: Option<String>,
    /// The call had no effect; it is sent again with a new key
    #[arg(long, conflicts_with = "happened", requires = "attempts")]
    did_not_happen: bool,
    /// The attempts in the list before you checked the provider; a later one may have had an effect
    #[arg(long, value_name = "N", conflicts_with = "happened")]
    attempts: Option<u64>,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct List<'a> {
    #[serde(skip)]
    service: &'a str,
    calls: Vec<UnsettledCall>,
    next: Option<i64>,
}

#[derive(Serialize)]
struct Settled {
    dry_run: bool,
    happened: bool,
    #[serde(flatten)]
    report: SettlementReport,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List { after, limit } => session.print(
                &session
                    .each(|database| list(database, after, limit))
                    .await?,
            ),
            Self::Settle(args) => args.settle(session).await,
        }
    }
}

async fn list(database: &Database, after: Option<i64>, limit: u32) -> Result<List<'_>> {
    let calls = database.open().await?.list_calls(after, limit).await?;
    let next = calls
        .last()
        .filter(|_| calls.len() == limit as usize)
        .map(|call| call.id);
    Ok(List {
        service: &database.name,
        calls,
        next,
    })
}

impl SettleArgs {
    async fn settle(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let id = self.id;
        let settlement = &match &self.happened {
            Some(answer) => {
                let ChangeArgs { yes, dry_run, .. } = self.change;
                ensure!(
                    !is_standard_input(answer) || yes || dry_run || io::stdin().is_terminal(),
                    "the standard input has the answer, so it can't confirm; pass `--yes` or `--dry-run`, or use `--happened @FILE`"
                );
                let answer = answer.clone();
                Settlement::happened(
                    &tokio::task::spawn_blocking(move || read_answer(&answer)).await??,
                )?
            }
            None => {
                let call = outbox
                    .list_calls(Some(id.saturating_sub(1)), 1)
                    .await?
                    .pop();
                let mut call = call.filter(|call| call.id == id).ok_or_else(|| {
                    anyhow::anyhow!(
                        "unknown external call {id}; use an id from the list of unsettled calls"
                    )
                })?;
                call.attempts = self.attempts.unwrap_or_default();
                Settlement::did_not_happen(&call)
            }
        };
        let settle = |mode: Mode| async move {
            Ok(Settled {
                dry_run: mode == Mode::DryRun,
                happened: !self.did_not_happen,
                report: outbox.settle_call(id, settlement, mode).await?,
            })
        };
        session.change(&self.change, settle).await
    }
}

impl Report for List<'_> {
    fn write(&self, text: &mut Text) {
        let row = |call: &UnsettledCall| {
            [
                call.id.to_string(),
                call.name.clone(),
                if call.is_running {
                    "running"
                } else if call.is_retried {
                    "retrying"
                } else {
                    "unknown"
                }
                .to_owned(),
                or_dash(call.aggregate_id.as_ref()),
                call.idempotency_key.clone(),
                call.key.to_string(),
                call.attempts.to_string(),
                duration(call.age),
                shorten(&or_dash(call.last_cause.as_ref()), MAX_ERROR),
            ]
        };
        text.table(
            [
                "id",
                "call",
                "state",
                "aggregate",
                "for",
                "key at the provider",
                "attempts",
                "age",
                "cause",
            ],
            self.calls.iter().map(row),
        );
        if let Some(next) = self.next {
            let service = option("--service", self.service);
            text.line(format!("There may be more; pass --after {next} {service}"));
        }
    }
}

impl Report for Settled {
    fn write(&self, text: &mut Text) {
        let SettlementReport { call, messages, .. } = &self.report;
        let when = if self.dry_run { "Dry run" } else { "Done" };
        let effect = if self.happened {
            "gets your answer"
        } else {
            "is sent again with a new key"
        };
        text.line(format!(
            "{when}: {} for {} {effect}; {messages} message(s) continue.",
            call.name, call.idempotency_key
        ));
        match (self.report.answer_fits, &self.report.expected_shape) {
            (Some(false), Some(shape)) => {
                text.verdict(Severity::Warning, "WARNING: your answer has another shape than the earlier answers to this call.");
                text.line(format!("Expected shape: {shape}"));
                text.line("If the handler can't decode it, its message stays a dead letter until you settle the call again.");
            }
            (None, _) if self.happened && self.dry_run => text.line(
                "The answer is not checked, because this call has no earlier answers. It must be the JSON of the type that the call returns.",
            ),
            _ => {}
        }
    }

    fn severity(&self) -> Severity {
        match self.report.answer_fits {
            Some(false) => Severity::Warning,
            _ => Severity::Ok,
        }
    }
}

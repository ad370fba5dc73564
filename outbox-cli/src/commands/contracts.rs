use std::panic::{self, PanicHookInfo};

use anyhow::{Context, Result, bail};
use futures_util::future::join_all;
use outbox_runtime::inspect::{ContractCheck, PayloadCounts, Services};
use outbox_runtime::operations::OperationError;

use crate::database::Database;
use crate::errors::{explain, in_time};
use crate::output::{Report, Severity, Text, print_error, progress};
use crate::services::{severity, write_unreachable};
use crate::session::Session;

const NO_EVENT_TYPES: &str = "this program has no event types, so it can't decode payloads; mount the command in \
    the service's program with `outbox_cli::Cli::run_with`, and run `PROGRAM outbox contracts check` with the release \
    that you want to deploy";

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// Decode stored, scheduled and parked payloads with this program's types, and compare versions with consumers
    ///
    /// It works only in the service's own program. Pass the databases of the consuming services with --database.
    Check {
        /// The number of the newest events of the outbox to decode; scheduled and parked ones are all decoded
        #[arg(long, value_name = "N", default_value_t = 100_000)]
        newest: u64,
        /// Skip an event type, such as one of another program; can be repeated
        #[arg(long, value_name = "EVENT_TYPE")]
        ignore: Vec<String>,
    },
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let Self::Check { newest, ignore } = self;
        // Without databases, this fails only for a reason that no argument can fix.
        let without_databases = Services::new().check_contracts("", 0, &[]).await;
        if matches!(without_databases, Err(OperationError::Refused(_))) {
            bail!(NO_EVENT_TYPES);
        }
        let own = match session.databases()? {
            [only] => only,
            all => all.iter().find(|one| one.is_own()).context(
                "pass `--service` with the name of this program's service; the others are its consumers",
            )?,
        };
        // The tables can lack the newest migrations, because the release is not deployed yet.
        let outbox = own.connect().await?;
        let mut services = Services::new();
        services.add(&own.name, outbox.clone());
        let all = session.databases()?.iter().chain(&session.others);
        let others: Vec<_> = all.filter(|one| one.name != own.name).collect();
        let connections = join_all(others.iter().copied().map(Database::connect)).await;
        for (other, result) in others.iter().zip(connections) {
            match result {
                Ok(outbox) => services.add(&other.name, outbox),
                Err(error) => services.add_unreachable(&other.name, explain(&error)),
            }
        }
        let result = {
            let _guards = (progress("Decoding", None), HiddenPanicMessages::new());
            services.check_contracts(&own.name, newest, &ignore).await
        };
        if result.is_err() {
            // Missing tables have a better explanation than a failed query.
            in_time(own.open()).await?;
        }
        session.print(&result?)
    }
}

type PanicHook = Box<dyn Fn(&PanicHookInfo<'_>) + Send + Sync>;

/// Prints only the location of a panic until it is dropped. The message of a panic in an upcast can quote the payload.
struct HiddenPanicMessages(Option<PanicHook>);

impl HiddenPanicMessages {
    fn new() -> Self {
        let previous = panic::take_hook();
        let once = std::sync::Once::new();
        panic::set_hook(Box::new(move |panic| {
            if let Some(location) = panic.location() {
                once.call_once(|| print_error(&format!("a panic at {location}")));
            }
        }));
        Self(Some(previous))
    }
}

impl Drop for HiddenPanicMessages {
    fn drop(&mut self) {
        // `set_hook` panics during a panic.
        if let Some(previous) = self.0.take().filter(|_| !std::thread::panicking()) {
            panic::set_hook(previous);
        }
    }
}

impl Report for ContractCheck {
    fn write(&self, text: &mut Text) {
        let row = |name: &str, counts: PayloadCounts| {
            [
                name.to_owned(),
                counts.decoded.to_string(),
                counts.failed.to_string(),
                counts.skipped.to_string(),
            ]
        };
        let rows = [
            row("stored", self.stored),
            row("scheduled", self.scheduled),
            row("parked", self.parked),
        ];
        text.table(["payloads", "decoded", "failed", "skipped"], rows);
        if self.has_older {
            text.line("The outbox has older events; --newest includes more.");
        }
        text.line(match self.services.as_slice() {
            [] => "No consumers of other services were compared; pass their databases with --database.".to_owned(),
            names => format!("Compared {} version(s) with consumers; services: {}.", self.compared, names.join(", ")),
        });
        if !self.findings.is_empty() || self.unreachable.is_empty() {
            text.findings(&self.findings);
        }
        if self.findings.iter().any(|one| one.code == "unknown_event") {
            text.line("--ignore EVENT_TYPE skips an event type.");
        }
        write_unreachable(text, &self.unreachable);
    }

    fn severity(&self) -> Severity {
        severity(&self.unreachable, !self.findings.is_empty())
    }
}

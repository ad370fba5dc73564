use anyhow::Result;
use outbox_runtime::inspect::NameKind;
use outbox_runtime::inspect::text::{option, quote};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use outbox_runtime::sequences::{MAX_LIMIT, StreamChange, StreamFilter, StreamSummary};
use serde::Serialize;

use crate::args::ChangeArgs;
use crate::database::Database;
use crate::output::{Report, Severity, Text, count, or_dash, time};
use crate::session::Session;

#[derive(clap::Subcommand)]
pub(crate) enum Command {
    /// List streams with their last number, and the messages that wait for a missing one
    List(ListArgs),
    /// Set the last number of a stream, after a message was discarded or a counter has restarted
    Set(SetArgs),
}

#[derive(clap::Args)]
pub(crate) struct ListArgs {
    /// Only this consumer
    #[arg(long, value_name = "NAME")]
    consumer: Option<String>,
    /// Only this stream
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    stream: Option<String>,
    /// Only streams with messages that came early
    #[arg(long)]
    waiting: bool,
    /// Only streams that follow this one in the list
    #[arg(long, num_args = 2, value_names = ["CONSUMER", "STREAM"], allow_hyphen_values = true)]
    after: Vec<String>,
    /// Maximum number of streams of each database, up to 1,000
    #[arg(long, default_value_t = 50)]
    limit: u32,
}

#[derive(clap::Args)]
pub(crate) struct SetArgs {
    /// The consumer from `outbox sequences list`
    consumer: String,
    /// The stream from `outbox sequences list`
    #[arg(allow_negative_numbers = true)]
    stream: String,
    /// The last number that counts as handled; the stream continues with a higher one
    #[arg(allow_negative_numbers = true)]
    number: i64,
    #[command(flatten)]
    change: ChangeArgs,
}

#[derive(Serialize)]
struct List {
    #[serde(skip)]
    service: String,
    streams: Vec<StreamSummary>,
    /// The consumer and the stream for `--after`.
    next: Option<(String, String)>,
}

#[derive(Serialize)]
struct Changed {
    dry_run: bool,
    #[serde(flatten)]
    change: StreamChange,
}

impl Command {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        match self {
            Self::List(args) => {
                let lists = session.each(|database| args.list(database)).await?;
                if lists.reports().all(|(_, list)| list.streams.is_empty()) {
                    session
                        .warn_if_unknown(&[(NameKind::Consumer, args.consumer.as_deref())])
                        .await;
                }
                session.print(&lists)
            }
            Self::Set(args) => args.set(session).await,
        }
    }
}

impl ListArgs {
    async fn list(&self, database: &Database) -> Result<List> {
        let mut filter = StreamFilter::new();
        if let Some(consumer) = &self.consumer {
            filter = filter.consumer(consumer);
        }
        if let Some(stream) = &self.stream {
            filter = filter.stream(stream);
        }
        if self.waiting {
            filter = filter.waiting();
        }
        if let [.., consumer, stream] = self.after.as_slice() {
            filter = filter.after(consumer, stream);
        }
        let outbox = database.open().await?;
        let streams = outbox.list_sequences(&filter, self.limit).await?;
        let last = streams
            .last()
            .filter(|_| streams.len() == self.limit as usize);
        let next = last.map(|last| (last.consumer.clone(), last.stream.clone()));
        Ok(List {
            service: database.name.clone(),
            streams,
            next,
        })
    }
}

impl SetArgs {
    async fn set(&self, session: &Session) -> Result<Severity> {
        let outbox = &session.one().await?;
        let set = |mode: Mode| async move {
            let dry_run = mode == Mode::DryRun;
            let change = outbox.set_sequence(&self.consumer, &self.stream, self.number, mode);
            let change = change.await?;
            Ok(Changed { dry_run, change })
        };
        let result = session.change(&self.change, set).await;
        let error = result.as_ref().err().and_then(|error| error.downcast_ref());
        if matches!(error, Some(OperationError::NotFound(_))) {
            session
                .warn_if_unknown(&[(NameKind::Consumer, Some(self.consumer.as_str()))])
                .await;
        }
        result
    }
}

impl Report for List {
    fn write(&self, text: &mut Text) {
        let row = |stream: &StreamSummary| {
            [
                stream.consumer.clone(),
                stream.stream.clone(),
                or_dash(stream.number),
                time(stream.changed_at),
                count(stream.waiting, MAX_LIMIT.into()),
                or_dash(stream.first_waiting),
            ]
        };
        text.table(
            [
                "consumer",
                "stream",
                "number",
                "changed",
                "waiting",
                "first waiting",
            ],
            self.streams.iter().map(row),
        );
        if let Some((consumer, stream)) = &self.next {
            text.line(format!(
                "There may be more; pass --after {} {} {}",
                quote(consumer),
                quote(stream),
                option("--service", &self.service)
            ));
        }
    }
}

impl Report for Changed {
    fn write(&self, text: &mut Text) {
        let StreamChange {
            consumer,
            stream,
            previous,
            number,
            passed,
            next,
            later,
            ..
        } = &self.change;
        let when = if self.dry_run { "Dry run" } else { "Done" };
        text.line(format!(
            "{when}: stream {stream} of {consumer} moves from {} to {number}.",
            previous.map_or("its start".to_owned(), |previous| previous.to_string())
        ));
        let following = number.saturating_add(1);
        match (*next, *later) {
            (0, 0) => {}
            (0, _) => text.line(format!("{later} message(s) keep waiting, because number {following} is missing.")),
            (_, 0) => text.line(format!("{next} waiting message(s) continue.")),
            _ => text.line(format!(
                "{next} waiting message(s) with number {following} continue. {later} later one(s) follow, up to the next gap."
            )),
        }
        if *passed > 0 {
            text.verdict(
                Severity::Warning,
                format!("{passed} waiting message(s) become late, so their handler is not called."),
            );
        }
        if previous.is_some_and(|previous| *number < previous) {
            text.line("A message whose key is in the inbox stays a duplicate.");
            text.line(
                "Dead letters need a requeue. Discard those that are older than a handled message, or they replace its state.",
            );
        }
    }
}

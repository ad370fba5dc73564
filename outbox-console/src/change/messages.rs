use maud::{Html, html};
use outbox_runtime::dead_letters::{
    MAX_COUNT, Note, OperatorAction, Outcome, ParkedFilter, ParkedId, Selection, Totals,
};
use outbox_runtime::jobs::JobCondition;
use outbox_runtime::operations::Mode;
use time::OffsetDateTime;

use super::progress::Progress;
use super::{Change, Plan};
use crate::failure::{Failure, Result};
use crate::html::parts::{Tone, badge, notice, table, with_code};
use crate::html::values::{consumer, count, error, number, or_dash, short, tone};
use crate::link::{Link, Page};
use crate::pages::messages::{filter, is_of_filter};
use crate::request::Request;
use crate::service::Outbox;

/// The parameters beside those of the filter.
const OWN: [&str; 9] = [
    "job", "run", "service", "action", "id", "ticked", "process", "as_of", "total",
];

pub(super) struct ChangeMessages {
    action: OperatorAction,
    selection: Selection,
    /// The messages of a selection by id. A message id could name more of them after the dry run.
    ids: Vec<ParkedId>,
    /// Whether it is limited to the messages of a dry run.
    is_planned: bool,
    total: Option<u64>,
}

impl ChangeMessages {
    pub(super) async fn parse(action: OperatorAction, request: &Request) -> Result<Self> {
        let params = &request.params;
        // A misspelt condition would select more messages.
        if let Some(name) = params
            .names()
            .find(|it| !OWN.contains(it) && !is_of_filter(it))
        {
            return Err(Failure::invalid(format!("unknown parameter `{name}`")));
        }
        let as_of = params.parse("as_of")?;
        let as_of = as_of.and_then(|nanos| OffsetDateTime::from_unix_timestamp_nanos(nanos).ok());
        let named = params.messages("id")?;
        // A message id alone could also name the dead letter of another consumer.
        let job = params.parse("job")?.filter(|_| named.is_empty());
        let job = match job {
            Some(id) => Some(
                ParkedFilter::new()
                    .parked()
                    .message_id(id)
                    .consumer(params.require("consumer")?),
            ),
            None => None,
        };
        let by_id = job.is_some() || !named.is_empty();
        let ids = request.service()?.read(|outbox| async move {
            let mut ids = Vec::new();
            if let Some(job) = job {
                let page = outbox.list_messages(&job, None, 1).await?;
                ids.extend(page.messages.iter().map(|it| it.id));
            }
            for id in named {
                ids.extend(id.parked_ids(&outbox).await?);
            }
            Ok(ids)
        });
        let ids = ids.await?;
        let selection: Selection = match by_id {
            true => ids.iter().copied().collect(),
            // The empty filter would select all dead letters.
            false if params.get("ticked").is_some() => {
                return Err(Failure::invalid(
                    "no message is ticked; go back, and tick at least one",
                ));
            }
            false => filter(params)?.into(),
        };
        Ok(Self {
            action,
            selection: as_of.into_iter().fold(selection, Selection::as_of),
            ids,
            is_planned: as_of.is_some() || params.get("id").is_some(),
            total: params.parse("total")?,
        })
    }
}

impl Change for ChangeMessages {
    fn verb(&self) -> &'static str {
        match self.action {
            OperatorAction::Requeue => "Requeue",
            OperatorAction::Discard => "Discard",
        }
    }

    fn is_final(&self) -> bool {
        self.action == OperatorAction::Discard
    }

    fn page(&self, service: &str) -> Link {
        Page::Failures.of(service)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        let preview = outbox.preview_messages(self.action, self.selection.clone());
        let preview = preview.await?;
        let selected = preview.selected;
        let sample = &preview.sample;
        let is_sample = selected > sample.len() as u64;
        let columns = [
            "Message",
            "State",
            "Consumer",
            "Aggregate",
            "Behind it",
            "Result",
        ];
        let description = html! {
            @if selected > 0 {
                p {
                    strong { (self.verb()) " " (count(selected)) " message(s). " }
                    (preview.effect())
                }
            }
            @for warning in &preview.warnings { (notice(Tone::Warn, with_code(warning))) }
            @if !preview.errors.is_empty() {
                h3 { "Errors" }
                (table(["Messages", "Last error"], preview.errors.iter().map(|it| [html! { (count(it.messages)) }, error(&it.error)]), ""))
                h3 { "Messages" }
            }
            (table(columns, sample.iter().map(|it| self.row(it)), "No message was found."))
            @if is_sample { p.muted { "Only the first " (sample.len()) " are shown and checked." } }
        };
        let as_of = preview.as_of.map(OffsetDateTime::unix_timestamp_nanos);
        let total = (selected < MAX_COUNT.into() && !preview.is_partial).then_some(selected);
        let confirm = here
            .with_all("id", &self.ids)
            .with_some("as_of", as_of)
            .with_some("total", total);
        let has_effect = is_sample || preview.is_partial || sample.iter().any(Outcome::is_done);
        Ok(Plan::new(description, has_effect.then_some(confirm)))
    }

    async fn apply(&self, outbox: &Outbox, note: Note, progress: &Progress) -> Result<Html> {
        if !self.is_planned {
            return Err(Failure::invalid(
                "nothing was changed; open the dry run first",
            ));
        }
        let mut done = 0;
        let mut show = |totals: Totals| {
            done = totals.done;
            progress.set(totals.done + totals.refused, self.total);
        };
        let selection = self.selection.clone();
        let mode = Mode::Apply(note);
        let totals = outbox.change_messages(self.action, selection, mode, &mut show);
        let totals = totals.await.map_err(|error| {
            let Failure { status, message } = error.into();
            Failure::new(
                status,
                format!("stopped after {done} message(s): {message}"),
            )
        })?;
        Ok(html! {
            p { (number(totals.done)) " message(s) " (self.result()) "." }
            @for refusal in &totals.refusals {
                (notice(Tone::Warn, format!("{} refused: {}", number(refusal.messages), refusal.first)))
            }
        })
    }
}

impl ChangeMessages {
    const fn result(&self) -> &'static str {
        match self.action {
            OperatorAction::Requeue => "requeued",
            OperatorAction::Discard => "discarded",
        }
    }

    fn row(&self, outcome: &Outcome) -> [Html; 6] {
        let message = outcome.message.as_ref();
        [
            html! { (or_dash(message.map(|it| short(&it.event_type)))) small { "message " (outcome.id) } },
            or_dash(message.map(|it| badge(tone(it.condition), &it.condition.to_string()))),
            or_dash(message.map(|it| short(consumer(it.consumer.as_deref())))),
            or_dash(message.and_then(|it| it.aggregate_id.as_deref()).map(short)),
            or_dash(message.map(|it| count(it.behind))),
            match outcome.refusal {
                Some(refusal) => html! { strong { "refused: " } (refusal) },
                None if message.is_some_and(|it| it.condition == JobCondition::Running)
                    && self.is_final() =>
                {
                    html! { strong { "would be stopped and discarded" } }
                }
                None => html! { "would be " (self.result()) },
            },
        ]
    }
}

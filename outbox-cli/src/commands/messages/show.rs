use anyhow::{Context, Result};
use outbox_runtime::dead_letters::{ParkReason, ParkedDetails, Refusal};
use outbox_runtime::operations::MessageRef;
use serde::{Serialize, Serializer};

use super::{advice, consumer, count, parked_ids};
use crate::output::{Report, Severity, Text, or_dash, payload_fields, time, warn, with_payload};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The id from `outbox messages list`, or a message id from the log
    #[arg(value_parser = crate::args::parse_message)]
    id: MessageRef,
    /// Also print its payload and headers
    #[arg(long)]
    show_payload: bool,
}

struct Shown<'a> {
    service: &'a str,
    details: ParkedDetails,
    show_payload: bool,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let outbox = session.one().await?;
        let mut ids = parked_ids(self.id, &outbox).await?.into_iter();
        let details = outbox
            .show_message(ids.next().context(Refusal::NotFound)?)
            .await?;
        for id in ids {
            warn(format!(
                "it is also parked for another consumer, with the id {id}"
            ));
        }
        session.print(&Shown {
            service: outbox.service(),
            details: details.context(Refusal::NotFound)?,
            show_payload: self.show_payload,
        })
    }
}

impl Serialize for Shown<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        with_payload(&self.details, self.show_payload, serializer)
    }
}

impl Report for Shown<'_> {
    fn write(&self, text: &mut Text) {
        let ParkedDetails {
            message,
            failed_attempts,
            notes,
            ..
        } = &self.details;
        text.fields(self.fields());
        text.heading("Failed attempts");
        // Of attempts with the same error, the last one is enough.
        let repeated = failed_attempts.chunk_by(|one, next| one.cause == next.cause);
        let attempts = repeated.filter_map(<[_]>::last).map(|one| {
            [
                one.attempt.to_string(),
                time(one.failed_at),
                one.cause.clone(),
            ]
        });
        text.table(["attempt", "time", "error"], attempts);
        if !notes.is_empty() {
            text.heading("Notes");
            let notes = notes.iter().map(|note| {
                [
                    time(note.noted_at),
                    note.operator.clone(),
                    note.action.as_str().to_owned(),
                    note.reason.clone(),
                ]
            });
            text.table(["time", "by", "action", "reason"], notes);
        }
        let mut lines =
            advice(message.next_step(), &message.id.to_string(), self.service).into_iter();
        if let Some(first) = lines.next() {
            text.heading(first);
        }
        lines.for_each(|line| text.line(line));
    }
}

impl Shown<'_> {
    fn fields(&self) -> Vec<(&'static str, String)> {
        let ParkedDetails {
            message, content, ..
        } = &self.details;
        let aggregate = message
            .aggregate_type
            .as_ref()
            .zip(message.aggregate_id.as_ref());
        let mut fields = vec![
            ("state", message.condition.to_string()),
            ("consumer", consumer(message.consumer.as_deref())),
            (
                "event",
                format!("{} v{}", message.event_type, message.schema_version),
            ),
            (
                "aggregate",
                or_dash(aggregate.map(|(kind, id)| format!("{kind} {id}"))),
            ),
            ("message id", message.message_id.to_string()),
            ("correlation id", or_dash(message.correlation_id.as_ref())),
            ("producer", or_dash(message.producer.as_ref())),
            ("parked", time(message.parked_at)),
            ("reason", or_dash(message.reason.map(ParkReason::as_str))),
            ("next attempt", or_dash(message.next_attempt_at.map(time))),
            ("cause", or_dash(message.cause_id)),
            ("waiting behind it", count(message.behind)),
        ];
        fields.extend(message.running_since.map(|at| ("running since", time(at))));
        let raised = message
            .failure_event
            .as_ref()
            .map(|event| format!("{event} was raised"));
        fields.extend(raised.map(|text| ("failure event", text)));
        fields.extend(message.tenant.clone().map(|tenant| ("tenant", tenant)));
        fields.extend(payload_fields(
            content.headers.as_deref(),
            &content.payload,
            self.show_payload,
        ));
        if message.is_emptied() {
            fields.retain(|field| field.0 != "payload");
            fields.push(("payload", "removed by retention".to_owned()));
        }
        fields
    }
}

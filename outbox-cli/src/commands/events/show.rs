use anyhow::{Context, Result};
use outbox_runtime::inspect::EventDetails;
use outbox_runtime::operations::MessageRef;
use serde::{Serialize, Serializer};

use crate::output::{Report, Severity, Text, or_dash, payload_fields, time, with_payload};
use crate::session::Session;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The log id from `outbox events list`, or a message id
    #[arg(value_parser = crate::args::parse_message)]
    id: MessageRef,
    /// Also print its payload and headers
    #[arg(long)]
    show_payload: bool,
}

struct Shown {
    details: EventDetails,
    show_payload: bool,
}

impl Args {
    pub(super) async fn run(self, session: &Session) -> Result<Severity> {
        let Self { id, show_payload } = self;
        let details = session.one().await?.show_event(id).await?;
        let details = details.with_context(|| format!(
            "the event {id} was not found in this outbox; retention may have removed it, or another service has raised it"
        ))?;
        session.print(&Shown {
            details,
            show_payload,
        })
    }
}

impl Serialize for Shown {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        with_payload(&self.details, self.show_payload, serializer)
    }
}

impl Report for Shown {
    fn write(&self, text: &mut Text) {
        let (details, event) = (&self.details, &self.details.summary);
        let aggregate = event
            .aggregate_type
            .as_ref()
            .zip(event.aggregate_id.as_ref());
        let mut fields = vec![
            (
                "event",
                format!("{} v{}", event.event_type, details.schema_version),
            ),
            ("state", event.state.as_str().to_owned()),
            (
                "aggregate",
                or_dash(aggregate.map(|(kind, id)| format!("{kind} {id}"))),
            ),
            ("log id", or_dash(event.position)),
            ("message id", event.message_id.to_string()),
            ("correlation id", or_dash(event.correlation_id.as_ref())),
            ("caused by", or_dash(event.causation_id.as_ref())),
            ("occurred", time(event.occurred_at)),
        ];
        fields.extend(event.due_at.map(|at| ("due", time(at))));
        fields.extend(payload_fields(
            details.headers.as_deref(),
            &details.payload,
            self.show_payload,
        ));
        text.fields(fields);
        text.heading(format!(
            "What became of it: outbox trace {}",
            event.message_id
        ));
    }
}

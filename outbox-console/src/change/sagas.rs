use maud::{Html, html};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::operations::Mode;
use outbox_runtime::saga::SagaAction;

use super::progress::Progress;
use super::{Change, Plan};
use crate::failure::Result;
use crate::html::parts::{Tone, notice};
use crate::html::values::short;
use crate::link::{Link, Params};
use crate::pages::sagas;
use crate::service::Outbox;

pub(super) struct ChangeSaga {
    action: SagaAction,
    saga: String,
    id: String,
}

impl ChangeSaga {
    pub(super) fn parse(action: SagaAction, params: &Params) -> Result<Self> {
        Ok(Self {
            action,
            saga: params.require("saga")?.to_owned(),
            id: params.require("id")?.to_owned(),
        })
    }

    async fn run(&self, outbox: &Outbox, mode: Mode) -> Result<Html> {
        let report = outbox.change_saga(&self.saga, &self.id, &self.action, mode);
        let report = report.await?;
        Ok(html! {
            p {
                strong { "The saga " (self.saga) " " (short(&self.id)) " after the change. " }
                @if let SagaAction::FireTimeout(name) = &self.action {
                    "A running instance calls the timeout " (name) "."
                } @else if report.raised.is_empty() {
                    "It raises no event."
                } @else {
                    "It raises " (report.raised.join(", ")) "."
                }
            }
            (sagas::fields(&report.saga))
            @for event in &report.skipped {
                (notice(Tone::Plain, format!("{event} is skipped, because its business key exists.")))
            }
            @for event in &report.unhandled {
                (notice(Tone::Warn, format!("The handlers of {event} in this service have ended. Check that another service has one.")))
            }
        })
    }
}

impl Change for ChangeSaga {
    fn verb(&self) -> &'static str {
        match self.action {
            SagaAction::Complete => "Complete the saga",
            SagaAction::Compensate => "Compensate the saga",
            _ => "Fire the timeout",
        }
    }

    fn is_final(&self) -> bool {
        true
    }

    fn page(&self, service: &str) -> Link {
        sagas::link(service, &self.saga, &self.id)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        Ok(Plan::new(self.run(outbox, Mode::DryRun).await?, Some(here)))
    }

    async fn apply(&self, outbox: &Outbox, note: Note, _: &Progress) -> Result<Html> {
        self.run(outbox, Mode::Apply(note)).await
    }
}

use maud::{Html, html};
use outbox_runtime::dead_letters::Note;
use outbox_runtime::external_calls::{Settlement, SettlementReport};
use outbox_runtime::operations::Mode;
use outbox_runtime::operations::OperationError;
use serde_json::value::RawValue;

use super::progress::Progress;
use super::{Change, Plan};
use crate::failure::{Failure, Result};
use crate::html::parts::{self, Tone, notice};
use crate::html::values::short;
use crate::link::{Link, Page, Params};
use crate::service::Outbox;

pub(super) struct SettleCall {
    id: i64,
    result: CallResult,
}

enum CallResult {
    /// With the answer, once the operator has typed it.
    Happened(Option<String>),
    /// With the number of requests that the operator has checked.
    DidNotHappen(u64),
}

impl SettleCall {
    /// The answer is in the form, because proxies log URLs.
    pub(super) fn happened(params: &Params, form: &Params) -> Result<Self> {
        let answer = match form.get("checked") {
            Some(encoded) => Params::decode(encoded.as_bytes())?,
            None => form.clone(),
        };
        Ok(Self {
            id: params.parse_required("id")?,
            result: CallResult::Happened(answer.typed("answer").map(str::to_owned)),
        })
    }

    pub(super) fn did_not_happen(params: &Params) -> Result<Self> {
        Ok(Self {
            id: params.parse_required("id")?,
            result: CallResult::DidNotHappen(params.parse_required("attempts")?),
        })
    }

    async fn run(&self, outbox: &Outbox, mode: Mode) -> Result<SettlementReport> {
        let settlement = match &self.result {
            CallResult::Happened(answer) => {
                let answer = RawValue::from_string(answer.clone().unwrap_or_default());
                let settlement = answer.and_then(|answer| Settlement::happened(&answer));
                settlement.map_err(|error| {
                    Failure::invalid(format!(
                        "the answer must be JSON with straight quotes, such as `\"receipt-17\"`: {error}"
                    ))
                })?
            }
            CallResult::DidNotHappen(attempts) => {
                let calls = outbox
                    .list_calls(Some(self.id.saturating_sub(1)), 1)
                    .await?;
                let call = calls.into_iter().find(|call| call.id == self.id);
                let mut call = call.ok_or_else(|| {
                    OperationError::NotFound(format!(
                        "unknown external call {}; use an id from the list of unsettled calls",
                        self.id
                    ))
                })?;
                call.attempts = *attempts;
                Settlement::did_not_happen(&call)
            }
        };
        Ok(outbox.settle_call(self.id, &settlement, mode).await?)
    }

    fn describe(&self, report: &SettlementReport) -> Html {
        let effect = match self.result {
            CallResult::Happened(_) => " gets your answer",
            CallResult::DidNotHappen(_) => " is sent again with a new key",
        };
        html! {
            p {
                strong { (report.call.name) " for " (short(&report.call.idempotency_key)) } (effect) ", and "
                (report.messages) " message(s) continue."
            }
            @if let Some(shape) = report.expected_shape.as_ref().filter(|_| report.answer_fits == Some(false)) {
                (notice(Tone::Warn, html! { "The answer does not have the shape of earlier ones: " code { (shape) } }))
            }
        }
    }
}

impl Change for SettleCall {
    fn verb(&self) -> &'static str {
        "Settle the call"
    }

    fn is_final(&self) -> bool {
        true
    }

    fn page(&self, service: &str) -> Link {
        Page::Calls.of(service)
    }

    async fn plan(&self, outbox: &Outbox, here: Link) -> Result<Plan> {
        let answer = match &self.result {
            CallResult::Happened(answer) => answer.as_deref(),
            CallResult::DidNotHappen(_) => {
                let report = self.run(outbox, Mode::DryRun).await?;
                return Ok(Plan::new(self.describe(&report), Some(here)));
            }
        };
        let ask = |before: Html| {
            html! {
                (before)
                form.confirm method="post" action=(here) {
                    label {
                        "The provider's answer as JSON, for the handler of call " (self.id)
                        textarea name="answer" rows="4" required spellcheck="false" { (one_line(answer.unwrap_or_default())) }
                    }
                    div { button { "Check the answer" } }
                }
            }
        };
        let Some(answer) = answer else {
            return Ok(Plan::new(ask(html! {}), None));
        };
        let report = match self.run(outbox, Mode::DryRun).await {
            Ok(report) => report,
            Err(failure) => return Ok(Plan::new(ask(parts::failure(&failure)), None)),
        };
        // Encoded, because the page escapes invisible characters.
        let mut checked = form_urlencoded::Serializer::new(String::new());
        Ok(Plan {
            description: html! { (self.describe(&report)) pre { (one_line(answer)) } },
            fields: html! { input type="hidden" name="checked" value=(checked.append_pair("answer", answer).finish()); },
            confirm: Some(here),
        })
    }

    async fn apply(&self, outbox: &Outbox, note: Note, _: &Progress) -> Result<Html> {
        Ok(self.describe(&self.run(outbox, Mode::Apply(note)).await?))
    }
}

/// In JSON, these characters occur only between values.
fn one_line(json: &str) -> String {
    json.replace(['\r', '\n', '\t'], " ")
}

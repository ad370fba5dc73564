//! The page that makes a change: its dry run, the question for a reason, and its progress.
//!
//! The URL names the change, so any instance can continue it. `GET` is always a dry run.

mod calls;
mod consumers;
mod messages;
mod progress;
mod runs;
mod sagas;
mod schedules;

use axum::http::StatusCode;
use axum::response::Response;
use maud::{Html, html};
use outbox_runtime::dead_letters::{Note, OperatorAction};
use outbox_runtime::saga::SagaAction;
use uuid::Uuid;

use self::calls::SettleCall;
use self::consumers::PauseConsumer;
use self::messages::ChangeMessages;
use self::progress::{Progress, Running};
use self::runs::RunKey;
pub(crate) use self::runs::Runs;
use self::sagas::ChangeSaga;
use self::schedules::{EndSchedule, RaiseTick};
use crate::failure::{Failure, Result};
use crate::html::layout::View;
use crate::html::parts::{self, card};
use crate::link::{Link, Page, Params};
use crate::request::Request;
use crate::service::{Outbox, in_time};

const ALREADY_SENT: &str =
    "This change was sent before, and was not repeated. The audit shows what it has done.";

trait Change: Send + Sync + 'static {
    /// The label of its button.
    fn verb(&self) -> &'static str;

    /// Whether it can't be taken back.
    fn is_final(&self) -> bool;

    /// The page that shows its effect.
    fn page(&self, service: &str) -> Link;

    fn plan(&self, outbox: &Outbox, here: Link) -> impl Future<Output = Result<Plan>> + Send;

    /// Returns the description of the result.
    fn apply(
        &self,
        outbox: &Outbox,
        note: Note,
        progress: &Progress,
    ) -> impl Future<Output = Result<Html>> + Send;
}

/// The result of a dry run.
struct Plan {
    description: Html,
    /// Where the confirmation is sent; `None` if there is nothing to confirm.
    confirm: Option<Link>,
    /// Further fields of the confirmation.
    fields: Html,
}

impl Plan {
    fn new(description: Html, confirm: Option<Link>) -> Self {
        Self {
            description,
            confirm,
            fields: html! {},
        }
    }
}

/// `form` is empty for `GET`.
pub(crate) async fn respond(request: &Request, form: &Params, changes: &Runs) -> Result<Response> {
    let params = &request.params;
    let messages = |action| ChangeMessages::parse(action, request);
    let consumer = |pauses| PauseConsumer::parse(pauses, params);
    let saga = |action| ChangeSaga::parse(action, params);
    let step = Step {
        request,
        form,
        changes,
    };
    match params.require("action")? {
        "requeue" => step.run(messages(OperatorAction::Requeue).await?).await,
        "discard" => step.run(messages(OperatorAction::Discard).await?).await,
        "pause" => step.run(consumer(true)?).await,
        "resume" => step.run(consumer(false)?).await,
        "complete" => step.run(saga(SagaAction::Complete)?).await,
        "compensate" => step.run(saga(SagaAction::Compensate)?).await,
        "fire" => {
            let timeout = params.require("timeout")?.to_owned();
            step.run(saga(SagaAction::FireTimeout(timeout))?).await
        }
        "raise" => {
            step.run(RaiseTick(params.require("schedule")?.to_owned()))
                .await
        }
        "end" => {
            step.run(EndSchedule(params.require("schedule")?.to_owned()))
                .await
        }
        "happened" => step.run(SettleCall::happened(params, form)?).await,
        "did_not_happen" => step.run(SettleCall::did_not_happen(params)?).await,
        _ => Err(Failure::invalid(
            "unknown action; follow a link of the console",
        )),
    }
}

struct Step<'a> {
    request: &'a Request,
    form: &'a Params,
    changes: &'a Runs,
}

impl Step<'_> {
    async fn run(&self, change: impl Change) -> Result<Response> {
        let request = self.request;
        // A change never falls back to the first service.
        request.params.require("service")?;
        let service = request.service()?;
        let back = match request.params.get("process") {
            Some(id) => Page::Process.link().with("id", id),
            None => change.page(&service.name),
        };
        let outbox = service.open().await?;
        let title = format!("{} in {}", change.verb(), service.shown_name());
        let operator = request.access.operator.as_deref().unwrap_or_default();
        let note = self.form.get("reason").map(|it| Note::new(operator, it));
        let refusal = match note {
            Some(Ok(note)) => {
                let run = request.params.parse("run")?.unwrap_or_else(Uuid::now_v7);
                let key = RunKey {
                    run,
                    operator: operator.to_owned(),
                };
                let running = self.changes.find_or_start(key, |permit| {
                    Running::start(|progress| async move {
                        let _permit = permit;
                        if outbox.has_run(run).await? {
                            return Ok(html! { p { (ALREADY_SENT) } });
                        }
                        change.apply(&outbox, note.with_run(run), &progress).await
                    })
                })?;
                return Ok(progress::respond(request, title, back, running).await);
            }
            Some(Err(error)) => Some(Failure::invalid(error.to_string())),
            None => None,
        };
        let plan = in_time(change.plan(&outbox, request.link())).await?;
        let style = if change.is_final() {
            "danger"
        } else {
            "primary"
        };
        let body = html! {
            @if let Some(failure) = &refusal { (parts::failure(failure)) }
            (card("Dry run", &plan.description))
            @if let Some(link) = &plan.confirm {
                section.card {
                    form.confirm method="post" action=(link.clone().with("run", Uuid::now_v7())) {
                        (plan.fields)
                        label {
                            "Reason. The audit shows it with your name, " (operator) "."
                            input name="reason" required maxlength="2000" autocomplete="off" value=[self.form.get("reason")];
                        }
                        div.actions { button.(style) { (change.verb()) } a.button href=(back) { "Cancel" } }
                    }
                }
            } @else {
                a.button href=(back) { "Back" }
            }
        };
        let view = View {
            status: refusal.map_or(StatusCode::OK, |failure| failure.status),
            ..View::new(title, body)
        };
        Ok(view.respond(&request.access, None))
    }
}

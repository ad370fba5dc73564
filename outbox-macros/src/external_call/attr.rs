//! `#[external_call(name = "...", on_unknown = ..., timeout = "30s", concurrency = 16)]`, and its short form `#[job]`.

use std::time::Duration;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote, quote_spanned};
use syn::{Expr, LitStr, Path};

use crate::attribute::{Argument, Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::function::text;
use crate::retry::{ATTEMPTS_REMEDY, Retry};
use crate::runtime_path::RuntimePath;

use super::model::OnUnknown;
use super::queue::Queue;
use super::rate;

const SYNTAX: Syntax = Syntax {
    attribute: "external_call",
    keys: &[
        "name = \"payment.charge\"",
        "on_unknown = retry(within = \"24h\")",
        "timeout = \"30s\"",
        "attempts = 3",
        "backoff = \"15s\"",
        "max_age = \"3d\"",
        "concurrency = 16",
        "rate_limit = \"10/s\"",
        "queue(per = \"{event.customer}\", each = 2, total = 10)",
        "unique = \"{event.member}\"",
        "handler(key = \"{message_id}\")",
        "without_handler",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::CALL, hints::CONSUMER, hints::MESSAGE],
    remedies: &[
        ("on_unknown", CHOICES),
        ("rate_limit", rate::REMEDY),
        ("attempts", ATTEMPTS_REMEDY),
        (
            "timeout",
            "each call needs a time limit, such as `timeout = \"30s\"`",
        ),
        (
            "concurrency",
            "each call needs a limit from 1 to 1000, such as `concurrency = 16`",
        ),
    ],
};

const JOB_SYNTAX: Syntax = Syntax {
    attribute: "job",
    keys: &[
        "name = \"import\"",
        "timeout = \"30m\"",
        "attempts = 3",
        "backoff = \"15s\"",
        "max_age = \"3d\"",
        "concurrency = 16",
        "rate_limit = \"10/s\"",
        "queue(per = \"{event.customer}\", each = 2, total = 10)",
        "unique = \"{event.member}\"",
        "final_failure = failed",
        "without_tenant",
        "handler(key = \"{message_id}\")",
        "own_handler",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::JOB, hints::CALL, hints::CONSUMER, hints::MESSAGE],
    remedies: SYNTAX.remedies,
};

pub(super) const CHOICES: &str = "write `on_unknown = retry(within = \"24h\")` if the provider has idempotency keys, \
                                  `ask(function)` to look the result up, `repeat` if the call may happen twice, or \
                                  `operator` to make no second call until an operator decides";
/// Below the time that consumers have for a shutdown by default.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(20);
const DEFAULT_CONCURRENCY: u32 = 16;
const MAX_CONCURRENCY: u32 = 1_000;

/// The arguments of the attribute. Invalid ones are `None`.
pub(super) struct CallAttribute {
    pub(super) is_job: bool,
    pub(super) name: Option<LitStr>,
    pub(super) is_name_missing: bool,
    pub(super) on_unknown: Option<OnUnknown>,
    pub(super) is_on_unknown_missing: bool,
    pub(super) timeout: Option<Duration>,
    pub(super) retry: Option<Retry>,
    pub(super) concurrency: Option<u32>,
    pub(super) spacing: Option<i64>,
    pub(super) queue: Queue,
    /// The arguments in `handler(..)`.
    pub(super) handler: Option<TokenStream>,
    pub(super) needs_handler: bool,
    pub(super) runtime: RuntimePath,
}

impl CallAttribute {
    pub(super) fn read(tokens: TokenStream, is_job: bool, diagnostics: &Diagnostics) -> Self {
        let syntax = if is_job { &JOB_SYNTAX } else { &SYNTAX };
        let arguments = Arguments::parse(tokens, syntax, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let timeout = match arguments.get("timeout") {
            Some(argument) => {
                string("timeout").and_then(|text| argument.duration_in(&text, diagnostics))
            }
            None => Some(DEFAULT_TIMEOUT),
        };
        let name = string("name");
        let on_unknown = arguments
            .get("on_unknown")
            .and_then(|argument| on_unknown(argument, timeout, diagnostics))
            .or(is_job.then_some(OnUnknown::Repeat));
        let may_repeat = matches!(on_unknown, None | Some(OnUnknown::Repeat));
        Self {
            is_job,
            name,
            is_name_missing: arguments.is_missing("name"),
            on_unknown,
            is_on_unknown_missing: !is_job && arguments.is_missing("on_unknown"),
            timeout,
            retry: Retry::read(&arguments, diagnostics),
            concurrency: match arguments.get("concurrency") {
                Some(argument) => argument.count(MAX_CONCURRENCY, diagnostics),
                None => Some(DEFAULT_CONCURRENCY),
            },
            spacing: arguments
                .get("rate_limit")
                .and_then(|argument| rate::read(argument, diagnostics)),
            queue: Queue::read(&arguments, may_repeat, diagnostics),
            handler: match is_job {
                true => handler_of_job(&arguments, diagnostics),
                false => arguments
                    .get("handler")
                    .and_then(|argument| handler(argument, diagnostics)),
            },
            needs_handler: arguments.flag("without_handler").is_none(),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
}

/// The arguments in `handler(..)`.
fn handler(argument: &Argument, diagnostics: &Diagnostics) -> Option<TokenStream> {
    match argument.stands_alone() {
        true => Some(quote_spanned!(argument.key.span()=> key = "{message_id}")),
        false => argument.list(diagnostics),
    }
}

/// The arguments of the handler that a job generates; `None` with `own_handler`.
fn handler_of_job(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<TokenStream> {
    if arguments.flag("own_handler").is_some() {
        let keys = ["final_failure", "without_tenant", "handler"];
        for argument in keys.into_iter().filter_map(|key| arguments.get(key)) {
            let key = &argument.key;
            let message = format!(
                "`{key}` has no effect beside `own_handler`; write its setting on your handler"
            );
            diagnostics.error(key, message);
        }
        return None;
    }
    let given = match arguments.get("handler") {
        Some(argument) => handler(argument, diagnostics)?,
        None => quote!(key = "{message_id}"),
    };
    let failure = arguments.get("final_failure").and_then(|argument| {
        let (key, function) = (
            &argument.key,
            argument.assigned::<Path>(diagnostics, "a function")?,
        );
        Some(quote!(#key = #function,))
    });
    let tenant = arguments.flag("without_tenant").map(|key| quote!(#key,));
    Some(quote!(#failure #tenant #given))
}

fn on_unknown(
    argument: &Argument,
    timeout: Option<Duration>,
    diagnostics: &Diagnostics,
) -> Option<OnUnknown> {
    let value: Expr = argument.assigned(diagnostics, "`retry`, `ask`, `repeat` or `operator`")?;
    let (word, arguments) = match &value {
        Expr::Call(call) => (text(&call.func), call.args.iter().collect()),
        other => (text(other), Vec::new()),
    };
    let message = match (word.as_str(), arguments.as_slice()) {
        ("repeat", []) => return Some(OnUnknown::Repeat),
        ("operator", []) => return Some(OnUnknown::Operator),
        ("ask", [Expr::Path(function)]) => return Some(OnUnknown::Ask(function.clone())),
        ("ask", _) => "`ask` needs a function; write `ask(find_charge)`".to_owned(),
        ("retry", arguments) => match within(arguments) {
            Some(text) => {
                let (within, timeout) = (argument.duration_in(&text, diagnostics)?, timeout?);
                if within > timeout.saturating_mul(2) {
                    return Some(OnUnknown::Retry(within));
                }
                format!(
                    "`within` must be more than twice the timeout of {timeout:?}; set a shorter one with `timeout = \"...\"`"
                )
            }
            None => "`retry` needs the time for which the provider remembers its keys; write \
                     `retry(within = \"24h\")`"
                .to_owned(),
        },
        _ => format!("invalid `on_unknown`; {CHOICES}"),
    };
    diagnostics.error(&value, message);
    None
}

/// The string in `within = "..."`.
fn within(arguments: &[&Expr]) -> Option<LitStr> {
    match arguments {
        [Expr::Assign(assign)] if text(&assign.left) == "within" => {
            syn::parse2(assign.right.to_token_stream()).ok()
        }
        _ => None,
    }
}

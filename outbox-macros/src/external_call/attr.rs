//! `#[external_call(name = "...", on_unknown = ..., timeout = "30s", concurrency = 16)]`.

use std::time::Duration;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote_spanned};
use syn::{Expr, LitInt, LitStr};

use crate::attribute::{Argument, Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::function::text;
use crate::runtime_path::RuntimePath;

use super::model::OnUnknown;
use super::rate;

const SYNTAX: Syntax = Syntax {
    attribute: "external_call",
    keys: &[
        "name = \"payment.charge\"",
        "on_unknown = retry(within = \"24h\")",
        "timeout = \"30s\"",
        "concurrency = 16",
        "rate_limit = \"10/s\"",
        "handler(key = \"{message_id}\")",
        "without_handler",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::CALL, hints::CONSUMER, hints::MESSAGE],
    remedies: &[
        ("on_unknown", CHOICES),
        ("rate_limit", rate::REMEDY),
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

pub(super) const CHOICES: &str = "write `on_unknown = retry(within = \"24h\")` if the provider has idempotency keys, \
                                  `ask(function)` to look the result up, `repeat` if the call may happen twice, or \
                                  `operator` to make no second call until an operator decides";
/// Below the time that consumers have for a shutdown by default.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(20);
const DEFAULT_CONCURRENCY: usize = 16;
const MAX_CONCURRENCY: usize = 1_000;

/// The arguments of the attribute. Invalid ones are `None`.
pub(super) struct CallAttribute {
    pub(super) name: Option<LitStr>,
    pub(super) is_name_missing: bool,
    pub(super) on_unknown: Option<OnUnknown>,
    pub(super) is_on_unknown_missing: bool,
    pub(super) timeout: Option<Duration>,
    pub(super) concurrency: Option<usize>,
    pub(super) spacing: Option<i64>,
    /// The arguments in `handler(..)`.
    pub(super) handler: Option<TokenStream>,
    pub(super) needs_handler: bool,
    pub(super) runtime: RuntimePath,
}

impl CallAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let timeout = match arguments.get("timeout") {
            Some(argument) => {
                string("timeout").and_then(|text| argument.duration_in(&text, diagnostics))
            }
            None => Some(DEFAULT_TIMEOUT),
        };
        Self {
            name: string("name"),
            is_name_missing: arguments.is_missing("name"),
            on_unknown: arguments
                .get("on_unknown")
                .and_then(|argument| on_unknown(argument, timeout, diagnostics)),
            is_on_unknown_missing: arguments.is_missing("on_unknown"),
            timeout,
            concurrency: match arguments.get("concurrency") {
                Some(argument) => concurrency(argument, diagnostics),
                None => Some(DEFAULT_CONCURRENCY),
            },
            spacing: arguments
                .get("rate_limit")
                .and_then(|argument| rate::read(argument, diagnostics)),
            handler: arguments
                .get("handler")
                .and_then(|argument| match argument.stands_alone() {
                    true => Some(quote_spanned!(argument.key.span()=> key = "{message_id}")),
                    false => argument.list(diagnostics),
                }),
            needs_handler: arguments.flag("without_handler").is_none(),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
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

fn concurrency(argument: &Argument, diagnostics: &Diagnostics) -> Option<usize> {
    let literal: LitInt = argument.assigned(diagnostics, "an integer")?;
    let number = literal.base10_parse().ok();
    let number = number.filter(|number| (1..=MAX_CONCURRENCY).contains(number));
    if number.is_none() {
        diagnostics.error(
            &literal,
            format!("`concurrency` must be between 1 and {MAX_CONCURRENCY}, got {literal}"),
        );
    }
    number
}

//! `#[idempotent_handler(consumer = "...", key = "...", versions = 1..=2, timeout = "30s")]`.

use std::ops::RangeInclusive;
use std::time::Duration;

use proc_macro2::{Span, TokenStream};
use quote::ToTokens;
use syn::parse::{Parse, ParseStream};
use syn::{Ident, LitStr, Path};

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::retry::{ATTEMPTS_REMEDY, Retry};
use crate::runtime_path::RuntimePath;

use super::check::Check;
use super::failure_event::{self, FailureEvent};

const SYNTAX: Syntax = Syntax {
    attribute: "idempotent_handler",
    keys: &[
        "key = \"{message_id}\"",
        "consumer = \"inventory.reserve-stock\"",
        "versions = 1..=2",
        "timeout = \"30s\"",
        "attempts = 3",
        "backoff = \"15s\"",
        "max_age = \"3d\"",
        "after = charge",
        "final_failure = failed",
        "renamed_from = \"old-name\"",
        "shared_key",
        "offset_in_key",
        "start = beginning",
        "sequence(of = \"{aggregate_id}\", late = skip)",
        "expires_after = \"10m\"",
        "unique_across_tenants",
        "without_tenant",
        "grouped",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[hints::HANDLER, hints::CONSUMER, hints::MESSAGE],
    remedies: &[
        (
            "key",
            "write `key = \"{message_id}\"` to handle each message once, or a business key such as `key = \"{event.order_id}\"`",
        ),
        ("start", hints::START),
        ("final_failure", failure_event::REMEDY),
        ("attempts", ATTEMPTS_REMEDY),
        (
            "grouped",
            "write `grouped` alone, and set the size with `ConsumerOptions::batch_size`",
        ),
        (
            "shared_key",
            "write `shared_key` alone, and the template in `key`",
        ),
        (
            "timeout",
            "write `timeout = \"30s\"`, or `timeout = none` for no limit",
        ),
        (
            "expires_after",
            "write `expires_after = \"10m\"`, or remove it to handle messages of any age",
        ),
        (
            "versions",
            "write `versions = 1..=2` with your oldest and newest version, or remove it to accept all",
        ),
        (
            "after",
            "write `after = charge` without quotes; to delay an event, raise it with `uow.raise_after`",
        ),
    ],
};

const DEFAULT_TIMEOUT: Duration = Duration::from_secs(300);

/// The value of `start`, as the name of the runtime's variant.
#[derive(Clone)]
pub(super) struct Start(pub(super) Ident);

impl Parse for Start {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let variant = match input.parse::<Ident>()?.to_string().as_str() {
            "beginning" => "Beginning",
            "oldest" => "Oldest",
            _ => return Err(input.error("unknown value")),
        };
        Ok(Self(Ident::new(variant, Span::call_site())))
    }
}

/// The arguments of the attribute.
pub(super) struct HandlerAttribute {
    pub(super) key: Option<LitStr>,
    pub(super) is_key_missing: bool,
    /// Whether it is the `handler(..)` of an external call.
    pub(super) is_empty: bool,
    pub(super) is_key_shared: bool,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) is_unique_across_tenants: bool,
    pub(super) needs_tenant: bool,
    pub(super) grouped: Option<Ident>,
    pub(super) consumer: Option<LitStr>,
    pub(super) renamed_from: Vec<LitStr>,
    pub(super) start: Option<Start>,
    /// The range, and its tokens to report errors on.
    pub(super) versions: Option<(RangeInclusive<u32>, TokenStream)>,
    /// `None` for no timeout.
    pub(super) timeout: Option<Duration>,
    pub(super) is_timeout_set: bool,
    pub(super) retry: Option<Retry>,
    pub(super) after: Option<Path>,
    pub(super) is_after_missing: bool,
    pub(super) failure_event: Option<FailureEvent>,
    pub(super) check: Option<Check>,
    pub(super) runtime: RuntimePath,
}

impl HandlerAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let check = Check::read(&arguments, diagnostics);
        Self {
            key: string("key"),
            is_key_missing: arguments.is_missing("key"),
            is_empty: false,
            is_key_shared: arguments.flag("shared_key").is_some(),
            allows_offset: arguments.flag("offset_in_key").is_some(),
            is_unique_across_tenants: arguments.flag("unique_across_tenants").is_some(),
            needs_tenant: arguments.flag("without_tenant").is_none(),
            grouped: arguments.flag("grouped").cloned(),
            consumer: string("consumer"),
            renamed_from: arguments
                .get("renamed_from")
                .and_then(|argument| argument.strings(diagnostics))
                .unwrap_or_default(),
            start: arguments
                .get("start")
                .and_then(|argument| argument.assigned(diagnostics, "`beginning` or `oldest`")),
            versions: arguments.get("versions").and_then(|argument| {
                let versions = argument.versions(diagnostics)?;
                Some((versions, argument.to_token_stream()))
            }),
            timeout: match arguments.get("timeout") {
                Some(argument) => argument.duration(diagnostics),
                None => Some(DEFAULT_TIMEOUT),
            },
            is_timeout_set: arguments.get("timeout").is_some(),
            retry: Retry::read(&arguments, diagnostics),
            after: arguments.get("after").and_then(|argument| {
                argument.assigned(diagnostics, "the function of an external call")
            }),
            is_after_missing: arguments.is_missing("after"),
            failure_event: FailureEvent::read(&arguments, check.as_ref(), diagnostics),
            check,
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
}

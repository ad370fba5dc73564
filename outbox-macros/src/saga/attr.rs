//! The arguments of `#[saga]` on the struct and on the `impl`, and the attributes of the methods.

use std::time::Duration;

use proc_macro2::TokenStream;
use syn::{Attribute, Expr, Ident, LitBool, LitStr, Meta, Type};

use crate::attribute::{Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::runtime_path::RuntimePath;

mod keyword {
    syn::custom_keyword!(ignore);
}

const STATE: Syntax = Syntax {
    attribute: "saga",
    keys: &[
        "id = OrderId",
        "offset_in_key",
        "events(StockWanted, PaymentWanted)",
        "version = 1",
        "upcast_from = FulfilmentV1",
        "without_methods",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[
        hints::SAGA_STATE,
        hints::SAGA,
        hints::CONSUMER,
        hints::MESSAGE,
    ],
    remedies: &[],
};

const SAGA: Syntax = Syntax {
    attribute: "saga",
    keys: &[
        "consumer = \"ordering.fulfilment\"",
        "correlate = order_id",
        "overdue_after = \"2d\"",
        "after_end = ignore",
        "without_start = ignore",
        "wait_for_start = \"10m\"",
        "restartable = true",
        "unordered",
        "unique_across_tenants",
        "without_tenant",
        "crate = \"::outbox_runtime\"",
    ],
    misplaced: &[
        hints::SAGA_IMPL,
        hints::SAGA,
        hints::CONSUMER,
        hints::MESSAGE,
    ],
    remedies: &[
        (
            "after_end",
            "remove it to make events after the end dead letters, write `after_end = ignore` to drop them, or handle them in a method with `#[after_end]`",
        ),
        (
            "without_start",
            "remove it to make events without a saga dead letters, or write `without_start = ignore` to drop them; a method without `self` starts a saga",
        ),
        (
            "wait_for_start",
            "write a limit such as `wait_for_start = \"10m\"`, or `none` to drop such events at once",
        ),
        (
            "overdue_after",
            "write `overdue_after = \"2d\"`, or `overdue_after = none` for no limit",
        ),
        (
            "restartable",
            "write `restartable = true` if an id may start again after its end, or remove it",
        ),
        (
            "correlate",
            "write `correlate = order_id`, or an expression on a method: `#[correlate(event.order.id)]`",
        ),
    ],
};

const TIMEOUT: Syntax = Syntax {
    attribute: "timeout",
    keys: &["renamed_from = \"old_name\""],
    misplaced: &[hints::TIMEOUT],
    remedies: &[],
};

const DEFAULT_OVERDUE_AFTER: Duration = Duration::from_hours(7 * 24);
const DEFAULT_WAIT_FOR_START: Duration = Duration::from_hours(24);

/// The arguments on the struct.
pub(super) struct StateAttribute {
    pub(super) id: Option<Type>,
    pub(super) is_id_missing: bool,
    /// Whether the attribute has `offset_in_key`.
    pub(super) allows_offset: bool,
    pub(super) events: Vec<Type>,
    /// `None` after an error.
    pub(super) version: Option<u32>,
    pub(super) upcast_from: Option<Type>,
    pub(super) needs_methods: bool,
    pub(super) runtime: RuntimePath,
}

impl StateAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &STATE, diagnostics);
        let ty = |key: &str| arguments.get(key)?.ty(diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        Self {
            id: ty("id"),
            is_id_missing: arguments.is_missing("id"),
            allows_offset: arguments.flag("offset_in_key").is_some(),
            events: arguments
                .get("events")
                .map(|argument| argument.events(diagnostics))
                .unwrap_or_default(),
            version: match arguments.get("version") {
                Some(argument) => argument.version(diagnostics),
                None => arguments.is_missing("version").then_some(1),
            },
            upcast_from: ty("upcast_from"),
            needs_methods: arguments.flag("without_methods").is_none(),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
}

/// The arguments on the `impl`.
pub(super) struct SagaAttribute {
    pub(super) consumer: Option<LitStr>,
    pub(super) is_consumer_missing: bool,
    pub(super) correlate: Option<Ident>,
    pub(super) is_correlate_missing: bool,
    /// `None` for no limit.
    pub(super) overdue_after: Option<Duration>,
    pub(super) ignores_after_end: bool,
    /// How long an event waits for the start before it is ignored.
    pub(super) ignores_without_start: Option<Duration>,
    pub(super) is_restartable: bool,
    pub(super) is_unordered: bool,
    pub(super) is_unique_across_tenants: bool,
    pub(super) needs_tenant: bool,
    pub(super) runtime: RuntimePath,
}

impl SagaAttribute {
    pub(super) fn read(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SAGA, diagnostics);
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let without_tenant = arguments.flag("without_tenant");
        if let Some(flag) = without_tenant.filter(|_| arguments.is_missing("unique_across_tenants"))
        {
            diagnostics.error(
                flag,
                "messages with and without a tenant must find the same saga, so its id can't contain the tenant; add \
                 `unique_across_tenants`",
            );
        }
        Self {
            consumer: string("consumer"),
            is_consumer_missing: arguments.is_missing("consumer"),
            correlate: arguments
                .get("correlate")
                .and_then(|argument| argument.assigned(diagnostics, "the name of a field")),
            is_correlate_missing: arguments.is_missing("correlate"),
            overdue_after: match arguments.get("overdue_after") {
                Some(argument) => argument.duration(diagnostics),
                None => Some(DEFAULT_OVERDUE_AFTER),
            },
            ignores_after_end: arguments
                .get("after_end")
                .and_then(|argument| {
                    argument.assigned::<keyword::ignore>(diagnostics, "only `ignore`")
                })
                .is_some(),
            ignores_without_start: ignores_without_start(&arguments, diagnostics),
            is_restartable: arguments
                .get("restartable")
                .and_then(|argument| argument.assigned::<LitBool>(diagnostics, "`true` or `false`"))
                .is_some_and(|literal| literal.value),
            is_unordered: arguments.flag("unordered").is_some(),
            is_unique_across_tenants: arguments.flag("unique_across_tenants").is_some(),
            needs_tenant: without_tenant.is_none(),
            runtime: RuntimePath::resolve(string("crate").as_ref(), diagnostics),
        }
    }
}

fn ignores_without_start(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Duration> {
    let wait = arguments.get("wait_for_start");
    if let Some(wait) = wait
        && arguments.is_missing("without_start")
    {
        diagnostics.error(
            &wait.key,
            "`wait_for_start` requires `without_start = ignore`, which drops the events after that time; add it, or remove `wait_for_start` to make them dead letters after a day",
        );
    }
    let argument = arguments.get("without_start")?;
    argument.assigned::<keyword::ignore>(diagnostics, "only `ignore`")?;
    Some(wait.map_or(DEFAULT_WAIT_FOR_START, |wait| {
        wait.duration(diagnostics).unwrap_or_default()
    }))
}

/// The attributes of a method that only this macro reads.
pub(super) struct MethodAttributes {
    pub(super) is_timeout: bool,
    pub(super) is_after_end: bool,
    pub(super) renamed_from: Vec<LitStr>,
    pub(super) correlate: Option<Expr>,
}

impl MethodAttributes {
    /// Reads and removes the attributes.
    pub(super) fn take(attributes: &mut Vec<Attribute>, diagnostics: &Diagnostics) -> Self {
        let [timeout, after_end, correlate, cfg] = ["timeout", "after_end", "correlate", "cfg"]
            .map(|name| take_one(attributes, name, diagnostics));
        if let Some(cfg) = cfg {
            diagnostics.error(
                cfg,
                "`#[cfg]` is not supported on a saga method; put it on the whole `impl`",
            );
        }
        if timeout.is_some() {
            for attribute in after_end.iter().chain(&correlate) {
                diagnostics.error(
                    attribute,
                    "this attribute is not supported on a timeout; remove it",
                );
            }
        } else if let Some(attribute) = &after_end
            && !matches!(attribute.meta, Meta::Path(_))
        {
            diagnostics.error(
                attribute,
                "`after_end` takes no arguments; write `#[after_end]`",
            );
        }
        Self {
            is_timeout: timeout.is_some(),
            is_after_end: after_end.is_some(),
            renamed_from: timeout
                .and_then(|attribute| renamed_from(&attribute, diagnostics))
                .unwrap_or_default(),
            correlate: correlate.map(|attribute| expression(&attribute, diagnostics)),
        }
    }
}

fn take_one(
    attributes: &mut Vec<Attribute>,
    name: &str,
    diagnostics: &Diagnostics,
) -> Option<Attribute> {
    let mut found = attributes.extract_if(.., |attribute| attribute.path().is_ident(name));
    let first = found.next();
    for duplicate in found {
        diagnostics.error(
            duplicate,
            format!("duplicate attribute `#[{name}]`; remove one of them"),
        );
    }
    first
}

/// The expression in `#[correlate(...)]`; an empty one after an error.
fn expression(attribute: &Attribute, diagnostics: &Diagnostics) -> Expr {
    attribute.parse_args().unwrap_or_else(|_| {
        diagnostics.error(
            attribute,
            "`correlate` takes an expression; write `#[correlate(event.order_id)]`",
        );
        Expr::Verbatim(TokenStream::new())
    })
}

fn renamed_from(attribute: &Attribute, diagnostics: &Diagnostics) -> Option<Vec<LitStr>> {
    match &attribute.meta {
        Meta::Path(_) => None,
        Meta::List(list) => Arguments::parse(list.tokens.clone(), &TIMEOUT, diagnostics)
            .get("renamed_from")?
            .strings(diagnostics),
        Meta::NameValue(_) => {
            diagnostics.error(attribute, "`timeout` takes no value; write `#[timeout]`, and pass the duration to `saga.schedule`");
            None
        }
    }
}

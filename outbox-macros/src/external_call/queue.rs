//! `queue(per = "{event.customer}", each = 2, total = 10, priority = urgency)` and `unique = "{event.member}"`.

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse::{Parse, ParseStream};
use syn::{Ident, LitStr, Path, Type};

use crate::attribute::{Argument, Arguments, Syntax, hints};
use crate::diagnostics::Diagnostics;
use crate::item::with_fields;
use crate::output::option;
use crate::runtime_path::RuntimePath;
use crate::template::{Template, message_function, open_event, read_for_queue, reads_fields};

const SYNTAX: Syntax = Syntax {
    attribute: "external_call(queue(..))",
    keys: &[
        "per = \"{event.customer}\"",
        "each = 2",
        "total = 10",
        "priority = urgency",
    ],
    misplaced: &[hints::QUEUE],
    remedies: &[
        (
            "per",
            "write `per = \"{event.customer}\"` with a field of the event, `per = tenant` or `per = none`",
        ),
        (
            "priority",
            "write `priority = urgency`, and `fn urgency(event: &YourEvent) -> u8`",
        ),
    ],
};

const MAX_RUNNING: u32 = 1_000_000;

/// The arguments `queue` and `unique`.
#[derive(Clone, Default)]
pub(super) struct Queue {
    /// `None` for the default of the attribute.
    per: Option<Per>,
    each: Option<u32>,
    total: Option<u32>,
    priority: Option<Path>,
    unique: Option<(Template, LitStr)>,
}

#[derive(Clone)]
enum Per<T = (Template, LitStr)> {
    Nothing,
    Tenant,
    Template(T),
}

impl Parse for Per<LitStr> {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        if input.peek(LitStr) {
            return input.parse().map(Self::Template);
        }
        match input.parse::<Ident>()?.to_string().as_str() {
            "none" => Ok(Self::Nothing),
            "tenant" => Ok(Self::Tenant),
            _ => Err(input.error("unknown value")),
        }
    }
}

impl Queue {
    /// `may_repeat` is whether the call has `on_unknown = repeat`.
    pub(super) fn read(arguments: &Arguments, may_repeat: bool, diagnostics: &Diagnostics) -> Self {
        for key in ["queue", "unique"] {
            if let Some(argument) = arguments.get(key).filter(|_| !may_repeat) {
                let message = format!(
                    "`{key}` needs `on_unknown = repeat`, because a call with an unknown result can't wait behind \
                     others; remove `{key}`, unless the call may happen twice"
                );
                argument.error(&argument.key, message, diagnostics);
            }
        }
        // The parser allows it, for the unique keys of aggregates.
        if let Some(second) = arguments.all("unique").nth(1) {
            diagnostics.error(&second.key, "duplicate key `unique`; remove one of them");
        }
        let list = arguments.get("queue").and_then(|one| one.list(diagnostics));
        let unique = arguments
            .get("unique")
            .and_then(|one| one.string(diagnostics));
        Self {
            unique: unique.map(|literal| template(literal, diagnostics)),
            ..list.map_or_else(Self::default, |list| Self::read_list(list, diagnostics))
        }
    }

    fn read_list(tokens: TokenStream, diagnostics: &Diagnostics) -> Self {
        let arguments = Arguments::parse(tokens, &SYNTAX, diagnostics);
        let count = |key: &str| arguments.get(key)?.count(MAX_RUNNING, diagnostics);
        let queue = Self {
            per: arguments.get("per").and_then(|one| per(one, diagnostics)),
            each: count("each"),
            total: count("total"),
            priority: arguments
                .get("priority")
                .and_then(|one| one.assigned(diagnostics, "a function")),
            unique: None,
        };
        let Some(argument) = arguments.get("each") else {
            return queue;
        };
        if arguments.is_missing("per") || matches!(queue.per, Some(Per::Nothing)) {
            diagnostics.error(
                argument,
                "`each` limits the jobs of one key; write `per = \"{event.customer}\"` or `per = tenant`, or limit \
                 all jobs with `total`",
            );
        } else if let Some((each, total)) = queue.each.zip(queue.total)
            && each > total
        {
            let message = format!("`each` must be at most the `total` of {total}, got {each}");
            diagnostics.error(argument, message);
        }
        queue
    }

    /// The fields `queue` and `unique` of the registration.
    pub(super) fn expand(&self, is_job: bool, event: &Type, runtime: &RuntimePath) -> TokenStream {
        let fill = |(template, literal): &(Template, LitStr)| {
            let checked =
                reads_fields(template).then(|| with_fields(event, "QueuedByField", runtime));
            let event = checked.as_ref().unwrap_or(event);
            let function = message_function("__fill", (template, literal), event, runtime);
            quote!({ #function __fill })
        };
        let per = match &self.per {
            Some(Per::Template(template)) => {
                let function = fill(template);
                quote!(Template(#function))
            }
            Some(Per::Tenant) => quote!(Tenant),
            None if is_job => quote!(Tenant),
            Some(Per::Nothing) | None => quote!(Nothing),
        };
        let priority = option(self.priority.as_ref().map(|function| {
            let open = open_event(event, runtime);
            quote!({
                const __PRIORITY: fn(&#event) -> ::core::primitive::u8 = #function;
                fn __priority(
                    message: &#runtime::Message,
                ) -> ::core::result::Result<::core::primitive::u8, #runtime::HandlerError> {
                    #open
                    ::core::result::Result::Ok(__PRIORITY(&event.event))
                }
                __priority
            })
        }));
        let (each, total) = (option(self.each), option(self.total));
        let unique = option(self.unique.as_ref().map(fill));
        quote! {
            queue: #runtime::QueueRule { per: #runtime::Per::#per, each: #each, total: #total, priority: #priority },
            unique: #unique,
        }
    }
}

fn per(argument: &Argument, diagnostics: &Diagnostics) -> Option<Per> {
    let per: Per<LitStr> = argument.assigned(diagnostics, "a template, `tenant` or `none`")?;
    Some(match per {
        Per::Nothing => Per::Nothing,
        Per::Tenant => Per::Tenant,
        Per::Template(literal) => Per::Template(template(literal, diagnostics)),
    })
}

fn template(literal: LitStr, diagnostics: &Diagnostics) -> (Template, LitStr) {
    (
        read_for_queue(&literal, "{event.customer}", diagnostics),
        literal,
    )
}

//! Checks an external call and reports errors.

use quote::{ToTokens, quote};
use syn::{FnArg, Item, ReturnType, Signature, Type};

use crate::diagnostics::Diagnostics;
use crate::item::function::{
    check_qualifiers, inner_type, is_unit_of_work, last_segment, referent, reject_impl_trait,
    state, text, type_arguments,
};
use crate::item::{behind_alias, check_name, head, kind};
use crate::runtime_path::RuntimePath;

use super::attr::{CHOICES, CallAttribute};
use super::model::{ExternalCall, OnUnknown};

const WHAT: &str = "an external call";
const EXAMPLE: &str =
    "async fn charge(event: &PaymentWanted, call: &Call) -> Result<Charged, CallError>";

pub(super) fn validate(
    item: &Item,
    attribute: &CallAttribute,
    diagnostics: &Diagnostics,
) -> Option<ExternalCall> {
    let Item::Fn(function) = item else {
        let message = format!("`#[external_call]` needs an `async fn`, got {}", kind(item));
        diagnostics.error(head(item), message);
        return None;
    };
    let (signature, ident) = (&function.sig, &function.sig.ident);
    if let Some(name) = &attribute.name {
        check_name(name, "name of the call", diagnostics);
    }
    if attribute.is_name_missing {
        diagnostics.error(
            ident,
            "missing `name`; write one that never changes, such as `name = \"payment.charge\"`",
        );
    }
    if attribute.is_on_unknown_missing {
        diagnostics.error(ident, format!("missing `on_unknown`; {CHOICES}"));
    }
    check_qualifiers(signature, WHAT, diagnostics);
    let answer = answer(signature, &attribute.runtime, diagnostics);
    if let (Some(_), Some(answer)) = (&attribute.handler, &answer)
        && !matches!(answer, Type::Verbatim(_))
        && text(answer) != "()"
    {
        diagnostics.error(answer, format!("`handler(..)` would ignore this answer; return `()`, or write a handler with `after = {ident}` instead"));
    }
    // The other rules send or look up the call's key.
    let needs_call = !matches!(attribute.on_unknown, None | Some(OnUnknown::Repeat));
    let (event, takes_call, states) = arguments(signature, needs_call, diagnostics)?;
    Some(ExternalCall {
        visibility: function.vis.clone(),
        ident: ident.clone(),
        name: attribute.name.as_ref()?.value(),
        on_unknown: attribute.on_unknown.clone()?,
        timeout: attribute.timeout?,
        concurrency: attribute.concurrency?,
        spacing: attribute.spacing,
        needs_handler: attribute.needs_handler,
        event,
        takes_call,
        states,
        answer: answer?,
    })
}

/// The type of the event, whether the `Call` follows, and the types of the states.
fn arguments(
    signature: &Signature,
    needs_call: bool,
    diagnostics: &Diagnostics,
) -> Option<(Type, bool, Vec<Type>)> {
    let mut types = Vec::new();
    for input in &signature.inputs {
        let message = match input {
            FnArg::Typed(argument) if !is_unit_of_work(&argument.ty) => {
                reject_impl_trait(&argument.ty, WHAT, diagnostics);
                types.push(&*argument.ty);
                continue;
            }
            FnArg::Typed(_) => format!(
                "{WHAT} runs without a transaction; move the unit of work to a handler with `after = {}`",
                signature.ident
            ),
            FnArg::Receiver(_) => {
                format!("{WHAT} can't have `self`; move it out of the `impl` block")
            }
        };
        diagnostics.error(input, message);
        return None;
    }
    if !signature.generics.params.is_empty() {
        diagnostics.error(
            &signature.generics,
            format!("{WHAT} can't be generic; write concrete types"),
        );
    }
    let has_call = types.iter().any(|ty| is_named(referent(ty), "Call"));
    let (first, second, rest) = match types.as_slice() {
        [first, rest @ ..] if !needs_call && !has_call => (first, None, rest),
        [first, second, rest @ ..] => (first, Some(second), rest),
        _ => {
            let message = format!("{WHAT} takes an event and a `Call`; write `{EXAMPLE}`");
            diagnostics.error(&signature.ident, message);
            return None;
        }
    };
    if has_call && second.is_some_and(|ty| !is_named(referent(ty), "Call")) {
        diagnostics.error(
            quote!(#first, #second),
            format!("wrong order of arguments; write `{EXAMPLE}`"),
        );
        return None;
    }
    let is_shared = |ty: &Type| matches!(ty, Type::Reference(to) if to.mutability.is_none());
    let event = referent(first);
    let in_envelope = inner_type(event, "Envelope");
    if !is_shared(first) || in_envelope.is_some() {
        let name = text(in_envelope.as_ref().unwrap_or(event));
        diagnostics.error(
            first,
            format!("the first argument must be a reference to the event; write `event: &{name}`"),
        );
    }
    if let Some(second) = second
        && (!is_shared(second) || !is_named(referent(second), "Call"))
    {
        diagnostics.error(
            second,
            "the second argument must be the call; write `call: &Call`",
        );
    }
    let states = rest.iter().filter_map(|ty| state(ty, diagnostics));
    Some((event.clone(), second.is_some(), states.collect()))
}

/// The `T` in `Result<T, CallError>`.
fn answer(signature: &Signature, runtime: &RuntimePath, diagnostics: &Diagnostics) -> Option<Type> {
    let tokens = match &signature.output {
        ReturnType::Default => signature.ident.to_token_stream(),
        ReturnType::Type(_, ty) => match last_segment(ty).map(type_arguments).as_deref() {
            Some([answer, error]) if is_named(error, "CallError") => return Some(answer.clone()),
            Some(_) => return Some(behind_alias(ty, "CallOutput", runtime)),
            None => ty.to_token_stream(),
        },
    };
    diagnostics.error(
        tokens,
        format!("{WHAT} must return `Result<T, CallError>`, where `T` is its answer"),
    );
    None
}

fn is_named(ty: &Type, name: &str) -> bool {
    last_segment(ty).is_some_and(|last| last.ident == name)
}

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

/// How errors name the function and its parts.
struct Words {
    attribute: &'static str,
    what: &'static str,
    name: &'static str,
    second: &'static str,
    example: &'static str,
}

const CALL: Words = Words {
    attribute: "external_call",
    what: "an external call",
    name: "payment.charge",
    second: "the call; write `call: &Call`",
    example: "async fn charge(event: &PaymentWanted, call: &Call) -> Result<Charged, CallError>",
};

const JOB: Words = Words {
    attribute: "job",
    what: "a job",
    name: "import",
    second: "the job; write `job: &Job`",
    example: "async fn import(event: &ImportRequested, job: &Job) -> anyhow::Result<()>",
};

pub(super) fn validate(
    item: &Item,
    attribute: &CallAttribute,
    diagnostics: &Diagnostics,
) -> Option<ExternalCall> {
    let words = if attribute.is_job { &JOB } else { &CALL };
    let Item::Fn(function) = item else {
        let message = format!(
            "`#[{}]` needs an `async fn`, got {}",
            words.attribute,
            kind(item)
        );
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
            format!(
                "missing `name`; write one that never changes, such as `name = \"{}\"`",
                words.name
            ),
        );
    }
    if attribute.is_on_unknown_missing {
        diagnostics.error(ident, format!("missing `on_unknown`; {CHOICES}"));
    }
    check_qualifiers(signature, words.what, diagnostics);
    let answer = match attribute.is_job {
        true => result_of_job(signature, &attribute.runtime, diagnostics),
        false => answer(signature, &attribute.runtime, diagnostics),
    };
    // The other rules send or look up the call's key, and their answers need a handler.
    let needs_call = !matches!(attribute.on_unknown, None | Some(OnUnknown::Repeat));
    if let (Some(_), Some(answer)) = (&attribute.handler, &answer)
        && needs_call
        && !matches!(answer, Type::Verbatim(_))
        && text(answer) != "()"
    {
        diagnostics.error(answer, format!("`handler(..)` would ignore this answer; return `()`, or write a handler with `after = {ident}` instead"));
    }
    let (event, takes_call, states) = arguments(signature, needs_call, words, diagnostics)?;
    Some(ExternalCall {
        is_job: attribute.is_job,
        visibility: function.vis.clone(),
        ident: ident.clone(),
        name: attribute.name.as_ref()?.value(),
        on_unknown: attribute.on_unknown.clone()?,
        timeout: attribute.timeout?,
        retry: attribute.retry,
        concurrency: attribute.concurrency?,
        spacing: attribute.spacing,
        queue: attribute.queue.clone(),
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
    words: &Words,
    diagnostics: &Diagnostics,
) -> Option<(Type, bool, Vec<Type>)> {
    let Words { what, example, .. } = *words;
    let mut types = Vec::new();
    for input in &signature.inputs {
        let message = match input {
            FnArg::Typed(argument) if !is_unit_of_work(&argument.ty) => {
                reject_impl_trait(&argument.ty, what, diagnostics);
                types.push(&*argument.ty);
                continue;
            }
            FnArg::Typed(_) => format!(
                "{what} runs without a transaction; move the unit of work to a handler with `after = {}`",
                signature.ident
            ),
            FnArg::Receiver(_) => {
                format!("{what} can't have `self`; move it out of the `impl` block")
            }
        };
        diagnostics.error(input, message);
        return None;
    }
    if !signature.generics.params.is_empty() {
        diagnostics.error(
            &signature.generics,
            format!("{what} can't be generic; write concrete types"),
        );
    }
    let is_call = |ty: &Type| is_named(referent(ty), "Call") || is_named(referent(ty), "Job");
    // An event can have the name `Job`.
    let has_call = types.iter().any(|ty| is_named(referent(ty), "Call"))
        || types.iter().skip(1).any(|ty| is_call(ty));
    let (first, second, rest) = match types.as_slice() {
        [first, rest @ ..] if !needs_call && !has_call => (first, None, rest),
        [first, second, rest @ ..] => (first, Some(second), rest),
        _ => {
            let and = if words.attribute == JOB.attribute {
                ""
            } else {
                " and a `Call`"
            };
            let message = format!("{what} takes an event{and}; write `{example}`");
            diagnostics.error(&signature.ident, message);
            return None;
        }
    };
    if has_call && second.is_some_and(|ty| !is_call(ty)) {
        diagnostics.error(
            quote!(#first, #second),
            format!("wrong order of arguments; write `{example}`"),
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
        && (!is_shared(second) || !is_call(second))
    {
        diagnostics.error(
            second,
            format!("the second argument must be {}", words.second),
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
        "an external call must return `Result<T, CallError>`, where `T` is its answer",
    );
    None
}

/// The `T` in `Result<T, E>`.
fn result_of_job(
    signature: &Signature,
    runtime: &RuntimePath,
    diagnostics: &Diagnostics,
) -> Option<Type> {
    let ReturnType::Type(_, ty) = &signature.output else {
        let message = "a job must return a `Result`, such as `anyhow::Result<()>`";
        diagnostics.error(&signature.ident, message);
        return None;
    };
    Some(inner_type(ty, "Result").unwrap_or_else(|| behind_alias(ty, "JobOutput", runtime)))
}

fn is_named(ty: &Type, name: &str) -> bool {
    last_segment(ty).is_some_and(|last| last.ident == name)
}

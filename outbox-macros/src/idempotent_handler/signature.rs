//! Reads the signature of a handler and reports everything that is not supported.

use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{ToTokens, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{FnArg, GenericParam, PathSegment, ReturnType, Type, TypeParam};

use crate::diagnostics::Diagnostics;
use crate::item::behind_alias;
use crate::item::function::{
    self, check_qualifiers, contains_word, inner_type, last_segment, referent, reject_impl_trait,
    text, type_arguments, unit_of_work,
};
use crate::runtime_path::RuntimePath;

use super::batch;
use super::model::{Database, Signature};

const EXAMPLE: &str = "async fn reserve(event: Envelope<OrderPaid>, uow: &mut UnitOfWork<'_, Postgres>) -> Result<()>";

pub(super) fn read(
    signature: &syn::Signature,
    has_call: bool,
    runtime: &RuntimePath,
    diagnostics: &Diagnostics,
) -> Option<Signature> {
    if let Some(receiver) = signature.receiver() {
        diagnostics.error(
            receiver,
            "a handler can't have `self`; move it out of the `impl` block and take what it needs as \
             `State(...)` arguments",
        );
        return None;
    }
    check_qualifiers(signature, "a handler", diagnostics);
    let parameter = type_parameter(signature, diagnostics);
    let output = output(signature, diagnostics);
    let mut arguments: Vec<&Type> = signature
        .inputs
        .iter()
        .filter_map(|input| match input {
            FnArg::Typed(argument) => Some(&*argument.ty),
            FnArg::Receiver(_) => None,
        })
        .collect();
    let element = arguments
        .first()
        .and_then(|first| batch::element(first, diagnostics));
    let takes_batch = element.is_some();
    if let (Some(first), Some(element)) = (arguments.first_mut(), &element) {
        *first = element;
    }
    let bound = match takes_batch {
        true => "BatchElement",
        false => "EventArgument",
    };
    let answer = arguments.get(2).and_then(|ty| inner_type(ty, "Answer"));
    if answer.is_some() {
        arguments.remove(2);
    } else if has_call
        && let Some(ty) = arguments.get(2)
        && last_segment(referent(ty)).is_some_and(|last| last.ident != "State")
    {
        let name = text(referent(ty));
        diagnostics.error(
            ty,
            format!("the third argument must be the answer or a state; write `Answer(answer): Answer<{name}>`"),
        );
        arguments.remove(2);
    }
    let (event, database, states) = split(signature, &arguments, bound, runtime, diagnostics)?;
    for ty in event.iter().chain(&database).chain(&states) {
        reject_impl_trait(ty, "a handler", diagnostics);
    }
    if let Some(parameter) = parameter {
        let others = event.iter().chain(&states);
        check_type_parameter(parameter, database.as_ref(), others, diagnostics);
    }
    let database = database.map(|ty| match parameter {
        Some(parameter) if is_parameter(&ty, parameter) => Database::Generic(
            parameter.ident.clone(),
            Box::new(signature.generics.clone()),
        ),
        _ => Database::Concrete(Box::new(ty)),
    });
    Some(Signature {
        event: event?,
        takes_reference: arguments
            .first()
            .is_some_and(|first| bare_event(first).is_some()),
        takes_batch,
        database: database?,
        answer,
        states,
        output: output?,
    })
}

/// The type parameter of the function; further generic parameters are errors.
fn type_parameter<'a>(
    signature: &'a syn::Signature,
    diagnostics: &Diagnostics,
) -> Option<&'a TypeParam> {
    let mut found = None;
    for parameter in &signature.generics.params {
        match parameter {
            GenericParam::Type(parameter) if found.is_none() => found = Some(parameter),
            GenericParam::Lifetime(lifetime) => diagnostics.error(
                lifetime,
                "lifetime parameters are not supported on a handler; write `&mut UnitOfWork<'_, DB>`",
            ),
            other => diagnostics.error(
                other,
                "a handler can have only one generic parameter, the type of its database; use \
                 concrete types for the others",
            ),
        }
    }
    found
}

/// Reports a type parameter that is not, or not only, the database. The runtime looks up events and
/// states by their type alone.
fn check_type_parameter<'a>(
    parameter: &TypeParam,
    database: Option<&Type>,
    others: impl Iterator<Item = &'a Type>,
    diagnostics: &Diagnostics,
) {
    let name = &parameter.ident;
    let mut is_used = database.is_none_or(|ty| is_parameter(ty, parameter));
    for ty in others.filter(|ty| contains_word(ty.to_token_stream(), &name.to_string())) {
        is_used = true;
        diagnostics.error(
            ty,
            format!("events and states can't depend on the type parameter `{name}`; write a concrete type"),
        );
    }
    if !is_used {
        diagnostics.error(
            name,
            format!(
                "the type parameter `{name}` must be the database; write `UnitOfWork<'_, {name}>`, or remove it"
            ),
        );
    }
}

fn output(signature: &syn::Signature, diagnostics: &Diagnostics) -> Option<Type> {
    let ReturnType::Type(_, ty) = &signature.output else {
        diagnostics.error(
            &signature.ident,
            "a handler must return a result; write `-> Result<()>`",
        );
        return None;
    };
    // Another name can be an alias, which rustc checks.
    let is_valid = last_segment(ty).is_some_and(|last| {
        last.ident != "Result"
            || type_arguments(last)
                .first()
                .is_none_or(|first| matches!(first, Type::Tuple(tuple) if tuple.elems.is_empty()))
    });
    if !is_valid {
        diagnostics.error(
            ty,
            format!(
                "a handler must return `Result<()>` or `Result<(), E>`, got `{}`",
                text(ty)
            ),
        );
        return None;
    }
    Some((**ty).clone())
}

/// The types of the event, the database and the states; `None` for an invalid one.
type Split = (Option<Type>, Option<Type>, Vec<Type>);

/// `bound` is the runtime's trait that finds the event behind an alias.
fn split(
    signature: &syn::Signature,
    arguments: &[&Type],
    bound: &str,
    runtime: &RuntimePath,
    diagnostics: &Diagnostics,
) -> Option<Split> {
    let [first, second, rest @ ..] = arguments else {
        let tokens = match arguments {
            [only] => only.to_token_stream(),
            _ => signature.ident.to_token_stream(),
        };
        diagnostics.error(
            tokens,
            format!("a handler takes an event and a unit of work; write `{EXAMPLE}`"),
        );
        return None;
    };
    let position = |is_kind: fn(&Type) -> Option<&PathSegment>| {
        arguments.iter().position(|ty| is_kind(ty).is_some())
    };
    let has_elsewhere =
        |is_kind, expected| position(is_kind).is_some_and(|found| found != expected);
    if has_elsewhere(envelope, 0)
        || function::is_unit_of_work(first) && !function::is_unit_of_work(second)
        || has_elsewhere(unit_of_work, 1) && unit_of_work(second).is_none()
    {
        diagnostics.error(
            quote!(#first, #second),
            format!("wrong order of arguments; write `{EXAMPLE}`"),
        );
        return None;
    }
    let event = event(first, bound, runtime, diagnostics);
    let database =
        database_of_alias(second, signature, runtime).or_else(|| database(second, diagnostics));
    let states = rest
        .iter()
        .filter_map(|ty| state(ty, diagnostics))
        .collect();
    Some((event, database, states))
}

/// The `E` in `&E`.
fn bare_event(ty: &Type) -> Option<&Type> {
    let is_shared = matches!(ty, Type::Reference(to) if to.mutability.is_none());
    let last = last_segment(referent(ty))?;
    (is_shared && last.ident != "Envelope").then(|| referent(ty))
}

fn event(ty: &Type, bound: &str, runtime: &RuntimePath, diagnostics: &Diagnostics) -> Option<Type> {
    if let Some(event) = bare_event(ty) {
        return Some(behind_alias(event, "BareEvent", runtime));
    }
    if last_segment(ty).is_some_and(|last| last.ident != "Envelope" || last.arguments.is_none()) {
        let alias = Type::Verbatim(with_static_lifetimes(ty));
        return Some(behind_alias(&alias, bound, runtime));
    }
    let event = envelope(ty)
        .map(type_arguments)
        .and_then(|arguments| arguments.into_iter().next());
    match event {
        Some(Type::Infer(_)) | None => {
            let name = match inner_type(referent(ty), "Envelope")
                .as_ref()
                .unwrap_or(referent(ty))
            {
                event @ Type::Path(_) if envelope(event).is_none() => text(event),
                _ => "OrderPaid".to_owned(),
            };
            let message = format!(
                "the first argument must be the event; write `event: Envelope<{name}>` or `event: &{name}`"
            );
            diagnostics.error(ty, message);
            None
        }
        event => event,
    }
}

/// The database, if the type can be an alias of the unit of work: `&mut Uow<'_>`, or `Uow<'_>` with the reference in it.
fn database_of_alias(ty: &Type, signature: &syn::Signature, runtime: &RuntimePath) -> Option<Type> {
    let last = last_segment(referent(ty))?;
    let can_borrow = match ty {
        Type::Reference(reference) => reference.mutability.is_some(),
        _ => text(last).contains('\''),
    };
    let arguments = type_arguments(last);
    if !can_borrow || last.ident == "UnitOfWork" && !arguments.is_empty() {
        return None;
    }
    let mut parameters = signature.generics.type_params();
    if let Some(parameter) = parameters.next() {
        return arguments
            .into_iter()
            .find(|argument| is_parameter(argument, parameter));
    }
    let alias = match with_static_lifetimes(referent(ty)) {
        alias if matches!(ty, Type::Reference(_)) => {
            quote_spanned!(ty.span()=> &'static mut #alias)
        }
        alias => alias,
    };
    Some(behind_alias(
        &Type::Verbatim(alias),
        "UnitOfWorkArgument",
        runtime,
    ))
}

/// Replaces `'_`, which is not allowed outside of the signature.
fn with_static_lifetimes(ty: &Type) -> TokenStream {
    let replaced = |token| match token {
        TokenTree::Ident(name) if name == "_" => Ident::new("static", name.span()).into(),
        other => other,
    };
    ty.to_token_stream().into_iter().map(replaced).collect()
}

fn database(ty: &Type, diagnostics: &Diagnostics) -> Option<Type> {
    let database = unit_of_work(ty)
        .map(type_arguments)
        .and_then(|arguments| arguments.into_iter().next())
        .filter(|database| !matches!(database, Type::Infer(_)));
    let is_mutable = matches!(ty, Type::Reference(reference) if reference.mutability.is_some());
    if database.is_some() && is_mutable {
        return database;
    }
    let name = database.map_or_else(|| "Postgres".to_owned(), |database| text(&database));
    diagnostics.error(
        ty,
        format!(
            "the second argument must be the unit of work; write `uow: &mut UnitOfWork<'_, {name}>`"
        ),
    );
    None
}

fn state(ty: &Type, diagnostics: &Diagnostics) -> Option<Type> {
    let message = if envelope(ty).is_some() || unit_of_work(ty).is_some() {
        "a handler takes one event and one unit of work; remove this argument"
    } else if inner_type(ty, "Answer").is_some() {
        "the answer must be the third argument; move it behind the unit of work"
    } else {
        return function::state(ty, diagnostics);
    };
    diagnostics.error(ty, message);
    None
}

fn is_parameter(ty: &Type, parameter: &TypeParam) -> bool {
    matches!(ty, Type::Path(path) if path.path.is_ident(&parameter.ident))
}

fn envelope(ty: &Type) -> Option<&PathSegment> {
    last_segment(ty).filter(|last| last.ident == "Envelope")
}

#[cfg(test)]
mod tests;

//! Checks the `impl` of a saga and reports errors.

use std::collections::BTreeSet;

use syn::{Ident, ImplItem, ItemImpl, Type, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::item::function::{last_segment, text};
use crate::item::{check_consumer, reject_generics, unraw};
use crate::runtime_path::RuntimePath;

use super::attr::{MethodAttributes, SagaAttribute};
use super::method::{self, Method};
use super::model::{Event, Role, Saga, Timeout};

/// Also removes this macro's attributes from the item, and changes code that would cause follow-up errors.
pub(super) fn validate(
    item: &mut ItemImpl,
    attribute: &SagaAttribute,
    diagnostics: &Diagnostics,
) -> Option<Saga> {
    let is_supported = check_header(item, diagnostics);
    let ty = (*item.self_ty).clone();
    let rust_name = last_segment(&ty).map_or_else(|| text(&ty), |last| unraw(&last.ident));
    let mut methods = Vec::new();
    for member in &mut item.items {
        match member {
            ImplItem::Fn(function) if is_supported => {
                methods.push(method::read(function, &rust_name, diagnostics))
            }
            ImplItem::Fn(function) => {
                MethodAttributes::take(&mut function.attrs, diagnostics);
            }
            ImplItem::Macro(call) => diagnostics.error(
                &call.mac.path,
                "`#[saga]` can't read the methods in a macro call; write them in the `impl`",
            ),
            _ => {}
        }
    }
    if !is_supported {
        return None;
    }
    if !methods.iter().any(|method| method.role == Role::Start) {
        diagnostics.error(&ty, "no method starts the saga; add one without `self`: `fn placed(event: &OrderPlaced, saga: &mut SagaContext<Self>) -> Self`");
    }
    let events = events(&methods, diagnostics);
    check_name(&ty, attribute, diagnostics);
    if attribute.is_correlate_missing
        && let Some(event) = events.iter().find(|event| event.correlate.is_none())
    {
        diagnostics.error(&event.ty, "missing correlation; add `correlate = order_id` to `#[saga(...)]`, or `#[correlate(event.order_id)]` to the method");
    }
    let timeouts = timeouts(&methods, diagnostics);
    check_used_timeouts(item, &methods, &timeouts, &attribute.runtime, diagnostics);
    Some(Saga {
        ty,
        rust_name,
        events,
        timeouts,
        states: methods
            .iter()
            .map(|method| (method.ident.clone(), method.states.clone()))
            .collect(),
        undos: methods
            .into_iter()
            .flat_map(|method| method.undos)
            .collect(),
    })
}

/// Returns whether the `impl` has no trait and no generic parameters.
fn check_header(item: &ItemImpl, diagnostics: &Diagnostics) -> bool {
    if let Some((path, _)) = &item.trait_ {
        diagnostics.error(
            path,
            format!(
                "`#[saga]` needs an `impl` without a trait; write `impl {}`",
                text(&item.self_ty)
            ),
        );
        return false;
    }
    reject_generics(&item.generics, "saga", diagnostics);
    item.generics.params.is_empty()
}

fn check_name(ty: &Type, attribute: &SagaAttribute, diagnostics: &Diagnostics) {
    let missing = "missing consumer name; write one that never changes, such as `consumer = \"ordering.fulfilment\"`";
    match &attribute.consumer {
        Some(name) if name.value().trim().is_empty() => diagnostics.error(name, missing),
        Some(name) => check_consumer(name, diagnostics),
        None if attribute.is_consumer_missing => diagnostics.error(ty, missing),
        None => {}
    }
}

/// Groups the methods by their event.
fn events(methods: &[Method], diagnostics: &Diagnostics) -> Vec<Event> {
    let mut events: Vec<Event> = Vec::new();
    for method in methods {
        let Some(ty) = &method.event else { continue };
        if let Some(event) = events.iter_mut().find(|event| text(&event.ty) == text(ty)) {
            add_method(event, method, diagnostics);
        } else {
            let mut event = Event {
                ty: ty.clone(),
                start: None,
                step: None,
                after_end: None,
                correlate: None,
            };
            add_method(&mut event, method, diagnostics);
            events.push(event);
        }
    }
    events
}

fn add_method(event: &mut Event, method: &Method, diagnostics: &Diagnostics) {
    let name = text(&event.ty);
    let ident = method.ident.clone();
    let earlier = match method.role {
        Role::AfterEnd => event.after_end.replace(ident),
        Role::Start => event.start.replace(ident),
        Role::Step | Role::Timeout => event.step.replace(ident),
    };
    if let Some(earlier) = earlier {
        diagnostics.error(
            &method.event,
            format!("`{earlier}` already handles `{name}`; merge the two methods"),
        );
    } else if let Some(expression) = &method.attributes.correlate
        && let Some(earlier) = event.correlate.replace(expression.clone())
        && text(&earlier) != text(expression)
    {
        diagnostics.error(
            expression,
            format!("`{name}` already has another `#[correlate]`; remove one of them"),
        );
    }
}

fn timeouts(methods: &[Method], diagnostics: &Diagnostics) -> Vec<Timeout> {
    let timeouts: Vec<Timeout> = methods
        .iter()
        .filter(|method| method.role == Role::Timeout)
        .map(|method| Timeout {
            method: method.ident.clone(),
            constant: Ident::new(&unraw(&method.ident).to_uppercase(), method.ident.span()),
            renamed_from: method.attributes.renamed_from.clone(),
        })
        .collect();
    let mut names: BTreeSet<_> = timeouts
        .iter()
        .map(|timeout| unraw(&timeout.method))
        .collect();
    for literal in timeouts.iter().flat_map(|timeout| &timeout.renamed_from) {
        let name = literal.value();
        if name == name.to_uppercase() && name != name.to_lowercase() {
            diagnostics.error(
                literal,
                format!(
                    "`renamed_from` takes the former name of the method; write `\"{}\"`",
                    name.to_lowercase()
                ),
            );
        } else if !names.insert(name.clone()) {
            diagnostics.error(
                literal,
                format!("duplicate timeout name `{name}`; remove it from `renamed_from`"),
            );
        }
    }
    timeouts
}

/// Reports each unknown timeout once, and declares it, so that rustc does not report it again.
fn check_used_timeouts(
    item: &mut ItemImpl,
    methods: &[Method],
    timeouts: &[Timeout],
    runtime: &RuntimePath,
    diagnostics: &Diagnostics,
) {
    for used in methods.iter().flat_map(|method| &method.used_timeouts) {
        let is_declared = item.items.iter().any(|member| match member {
            ImplItem::Const(constant) => constant.ident == *used,
            ImplItem::Fn(function) => function.sig.ident == *used,
            _ => false,
        });
        if is_declared || timeouts.iter().any(|timeout| timeout.constant == *used) {
            continue;
        }
        let name = unraw(used).to_lowercase();
        // A method that only lacks `#[timeout]` is already reported.
        if !methods.iter().any(|method| {
            method.ident == name && method.role == Role::Step && method.event.is_none()
        }) {
            let known: String = timeouts
                .iter()
                .map(|timeout| format!(", or write `Self::{}`", timeout.constant))
                .collect();
            diagnostics.error(used, format!("unknown timeout `{used}`; add `#[timeout] fn {name}(&mut self, saga: &mut SagaContext<Self>) -> Next`{known}"));
        }
        if let Some(error) = diagnostics.first_error() {
            item.items
                .push(parse_quote!(const #used: #runtime::Timeout<Self> = #error;));
        }
    }
}

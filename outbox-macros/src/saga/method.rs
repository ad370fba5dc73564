//! Reads and checks one method.

use quote::{ToTokens, quote};
use syn::{
    FnArg, Ident, ImplItemFn, Pat, PatType, ReceiverKind, ReturnType, Safety, Signature, Type,
    parse_quote,
};

use crate::diagnostics::Diagnostics;
use crate::item::function::{
    contains_word, inner_type, last_segment, referent, text, unit_of_work,
};
use crate::item::reject_generics;

use super::attr::MethodAttributes;
use super::body;
use super::model::Role;

/// A function of the `impl`.
pub(super) struct Method {
    pub(super) ident: Ident,
    pub(super) role: Role,
    /// `None` for a timeout, and after an error.
    pub(super) event: Option<Type>,
    /// The types inside `State<...>`, in the order of the arguments.
    pub(super) states: Vec<Type>,
    pub(super) attributes: MethodAttributes,
    /// The constants that the body schedules or cancels.
    pub(super) used_timeouts: Vec<Ident>,
    pub(super) undos: Vec<(String, String)>,
}

/// Reads a function of the saga named `saga`, and removes this macro's attributes.
pub(super) fn read(function: &mut ImplItemFn, saga: &str, diagnostics: &Diagnostics) -> Method {
    let attributes = MethodAttributes::take(&mut function.attrs, diagnostics);
    let signature = &function.sig;
    let role = role(signature, &attributes, saga);
    let arguments = if reject_unit_of_work(signature, diagnostics) {
        None
    } else {
        check_qualifiers(signature, diagnostics);
        arguments(signature, role, diagnostics)
    };
    let context = arguments
        .as_ref()
        .and_then(|arguments| arguments.context.as_ref());
    let is_valid = arguments.is_some() && check_result(function, role, saga, context, diagnostics);
    let body = function.block.to_token_stream();
    if !is_valid {
        // rustc would report the same mistake in the body.
        let error = diagnostics.first_error();
        function.block = parse_quote!({ (#error) });
    }
    Method {
        ident: function.sig.ident.clone(),
        role,
        used_timeouts: context
            .map(|context| body::used_timeouts(body.clone(), context))
            .unwrap_or_default(),
        undos: body::undos(body),
        states: arguments
            .iter()
            .flat_map(|arguments| arguments.states.clone())
            .collect(),
        event: arguments.and_then(|arguments| arguments.event),
        attributes,
    }
}

fn role(signature: &Signature, attributes: &MethodAttributes, saga: &str) -> Role {
    if attributes.is_timeout {
        Role::Timeout
    } else if attributes.is_after_end {
        Role::AfterEnd
    } else if signature.receiver().is_none() || returns(signature, &["Self", saga]) {
        Role::Start
    } else {
        Role::Step
    }
}

fn returns(signature: &Signature, names: &[&str]) -> bool {
    let ReturnType::Type(_, ty) = &signature.output else {
        return false;
    };
    last_segment(ty).is_some_and(|last| names.iter().any(|name| last.ident == name))
}

/// A method that is written like a handler is one mistake, also with `async` and a type parameter for the database.
fn reject_unit_of_work(signature: &Signature, diagnostics: &Diagnostics) -> bool {
    let found = signature.inputs.iter().find_map(|input| match input {
        FnArg::Typed(typed) => unit_of_work(&typed.ty).map(|_| &typed.ty),
        FnArg::Receiver(_) => None,
    });
    let Some(ty) = found else { return false };
    let problem = match signature.asyncness {
        Some(_) => "does no I/O; remove `async` and the unit of work",
        None => "has no unit of work; remove it",
    };
    diagnostics.error(
        ty,
        format!("a saga method {problem}, and raise an event whose handler changes the aggregate"),
    );
    true
}

fn check_qualifiers(signature: &Signature, diagnostics: &Diagnostics) {
    if let Some(token) = &signature.asyncness {
        diagnostics.error(token, "a saga method can't be async; remove `async`, and raise an event whose handler does the I/O");
    }
    if !matches!(signature.safety, Safety::Default) {
        diagnostics.error(
            &signature.safety,
            "a saga method can't be unsafe; remove `unsafe`",
        );
    }
    reject_generics(&signature.generics, "saga", diagnostics);
}

struct Arguments {
    event: Option<Type>,
    /// The name of the `SagaContext`.
    context: Option<Ident>,
    states: Vec<Type>,
}

/// Returns `None` after an error.
fn arguments(signature: &Signature, role: Role, diagnostics: &Diagnostics) -> Option<Arguments> {
    let mut typed: Vec<&PatType> = signature
        .inputs
        .iter()
        .filter_map(|input| match input {
            FnArg::Typed(typed) => Some(typed),
            FnArg::Receiver(_) => None,
        })
        .collect();
    let reject = |tokens: &dyn ToTokens, message: &str| {
        diagnostics.error(tokens, message);
        None
    };
    let mut states = Vec::new();
    while let Some(state) = typed.last().and_then(|last| inner_type(&last.ty, "State")) {
        states.insert(0, state);
        typed.pop();
    }
    if let Some(state) = typed
        .iter()
        .find(|one| inner_type(&one.ty, "State").is_some())
    {
        return reject(
            state,
            "wrong order of arguments; write each `State` at the end, after the context",
        );
    }
    let name = &signature.ident;
    let (event, context) = match (role, typed.as_slice()) {
        (Role::Timeout, [context]) => (None, context),
        (_, [event, context]) if role != Role::Timeout && is_context(&context.ty) => {
            (Some(&*event.ty), context)
        }
        (_, [context, event]) if role != Role::Timeout && is_context(&context.ty) => {
            return reject(
                &quote!(#context, #event),
                "wrong order of arguments; write the event before the context",
            );
        }
        (Role::Step, [context]) if is_context(&context.ty) => {
            return reject(
                name,
                &format!(
                    "`{name}` has no event; add `event: &Event` or `#[timeout]`, or move it to an `impl` without `#[saga]`"
                ),
            );
        }
        _ => return reject(name, &invalid_signature(name, role)),
    };
    match (role, signature.receiver()) {
        (Role::Start, None) => {}
        (Role::Start, Some(receiver)) => {
            return reject(
                receiver,
                "a method that starts the saga has no `self`; remove it, or return `Next`",
            );
        }
        (_, Some(receiver)) if matches!(receiver.kind, ReceiverKind::Reference(..)) => {}
        (_, Some(receiver)) => {
            return reject(
                receiver,
                "a saga method borrows the state; write `&mut self`",
            );
        }
        (_, None) => return reject(name, &invalid_signature(name, role)),
    }
    if !is_context(&context.ty)
        || !matches!(&*context.ty, Type::Reference(reference) if reference.mutability.is_some())
    {
        return reject(
            &context.ty,
            "the last argument must be the context; write `&mut SagaContext<Self>`",
        );
    }
    if let Some(event) = event
        && !is_event(event)
    {
        return reject(
            event,
            "the event must be a shared reference to its type, such as `&OrderPlaced`",
        );
    }
    Some(Arguments {
        states,
        event: event
            .filter(|_| signature.generics.params.is_empty())
            .map(|event| referent(event).clone()),
        context: match &*context.pat {
            Pat::Ident(pattern) => Some(pattern.ident.clone()),
            _ => None,
        },
    })
}

fn is_context(ty: &Type) -> bool {
    contains_word(ty.to_token_stream(), "SagaContext")
}

fn is_event(ty: &Type) -> bool {
    matches!(ty, Type::Reference(reference) if reference.mutability.is_none())
        && last_segment(referent(ty))
            .is_some_and(|last| last.ident != "Envelope" || last.arguments.is_none())
}

fn invalid_signature(name: &Ident, role: Role) -> String {
    let helper = ", or move it to an `impl` without `#[saga]`";
    let (arguments, result, alternative) = match role {
        Role::Start => ("event: &Event", " -> Self", helper),
        Role::Step => ("&mut self, event: &Event", " -> Next", helper),
        Role::Timeout => ("&mut self", " -> Next", ""),
        Role::AfterEnd => ("&mut self, event: &Event", "", ""),
    };
    format!(
        "invalid saga method; write `fn {name}({arguments}, saga: &mut SagaContext<Self>){result}`{alternative}"
    )
}

/// Checks the return type and the end of the body. Returns whether both are valid.
fn check_result(
    function: &ImplItemFn,
    role: Role,
    saga: &str,
    context: Option<&Ident>,
    diagnostics: &Diagnostics,
) -> bool {
    let signature = &function.sig;
    let name = &signature.ident;
    let (tokens, is_unit) = match &signature.output {
        ReturnType::Default => (name.to_token_stream(), true),
        ReturnType::Type(_, ty) => (ty.to_token_stream(), text(ty) == "()"),
    };
    let problem = match role {
        Role::Start if !returns(signature, &["Self", saga]) => {
            "has no `self`, so it starts the saga; write `-> Self`, or add `&mut self`"
        }
        Role::AfterEnd if !is_unit => "runs after the end of the saga; remove the return type",
        Role::Step | Role::Timeout if !returns(signature, &["Next"]) => {
            "must return `Next`; write `-> Next`, and end with `Next::Wait` or `Next::Complete`"
        }
        Role::Step | Role::Timeout if body::has_no_value(&function.block, context) => {
            "does not return a value; end it with `Next::Wait` or `Next::Complete`"
        }
        _ => return true,
    };
    diagnostics.error(tokens, format!("`{name}` {problem}"));
    false
}

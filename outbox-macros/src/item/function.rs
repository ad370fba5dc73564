//! Checks and helpers for signatures. `what` is the kind of function for error messages, such as "a handler".

use proc_macro2::{TokenStream, TokenTree};
use quote::ToTokens;
use syn::{GenericArgument, PathArguments, PathSegment, Safety, Type};

use crate::diagnostics::Diagnostics;

pub(crate) fn check_qualifiers(signature: &syn::Signature, what: &str, diagnostics: &Diagnostics) {
    if signature.asyncness.is_none() {
        diagnostics.error(
            signature.fn_token,
            format!("{what} must be async; write `async fn {}`", signature.ident),
        );
    }
    let reject = |qualifier: &dyn ToTokens| {
        let tokens = qualifier.to_token_stream();
        let message = format!("`{tokens}` is not supported on {what}; remove it");
        diagnostics.error(tokens, message);
    };
    if let Some(token) = &signature.constness {
        reject(token);
    }
    if !matches!(signature.safety, Safety::Default) {
        reject(&signature.safety);
    }
    if let Some(abi) = &signature.abi {
        reject(abi);
    }
    if let Some(variadic) = &signature.variadic {
        reject(variadic);
    }
}

pub(crate) fn reject_impl_trait(ty: &Type, what: &str, diagnostics: &Diagnostics) {
    if contains_word(ty.to_token_stream(), "impl") {
        diagnostics.error(
            ty,
            format!(
                "`impl Trait` is not supported in the arguments of {what}; write a concrete type"
            ),
        );
    }
}

pub(crate) fn contains_word(tokens: TokenStream, word: &str) -> bool {
    tokens.into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == word,
        TokenTree::Group(group) => contains_word(group.stream(), word),
        _ => false,
    })
}

/// `UnitOfWork<...>`, with or without a reference.
pub(crate) fn unit_of_work(ty: &Type) -> Option<&PathSegment> {
    last_segment(referent(ty)).filter(|last| last.ident == "UnitOfWork")
}

/// Also an alias such as `&mut Uow<'_>`. No event and no state has this form.
pub(crate) fn is_unit_of_work(ty: &Type) -> bool {
    let is_mutable = matches!(ty, Type::Reference(to) if to.mutability.is_some());
    unit_of_work(ty).is_some() || is_mutable && text(referent(ty)).contains('\'')
}

pub(crate) fn last_segment(ty: &Type) -> Option<&PathSegment> {
    match ty {
        Type::Path(path) => path.path.segments.last(),
        Type::Group(group) => last_segment(&group.elem),
        Type::Paren(paren) => last_segment(&paren.elem),
        _ => None,
    }
}

pub(crate) fn type_arguments(segment: &PathSegment) -> Vec<Type> {
    let PathArguments::AngleBracketed(arguments) = &segment.arguments else {
        return Vec::new();
    };
    arguments
        .args
        .iter()
        .filter_map(|argument| match argument {
            GenericArgument::Type(ty) => Some(ty.clone()),
            _ => None,
        })
        .collect()
}

/// Source code with the usual spaces.
pub(crate) fn text(tokens: &impl ToTokens) -> String {
    let text = tokens.to_token_stream().to_string();
    [
        (" :: ", "::"),
        (" < ", "<"),
        (" >", ">"),
        (" ,", ","),
        ("& ", "&"),
    ]
    .into_iter()
    .fold(text, |text, (from, to)| text.replace(from, to))
}

/// The `T` in `wrapper<T>`.
pub(crate) fn inner_type(ty: &Type, wrapper: &str) -> Option<Type> {
    let last = last_segment(ty).filter(|last| last.ident == wrapper)?;
    type_arguments(last).into_iter().next()
}

/// The type behind a reference, or the type itself.
pub(crate) fn referent(ty: &Type) -> &Type {
    match ty {
        Type::Reference(reference) => &reference.elem,
        other => other,
    }
}

/// The `T` in `State<T>`. Other types are errors.
pub(crate) fn state(ty: &Type, diagnostics: &Diagnostics) -> Option<Type> {
    let state = inner_type(ty, "State");
    if state.is_none() {
        let name = text(referent(ty));
        diagnostics.error(
            ty,
            format!("the other arguments must be states; write `State(state): State<{name}>`"),
        );
    }
    state
}

//! The first argument of a handler that takes a batch.

use syn::{FnArg, ItemFn, Type, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::item::function::{inner_type, last_segment, referent, text, type_arguments};

/// The envelope, if the type is a list. Only `&[Envelope<E>]` is valid, also with an alias of the envelope.
pub(super) fn element(ty: &Type, diagnostics: &Diagnostics) -> Option<Type> {
    let element = list_element(ty)?;
    let is_shared = matches!(ty, Type::Reference(reference) if reference.mutability.is_none());
    if is_shared && matches!(referent(ty), Type::Slice(_)) && last_segment(&element).is_some() {
        return Some(element);
    }
    let element = referent(&element);
    let event = inner_type(element, "Envelope").unwrap_or_else(|| element.clone());
    let name = text(&event);
    diagnostics.error(
        ty,
        format!("a batch must be a slice of envelopes; write `events: &[Envelope<{name}>]`"),
    );
    Some(parse_quote!(Envelope<#event>))
}

/// The `T` in `[T]`, `[T; N]` or `Vec<T>`, also behind a pointer or in an envelope.
fn list_element(ty: &Type) -> Option<Type> {
    let last = match referent(ty) {
        Type::Slice(slice) => return Some((*slice.elem).clone()),
        Type::Array(array) => return Some((*array.elem).clone()),
        other => last_segment(other)?,
    };
    let inner = type_arguments(last).into_iter().next()?;
    match last.ident.to_string().as_str() {
        "Vec" | "VecDeque" => Some(inner),
        "Envelope" | "Box" | "Arc" => list_element(&inner),
        _ => None,
    }
}

/// Adds the missing `&` of a slice, which [`element`] has reported. Otherwise, rustc reports it twice more.
pub(super) fn borrow_slice(function: &mut ItemFn) {
    if let Some(FnArg::Typed(first)) = function.sig.inputs.first_mut()
        && let Type::Slice(slice) = &*first.ty
    {
        first.ty = parse_quote!(&#slice);
    }
}

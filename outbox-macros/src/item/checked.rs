//! Types that rustc checks once, however often generated code uses them.

use proc_macro2::{Ident, TokenStream};
use quote::quote_spanned;
use syn::Type;
use syn::spanned::Spanned;

use crate::runtime_path::RuntimePath;

use super::error_span;

/// `ty`, which must implement the runtime's trait `bound`. `constant` is a `u32` of that trait.
pub(crate) fn checked(
    ty: &Type,
    bound: &str,
    constant: &str,
    runtime: &RuntimePath,
) -> TokenStream {
    let span = error_span(ty.span());
    let runtime = runtime.at(span);
    let (bound, constant) = (Ident::new(bound, span), Ident::new(constant, span));
    quote_spanned!(span=> #runtime::CheckedType<#ty, { <#ty as #runtime::#bound>::#constant }>)
}

/// A constant or function of the runtime's trait `EventSet`. rustc reports a type that is not an event once, on that type.
pub(crate) fn of_events(event: &Type, item: &str, runtime: &RuntimePath) -> TokenStream {
    let span = error_span(event.span());
    let (runtime, item) = (runtime.at(span), Ident::new(item, span));
    quote_spanned!(span=> <#event as #runtime::EventSet>::#item)
}

/// An event whose fields are read. The runtime's trait `bound` has the error for an enum that wraps events.
pub(crate) fn with_fields(event: &Type, bound: &str, runtime: &RuntimePath) -> Type {
    let event = Type::Verbatim(checked(event, "EventSet", "__CHECK", runtime));
    Type::Verbatim(checked(&event, bound, "CHECK", runtime))
}

/// The type inside of an alias, such as the event of an envelope. The runtime's trait `bound` provides it.
pub(crate) fn behind_alias(alias: &Type, bound: &str, runtime: &RuntimePath) -> Type {
    let checked = checked(alias, bound, "CHECK", runtime);
    let span = error_span(alias.span());
    let (runtime, bound) = (runtime.at(span), Ident::new(bound, span));
    Type::Verbatim(quote_spanned!(span=> <#checked as #runtime::#bound>::Inner))
}

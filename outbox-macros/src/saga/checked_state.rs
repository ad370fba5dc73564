//! Reports a struct without `#[saga]` once.
//!
//! Each `SagaContext<Self>` and each generated item needs `SagaState`, and rustc would report all of them.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{FnArg, ImplItem, ItemImpl, Type};

use crate::item::checked;
use crate::item::function::{last_segment, referent};
use crate::runtime_path::RuntimePath;

/// The saga's type, for all places that need `SagaState`.
pub(super) fn state_type(ty: &Type, runtime: &RuntimePath) -> TokenStream {
    checked(ty, "SagaState", "VERSION", runtime)
}

/// The saga's type after an error in the attribute. rustc reports no errors for a type that contains an invalid expression.
pub(super) fn invalid_type(ty: &Type, error: &TokenStream, runtime: &RuntimePath) -> TokenStream {
    quote!(#runtime::CheckedType<#ty, { #error }>)
}

/// Writes `state` into the `SagaContext<Self>` of each method.
pub(super) fn use_in_contexts(item: &mut ItemImpl, state: &TokenStream) {
    let name = item.self_ty.to_token_stream().to_string();
    for member in &mut item.items {
        let ImplItem::Fn(function) = member else {
            continue;
        };
        for input in &mut function.sig.inputs {
            if let FnArg::Typed(argument) = input
                && last_segment(referent(&argument.ty))
                    .is_some_and(|last| last.ident == "SagaContext")
            {
                let mut is_argument = false;
                let tokens = argument.ty.to_token_stream().into_iter().flat_map(|token| {
                    let is_state = is_argument && matches!(&token, TokenTree::Ident(ident) if ident == "Self" || *ident == name);
                    is_argument = matches!(&token, TokenTree::Punct(punct) if punct.as_char() == '<');
                    if is_state { state.clone() } else { token.into() }
                });
                *argument.ty = Type::Verbatim(tokens.collect());
            }
        }
    }
}

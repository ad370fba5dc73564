//! Changes to the handler's function that improve rustc's errors.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};
use syn::{ItemFn, parse_quote};

use crate::runtime_path::RuntimePath;

use super::body;

/// Imports the trait that explains `uow.commit()` and `uow.rollback()`.
pub(super) fn explain_transaction_end(function: &mut ItemFn, runtime: &RuntimePath) {
    if body::ends_transaction(function) {
        let import = parse_quote! {
            #[allow(unused_imports)]
            use #runtime::TransactionEnd as _;
        };
        function.block.stmts.insert(0, import);
    }
}

/// The function, with `<>` if it has no generic parameters.
///
/// For a type that is not imported, rustc then suggests no type parameter. So its error is the same as that in the
/// generated code, and is shown once.
pub(super) fn with_generics(function: &ItemFn) -> TokenStream {
    let mut tokens = Vec::from_iter(function.to_token_stream());
    let is_keyword = |token: &TokenTree| matches!(token, TokenTree::Ident(name) if name == "fn");
    if function.sig.generics.params.is_empty()
        && let Some(keyword) = tokens.iter().position(is_keyword)
    {
        tokens.splice(keyword + 2..keyword + 2, quote!(<>));
    }
    tokens.into_iter().collect()
}

//! The generated code of `check`, which a load and a save call.

use quote::{quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{ExprPath, Ident};

use crate::item::{error_span, unraw};
use crate::runtime_path::RuntimePath;

use super::expand::Body;

/// Only one place calls `check`, so a wrong function has one error.
pub(super) fn add_to(body: &mut Body, ident: &Ident, check: &ExprPath, runtime: &RuntimePath) {
    let (name, span) = (unraw(ident), error_span(check.span()));
    let at_check = runtime.at(span);
    let holds = quote_spanned!(span=> #at_check::CheckResult::is_accepted(&#check(self)));
    body.items.extend(quote! {
        #[doc(hidden)]
        #[automatically_derived]
        impl #runtime::Rule for #ident {
            const NAME: &'static ::core::primitive::str = #name;

            fn holds(&self) -> ::core::primitive::bool {
                #holds
            }
        }
    });
    let Body { write, read, .. } = body;
    *write = quote! {
        #runtime::Rule::before_write(self)?;
        output.keep_times(<Self as #runtime::ValueObjectRow<__DB>>::COLUMN_COUNT);
        #write
    };
    *read = quote! {
        let __unchecked: ::core::result::Result<Self, #runtime::sqlx::Error> = { #read };
        #runtime::Rule::after_read(__unchecked?).map_err(|__error| columns.invalid(first, __error))
    };
}

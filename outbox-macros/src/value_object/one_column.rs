//! sqlx's traits for a value object that is one column: a newtype, or an enum without data.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::Ident;

use crate::item::{error_span, unraw};
use crate::output::register;
use crate::runtime_path::RuntimePath;

use super::variants::Variant;

pub(super) fn newtype(
    ident: &Ident,
    inner: &TokenStream,
    has_check: bool,
    runtime: &RuntimePath,
) -> TokenStream {
    let name = unraw(ident);
    let check = has_check.then(|| quote!(#runtime::Rule::before_write(self)?;));
    let encoded = quote!({
        #check
        #runtime::check_column::<__DB>(&self.0, #name)?;
        &self.0
    });
    let decoded = match has_check {
        true => {
            quote!(#runtime::Rule::after_read(Self(__stored)).map_err(::core::convert::Into::into))
        }
        false => quote!(::core::result::Result::Ok(Self(__stored))),
    };
    implement(
        ident,
        inner,
        &TokenStream::new(),
        &encoded,
        &decoded,
        runtime,
    )
}

/// `ident` is an enum with these variants and without data.
pub(super) fn labels(ident: &Ident, variants: &[Variant], runtime: &RuntimePath) -> TokenStream {
    let (names, labels): (Vec<_>, Vec<_>) = variants
        .iter()
        .map(|variant| (&variant.ident, &variant.label))
        .unzip();
    let encoded =
        quote!(&#runtime::ToOwned::to_owned(match self { #(Self::#names { .. } => #labels,)* }));
    let decoded = quote! {
        // A `char(n)` column appends spaces.
        match __stored.trim_end_matches(' ') {
            #(__label if __label == #labels.trim_end_matches(' ') => ::core::result::Result::Ok(Self::#names {}),)*
            _ => ::core::result::Result::Err(#runtime::unknown_label(&[#(#labels),*])),
        }
    };
    let or_enum = quote!(|| <__DB as #runtime::Values>::is_enum(__ty));
    let mut code = implement(
        ident,
        &quote!(#runtime::String),
        &or_enum,
        &encoded,
        &decoded,
        runtime,
    );
    let registration = quote!(#runtime::EnumLabels { rust_type: ::core::any::type_name::<#ident>, labels: &[#(#labels),*] });
    code.extend(register(runtime, registration));
    code
}

/// `ident` is an enum with these unit variants, and `ty` an integer type.
pub(super) fn integers(
    ident: &Ident,
    variants: &[Variant],
    ty: &Ident,
    runtime: &RuntimePath,
) -> TokenStream {
    let names = Vec::from_iter(variants.iter().map(|variant| &variant.ident));
    let (stored, wide) = (
        quote!(::core::primitive::#ty),
        quote!(::core::primitive::i128),
    );
    let encoded = quote!(&match self { #(Self::#names => Self::#names as #stored,)* });
    let decoded = quote! {
        match __stored {
            #(__number if __number == Self::#names as #stored => ::core::result::Result::Ok(Self::#names),)*
            _ => ::core::result::Result::Err(#runtime::unknown_discriminant(&[#(Self::#names as #wide),*])),
        }
    };
    let mut code = implement(
        ident,
        &stored,
        &TokenStream::new(),
        &encoded,
        &decoded,
        runtime,
    );
    let checks = names.iter().map(|name| {
        let message = format!("the discriminant of `{name}` does not fit in `{ty}`; write a larger type in `stored_as`");
        quote_spanned!(error_span(name.span())=> ::core::assert!(#ident::#name as #stored as #wide == #ident::#name as #wide, #message);)
    });
    code.extend(quote!(const _: () = { #(#checks)* };));
    let (name, texts) = (unraw(ident), names.iter().map(|name| unraw(name)));
    let numbers = quote! {
        #runtime::EnumNumbers {
            path: ::core::concat!(::core::module_path!(), "::", #name),
            numbers: &[#((#texts, #ident::#names as #wide)),*],
        }
    };
    code.extend(register(runtime, numbers));
    code
}

/// Implementations for a value object with an error, so that the fields of its type have none.
pub(super) fn stubs(ident: &Ident, runtime: &RuntimePath) -> TokenStream {
    let (stored, decoded) = (
        quote!(::core::primitive::i64),
        quote!(::core::unreachable!()),
    );
    implement(
        ident,
        &stored,
        &TokenStream::new(),
        &quote!(&0),
        &decoded,
        runtime,
    )
}

/// `encoded` is a reference to the `stored` type, and `decoded` converts `__stored`.
pub(super) fn implement(
    ident: &Ident,
    stored: &TokenStream,
    or_compatible: &TokenStream,
    encoded: &TokenStream,
    decoded: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    let (sqlx, database) = (
        quote!(#runtime::sqlx),
        quote!(<__DB as #runtime::sqlx::Database>),
    );
    quote! {
        #[automatically_derived]
        impl<__DB: #runtime::Values> #sqlx::Type<__DB> for #ident
        where
            #stored: #sqlx::Type<__DB>,
        {
            fn type_info() -> #database::TypeInfo {
                <#stored as #sqlx::Type<__DB>>::type_info()
            }

            fn compatible(__ty: &#database::TypeInfo) -> ::core::primitive::bool {
                <#stored as #sqlx::Type<__DB>>::compatible(__ty) #or_compatible
            }
        }

        #[automatically_derived]
        impl<'q, __DB: #runtime::Values> #sqlx::Encode<'q, __DB> for #ident
        where
            #stored: #sqlx::Encode<'q, __DB> + #sqlx::Type<__DB>,
        {
            fn encode_by_ref(
                &self,
                __buffer: &mut #database::ArgumentBuffer,
            ) -> ::core::result::Result<#sqlx::encode::IsNull, #runtime::BoxDynError> {
                #runtime::encode_stored::<__DB, #stored>(#encoded, __buffer)
            }
        }

        #[automatically_derived]
        impl<'r, __DB: #runtime::Values> #sqlx::Decode<'r, __DB> for #ident
        where
            #stored: #sqlx::Decode<'r, __DB>,
        {
            fn decode(__value: #database::ValueRef<'r>) -> ::core::result::Result<Self, #runtime::BoxDynError> {
                let __stored = <#stored as #sqlx::Decode<'r, __DB>>::decode(__value)?;
                #decoded
            }
        }
    }
}

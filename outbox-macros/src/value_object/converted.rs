//! The generated code of a newtype with `stored_as`, which converts its value with the user's `TryFrom` and `From`.

use proc_macro2::TokenStream;
use quote::{format_ident, quote, quote_spanned};
use syn::spanned::Spanned;
use syn::{Ident, Type};

use crate::item::{Column, alias, declare_checked, error_span, is_option, snake_case, unraw};
use crate::output::register;
use crate::runtime_path::RuntimePath;

use super::expand::Body;
use super::one_column;

/// `column` has the type `ident`, so a row has the same conversions as a field or a query.
pub(super) fn body(ident: &Ident, stored: &Type, column: &Column, runtime: &RuntimePath) -> Body {
    let (type_name, value) = (snake_case(&unraw(ident)), column.read_value(runtime));
    let is_option = is_option(stored, runtime);
    let registration = quote!(#runtime::ConvertedType { id: ::core::any::TypeId::of::<#ident>(), accepts_null: #is_option });
    let mut items = column_traits(ident, stored, runtime);
    items.extend(register(runtime, registration));
    Body {
        items,
        bounds: TokenStream::new(),
        has_required: quote!(!#is_option),
        add_names: quote!(names.add_own(role, #type_name);),
        write: column.write_value(&quote!(self), runtime),
        // The value ends with `?`, so clippy would warn about `Ok(#value)`.
        read: quote!(let __value = #value; ::core::result::Result::Ok(__value)),
        types: column.column_type(runtime),
    }
}

/// The alias of the stored type, and the path of the functions that convert.
///
/// All calls have one span, so rustc reports a missing conversion once.
pub(super) fn conversion(stored: &Type, runtime: &RuntimePath) -> (Ident, TokenStream) {
    let span = error_span(stored.span());
    let (stored, runtime) = (alias(&format_ident!("stored_as"), stored), runtime.at(span));
    let path = quote_spanned!(span=> <Self as #runtime::StoredAs<#stored>>);
    (stored, path)
}

/// A stored type without a column becomes rustc's error type, so its conversions and its fields have no further errors.
fn column_traits(ident: &Ident, stored: &Type, runtime: &RuntimePath) -> TokenStream {
    let (span, key) = (error_span(stored.span()), format_ident!("stored_as"));
    let at_type = runtime.at(span);
    let probe = quote!(<#at_type::Probe<#stored>>);
    let check = quote_spanned! {span=>
        #[allow(unused_imports)]
        use #at_type::ProbeDefaults as _;
        ::core::assert!(
            #probe::ON_SQLITE | #probe::ON_POSTGRES | #probe::ON_MYSQL,
            "no enabled database has a column of this type; write a type such as `i32`, `i64` or `String` in `stored_as`"
        );
        true
    };
    let mut code = declare_checked(ident, &key, stored, &check, runtime);
    let ((stored, conversion), name) = (conversion(stored, runtime), unraw(ident));
    let encoded = quote!(&{
        let __stored = #conversion::to_stored(self, #name)?;
        #runtime::check_column::<__DB>(&__stored, #name)?;
        __stored
    });
    code.extend(one_column::implement(
        ident,
        &quote!(#stored),
        &TokenStream::new(),
        &encoded,
        &quote!(#conversion::from_stored(__stored, #name)),
        runtime,
    ));
    code
}

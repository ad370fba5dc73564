//! The generated implementations of serde's traits.
//!
//! Their bounds have `for<'__any>`, so a type without serde in a field is an error only where the JSON is needed.

use std::collections::BTreeSet;

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{Data, DeriveInput, Ident, Path, Type};

use crate::item::{ColumnKind, unraw};
use crate::runtime_path::RuntimePath;
use crate::value_object::converted;
use crate::value_object::model::{Kind, ValueObject};

use super::{Serde, has_key, unchecked};

/// `item` is the user's item before [`Serde::adapt`].
pub(in crate::value_object) fn implement(
    serde: &Serde,
    item: &DeriveInput,
    value_object: &ValueObject,
    runtime: &RuntimePath,
) -> TokenStream {
    match (serde, &value_object.kind) {
        (Serde::Both, Kind::Converted(stored)) => as_stored_type(&item.ident, stored, runtime),
        (Serde::Both, _) => as_fields(item, value_object, runtime),
        (Serde::Deserialize(derive), kind) => in_place_of(derive, item, kind, runtime),
    }
}

/// Implementations for a value object with an error, so that the events with its type have none.
pub(in crate::value_object) fn stubs(ident: &Ident, runtime: &RuntimePath) -> TokenStream {
    let (bounds, body) = (TokenStream::new(), quote!(::core::unreachable!()));
    let mut code = serialize(ident, &bounds, &body, runtime);
    code.extend(deserialize(ident, &bounds, &body, runtime));
    code
}

/// A newtype with `stored_as` has the JSON of its column's type.
fn as_stored_type(ident: &Ident, stored: &Type, runtime: &RuntimePath) -> TokenStream {
    let (name, serde) = (unraw(ident), quote!(#runtime::serde));
    let (stored, conversion) = converted::conversion(stored, runtime);
    // The round trip of an event or a field finds a broken rule, and names its path.
    let write =
        quote!(#serde::Serialize::serialize(&#conversion::to_unchecked(self), __serializer));
    let read = quote! {
        let __stored = <#stored as #serde::Deserialize<'de>>::deserialize(__deserializer)?;
        #conversion::from_stored(__stored, #name).map_err(|_| #runtime::broken_rule(#name))
    };
    let (writable, readable) = bounds([stored.to_token_stream()], runtime);
    let mut code = serialize(ident, &writable, &write, runtime);
    code.extend(deserialize(ident, &readable, &read, runtime));
    code
}

/// A type with `check` has the JSON of a plain derive.
fn as_fields(item: &DeriveInput, value_object: &ValueObject, runtime: &RuntimePath) -> TokenStream {
    let columns = match &value_object.kind {
        Kind::Enum(variants) => {
            let fields = variants.iter().flat_map(|variant| &variant.fields);
            Vec::from_iter(fields.map(|(_, column)| column))
        }
        _ => Vec::from_iter(&value_object.columns),
    };
    // A `json` field has both traits. It can contain this type, whose bound would depend on itself.
    let columns = columns.iter().filter(|one| one.kind != ColumnKind::Json);
    let (writable, readable) = bounds(columns.map(|one| one.ty.to_token_stream()), runtime);
    let texts = [&writable, &readable].map(ToString::to_string);
    let ([on_write, on_read], path) = (texts, runtime.private_text("serde"));
    let derives = quote! {
        #[derive(#runtime::serde::Serialize, #runtime::serde::Deserialize)]
        #[serde(crate = #path, bound(serialize = #on_write, deserialize = #on_read))]
    };
    let (ident, copy) = (&item.ident, unchecked::name(&item.ident));
    let write = quote!(#copy::serialize(self, __serializer));
    let read = read_checked(item, &value_object.kind, runtime);
    let mut code = unchecked::declare(item, &derives);
    code.extend(serialize(ident, &writable, &write, runtime));
    code.extend(deserialize(ident, &readable, &read, runtime));
    code
}

fn in_place_of(
    derive: &Path,
    item: &DeriveInput,
    kind: &Kind,
    runtime: &RuntimePath,
) -> TokenStream {
    let (bounds, read) = (TokenStream::new(), read_checked(item, kind, runtime));
    // With `#[serde(default)]`, the inferred bound would require `Default` of the copy.
    let no_bound = (!has_key(&item.attrs, "serde", "bound")).then(|| quote!(#[serde(bound = "")]));
    let mut code = unchecked::declare(item, &quote!(#[derive(#derive)] #no_bound));
    code.extend(deserialize(&item.ident, &bounds, &read, runtime));
    code
}

/// Reads the value through the copy of the item, and applies the rule.
fn read_checked(item: &DeriveInput, kind: &Kind, runtime: &RuntimePath) -> TokenStream {
    let (name, copy) = (unraw(&item.ident), unchecked::name(&item.ident));
    let checked = match kind {
        Kind::Converted(stored) => {
            // `From` can round, so only a text is replaced by the result, which `TryFrom` may have normalized.
            let keep = (!is_text(item, stored)).then(|| quote!(.map(|_| __value)));
            let (_, conversion) = converted::conversion(stored, runtime);
            quote!(#conversion::from_stored(#conversion::to_unchecked(&__value), #name) #keep)
        }
        _ => quote!(#runtime::Rule::after_read(__value)),
    };
    quote! {
        let __value = #copy::deserialize(__deserializer)?;
        #checked.map_err(|_| #runtime::broken_rule(#name))
    }
}

/// Whether the newtype's field and its column are both a `String`.
fn is_text(item: &DeriveInput, stored: &Type) -> bool {
    let is_string = |ty: &Type| matches!(ty, Type::Path(ty) if super::name(&ty.path) == "String");
    let Data::Struct(data) = &item.data else {
        return false;
    };
    is_string(stored) && data.fields.iter().all(|field| is_string(&field.ty))
}

/// The bounds for `Serialize` and for `Deserialize`, without duplicates.
fn bounds(
    types: impl IntoIterator<Item = TokenStream>,
    runtime: &RuntimePath,
) -> (TokenStream, TokenStream) {
    let mut seen = BTreeSet::new();
    let types = Vec::from_iter(types.into_iter().filter(|ty| seen.insert(ty.to_string())));
    (
        quote!(#(for<'__any> #types: #runtime::serde::Serialize,)*),
        quote!(#(for<'__any> #types: #runtime::serde::Deserialize<'de>,)*),
    )
}

fn serialize(
    ident: &Ident,
    bounds: &TokenStream,
    body: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    quote! {
        #[automatically_derived]
        impl #runtime::serde::Serialize for #ident where #bounds {
            fn serialize<__S: #runtime::serde::Serializer>(
                &self,
                __serializer: __S,
            ) -> ::core::result::Result<__S::Ok, __S::Error> {
                #body
            }
        }
    }
}

fn deserialize(
    ident: &Ident,
    bounds: &TokenStream,
    body: &TokenStream,
    runtime: &RuntimePath,
) -> TokenStream {
    quote! {
        #[automatically_derived]
        impl<'de> #runtime::serde::Deserialize<'de> for #ident where #bounds {
            fn deserialize<__D: #runtime::serde::Deserializer<'de>>(
                __deserializer: __D,
            ) -> ::core::result::Result<Self, __D::Error> {
                #body
            }
        }
    }
}

//! Finds the fields of an event or a saga that would load differently: skipped ones at compile time, and others with
//! their `PartialEq` before each write.

use proc_macro2::{Span, TokenStream};
use quote::{format_ident, quote};
use syn::{Attribute, Field, Fields, Item, Member, Path};

use super::column_code::probe;
use super::{arguments_of, name_and_argument, unraw};
use crate::diagnostics::Diagnostics;
use crate::runtime_path::RuntimePath;

const SKIPS: [&str; 3] = ["skip", "skip_serializing", "skip_deserializing"];

/// With these arguments of serde, the JSON is not that of the field's type.
const CONVERSIONS: [&str; 4] = ["with", "serialize_with", "deserialize_with", "into"];

/// Reports a field that serde skips, unless its type says that it has nothing to store.
pub(crate) fn reject_skipped(field: &Field, diagnostics: &Diagnostics) {
    let is_meant = name_and_argument(&field.ty)
        .is_some_and(|(name, _)| name == "Skipped" || name == "PhantomData");
    if let Some(key) = serde_argument(&field.attrs, &SKIPS).filter(|_| !is_meant) {
        let name = quote!(#key);
        diagnostics.error(
            &key,
            format!(
                "`{name}` loses the field's value; remove it, or wrap the field's type in `outbox_runtime::Skipped` if \
                 that is intended"
            ),
        );
    }
}

/// The method `__compare` of `DomainEvent` and `SagaState`.
pub(crate) fn compare_fields(item: &Item, runtime: &RuntimePath) -> TokenStream {
    let mut arms = Vec::new();
    match item {
        Item::Struct(item) if is_plain(&item.attrs) => {
            arms.push(arm(&quote!(Self), &item.fields, runtime));
        }
        Item::Enum(item) if is_plain(&item.attrs) => {
            for variant in item.variants.iter().filter(|one| is_plain(&one.attrs)) {
                let name = &variant.ident;
                arms.push(arm(&quote!(Self::#name), &variant.fields, runtime));
            }
        }
        _ => return TokenStream::new(),
    }
    quote! {
        #[inline]
        fn __compare(&self, __copy: &Self) -> #runtime::CopyComparison {
            #(#arms)*
            #runtime::CopyComparison::Unknown
        }
    }
}

/// Returns the comparison if both values are this variant.
fn arm(variant: &TokenStream, fields: &Fields, runtime: &RuntimePath) -> TokenStream {
    let (mut values, mut copies, mut results) = (Vec::new(), Vec::new(), Vec::new());
    for (index, (field, member)) in fields.iter().zip(fields.members()).enumerate() {
        let name = match &member {
            Member::Named(ident) => unraw(ident),
            Member::Unnamed(_) => index.to_string(),
        };
        if !is_accessible(&field.attrs) {
            results.push(quote!((#name, #runtime::CopyComparison::Unknown)));
            continue;
        }
        let [value, copy] = ["value", "copy"]
            .map(|side| format_ident!("__{side}_{index}", span = Span::mixed_site()));
        let result = if is_plain(&field.attrs) && serde_argument(&field.attrs, &SKIPS).is_none() {
            probe(
                &field.ty,
                &quote!(compare_with_copy(#value, #copy)),
                runtime,
            )
        } else {
            let equality = probe(&field.ty, &quote!(equality()), runtime);
            quote!(#runtime::CopyComparison::of_converted(#value, #copy, #equality))
        };
        results.push(quote!((#name, #result)));
        values.push(quote!(#member: #value));
        copies.push(quote!(#member: #copy));
    }
    // `Some` keeps the pattern refutable, so that no lint reports a struct's only arm.
    quote! {
        if let ::core::option::Option::Some((#variant { #(#values,)* .. }, #variant { #(#copies,)* .. })) =
            ::core::option::Option::Some((self, __copy))
        {
            return #runtime::CopyComparison::of_fields(&[#(#results),*]);
        }
    }
}

/// Whether serde's derive writes it without a conversion, and generated code can name it.
fn is_plain(attributes: &[Attribute]) -> bool {
    is_accessible(attributes)
        && !has(attributes, &["cfg_attr", "serde_as"])
        && serde_argument(attributes, &CONVERSIONS).is_none()
}

/// Whether a pattern can borrow from it, without a warning.
fn is_accessible(attributes: &[Attribute]) -> bool {
    let is_packed = |argument: &syn::Meta| argument.path().is_ident("packed");
    !has(attributes, &["cfg", "deprecated"])
        && !arguments_of(attributes, "repr").iter().any(is_packed)
}

fn has(attributes: &[Attribute], names: &[&str]) -> bool {
    attributes.iter().any(|one| is_one_of(one.path(), names))
}

fn serde_argument(attributes: &[Attribute], names: &[&str]) -> Option<Path> {
    let arguments = arguments_of(attributes, "serde");
    let mut paths = arguments.iter().map(syn::Meta::path);
    paths.find(|path| is_one_of(path, names)).cloned()
}

fn is_one_of(path: &Path, names: &[&str]) -> bool {
    names.iter().any(|name| path.is_ident(name))
}

//! Derives that the root does not support, and attributes of sqlx and serde that are meant for the mapping.
//!
//! Each mistake is reported and removed from the struct, so that rustc does not report it again. Only what can't work
//! is reported: a derive that skips the root is valid.

use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use syn::{Attribute, Field, Item, ItemStruct, Meta, Path, parse_quote};

use crate::attribute::paths;
use crate::diagnostics::Diagnostics;
use crate::item::{arguments_of, lists, names_its_column, renamed_to};

use super::validate::is_root_type;

const SERDE: [&str; 2] = ["Serialize", "Deserialize"];

/// The derives that need their trait on the root, with the remedy.
const UNSUPPORTED: [(&[&str], &str); 3] = [
    (
        &["Clone", "Copy"],
        "remove `Clone`, because each copy would store its events, and load the aggregate again, or add `stored_copy` for a fake",
    ),
    (
        &["Hash", "PartialOrd", "Ord"],
        "compare or hash its id instead",
    ),
    (
        &SERDE,
        "storing it needs no serde: use a separate struct for JSON, or write `#[serde(skip)]` on the root",
    ),
];

/// Repairs the struct. Returns the errors, and stubs for the removed derives.
pub(super) fn check(item: &mut Item, is_mapped: bool) -> TokenStream {
    let Item::Struct(item) = item else {
        return TokenStream::new();
    };
    let mut fields = item.fields.iter();
    let root = fields.find(|field| is_root_type(&field.ty));
    // Any other attribute can change what a derive does with the root.
    if !root.is_some_and(|root| root.attrs.iter().all(is_inert)) || !item.attrs.iter().all(is_known)
    {
        return TokenStream::new();
    }
    let diagnostics = Diagnostics::new();
    let derived: Vec<Path> = lists(&item.attrs, "derive").flat_map(paths).collect();
    // Any derive from another crate can declare these attributes.
    if is_mapped && derived.iter().all(is_from_std) {
        remove_foreign_attributes(item, &diagnostics);
    }
    let stubs = remove_derives(item, &derived, &diagnostics);
    let errors = diagnostics.into_compile_errors();
    quote!(#errors #stubs)
}

fn is_inert(attribute: &Attribute) -> bool {
    let names = [
        "doc",
        "aggregate",
        "allow",
        "expect",
        "must_use",
        "non_exhaustive",
    ];
    names.iter().any(|name| attribute.path().is_ident(name))
}

/// Whether an attribute of the struct leaves the root to the derives.
fn is_known(attribute: &Attribute) -> bool {
    let only_renames = |name| {
        let arguments = arguments_of(std::slice::from_ref(attribute), name);
        let renames = |argument: &Meta| key(argument).starts_with("rename");
        !arguments.is_empty() && arguments.iter().all(renames)
    };
    is_inert(attribute)
        || attribute.path().is_ident("derive")
        || only_renames("serde")
        || only_renames("sqlx")
}

fn key(argument: &Meta) -> String {
    name(argument.path())
}

fn name(path: &Path) -> String {
    let last = path.segments.last();
    last.map(|last| last.ident.to_string()).unwrap_or_default()
}

fn is_from_std(derive: &Path) -> bool {
    let name = name(derive);
    let is_unsupported = remedy(derive).is_some() && !SERDE.contains(&&*name);
    is_unsupported || ["Debug", "Default", "PartialEq", "Eq"].contains(&&*name)
}

fn remedy(derive: &Path) -> Option<&'static str> {
    let first = derive.segments.first()?;
    if derive.segments.len() > 1 && !["std", "core", "serde"].iter().any(|of| first.ident == of) {
        return None;
    }
    let name = name(derive);
    let found = UNSUPPORTED
        .iter()
        .find(|(names, _)| names.contains(&&*name));
    found.map(|(_, remedy)| *remedy)
}

fn remove_derives(
    item: &mut ItemStruct,
    derived: &[Path],
    diagnostics: &Diagnostics,
) -> TokenStream {
    let (wrong, mut kept): (Vec<_>, Vec<_>) =
        derived.iter().partition(|path| remedy(path).is_some());
    let Some(first) = wrong.first() else {
        return TokenStream::new();
    };
    let names: Vec<_> = wrong.iter().map(|path| name(path)).collect();
    let mut remedies: Vec<_> = UNSUPPORTED.iter().map(|(_, remedy)| *remedy).collect();
    remedies.retain(|text| wrong.iter().any(|path| remedy(path) == Some(text)));
    let (list, remedies) = (names.join("`, `"), remedies.join("; "));
    diagnostics.error(
        first,
        format!("an aggregate can't derive `{list}`; {remedies}"),
    );

    // The derives of serde stay, because they declare `#[serde(..)]`.
    let serde = wrong.iter().filter(|path| SERDE.contains(&&*name(path)));
    kept.extend(serde);
    if names.iter().any(|name| SERDE.contains(&&**name)) {
        let roots = item
            .fields
            .iter_mut()
            .filter(|field| is_root_type(&field.ty));
        roots.for_each(|root| root.attrs.push(parse_quote!(#[serde(skip)])));
    }
    item.attrs
        .retain(|attribute| !attribute.path().is_ident("derive"));
    item.attrs.insert(0, parse_quote!(#[derive(#(#kept),*)]));
    let has_generics = !item.generics.params.is_empty();
    let names = names.iter().filter(|_| !has_generics);
    names.map(|name| stub(name, &item.ident)).collect()
}

fn stub(derive: &str, ident: &syn::Ident) -> TokenStream {
    let body = quote!({ ::core::unreachable!() });
    let (path, items) = match derive {
        "Clone" => (quote!(clone::Clone), quote!(fn clone(&self) -> Self #body)),
        "Hash" => (
            quote!(hash::Hash),
            quote!(fn hash<H: ::core::hash::Hasher>(&self, _: &mut H) #body),
        ),
        _ => return TokenStream::new(),
    };
    quote!(impl ::core::#path for #ident { #items })
}

/// No derive reads these attributes: one above `#[aggregate]` would need an attribute on the root.
fn remove_foreign_attributes(item: &mut ItemStruct, diagnostics: &Diagnostics) {
    for owner in ["sqlx", "serde"] {
        for argument in arguments_of(&item.attrs, owner) {
            let remedy = match &*key(&argument) {
                "rename_all" => "move `rename_all` into `#[aggregate(...)]`",
                _ => {
                    "write `table = \"...\"` in `#[aggregate]`, or `#[aggregate(column = \"...\")]` on each field"
                }
            };
            report(owner, &argument, remedy, diagnostics);
        }
        item.attrs
            .retain(|attribute| !attribute.path().is_ident(owner));
        for field in &mut item.fields {
            for argument in arguments_of(&field.attrs, owner) {
                report(
                    owner,
                    &argument,
                    &replacement(field, &argument),
                    diagnostics,
                );
            }
            field
                .attrs
                .retain(|attribute| !attribute.path().is_ident(owner));
        }
    }
}

fn replacement(field: &Field, argument: &Meta) -> String {
    let own = match (renamed_to(argument), &*key(argument)) {
        _ if names_its_column(&field.attrs, "aggregate") => return "remove it".to_owned(),
        (Some(name), _) => format!("column = {name:?}"),
        (None, "flatten") => "embed".to_owned(),
        (None, key @ ("json" | "skip")) => key.to_owned(),
        (None, _) => return "remove it".to_owned(),
    };
    format!("write `#[aggregate({own})]`")
}

fn report(owner: &str, argument: &Meta, remedy: &str, diagnostics: &Diagnostics) {
    let key = key(argument);
    diagnostics.error(
        argument.path().to_token_stream(),
        format!("`#[{owner}({key})]` has no effect on how an aggregate is stored; {remedy}"),
    );
}

//! Removes the implementations of `typed_id!` that the user derives.

use proc_macro2::TokenStream;
use quote::quote;
use syn::parse::{ParseStream, Parser};
use syn::{Attribute, File, Item, Path, parse_quote};

use crate::attribute::paths;
use crate::item::{Source, arguments_of, lists};

/// The traits of an id, by the crates that have derives for them. The empty name is Rust's prelude.
const TRAITS: [(&[&str], &[&str]); 5] = [
    (
        &["", "std", "core"],
        &[
            "Debug",
            "Clone",
            "PartialEq",
            "Eq",
            "PartialOrd",
            "Ord",
            "Hash",
        ],
    ),
    (&["serde", "serde_derive"], &["Serialize", "Deserialize"]),
    (&["sqlx"], &["Type", "Encode", "Decode"]),
    (&["schemars"], &["JsonSchema"]),
    (&["derive_more"], &["Debug", "Display", "FromStr"]),
];

/// `tokens` are the struct and its implementations. The struct's last attribute has the derives of `typed_id!`.
pub(crate) fn without_duplicates(tokens: TokenStream) -> TokenStream {
    remove_duplicates(tokens.clone()).unwrap_or(tokens)
}

/// `None` if there are no duplicates.
fn remove_duplicates(tokens: TokenStream) -> Option<TokenStream> {
    let split = |input: ParseStream<'_>| {
        Ok((
            Attribute::parse_outer(input)?,
            input.parse::<TokenStream>()?,
        ))
    };
    let (mut attributes, items) = split.parse2(tokens).ok()?;
    let built_in = [attributes.pop()?];
    let mut derived = derived_traits(&attributes)?;
    if derived.contains(&"Type") {
        derived.extend(["Encode", "Decode"]);
        attributes.extend(transparent(&attributes));
    }
    let is_missing = |path: &Path| !derived.iter().any(|name| ends_with(path, name));
    let derives = lists(&built_in, "derive")
        .flat_map(paths)
        .filter(is_missing);
    let mut items = syn::parse2::<File>(items).ok()?.items;
    items.retain(|item| match item {
        Item::Impl(item) => item
            .trait_
            .as_ref()
            .is_none_or(|(path, _)| is_missing(path)),
        Item::Macro(item) if ends_with(&item.mac.path, "__id_schema") => {
            !derived.contains(&"JsonSchema")
        }
        _ => true,
    });
    Some(quote!(#(#attributes)* #[derive(#(#derives),*)] #(#items)*))
}

/// The traits of an id that the user derives, if there are any.
fn derived_traits(attributes: &[Attribute]) -> Option<Vec<&'static str>> {
    let mut derives: Vec<_> = lists(attributes, "derive").flat_map(paths).collect();
    let names = || TRAITS.iter().flat_map(|(_, names)| *names);
    derives.retain(|path| names().any(|name| ends_with(path, name)));
    let name = &derives.first()?.segments.last()?.ident;
    let scopes = Source::at(name.span()).and_then(|source| source.scopes());
    let scopes = scopes.unwrap_or_default();
    let known = |path| {
        let path = scopes.resolve(path);
        let (origin, _) = path.split_once("::").unwrap_or_default();
        let (_, names) = TRAITS.iter().find(|(crates, _)| crates.contains(&origin))?;
        let last = path.rsplit("::").next()?;
        names.iter().copied().find(|name| *name == last)
    };
    let traits: Vec<_> = derives.iter().filter_map(known).collect();
    (!traits.is_empty()).then_some(traits)
}

/// Without `transparent`, sqlx's derive expects a PostgreSQL type with the name of the struct.
fn transparent(attributes: &[Attribute]) -> Option<Attribute> {
    let arguments = arguments_of(attributes, "sqlx");
    let has = |key| {
        arguments
            .iter()
            .any(|argument| argument.path().is_ident(key))
    };
    (!has("transparent") && !has("type_name"))
        .then(|| parse_quote!(#[sqlx(transparent, no_pg_array)]))
}

fn ends_with(path: &Path, name: &str) -> bool {
    path.segments.last().is_some_and(|last| last.ident == name)
}

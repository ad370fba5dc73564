//! An attribute that is repeated on one item.
//!
//! Each would generate the same implementations. So the first one reports the others and takes their arguments.

use proc_macro2::{Span, TokenStream, TokenTree};
use quote::quote;
use syn::parse::{ParseStream, Parser};
use syn::{Attribute, Meta};

use crate::attribute::split_at_commas;
use crate::diagnostics::Diagnostics;

use super::conditional::refuse_cfg_attr;
use super::foreign_attributes::derives_foreign;

/// Calls `expand` for the attribute `name` and its repetitions together.
pub(crate) fn expand_once(
    name: &str,
    arguments: TokenStream,
    item: TokenStream,
    expand: fn(TokenStream, TokenStream) -> TokenStream,
) -> TokenStream {
    let expand = |arguments: TokenStream, item| {
        refuse_cfg_attr(name, item, |item| expand(arguments.clone(), item))
    };
    if !may_repeat(name, &item) {
        return expand(arguments, item);
    }
    let split = |input: ParseStream<'_>| {
        Ok((
            Attribute::parse_outer(input)?,
            input.parse::<TokenStream>()?,
        ))
    };
    let Ok((attributes, rest)) = split.parse2(item.clone()) else {
        return expand(arguments, item);
    };
    let (repeated, others): (Vec<_>, Vec<_>) = attributes
        .into_iter()
        .partition(|attribute| attribute.path().is_ident(name));
    // The name can also belong to a derive, or to another crate's macro.
    if repeated.is_empty() || others.iter().any(derives_foreign) || !is_invoked_as(name) {
        return expand(arguments, item);
    }
    let diagnostics = Diagnostics::new();
    let mut merged = split_at_commas(arguments);
    for attribute in &repeated {
        diagnostics.error(
            attribute.path(),
            format!("duplicate `#[{name}]`; merge its arguments into the first one, and remove it"),
        );
        if let Meta::List(list) = &attribute.meta {
            for argument in split_at_commas(list.tokens.clone()) {
                merge(&mut merged, argument);
            }
        }
    }
    let errors = diagnostics.into_compile_errors();
    let expanded = expand(quote!(#(#merged),*), quote!(#(#others)* #rest));
    quote!(#errors #expanded)
}

/// Whether one of the item's attributes starts with `name`. It saves parsing each item twice.
fn may_repeat(name: &str, item: &TokenStream) -> bool {
    let tokens = item.clone().into_iter();
    let mut attributes = tokens.take_while(|token| !matches!(token, TokenTree::Ident(_)));
    attributes.any(|token| match token {
        TokenTree::Group(group) => {
            matches!(group.stream().into_iter().next(), Some(TokenTree::Ident(first)) if first == name)
        }
        _ => false,
    })
}

/// Whether the running attribute is written as `name`, without a path.
fn is_invoked_as(name: &str) -> bool {
    let text = Span::call_site().source_text().unwrap_or_default();
    let path = text
        .strip_prefix("#[")
        .and_then(|text| text.split(['(', ']']).next());
    path == Some(name)
}

/// Adds an argument, so that it causes no error about a duplicate key or event.
fn merge(arguments: &mut Vec<TokenStream>, new: TokenStream) {
    let key = |argument: &TokenStream| {
        argument
            .clone()
            .into_iter()
            .next()
            .map(|key| key.to_string())
    };
    let new_key = key(&new).unwrap_or_default();
    let existing = arguments.iter_mut().find(|old| match &*new_key {
        "unique" => old.to_string() == new.to_string(),
        _ => key(old).is_some_and(|key| key == new_key),
    });
    match existing {
        Some(old) if new_key == "events" => {
            let mut events = list(old);
            let known: Vec<_> = events.iter().map(ToString::to_string).collect();
            events.extend(
                list(&new)
                    .into_iter()
                    .filter(|event| !known.contains(&event.to_string())),
            );
            *old = quote!(events(#(#events),*));
        }
        Some(_) => {}
        None => arguments.push(new),
    }
}

/// The elements of `key(a, b)`.
fn list(argument: &TokenStream) -> Vec<TokenStream> {
    match argument.clone().into_iter().last() {
        Some(TokenTree::Group(group)) => split_at_commas(group.stream()),
        _ => Vec::new(),
    }
}

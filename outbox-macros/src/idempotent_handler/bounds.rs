//! Reports the bounds that a generic handler lacks.
//!
//! rustc would report a missing bound several times for each call. So the function gets the bound, and one check
//! reports it.

use proc_macro2::TokenStream;
use quote::{quote, quote_spanned};
use syn::{Generics, ItemFn, TypeParamBound, WherePredicate, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::item::error_span;
use crate::item::function::text;
use crate::runtime_path::RuntimePath;

use super::body;

/// Adds the missing bounds to the type parameter, and returns the check of the original ones.
pub(super) fn complete(
    function: &mut ItemFn,
    runtime: &RuntimePath,
    diagnostics: &Diagnostics,
) -> Option<TokenStream> {
    let generics = function.sig.generics.clone();
    let database = &generics.type_params().next()?.ident;
    let bounds = bounds(&generics);
    let mut known = Vec::new();
    for bound in &bounds {
        let TypeParamBound::Trait(bound) = bound else {
            continue;
        };
        let last = bound.path.segments.last()?;
        if text(&bound.path) == "sqlx::Database" || last.ident == "Send" || last.ident == "Sync" {
            continue;
        }
        // A trait of the user can imply any bound.
        if last.ident != "Backend" && last.ident != "Stores" {
            return None;
        }
        known.push(text(last).replace(' ', ""));
    }
    let is_backend = !known.is_empty();
    // A wrong guess does no harm without any `Stores`, because the body's call needs one.
    let guesses = known.iter().all(|bound| bound == "Backend");
    let mut missing = body::aggregates(function, guesses);
    missing.retain(|aggregate| {
        let bound = format!("Stores<{}>", text(aggregate));
        let is_missing = !known.contains(&bound);
        known.push(bound);
        is_missing
    });
    let parameter = function.sig.generics.type_params_mut().next()?;
    parameter.bounds.extend(
        missing
            .iter()
            .map(|aggregate| -> TypeParamBound { parse_quote!(#runtime::Stores<#aggregate>) }),
    );
    if !is_backend && diagnostics.is_empty() {
        parameter.bounds.push(parse_quote!(#runtime::Backend));
        let needed = if known.is_empty() {
            "Backend".to_owned()
        } else {
            missing
                .iter()
                .map(|aggregate| format!("Stores<{}>", text(aggregate)))
                .collect::<Vec<_>>()
                .join(" + ")
        };
        diagnostics.error(
            database,
            format!("the type parameter is not a supported database; write `{database}: {needed}`"),
        );
        return None;
    }
    let span = error_span(database.span());
    let at_database = runtime.at(span);
    let clause = &generics.where_clause;
    let checks =
        quote_spanned!(span=> #(#at_database::has_stores_bound::<#database, #missing>(|| ());)*);
    (!missing.is_empty()).then(|| {
        quote! {
            const _: () = {
                fn __check #generics () #clause { #checks }
            };
        }
    })
}

/// The bounds of all type parameters and of the `where` clause.
fn bounds(generics: &Generics) -> Vec<&TypeParamBound> {
    let predicates = generics
        .where_clause
        .iter()
        .flat_map(|clause| &clause.predicates);
    let in_clause = predicates.filter_map(|predicate| match predicate {
        WherePredicate::Type(predicate) => Some(&predicate.bounds),
        _ => None,
    });
    generics
        .type_params()
        .map(|parameter| &parameter.bounds)
        .chain(in_clause)
        .flatten()
        .collect()
}

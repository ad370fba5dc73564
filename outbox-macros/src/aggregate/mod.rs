//! `#[aggregate]`.

mod attr;
mod derives;
mod expand;
mod model;
mod persist;
mod unique;
mod validate;

use proc_macro2::TokenStream;
use quote::quote;
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::{check_renames, validate_own, without_field_attributes};
use crate::{fallback, output};

use self::attr::AggregateAttribute;

pub(crate) fn aggregate(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let mut item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = AggregateAttribute::read(arguments, &diagnostics);
    let model = validate_own(&mut item, "aggregate", &diagnostics, |item| {
        validate::validate(item, &attribute, &diagnostics)
    });
    let mut repaired = item.clone();
    let derives = derives::check(&mut repaired, !attribute.custom);
    if !attribute.custom {
        check_renames(&repaired, "aggregate", &diagnostics);
    }
    let bare = crate::item::with_completion(&without_field_attributes(&repaired, "aggregate"));
    let error = diagnostics.first_error();
    output::assemble(
        quote!(#bare #derives),
        model,
        diagnostics,
        |aggregate| expand::expand(aggregate, &attribute.runtime),
        || {
            let mut stubs =
                fallback::aggregate(&item, &attribute.events, error.as_ref(), &attribute.runtime);
            stubs.extend(fallback::unique_keys(
                &item,
                &attribute.unique,
                &attribute.runtime,
            ));
            stubs.extend(fallback::stored_copy(&item).filter(|_| attribute.has_stored_copy));
            stubs
        },
    )
}

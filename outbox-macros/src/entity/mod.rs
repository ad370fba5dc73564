//! `#[entity]`.

mod attr;
mod expand;
mod model;
mod validate;

use proc_macro2::TokenStream;
use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::{check_renames, validate_own, without_field_attributes};
use crate::{fallback, output};

pub(crate) fn entity(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let mut item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let (runtime, rename_all) = attr::read(arguments, &diagnostics);
    let model = validate_own(&mut item, "entity", &diagnostics, |item| {
        validate::validate(item, &diagnostics)
    });
    check_renames(&item, "entity", &diagnostics);
    let bare = without_field_attributes(&item, "entity");
    let error = diagnostics.first_error();
    output::assemble(
        crate::item::with_completion(&bare),
        model,
        diagnostics,
        |entity| {
            let mut code = expand::expand(entity, &rename_all, &runtime);
            code.extend(output::describe_skipped(
                &entity.ident,
                &entity.skipped,
                &runtime,
            ));
            code
        },
        || fallback::entity(&item, error.as_ref(), &runtime),
    )
}

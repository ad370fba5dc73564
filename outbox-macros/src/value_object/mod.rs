//! `#[value_object]`.

mod attr;
mod converted;
mod enum_code;
mod expand;
mod json;
mod labels;
mod model;
mod one_column;
mod rule;
mod validate;
mod variants;
mod wrapper;

use proc_macro2::TokenStream;
use syn::{DeriveInput, Item};

use crate::diagnostics::Diagnostics;
use crate::item::{EnumAttribute, check_renames, validate_own, without_field_attributes};
use crate::{fallback, output};

use self::attr::ValueObjectAttribute;
use self::json::Serde;

const ON_ENUM: EnumAttribute = EnumAttribute {
    name: "value_object",
    derives_serde: false,
    remedy: "remove it. To set the label in the column, write `#[value_object(rename = \"...\")]`, and update the stored rows",
};

pub(crate) fn value_object(arguments: TokenStream, tokens: TokenStream) -> TokenStream {
    let mut item: Item = match syn::parse2(tokens.clone()) {
        Ok(item) => item,
        Err(error) => return output::unparsable(tokens, &error),
    };
    let diagnostics = Diagnostics::new();
    let attribute = ValueObjectAttribute::read(arguments, &item, &diagnostics);
    if attribute.wraps_children {
        return wrapper::expand(&item, &attribute.runtime, diagnostics);
    }
    ON_ENUM.check_variants(&mut item, &diagnostics);
    let model = validate_own(&mut item, "value_object", &diagnostics, |item| {
        validate::validate(item, &attribute, &diagnostics)
    });
    let mut bare = without_field_attributes(&item, "value_object");
    let serde = as_derive_input(&bare)
        .and_then(|input| Some((Serde::plan(&input, &attribute, &diagnostics)?, input)));
    if model.is_some() {
        check_renames(&item, "value_object", &diagnostics);
        labels::check(&item, &attribute, &diagnostics);
    }
    let error = diagnostics.first_error();
    if let Some((serde, input)) = serde.as_ref().filter(|_| error.is_none()) {
        bare = serde
            .adapt(input.clone(), attribute.converts_to.as_ref())
            .into();
    }
    output::assemble(
        crate::item::with_completion(&bare),
        model,
        diagnostics,
        |value_object| {
            let serde = serde.as_ref().map(|(serde, input)| {
                json::implement(serde, input, value_object, &attribute.runtime)
            });
            expand::expand(value_object, &serde.unwrap_or_default(), &attribute.runtime)
        },
        || {
            let mut stubs = fallback::value_object(&item, attribute.is_id, &attribute.runtime);
            stubs.extend(
                validate::needs_column_traits(&item, &attribute)
                    .map(|ident| one_column::stubs(ident, &attribute.runtime)),
            );
            if let Some((Serde::Both, input)) = &serde {
                stubs.extend(json::stubs(&input.ident, &attribute.runtime));
            }
            if attribute.may_wrap_children {
                stubs.extend(wrapper::stub(&item, error.as_ref(), &attribute.runtime));
            }
            stubs
        },
    )
}

/// `None` unless the item is a struct or an enum without generic parameters.
fn as_derive_input(item: &Item) -> Option<DeriveInput> {
    let input: DeriveInput = match item {
        Item::Struct(item) => item.clone().into(),
        Item::Enum(item) => item.clone().into(),
        _ => return None,
    };
    input.generics.params.is_empty().then_some(input)
}

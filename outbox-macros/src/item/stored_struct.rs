//! The form of an aggregate or an entity: a struct with named fields and without generic parameters.

use syn::{Fields, GenericParam, Generics, Item, ItemStruct};

use crate::diagnostics::Diagnostics;

use super::{head, kind};

/// Returns the item if it is a struct with named fields. Each error names the form that stores the same model.
pub(crate) fn stored_struct<'a>(
    item: &'a Item,
    attribute: &str,
    diagnostics: &Diagnostics,
) -> Option<&'a ItemStruct> {
    let remedy = match item {
        Item::Struct(item) if matches!(item.fields, Fields::Named(_)) => {
            check_generics(&item.generics, attribute, diagnostics);
            return Some(item);
        }
        Item::Enum(_) => format!(
            "; write the attribute on a struct that has the id, and keep this enum in one of its fields: `#[value_object]` on the enum, and `#[{attribute}(embed)]` on the field"
        ),
        Item::Struct(_) => "; write its fields with names, such as `id: i64`".to_owned(),
        Item::Impl(_) | Item::Trait(_) => "; move it to the struct".to_owned(),
        _ => String::new(),
    };
    diagnostics.error(
        head(item),
        format!(
            "`#[{attribute}]` needs a struct with named fields, got {}{remedy}",
            kind(item)
        ),
    );
    None
}

fn check_generics(generics: &Generics, attribute: &str, diagnostics: &Diagnostics) {
    let remedy = match generics.params.first() {
        None => return,
        Some(GenericParam::Lifetime(_)) => {
            "a reference can't be loaded, so use owned types, and refer to another aggregate by its id".to_owned()
        }
        Some(_) => format!(
            "use concrete types. Instead of a typestate, keep the state in a field with `#[{attribute}(embed)]` whose type is a `#[value_object]` enum, and check it in each method"
        ),
    };
    diagnostics.error(
        &generics.params,
        format!("`#[{attribute}]` does not support generic parameters; {remedy}"),
    );
}

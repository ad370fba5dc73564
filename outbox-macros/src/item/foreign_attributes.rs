//! Attributes on a stored field that have no effect on its column, such as `#[sqlx(..)]`.

use quote::format_ident;
use syn::punctuated::Punctuated;
use syn::{
    Attribute, Expr, Field, Item, ItemStruct, Lit, Meta, MetaList, MetaNameValue, Path, Token,
    parse_quote,
};

use crate::diagnostics::Diagnostics;

use super::{lists, strip_fields, unraw};

/// The arguments of each attribute with this name.
pub(crate) fn arguments_of(attributes: &[Attribute], name: &str) -> Vec<Meta> {
    let named = attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident(name));
    let parse = Punctuated::<Meta, Token![,]>::parse_terminated;
    named
        .flat_map(|attribute| attribute.parse_args_with(parse).unwrap_or_default())
        .collect()
}

/// The name in `rename = "..."`.
pub(crate) fn renamed_to(argument: &Meta) -> Option<String> {
    let pair = argument.require_name_value().ok()?;
    match &pair.value {
        Expr::Lit(value) if pair.path.is_ident("rename") => match &value.lit {
            Lit::Str(name) => Some(name.value()),
            _ => None,
        },
        _ => None,
    }
}

/// Whether the field's own attribute, such as `#[entity(..)]`, says in which column it is.
pub(crate) fn names_its_column(attributes: &[Attribute], attribute: &str) -> bool {
    let keys = ["column", "embed", "skip", "children"];
    let mut arguments = arguments_of(attributes, attribute).into_iter();
    arguments.any(|argument| keys.iter().any(|key| argument.path().is_ident(key)))
}

/// The item without the attributes of its fields.
pub(crate) fn without_field_attributes(item: &Item, own: &str) -> Item {
    let mut bare = item.clone();
    strip_fields(&mut bare, own);
    bare
}

/// Validates the item, unless a field has an attribute that is meant to be `own`, such as `#[aggregate(id)]` in an
/// entity. That attribute is reported and replaced, and is the only error, because others can follow from it.
pub(crate) fn validate_own<M>(
    item: &mut Item,
    own: &str,
    diagnostics: &Diagnostics,
    validate: impl FnOnce(&Item) -> Option<M>,
) -> Option<M> {
    if let Item::Struct(item) = item
        && (replace_others(item, own, diagnostics) || replace_bare_id(item, own, diagnostics))
    {
        return None;
    }
    validate(item)
}

fn replace_others(item: &mut ItemStruct, own: &str, diagnostics: &Diagnostics) -> bool {
    let mut is_replaced = false;
    for other in ["aggregate", "entity", "value_object"] {
        let is_other = |attribute: &Attribute| {
            let last = attribute.path().segments.last();
            last.is_some_and(|last| last.ident == other)
        };
        // Another attribute or a derive on the struct can read it.
        if other == own
            || item
                .attrs
                .iter()
                .any(|attribute| is_other(attribute) || derives_foreign(attribute))
        {
            continue;
        }
        let attributes = item.fields.iter_mut().flat_map(|field| &mut field.attrs);
        for attribute in attributes.filter(|attribute| attribute.path().is_ident(other)) {
            diagnostics.error(
                attribute.path(),
                format!(
                    "`#[{other}]` is not allowed on a field of this struct; write `#[{own}(...)]`"
                ),
            );
            let (Meta::Path(path)
            | Meta::List(MetaList { path, .. })
            | Meta::NameValue(MetaNameValue { path, .. })) = &mut attribute.meta;
            *path = format_ident!("{own}").into();
            is_replaced = true;
        }
    }
    is_replaced
}

/// Replaces `#[id]` in a struct without an id. In one with an id, a derive can read it.
fn replace_bare_id(item: &mut ItemStruct, own: &str, diagnostics: &Diagnostics) -> bool {
    let is_id = |field: &Field| {
        let mut tokens = lists(&field.attrs, own).flatten();
        field.ident.as_ref().is_some_and(|ident| ident == "id")
            || tokens.any(|token| token.to_string() == "id")
    };
    if own == "value_object" || item.fields.iter().any(is_id) {
        return false;
    }
    let mut attributes = item.fields.iter_mut().flat_map(|field| &mut field.attrs);
    let Some(attribute) = attributes.find(|attribute| attribute.path().is_ident("id")) else {
        return false;
    };
    diagnostics.error(
        attribute.path(),
        format!("unknown attribute `#[id]`; write `#[{own}(id)]`"),
    );
    let own = format_ident!("{own}");
    *attribute = parse_quote!(#[#own(id)]);
    true
}

pub(super) fn derives_foreign(attribute: &Attribute) -> bool {
    let derives = arguments_of(std::slice::from_ref(attribute), "derive");
    !derives.iter().map(Meta::path).all(is_known_derive)
}

pub(super) fn is_known_derive(derive: &Path) -> bool {
    const KNOWN: &str =
        "Debug Clone Copy Default PartialEq Eq Hash PartialOrd Ord Serialize Deserialize";
    let last = derive.segments.last();
    last.is_some_and(|last| KNOWN.split(' ').any(|name| last.ident == name))
}

/// Reports each `#[sqlx(rename)]` that differs from the column. `FromRow` can need it, so `column` allows it.
pub(crate) fn check_renames(item: &Item, attribute: &str, diagnostics: &Diagnostics) {
    let Item::Struct(item) = item else {
        return;
    };
    for field in &item.fields {
        let Some(own) = field.ident.as_ref().map(unraw) else {
            continue;
        };
        for argument in arguments_of(&field.attrs, "sqlx") {
            if let Some(name) = renamed_to(&argument)
                && name != own
                && !names_its_column(&field.attrs, attribute)
            {
                let message = format!(
                    "`#[sqlx(rename)]` does not rename the column of this field; write `#[{attribute}(column = \"{name}\")]`, or `column = \"{own}\"` if that is its name"
                );
                diagnostics.error(argument.path(), message);
            }
        }
    }
}

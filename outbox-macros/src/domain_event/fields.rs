//! Reports mistakes in the fields of an event.

use syn::{Attribute, Field, Item, Type, parse_quote};

use crate::diagnostics::Diagnostics;
use crate::item::function::text;
use crate::item::{reject_skipped, strip_fields};

/// Also changes the fields, so that rustc does not report them again. `derives_serde` is whether the attribute adds
/// both derives.
pub(super) fn check(item: &mut Item, derives_serde: bool, diagnostics: &Diagnostics) {
    // An attribute of serde can change how a field is deserialized.
    let is_plain = |attributes: &[Attribute]| {
        let mut paths = attributes.iter().map(Attribute::path);
        paths.all(|path| ["doc", "derive"].iter().any(|name| path.is_ident(name)))
    };
    let (is_derived, fields): (bool, Vec<&mut Field>) = match item {
        Item::Struct(item) => (is_plain(&item.attrs), item.fields.iter_mut().collect()),
        Item::Enum(item) => (
            is_plain(&item.attrs) && item.variants.iter().all(|variant| is_plain(&variant.attrs)),
            item.variants
                .iter_mut()
                .flat_map(|variant| &mut variant.fields)
                .collect(),
        ),
        _ => return,
    };
    for field in fields {
        reject_skipped(field, diagnostics);
        for attribute in &field.attrs {
            if attribute.path().is_ident("domain_event") {
                diagnostics.error(
                    attribute,
                    "`#[domain_event]` is not supported on a field; write `key = \"{order_id}\"` on the type for a \
                     business key, or `#[serde(...)]` here for the JSON",
                );
            }
        }
        if derives_serde
            && is_derived
            && is_plain(&field.attrs)
            && let Some(owned) = owned_type(&field.ty)
        {
            diagnostics.error(
                &field.ty,
                format!("an event can't be deserialized into a reference; write `{owned}`"),
            );
            field.attrs.push(parse_quote!(#[serde(skip)]));
        }
    }
    strip_fields(item, "domain_event");
}

/// The type to write instead of `&'static str` or `&'static [T]`.
fn owned_type(ty: &Type) -> Option<String> {
    let Type::Reference(reference) = ty else {
        return None;
    };
    reference
        .lifetime
        .as_ref()
        .filter(|lifetime| lifetime.ident == "static")?;
    match &*reference.elem {
        Type::Slice(slice) => Some(format!("Vec<{}>", text(&slice.elem))),
        other => (text(other) == "str").then(|| "String".to_owned()),
    }
}

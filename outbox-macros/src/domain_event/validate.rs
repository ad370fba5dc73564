//! Checks an event and reports errors.

use quote::{ToTokens, quote};
use syn::{Fields, Generics, Ident, Item, LitStr};

use crate::attribute::hints;
use crate::diagnostics::Diagnostics;
use crate::item::{check_name, check_upcast, head, kind, reject_generics, unraw};
use crate::template::Template;

use super::attr::EventAttribute;
use super::model::{Event, EventKey};

pub(super) fn validate(
    item: &Item,
    attribute: &EventAttribute,
    diagnostics: &Diagnostics,
) -> Option<Event> {
    let shape = Shape::of(item, diagnostics);
    if let Some(shape) = &shape {
        reject_generics(shape.generics, "domain_event", diagnostics);
    }
    if attribute.is_version_missing {
        let other_form = match item {
            Item::Enum(_) => {
                " to store the enum as one event, or `#[domain_event(transparent)]` if its variants wrap events"
            }
            _ => "",
        };
        diagnostics.error(
            shape
                .as_ref()
                .map_or_else(|| head(item), |shape| shape.ident.to_token_stream()),
            format!("missing schema version; write `#[domain_event(version = 1)]`{other_form}"),
        );
    }
    if let Some(name) = &attribute.name {
        check_name(name, "event name", diagnostics);
        if name.value() == "@timeout" {
            diagnostics.error(
                name,
                "the event name `@timeout` is reserved for sagas; choose another name",
            );
        }
    }
    check_upcast(
        attribute.upcast_from.as_ref(),
        attribute.version,
        diagnostics,
    );
    let key = attribute
        .key
        .as_ref()
        .and_then(|literal| key(literal, shape.as_ref(), diagnostics));
    let shape = shape?;
    Some(Event {
        name: attribute
            .name
            .as_ref()
            .map_or_else(|| unraw(shape.ident), LitStr::value),
        ident: shape.ident.clone(),
        version: attribute.version?,
        key,
        allows_offset: attribute.allows_offset,
        fields: shape.common_fields(),
        is_unique_across_tenants: attribute.is_unique_across_tenants,
        is_standalone: attribute.is_standalone,
        has_custom_serde: attribute.custom_serde,
        upcast_from: attribute.upcast_from.clone(),
    })
}

/// The common parts of structs and enums.
struct Shape<'a> {
    ident: &'a Ident,
    generics: &'a Generics,
    /// The variants of an enum, or the fields of a struct.
    variants: Vec<(Option<&'a Ident>, &'a Fields)>,
}

impl<'a> Shape<'a> {
    fn of(item: &'a Item, diagnostics: &Diagnostics) -> Option<Self> {
        match item {
            Item::Struct(item) => Some(Self {
                ident: &item.ident,
                generics: &item.generics,
                variants: vec![(None, &item.fields)],
            }),
            Item::Enum(item) => Some(Self {
                ident: &item.ident,
                generics: &item.generics,
                variants: item
                    .variants
                    .iter()
                    .map(|variant| (Some(&variant.ident), &variant.fields))
                    .collect(),
            }),
            other => {
                diagnostics.error(
                    head(other),
                    format!(
                        "`#[domain_event]` needs a struct or an enum, got {}",
                        kind(other)
                    ),
                );
                None
            }
        }
    }

    /// The fields that every variant has.
    fn common_fields(&self) -> Vec<String> {
        let mut variants = self.variants.iter().map(|(_, fields)| field_names(fields));
        let mut common = variants.next().unwrap_or_default();
        for names in variants {
            common.retain(|name| names.contains(name));
        }
        common
    }
}

fn field_names(fields: &Fields) -> Vec<String> {
    fields
        .members()
        .map(|member| match member {
            syn::Member::Named(ident) => unraw(&ident),
            syn::Member::Unnamed(index) => index.index.to_string(),
        })
        .collect()
}

fn key(literal: &LitStr, shape: Option<&Shape<'_>>, diagnostics: &Diagnostics) -> Option<EventKey> {
    let known = shape.map(Shape::common_fields).unwrap_or_default();
    let example = known.first().map_or("order_id", String::as_str);
    let template = Template::read(literal, &format!("{{{example}}}"), diagnostics);
    let shape = shape?;
    for path in template.placeholders() {
        let Some(first) = path.first() else { continue };
        if !known.contains(first) {
            diagnostics.error(literal, unknown_placeholder(first, &known, shape));
        }
    }
    let ident = shape.ident;
    let patterns = shape
        .variants
        .iter()
        .map(|(variant, _)| match variant {
            Some(variant) => quote!(#ident::#variant),
            None => quote!(#ident),
        })
        .collect();
    Some(EventKey {
        literal: literal.clone(),
        template,
        patterns,
    })
}

fn unknown_placeholder(name: &str, known: &[String], shape: &Shape<'_>) -> String {
    if let Some(hint) = hints::find(hints::PLACEHOLDER, name)
        && !known.iter().any(|field| field.contains(name))
    {
        return format!("unknown placeholder `{{{name}}}`; {hint}");
    }
    let is_enum = shape.variants.iter().any(|(variant, _)| variant.is_some());
    let fields = match is_enum {
        true => "fields that are in every variant",
        false => "fields",
    };
    if known.is_empty() {
        return format!(
            "unknown placeholder `{{{name}}}`; `{}` has no {fields}, so remove `key`",
            shape.ident
        );
    }
    let known: Vec<_> = known.iter().map(|field| format!("`{{{field}}}`")).collect();
    format!(
        "unknown placeholder `{{{name}}}`; use {fields}: {}",
        known.join(", ")
    )
}

//! serde's traits for a value object with a rule, which is `check`, or `stored_as` on a newtype.
//!
//! `docs/decisions/value-rules.md` has the reasons.

mod code;
mod unchecked;

use proc_macro2::Span;
use syn::punctuated::Punctuated;
use syn::{Attribute, DeriveInput, Path, Token, Type, parse_quote};

use crate::attribute::paths;
use crate::diagnostics::Diagnostics;
use crate::item::{Source, arguments_of, lists, unraw};

use super::attr::ValueObjectAttribute;

pub(super) use self::code::{implement, stubs};

/// The other derives that declare `#[serde]`. Without one of them, rustc rejects that attribute.
const READERS: [&str; 2] = ["Serialize", "JsonSchema"];

/// What the macro adds for serde.
pub(super) enum Serde {
    /// Both traits, because the type has neither.
    Both,
    /// `Deserialize`, in place of the user's derive with this path.
    Deserialize(Path),
}

impl Serde {
    /// `None` if the type has no rule, or if the user's code decides how it is deserialized.
    pub(super) fn plan(
        item: &DeriveInput,
        attribute: &ValueObjectAttribute,
        diagnostics: &Diagnostics,
    ) -> Option<Self> {
        let converts = |key| has_key(&item.attrs, "serde", key) && attribute.check.is_none();
        if !attribute.may_have_rule
            || attribute.has_custom_serde
            || has_key(&item.attrs, "serde", "remote")
            || converts("try_from")
            || converts("from")
        {
            return None;
        }
        let source = Source::at(Span::call_site());
        let source = source.as_ref();
        if source.is_some_and(is_deserialize_above) && diagnostics.is_empty() {
            diagnostics.error(
                &item.ident,
                "`Deserialize` above `#[value_object]` would skip the rule of this type; move the `#[derive]` below `#[value_object]`",
            );
        }
        if let Some(path) = derives(item).find(|path| is_deserialize(path, source)) {
            return Some(Self::Deserialize(path));
        }
        (!has_own_serde(item, source)).then_some(Self::Both)
    }

    /// Adapts the attributes of the user's item. `stored` is the type in `stored_as`.
    pub(super) fn adapt(&self, mut item: DeriveInput, stored: Option<&Type>) -> DeriveInput {
        match (self, stored) {
            (Self::Deserialize(path), _) => remove_derive(&mut item, path),
            (Self::Both, Some(stored)) => describe_as(&mut item, stored),
            (Self::Both, None) => {}
        }
        item
    }
}

fn derives(item: &DeriveInput) -> impl Iterator<Item = Path> {
    lists(&item.attrs, "derive").flat_map(paths)
}

fn name(path: &Path) -> String {
    let last = path.segments.last();
    last.map(|last| last.ident.to_string()).unwrap_or_default()
}

fn has_key(attributes: &[Attribute], attribute: &str, key: &str) -> bool {
    let arguments = arguments_of(attributes, attribute);
    arguments.iter().any(|one| one.path().is_ident(key))
}

/// A derive of unknown origin counts as serde's, so that a wrong guess fails to compile and skips no rule.
fn is_deserialize(derive: &Path, source: Option<&Source>) -> bool {
    let is_rkyv = || {
        let scopes = source.and_then(Source::scopes).unwrap_or_default();
        scopes.resolve(derive).starts_with("rkyv::")
    };
    name(derive) == "Deserialize" && !is_rkyv()
}

fn is_deserialize_above(source: &Source) -> bool {
    let above = || source.scopes()?.derives_above();
    let is_serde = |path: &Path| is_deserialize(path, Some(source));
    source.is_preceded_by("Deserialize") && above().is_none_or(|all| all.iter().any(is_serde))
}

/// Whether the user's code may implement one of the traits, or says what the JSON is.
fn has_own_serde(item: &DeriveInput, source: Option<&Source>) -> bool {
    let in_file = |source: &Source| {
        source.is_preceded_by("erialize")
            || source.is_preceded_by("JsonSchema")
            || source.may_implement("erialize", &unraw(&item.ident))
    };
    let mut copy = item.clone();
    let mut has_attribute = false;
    unchecked::retain_attributes(&mut copy, |attribute| {
        has_attribute |= attribute.path().is_ident("serde");
        true
    });
    has_attribute
        || derives(item).any(|path| name(&path).contains("erialize"))
        || source.is_some_and(in_file)
}

fn remove_derive(item: &mut DeriveInput, derive: &Path) {
    let text = |path: &Path| quote::quote!(#path).to_string();
    for attribute in &mut item.attrs {
        if attribute.path().is_ident("derive")
            && let Ok(all) =
                attribute.parse_args_with(Punctuated::<Path, Token![,]>::parse_terminated)
        {
            let kept = all.iter().filter(|path| text(path) != text(derive));
            *attribute = parse_quote!(#[derive(#(#kept),*)]);
        }
    }
    let is_above = |source: Source| READERS.iter().any(|name| source.is_preceded_by(name));
    let is_read = derives(item).any(|path| READERS.contains(&&*name(&path)))
        || Source::at(Span::call_site()).is_some_and(is_above);
    if !is_read {
        unchecked::retain_attributes(item, |attribute| !attribute.path().is_ident("serde"));
    }
}

/// The JSON is that of the stored type, so a derived schema must not describe the field.
fn describe_as(item: &mut DeriveInput, stored: &Type) {
    let has = |key| has_key(&item.attrs, "schemars", key);
    if derives(item).any(|path| name(&path) == "JsonSchema") && !has("with") && !has("schema_with")
    {
        let stored = quote::quote!(#stored).to_string();
        item.attrs.push(parse_quote!(#[schemars(with = #stored)]));
    }
}

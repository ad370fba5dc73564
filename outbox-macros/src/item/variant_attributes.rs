//! Attributes on a variant that have no effect.
//!
//! A derive can read any attribute. So nothing is reported unless all derives of the enum are known, and rustc then
//! reports an attribute that none of them declares.

use proc_macro2::Span;
use syn::{Attribute, Item, ItemEnum, Meta};

use crate::attribute::paths;
use crate::diagnostics::Diagnostics;

use super::foreign_attributes::is_known_derive;
use super::source::is_inert;
use super::{Source, arguments_of, lists};

/// The attributes with which a user may try to say how a variant is stored.
const ATTRIBUTES: [&str; 6] = [
    "aggregate",
    "entity",
    "value_object",
    "domain_event",
    "sqlx",
    "serde",
];

/// serde's keys that only one of its derives reads.
const OF_ONE_DERIVE: [(&str, &[&str]); 2] = [
    ("Serialize", &["skip_serializing", "serialize_with"]),
    (
        "Deserialize",
        &["alias", "other", "skip_deserializing", "deserialize_with"],
    ),
];

/// The attribute on an enum.
pub(crate) struct EnumAttribute {
    /// Its name. It checks its own uses on the variants.
    pub(crate) name: &'static str,
    pub(crate) derives_serde: bool,
    /// What to do with another attribute.
    pub(crate) remedy: &'static str,
}

impl EnumAttribute {
    /// Reports the first use of each attribute without an effect. Removes all uses, so that rustc does not report them.
    pub(crate) fn check_variants(&self, item: &mut Item, diagnostics: &Diagnostics) {
        let Item::Enum(item) = item else {
            return;
        };
        let names = ATTRIBUTES.into_iter().filter(|name| *name != self.name);
        let used = Vec::from_iter(names.filter_map(|name| Some((name, first_use(item, name)?))));
        // The derives above the enum are read from its file, which is slow.
        let Some(derives) = (!used.is_empty()).then(|| known_derives(item)).flatten() else {
            return;
        };
        let is_derived = |name: &str| self.derives_serde || derives.iter().any(|own| own == name);
        for (name, first) in used {
            if name == "serde" && (is_derived("Serialize") || is_derived("Deserialize")) {
                check_serde_keys(item, is_derived, diagnostics);
                continue;
            }
            let message = format!("`#[{name}]` has no effect on this variant; {}", self.remedy);
            diagnostics.error(first, message);
            for variant in &mut item.variants {
                variant.attrs.retain(|one| !one.path().is_ident(name));
            }
        }
    }
}

fn first_use(item: &ItemEnum, name: &str) -> Option<Attribute> {
    let mut attributes = item.variants.iter().flat_map(|variant| &variant.attrs);
    attributes.find(|one| one.path().is_ident(name)).cloned()
}

/// The names of all derives, or `None` if another macro than those of std and serde may read the enum.
fn known_derives(item: &ItemEnum) -> Option<Vec<String>> {
    let mut derives = Source::at(Span::call_site())?.scopes()?.derives_above()?;
    derives.extend(lists(&item.attrs, "derive").flat_map(paths));
    let names = derives.iter().filter_map(|path| path.segments.last());
    (item.attrs.iter().all(is_inert) && derives.iter().all(is_known_derive))
        .then(|| names.map(|name| name.ident.to_string()).collect())
}

fn check_serde_keys(item: &ItemEnum, is_derived: impl Fn(&str) -> bool, diagnostics: &Diagnostics) {
    let is_one_of = |key: &Meta, names: &[&str]| names.iter().any(|name| key.path().is_ident(name));
    let is_untagged = |attributes: &[Attribute]| {
        let keys = arguments_of(attributes, "serde");
        keys.iter().any(|key| is_one_of(key, &["untagged"]))
    };
    for variant in &item.variants {
        let has_no_name = is_untagged(&item.attrs) || is_untagged(&variant.attrs);
        for key in arguments_of(&variant.attrs, "serde") {
            let reader = OF_ONE_DERIVE.iter().find(|(_, keys)| is_one_of(&key, keys));
            let reason = match reader {
                Some((derive, _)) if !is_derived(derive) => {
                    format!("the enum does not derive `{derive}`")
                }
                _ if has_no_name && is_one_of(&key, &["rename", "alias"]) => {
                    "the JSON of an `untagged` variant has no name".to_owned()
                }
                _ => continue,
            };
            let message = format!("this key has no effect, because {reason}; remove it");
            diagnostics.error(key.path(), message);
            return;
        }
    }
}

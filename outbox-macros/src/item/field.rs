//! The fields of an aggregate or an entity, with their arguments.

use syn::{Field, Ident, ItemStruct};

use crate::attribute::{Arguments, Syntax};
use crate::diagnostics::Diagnostics;
use crate::runtime_path::RuntimePath;

use super::{CHILD_KEYS, Column, field_arguments, reject_conditional, reject_keys};

/// The keys that say how a field is stored in columns.
pub(crate) const COLUMN_KEYS: [&str; 5] = ["json", "embed", "column", "prefix", "read_only"];

/// A field with the arguments of its attribute.
pub(crate) struct AnnotatedField<'a> {
    pub(crate) field: &'a Field,
    pub(crate) ident: &'a Ident,
    pub(crate) arguments: Arguments,
    pub(crate) id: Option<Ident>,
    pub(crate) skip: Option<Ident>,
}

impl<'a> AnnotatedField<'a> {
    pub(crate) fn read_all(
        item: &'a ItemStruct,
        syntax: &Syntax,
        diagnostics: &Diagnostics,
    ) -> Vec<Self> {
        let read = |field: &'a Field| {
            reject_conditional(field, diagnostics);
            let arguments = field_arguments(field, syntax, diagnostics);
            let flag = |name: &str| arguments.flag(name).cloned();
            Some(Self {
                field,
                ident: field.ident.as_ref()?,
                id: flag("id"),
                skip: flag("skip"),
                arguments,
            })
        };
        item.fields.iter().filter_map(read).collect()
    }

    pub(crate) fn column(&self, is_id: bool, diagnostics: &Diagnostics) -> Column {
        let (ident, ty) = (self.ident.clone(), self.field.ty.clone());
        Column::read(ident, ty, is_id, &self.arguments, diagnostics)
    }

    /// Reports arguments that can't be combined or have no effect.
    pub(crate) fn check_arguments(&self, is_id: bool, diagnostics: &Diagnostics) {
        let reject =
            |keys: &[&str], reason| reject_keys(&self.arguments, keys, reason, diagnostics);
        if self.arguments.is_missing("children") {
            let _ = reject(
                &CHILD_KEYS,
                "works only with `children = \"...\"`; add the name of the children's table",
            ) || reject(
                &["archive"],
                "has no field; remove this one, and write `archive = \"...\"` on the aggregate's struct, or after `children`",
            );
        }
        if is_id {
            // `find_id` reports `skip` on a field that is the id by its name.
            let skip = self.id.as_ref().map_or("", |_| "skip");
            reject(
                &["json", skip, "read_only", "children"],
                "is not supported on the `id` field; remove it",
            );
        } else if self.skip.is_some() {
            let reason = "has no effect with `skip`; remove one of them";
            let _ = reject(&COLUMN_KEYS, reason)
                || reject(&["children", "sequence", "generated"], reason);
        } else if self.arguments.get("children").is_some() {
            reject(
                &[
                    "json",
                    "embed",
                    "prefix",
                    "read_only",
                    "sequence",
                    "generated",
                ],
                "has no effect with `children`; remove it, or write it on a field of the child",
            );
        } else if self.arguments.is_missing("id") {
            reject(
                &["sequence", "generated"],
                "works only on the id; write `read_only` for another column that the database fills",
            );
        }
    }
}

/// Reads `crate = "..."`.
pub(crate) fn read_runtime(arguments: &Arguments, diagnostics: &Diagnostics) -> RuntimePath {
    let argument = arguments.get("crate");
    let path = argument.and_then(|argument| argument.string(diagnostics));
    RuntimePath::resolve(path.as_ref(), diagnostics)
}

/// The field with the key `id`, or else the field named `id`.
pub(crate) fn find_id<'f, 'a>(
    item: &ItemStruct,
    fields: &'f [AnnotatedField<'a>],
    attribute: &str,
    diagnostics: &Diagnostics,
) -> Option<&'f AnnotatedField<'a>> {
    let annotated: Vec<_> = fields
        .iter()
        .filter_map(|field| field.id.as_ref().map(|key| (field, key)))
        .collect();
    if let Some(((first, _), others)) = annotated.split_first() {
        for (_, key) in others {
            diagnostics.error(
                key,
                format!(
                    "`{}` is already the id; for a composite id, put both values into a `#[value_object(id)]`, and write `#[{attribute}(id, embed)]`",
                    first.ident
                ),
            );
        }
        return Some(first);
    }
    let named = fields.iter().find(|field| field.ident == "id");
    match named {
        Some(field) if field.skip.is_some() => {
            diagnostics.error(
                &field.skip,
                format!("the `id` field can't be skipped; remove `skip`, or write `#[{attribute}(id)]` on another field"),
            );
        }
        Some(_) => {}
        None => diagnostics.missing_key(
            &item.ident,
            format!("missing id; name a field `id`, or write `#[{attribute}(id)]` on it"),
        ),
    }
    named
}

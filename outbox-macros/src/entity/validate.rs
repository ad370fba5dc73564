//! Checks an entity and reports errors.

use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::{AnnotatedField, ChildField, IdSource, check_distinct, find_id, stored_struct};

use super::attr::FIELD_SYNTAX;
use super::model::Entity;

pub(super) fn validate(item: &Item, diagnostics: &Diagnostics) -> Option<Entity> {
    let item = stored_struct(item, "entity", diagnostics)?;
    let fields = AnnotatedField::read_all(item, &FIELD_SYNTAX, diagnostics);
    let id = find_id(item, &fields, "entity", diagnostics)?;
    let (mut others, mut children, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
    id.check_arguments(true, diagnostics);
    let id_column = id.column(true, diagnostics);
    for field in fields.iter().filter(|field| field.ident != id.ident) {
        field.check_arguments(false, diagnostics);
        match field.skip {
            Some(_) => skipped.push((field.ident.clone(), field.field.ty.clone())),
            None if field.arguments.get("children").is_some() => children.extend(ChildField::read(
                field,
                &item.ident,
                &id_column,
                true,
                diagnostics,
            )),
            None => others.push(field.column(false, diagnostics)),
        }
    }
    ChildField::check_distinct(&children, diagnostics);
    check_distinct([&id_column].into_iter().chain(&others), diagnostics);
    others.sort_by_key(|column| column.role);
    Some(Entity {
        ident: item.ident.clone(),
        id: id_column,
        id_source: IdSource::read(&id.arguments, diagnostics),
        others,
        children,
        skipped,
    })
}

//! Checks a value object and reports errors.

use syn::Item;

use crate::diagnostics::Diagnostics;
use crate::item::{
    Column, check_distinct, field_arguments, named_struct, reject_conditional, reject_generics,
    reject_keys,
};

use super::attr::FIELD_SYNTAX;
use super::model::ValueObject;

pub(super) fn validate(item: &Item, is_id: bool, diagnostics: &Diagnostics) -> Option<ValueObject> {
    let item = named_struct(item, "value_object", diagnostics)?;
    reject_generics(&item.generics, "value_object", diagnostics);
    let columns: Vec<Column> = item
        .fields
        .iter()
        .filter_map(|field| {
            reject_conditional(field, diagnostics);
            let arguments = field_arguments(field, &FIELD_SYNTAX, diagnostics);
            if is_id {
                let reason =
                    "is not supported in a composite id; each part must be one plain column";
                reject_keys(&arguments, &["json", "embed"], reason, diagnostics);
            }
            let ident = field.ident.clone()?;
            Some(Column::read(
                ident,
                field.ty.clone(),
                false,
                &arguments,
                diagnostics,
            ))
        })
        .collect();
    if columns.is_empty() {
        diagnostics.error(
            &item.ident,
            "a value object needs at least one field; add a field",
        );
    }
    check_distinct(&columns, diagnostics);
    Some(ValueObject {
        ident: item.ident.clone(),
        is_id,
        columns,
    })
}

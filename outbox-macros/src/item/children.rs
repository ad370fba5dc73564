//! The arguments of a field with `children = "..."`.

use syn::{Ident, LitInt, LitStr, Type};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;

use super::discriminator::Discriminator;
use super::type_shape::{
    element_of, is_basic, is_collection, is_spelled_option, name_and_argument,
};
use super::{
    AnnotatedField, Column, ColumnKind, check_identifier, check_qualified, reject_keys, snake_case,
    unraw,
};

/// The keys that need `children`.
pub(crate) const CHILD_KEYS: [&str; 8] = [
    "discriminator",
    "parent",
    "references",
    "position",
    "first_position",
    "order_by",
    "unordered",
    "key_column",
];

/// A list, a set, a map or an `Option` that is stored in its own table.
pub(crate) struct ChildField {
    pub(super) field: Ident,
    pub(super) ty: Type,
    pub(super) table: String,
    /// The column of plain values.
    pub(super) column: Option<LitStr>,
    /// The column for the key of a map of values.
    pub(super) key_column: Option<LitStr>,
    pub(super) parent: Vec<LitStr>,
    pub(super) has_default_parent: bool,
    pub(super) references: Vec<LitStr>,
    pub(super) discriminators: Vec<Discriminator>,
    /// The column, and the first position.
    pub(super) position: Option<(LitStr, i64)>,
    pub(super) order_by: Option<LitStr>,
    pub(super) unordered: Option<Ident>,
    pub(super) archive: Option<LitStr>,
}

impl ChildField {
    /// `owner` is the struct, and `id` its id.
    pub(crate) fn read(
        field: &AnnotatedField<'_>,
        owner: &Ident,
        id: &Column,
        is_entity: bool,
        diagnostics: &Diagnostics,
    ) -> Option<Self> {
        let arguments = &field.arguments;
        if arguments.is_missing("column") {
            check_element(&field.field.ty, is_entity.then_some(owner), diagnostics);
        }
        let table = arguments.get("children")?.string(diagnostics)?;
        check_qualified(&table, "table", diagnostics);
        let columns = |key| read_columns(arguments, key, diagnostics);
        let column = |key| {
            let name = arguments.get(key)?.string(diagnostics)?;
            check_column(&name, diagnostics);
            Some(name)
        };
        let (mut parent, references) = (columns("parent"), columns("references"));
        let is_composite = id.kind == ColumnKind::Embedded && references.is_empty();
        let wanted = references.len().max(1);
        // The key of an entity can include its own `parent`.
        let is_open = is_composite || is_entity && references.is_empty();
        if arguments.is_missing("parent") && (is_composite || wanted > 1) {
            diagnostics.error(
                &table,
                "missing `parent`; list the columns of the foreign key in the order of the id's fields, such as `parent = [\"tenant_id\", \"order_id\"]`",
            );
        } else if arguments.is_missing("parent") {
            parent.push(LitStr::new(
                &format!("{}_id", snake_case(&unraw(owner))),
                table.span(),
            ));
        } else if let Some(first) = parent
            .first()
            .filter(|_| !is_open && parent.len() != wanted)
        {
            diagnostics.error(
                first,
                format!(
                    "`parent` has {} column(s), but refers to {wanted}; list one for each column of the id or of `references`",
                    parent.len()
                ),
            );
        }
        let position = column("position");
        match position {
            Some(_) => reject_keys(
                arguments,
                &["order_by", "unordered"],
                "has no effect with `position`; remove one of them",
                diagnostics,
            ),
            None if arguments.is_missing("position") => reject_keys(
                arguments,
                &["first_position"],
                "works only with `position = \"...\"`; add the name of the column",
                diagnostics,
            ),
            None => false,
        };
        let order_by = column("order_by");
        if order_by.is_some() && position.is_none() {
            let reason = "has no effect with `order_by`; remove one of them";
            reject_keys(arguments, &["unordered"], reason, diagnostics);
        }
        let (key_column, column_of_values) = (column("key_column"), column("column"));
        if let Some(key) = &key_column {
            let is_same = |other: &LitStr| other.value().eq_ignore_ascii_case(&key.value());
            if column_of_values.iter().chain(&parent).any(is_same) {
                diagnostics.error(
                    key,
                    format!(
                        "the value or the foreign key already has the column `{}`; write another name in `key_column`",
                        key.value()
                    ),
                );
            }
        }
        Some(Self {
            field: field.ident.clone(),
            ty: field.field.ty.clone(),
            table: table.value(),
            column: column_of_values,
            key_column,
            parent,
            has_default_parent: arguments.is_missing("parent"),
            archive: column("archive"),
            references,
            discriminators: Discriminator::read_all(arguments, diagnostics)?,
            position: position.map(|column| (column, first_position(arguments, diagnostics))),
            order_by,
            unordered: arguments.flag("unordered").cloned(),
        })
    }

    /// Reports fields that would load and delete each other's rows.
    pub(crate) fn check_distinct(fields: &[Self], diagnostics: &Diagnostics) {
        let rows = |field: &Self| {
            let parent: Vec<_> = field.parent.iter().map(LitStr::value).collect();
            format!("{} {parent:?}", field.table).to_ascii_lowercase()
        };
        for (index, field) in fields.iter().enumerate() {
            let mut earlier = fields.iter().take(index);
            let is_excluded =
                |other: &Discriminator| field.discriminators.iter().any(|own| own.excludes(other));
            if let Some(other) = earlier.find(|other| {
                rows(other) == rows(field) && !other.discriminators.iter().any(is_excluded)
            }) {
                diagnostics.missing_key(
                    &field.field,
                    format!(
                        "the fields `{}` and `{}` have the same rows of the table `{}`; use one field, whose children have a field for their kind, or give each its own `discriminator(kind = \"...\")`",
                        other.field, field.field, field.table
                    ),
                );
            }
        }
    }
}

/// Reports elements that can't be rows, for which rustc would advise an attribute. `entity` is the entity that has the
/// field.
fn check_element(collection: &Type, entity: Option<&Ident>, diagnostics: &Diagnostics) {
    let known = element_of(collection);
    let Some(element) = known.or_else(|| name_and_argument(collection)?.1) else {
        return;
    };
    let (name, inner) = name_and_argument(element).unwrap_or_default();
    let pointee = inner.filter(|_| ["Box", "Arc", "Rc"].contains(&&*name));
    let is_itself = match (pointee.unwrap_or(element), entity) {
        (Type::Path(ty), Some(entity)) => ty.path.is_ident(entity) || ty.path.is_ident("Self"),
        _ => false,
    };
    // A list of bytes is a plain value, which only lacks `column`.
    let is_nested = inner.is_some() && is_collection(element) && !is_basic(element);
    let message = match pointee {
        _ if is_itself => {
            "an entity can't contain itself; store the tree as one list, with a field for the id of each parent"
        }
        // An alias can give its argument any meaning.
        _ if known.is_none() => return,
        Some(Type::TraitObject(_)) => {
            "a trait object can't be loaded; use one type for all children, and keep what differs in a `#[value_object]` enum"
        }
        Some(_) => &format!(
            "a child belongs to its owner alone, and is stored by value; remove the `{name}`"
        ),
        None if is_nested && is_spelled_option(collection) => {
            "children are always loaded, and their collection can be empty; remove the `Option`"
        }
        None if is_nested => {
            "a child is one row, not a collection; put the inner collection into an `#[entity]`, as a field with `children`"
        }
        None => return,
    };
    diagnostics.error(element, message);
}

fn read_columns(arguments: &Arguments, key: &str, diagnostics: &Diagnostics) -> Vec<LitStr> {
    let Some(argument) = arguments.get(key) else {
        return Vec::new();
    };
    let columns = argument.strings(diagnostics);
    if columns.as_ref().is_some_and(Vec::is_empty) {
        diagnostics.error(argument, format!("`{key}` is empty; list its columns"));
    }
    let columns = columns.unwrap_or_default();
    for column in &columns {
        check_column(column, diagnostics);
    }
    columns
}

fn check_column(column: &LitStr, diagnostics: &Diagnostics) {
    if let Err(message) = check_identifier(&column.value(), "column name") {
        diagnostics.error(column, message);
    }
}

fn first_position(arguments: &Arguments, diagnostics: &Diagnostics) -> i64 {
    let argument = arguments.get("first_position");
    let Some(literal) =
        argument.and_then(|argument| argument.assigned::<LitInt>(diagnostics, "0 or 1"))
    else {
        return 0;
    };
    literal
        .base10_parse()
        .ok()
        .filter(|first| matches!(first, 0 | 1))
        .unwrap_or_else(|| {
            diagnostics.error(
                &literal,
                format!("`first_position` must be 0 or 1, got {literal}"),
            );
            0
        })
}

//! A stored field and its columns.

use proc_macro2::TokenStream;
use quote::ToTokens;
use syn::{Ident, LitStr, Type};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;

use super::{check_identifier, unraw};

/// A field that is stored in one column or several.
#[derive(Clone)]
pub(crate) struct Column {
    pub(crate) field: Ident,
    pub(crate) ty: Type,
    /// The column's name. For an embedded value object, the prefix of its columns.
    pub(crate) name: String,
    /// The tokens that set the name, to report errors on: a literal or the field.
    pub(crate) name_tokens: TokenStream,
    /// The value of `column`.
    pub(crate) explicit: Option<LitStr>,
    /// That value or the field's name. An embedded enum has its label there.
    pub(crate) own_name: String,
    pub(crate) kind: ColumnKind,
    pub(crate) role: Role,
}

/// What a field is for. Columns are loaded in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Id,
    Written,
    ReadOnly,
}

/// How a field is stored.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ColumnKind {
    /// One column that sqlx encodes.
    Plain,
    /// One JSON column.
    Json,
    /// The columns of a value object.
    Embedded,
}

impl Column {
    /// Reads `json`, `embed`, `read_only`, `column = "..."` and `prefix = "..."`.
    pub(crate) fn read(
        field: Ident,
        ty: Type,
        is_id: bool,
        arguments: &Arguments,
        diagnostics: &Diagnostics,
    ) -> Self {
        let json = arguments.flag("json");
        let embed = arguments.flag("embed");
        if let (Some(_), Some(embed)) = (json, embed) {
            diagnostics.error(
                embed,
                "a field can't be both `json` and `embed`; remove one of them",
            );
        }
        let kind = match (json, embed) {
            (_, Some(_)) => ColumnKind::Embedded,
            (Some(_), None) => ColumnKind::Json,
            (None, None) => ColumnKind::Plain,
        };
        let string = |key: &str| arguments.get(key)?.string(diagnostics);
        let (column, prefix) = (string("column"), string("prefix"));
        let own_name = column.as_ref().map_or_else(|| unraw(&field), LitStr::value);
        let explicit = column.clone();
        let (literal, default) = if kind == ColumnKind::Embedded {
            if let (Some(column), Err(message)) =
                (column, check_identifier(&own_name, "column name"))
            {
                diagnostics.error(column, message);
            }
            let default = (!is_id).then(|| format!("{}_", unraw(&field)));
            (prefix, default.unwrap_or_default())
        } else {
            if let Some(prefix) = prefix.filter(|_| arguments.is_missing("embed")) {
                diagnostics.error(
                    prefix,
                    "`prefix` works only with `embed`; write `column = \"...\"` to rename one column",
                );
            }
            (column, unraw(&field))
        };
        let name = literal.as_ref().map_or(default, LitStr::value);
        let name_tokens = match &literal {
            Some(literal) => literal.to_token_stream(),
            None => field.to_token_stream(),
        };
        // An empty prefix is valid.
        if !(kind == ColumnKind::Embedded && name.is_empty()) {
            let what = match kind {
                ColumnKind::Embedded => "column prefix",
                ColumnKind::Plain | ColumnKind::Json => "column name",
            };
            if let Err(message) = check_identifier(&name, what) {
                diagnostics.error(&name_tokens, message);
            }
        }
        Self {
            field,
            ty,
            name,
            name_tokens,
            explicit,
            own_name,
            kind,
            role: match arguments.flag("read_only") {
                _ if is_id => Role::Id,
                Some(_) => Role::ReadOnly,
                None => Role::Written,
            },
        }
    }
}

/// Reports the first of these keys that a field has. `reason` is the rest of the message, after the key.
pub(crate) fn reject_keys(
    arguments: &Arguments,
    keys: &[&str],
    reason: &str,
    diagnostics: &Diagnostics,
) -> bool {
    let found = keys.iter().find_map(|key| arguments.get(key));
    if let Some(argument) = found {
        argument.error(
            &argument.key,
            format!("`{}` {reason}", argument.key),
            diagnostics,
        );
    }
    found.is_some()
}

/// Reports fields with the same column. The columns of embedded value objects are not known here, except that equal
/// types have equal ones; the runtime checks the others.
pub(crate) fn check_distinct<'a>(
    columns: impl IntoIterator<Item = &'a Column>,
    diagnostics: &Diagnostics,
) {
    let mut seen: Vec<(String, Option<String>, &Ident)> = Vec::new();
    for column in columns {
        let (name, field) = (&column.name, &column.field);
        let is_embedded = column.kind == ColumnKind::Embedded;
        let embedded = is_embedded.then(|| column.ty.to_token_stream().to_string());
        let key = name.to_ascii_lowercase();
        let duplicate = seen
            .iter()
            .find(|(other, ty, _)| *other == key && *ty == embedded);
        let Some((_, _, other)) = duplicate else {
            seen.push((key, embedded, field));
            continue;
        };
        let (what, argument) = match is_embedded {
            true => ("column prefix", "prefix"),
            false => ("column", "column"),
        };
        diagnostics.missing_key(
            &column.name_tokens,
            format!(
                "the fields `{other}` and `{field}` have the same {what} `{name}`; change one with `{argument} = \"...\"`"
            ),
        );
    }
}

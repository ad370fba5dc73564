//! `discriminator(owner_type = "Order")` on a field with `children`.

use syn::ext::IdentExt;
use syn::parse::{Parse, ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::{Ident, Lit, LitStr, Token};

use crate::attribute::Arguments;
use crate::diagnostics::Diagnostics;

use super::{check_identifier, unraw};

/// A column that has the same value in all rows of the field.
pub(super) struct Discriminator {
    pub(super) column: LitStr,
    pub(super) value: String,
    pub(super) is_integer: bool,
}

impl Discriminator {
    /// Returns `None` if they can't be parsed.
    pub(super) fn read_all(arguments: &Arguments, diagnostics: &Diagnostics) -> Option<Vec<Self>> {
        let Some(argument) = arguments.get("discriminator") else {
            return Some(Vec::new());
        };
        let parsed =
            Punctuated::<Self, Token![,]>::parse_terminated.parse2(argument.list(diagnostics)?);
        let all = Vec::from_iter(parsed.unwrap_or_default());
        if all.is_empty() {
            diagnostics.error(argument, "`discriminator` takes columns with a string or an integer; write `discriminator(owner_type = \"Order\")`");
            return None;
        }
        for Self { column, .. } in &all {
            if let Err(message) = check_identifier(&column.value(), "column name") {
                diagnostics.error(column, message);
            }
        }
        Some(all)
    }

    /// Whether no row can have both. A collation can ignore the case.
    pub(super) fn excludes(&self, other: &Self) -> bool {
        self.column.value() == other.column.value()
            && !self.value.eq_ignore_ascii_case(&other.value)
    }
}

impl Parse for Discriminator {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let column = match input.parse::<Option<LitStr>>()? {
            Some(name) => name,
            None => Ident::parse_any(input).map(|name| LitStr::new(&unraw(&name), name.span()))?,
        };
        input.parse::<Token![=]>()?;
        let (value, is_integer) = match input.parse()? {
            Lit::Str(text) => (text.value(), false),
            Lit::Int(number) => (number.base10_parse::<i64>()?.to_string(), true),
            _ => return Err(input.error("invalid value")),
        };
        Ok(Self {
            column,
            value,
            is_integer,
        })
    }
}

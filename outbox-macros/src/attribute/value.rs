//! The values of arguments.

use std::ops::RangeInclusive;
use std::time::Duration;

use proc_macro2::{Group, TokenStream};
use quote::ToTokens;
use syn::parse::{Parse, ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::{Expr, ExprLit, Ident, Lit, LitInt, LitStr, RangeLimits, Token, Type, TypePath};

use crate::diagnostics::Diagnostics;

use super::commas::report_missing_comma;
use super::{Argument, Value, split_at_commas};

mod keyword {
    syn::custom_keyword!(custom);
    syn::custom_keyword!(none);
}

impl Argument {
    /// Whether the key has no value and no parentheses.
    pub(crate) const fn stands_alone(&self) -> bool {
        matches!(self.value, Value::None)
    }

    /// A string literal.
    pub(crate) fn string(&self, diagnostics: &Diagnostics) -> Option<LitStr> {
        self.assigned(diagnostics, "a string")
    }

    /// A string literal, or an array of them.
    pub(crate) fn strings(&self, diagnostics: &Diagnostics) -> Option<Vec<LitStr>> {
        let Strings(strings) = self.assigned(diagnostics, "a string or an array of strings")?;
        Some(strings)
    }

    /// A type.
    pub(crate) fn ty(&self, diagnostics: &Diagnostics) -> Option<Type> {
        self.assigned(diagnostics, "a type")
    }

    /// Whether the value is the keyword `custom`; other values are errors.
    pub(crate) fn is_custom(&self, diagnostics: &Diagnostics) -> bool {
        self.assigned::<keyword::custom>(diagnostics, "only `custom`")
            .is_some()
    }

    /// A duration such as `"30s"`. Returns `None` for the keyword `none`, and after an error.
    pub(crate) fn duration(&self, diagnostics: &Diagnostics) -> Option<Duration> {
        let TextOrNone(text) = self.assigned(diagnostics, "a duration or `none`")?;
        self.duration_in(&text?, diagnostics)
    }

    /// The duration in a string of this argument.
    pub(crate) fn duration_in(&self, text: &LitStr, diagnostics: &Diagnostics) -> Option<Duration> {
        let duration = parse_duration(&text.value());
        let problem = format!("invalid duration `{}`", text.value());
        // "0s" and "never" are attempts to turn the limit off.
        if !text.value().contains(|c| matches!(c, '1'..='9')) {
            self.report(text, &problem, diagnostics);
        } else if duration.is_none() {
            let units = "`ms`, `s`, `m`, `h` or `d`";
            let message = format!(
                "{problem}; write an integer from 1 with the unit {units}, such as `{}`",
                self.example
            );
            self.error(text, message, diagnostics);
        }
        duration
    }

    /// An integer from 1 to `max`.
    pub(crate) fn count(&self, max: u32, diagnostics: &Diagnostics) -> Option<u32> {
        let literal: LitInt = self.assigned(diagnostics, "an integer")?;
        let number = literal.base10_parse().ok();
        let number = number.filter(|number| (1..=max).contains(number));
        if number.is_none() {
            let message = format!("`{}` must be between 1 and {max}, got {literal}", self.key);
            diagnostics.error(&literal, message);
        }
        number
    }

    /// A schema version.
    pub(crate) fn version(&self, diagnostics: &Diagnostics) -> Option<u32> {
        let literal: LitInt = self.assigned(diagnostics, "an integer")?;
        check_version(&literal, diagnostics)
    }

    /// A single schema version, or an inclusive range of them.
    pub(crate) fn versions(&self, diagnostics: &Diagnostics) -> Option<RangeInclusive<u32>> {
        let expression: Expr = self.assigned(diagnostics, "an inclusive range")?;
        let Expr::Range(range) = &expression else {
            let version = self.version_in(&expression, diagnostics)?;
            return Some(version..=version);
        };
        let (Some(start), Some(end), RangeLimits::Closed(_)) =
            (&range.start, &range.end, &range.limits)
        else {
            let problem = format!("`{}` takes an inclusive range with both bounds", self.key);
            self.report(range, &problem, diagnostics);
            return None;
        };
        let start = self.version_in(start, diagnostics)?;
        let end = self.version_in(end, diagnostics)?;
        if start > end {
            diagnostics.error(
                range,
                format!("the range `{start}..={end}` is empty; write `{end}..={start}`"),
            );
            return None;
        }
        Some(start..=end)
    }

    /// The tokens in `key(...)`.
    pub(crate) fn list(&self, diagnostics: &Diagnostics) -> Option<TokenStream> {
        if let Value::List(group) = &self.value {
            return Some(group.stream());
        }
        self.report(self, &format!("invalid `{}`", self.key), diagnostics);
        None
    }

    /// The types in `key(A, B)`.
    fn types(&self, diagnostics: &Diagnostics) -> Vec<Type> {
        if !matches!(self.value, Value::List(_)) {
            self.report(self, &format!("invalid `{}`", self.key), diagnostics);
        }
        let list = match &self.value {
            Value::None => TokenStream::new(),
            Value::List(group) => group.stream(),
            Value::Assigned(_) if self.is_off() => TokenStream::new(),
            Value::Assigned(tokens) => syn::parse2::<Group>(tokens.clone())
                .map_or_else(|_| tokens.clone(), |group| group.stream()),
        };
        let mut types = Vec::new();
        for tokens in split_at_commas(list) {
            match type_paths.parse2(tokens.clone()) {
                Ok(paths) => {
                    for path in paths.iter().skip(1) {
                        report_missing_comma(path, diagnostics);
                    }
                    types.extend(paths.into_iter().map(Type::Path));
                }
                Err(_) if matches!(self.value, Value::Assigned(_)) => {}
                Err(_) => diagnostics.error(
                    tokens,
                    format!("expected the name of a type; write `{}`", self.example),
                ),
            }
        }
        types
    }

    /// The fields in `key(a, b.c)`, each with the names between its dots.
    pub(crate) fn fields(&self, diagnostics: &Diagnostics) -> Option<Vec<Vec<Ident>>> {
        let field = |input: ParseStream<'_>| {
            let names = Punctuated::<Ident, Token![.]>::parse_separated_nonempty(input)?;
            Ok(names.into_iter().collect())
        };
        // A name in quotes is an error, but its key gets a stub.
        let mut is_quoted = false;
        let parsed = match &self.value {
            Value::List(group) => split_at_commas(group.stream())
                .into_iter()
                .map(|tokens| {
                    let quoted = syn::parse2::<LitStr>(tokens.clone()).ok();
                    is_quoted |= quoted.is_some();
                    match quoted {
                        Some(name) => name.parse_with(field).ok(),
                        None => field.parse2(tokens).ok(),
                    }
                })
                .collect(),
            _ => None,
        };
        let parsed = parsed.filter(|fields: &Vec<_>| !fields.is_empty());
        if parsed.is_none() || is_quoted {
            self.report(
                self,
                &format!("`{}` takes names of fields", self.key),
                diagnostics,
            );
        }
        parsed
    }

    /// The declared events, without duplicates.
    pub(crate) fn events(&self, diagnostics: &Diagnostics) -> Vec<Type> {
        let mut seen: Vec<String> = Vec::new();
        let mut events = self.types(diagnostics);
        events.retain(|event| {
            let name = event.to_token_stream().to_string();
            let is_new = !seen.contains(&name);
            if !is_new {
                diagnostics.error(
                    event,
                    format!("duplicate event `{name}`; remove one of them"),
                );
            }
            seen.push(name);
            is_new
        });
        events
    }

    /// The value in `key = value`. `expected` describes it for the error.
    pub(crate) fn assigned<T: Parse>(
        &self,
        diagnostics: &Diagnostics,
        expected: &str,
    ) -> Option<T> {
        let tokens = match &self.value {
            Value::Assigned(tokens) if !tokens.is_empty() => match syn::parse2(tokens.clone()) {
                Ok(value) => return Some(value),
                Err(_) => tokens.clone(),
            },
            _ => self.to_token_stream(),
        };
        let remedy = self.corrected::<T>().unwrap_or_else(|| self.remedy());
        self.error(
            tokens,
            format!("`{}` takes {expected}; {remedy}", self.key),
            diagnostics,
        );
        None
    }

    fn version_in(&self, expression: &Expr, diagnostics: &Diagnostics) -> Option<u32> {
        if let Expr::Lit(ExprLit {
            lit: Lit::Int(literal),
            ..
        }) = expression
        {
            return check_version(literal, diagnostics);
        }
        self.report(
            expression,
            &format!("`{}` takes integers", self.key),
            diagnostics,
        );
        None
    }
}

/// Types without commas between them.
fn type_paths(input: ParseStream<'_>) -> syn::Result<Vec<TypePath>> {
    let mut paths = Vec::new();
    while !input.is_empty() {
        paths.push(input.parse()?);
    }
    Ok(paths)
}

/// A string, or `None` for the keyword `none`.
struct TextOrNone(Option<LitStr>);

impl Parse for TextOrNone {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        match input.parse::<Option<keyword::none>>()? {
            Some(_) => Ok(Self(None)),
            None => input.parse().map(|text| Self(Some(text))),
        }
    }
}

/// `"a"` or `["a", "b"]`.
struct Strings(Vec<LitStr>);

impl Parse for Strings {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        if input.peek(LitStr) {
            return Ok(Self(vec![input.parse()?]));
        }
        let list;
        syn::bracketed!(list in input);
        let strings = Punctuated::<LitStr, Token![,]>::parse_terminated(&list)?;
        Ok(Self(strings.into_iter().collect()))
    }
}

/// Parses an integer from 1 with a unit, such as `30s`.
pub(crate) fn parse_duration(text: &str) -> Option<Duration> {
    let (number, unit) = text.split_at(text.find(|c: char| !c.is_ascii_digit())?);
    let unit_millis = match unit {
        "ms" => 1,
        "s" => 1_000,
        "m" => 60_000,
        "h" => 3_600_000,
        "d" => 86_400_000,
        _ => return None,
    };
    let millis = number.parse::<u64>().ok()?.checked_mul(unit_millis)?;
    (millis > 0).then(|| Duration::from_millis(millis))
}

/// The value of a version literal, if it is valid.
fn check_version(literal: &LitInt, diagnostics: &Diagnostics) -> Option<u32> {
    let has_valid_suffix = ["", "u32"].contains(&literal.suffix());
    match literal.base10_parse::<u32>() {
        Ok(version) if version > 0 && has_valid_suffix => Some(version),
        _ => {
            diagnostics.error(
                literal,
                format!(
                    "invalid version `{literal}`; write an integer from 1 to {} without a suffix",
                    u32::MAX
                ),
            );
            None
        }
    }
}

/// The paths in a list that another macro reads, such as `derive(A, B)`.
pub(crate) fn paths(tokens: TokenStream) -> Vec<syn::Path> {
    Punctuated::<syn::Path, Token![,]>::parse_terminated
        .parse2(tokens)
        .map(|paths| paths.into_iter().collect())
        .unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_has_a_number_and_a_unit() {
        for (text, millis) in [
            ("1ms", 1),
            ("30s", 30_000),
            ("5m", 300_000),
            ("2h", 7_200_000),
            ("2d", 172_800_000),
        ] {
            assert_eq!(parse_duration(text), Some(Duration::from_millis(millis)));
        }
        for text in ["", "30", "s", "0s", "1.5s", "30 s", "1w"] {
            assert_eq!(parse_duration(text), None, "{text}");
        }
    }
}
